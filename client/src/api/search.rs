//! Listing and searching a team's designs.

use api::designs::answers::DesignList;
use clap::Args;
use serde_json::{Value, json};

use super::answers::{WithJson, listed_state};
use super::{Api, query, unexpected};
use crate::Result;

pub(crate) const STATES: [&str; 8] = ["proposed", "accepted", "implemented", "superseded", "withdrawn", "rejected", "deferred", "closed"];

/// The server files these under `proposed`.
const CLOSED_STATES: [&str; 3] = ["rejected", "deferred", "closed"];

/// Enough for a screen, once the other states are sorted out.
const ENOUGH_CLOSED: usize = 20;

/// Keeps one command well within the server's limit of searches.
const MAX_PAGES: usize = 20;

#[derive(Args, Debug, Default)]
pub(crate) struct Filter {
    /// Only designs in this state. `proposed` includes `rejected`, `deferred` and `closed`
    #[arg(long, value_parser = STATES)]
    pub state: Option<String>,
    /// Only designs with this label
    #[arg(long)]
    pub label: Option<String>,
    /// Only designs that you own
    #[arg(long)]
    pub mine: bool,
    /// Show the next page. Give the cursor that was printed at the end of the previous page
    #[arg(long, value_name = "CURSOR", allow_hyphen_values = true)]
    pub after: Option<String>,
}

#[derive(Clone, Copy)]
pub(crate) enum Matching {
    Ranked,
    /// Ranked, and mistyped words stay as they are.
    Exact,
    EveryWord,
}

impl Api {
    /// Without words, it lists the newest designs.
    pub(crate) async fn find_designs(&self, team: &str, words: (&str, Matching), mut filter: Filter) -> Result<WithJson<DesignList>> {
        let Some(wanted) = filter.state.take_if(|state| CLOSED_STATES.contains(&state.as_str())) else {
            return self.find_page(team, words, &filter).await;
        };
        filter.state = Some("proposed".into());
        let (mut found, mut pages) = (Vec::<Value>::new(), 1);
        let mut incomplete = None;
        loop {
            let page = self.find_page(team, words, &filter).await?;
            let mut answer = json!(page);
            let items = page.items.iter().zip(answer["items"].as_array().into_iter().flatten());
            found.extend(items.filter(|(design, _)| listed_state(design) == wanted).map(|(_, item)| item.clone()));
            // What an earlier page has missed stays missing.
            incomplete = incomplete.or_else(|| answer.get("incomplete").cloned());
            if page.next.is_none() || found.len() >= ENOUGH_CLOSED || pages == MAX_PAGES {
                (answer["items"], answer["total"]) = (json!(found), Value::Null);
                if let Some(incomplete) = incomplete {
                    answer["incomplete"] = incomplete;
                }
                return serde_json::from_value(answer).map_err(|_| unexpected());
            }
            (filter.after, pages) = (page.next.clone(), pages + 1);
        }
    }

    async fn find_page(&self, team: &str, (words, matching): (&str, Matching), filter: &Filter) -> Result<WithJson<DesignList>> {
        let Filter { state, label, mine, after } = filter;
        let is_ranked = !words.trim().is_empty() && !matches!(matching, Matching::EveryWord);
        let parameters = [
            (if is_ranked { "query" } else { "search" }, Some(words).filter(|words| !words.is_empty())),
            ("exact", (is_ranked && matches!(matching, Matching::Exact)).then_some("true")),
            ("state", state.as_deref()),
            ("label", label.as_deref()),
            ("mine", mine.then_some("true")),
            ("after", after.as_deref()),
        ];
        self.get(&format!("/teams/{team}/designs?{}", query(&parameters))).await
    }
}
