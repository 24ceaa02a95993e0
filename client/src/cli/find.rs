//! `quorum list`, `search`, `show` and `open`.

use clap::Args;
use serde_json::json;

use super::connection::Connection;
use super::output::Output;
use super::subject::Subject;
use crate::io::warn;
use crate::name::{Part, slug};
use crate::{Result, invisible, report};

#[derive(Args, Debug)]
pub struct Filters {
    /// By default the token's
    #[arg(long, value_name = "SLUG", value_parser = |text: &str| slug(text).ok_or("use the slug from the team's address"))]
    team: Option<String>,
    /// Only designs in this state
    #[arg(long, value_parser = ["proposed", "accepted", "implemented", "superseded", "withdrawn"])]
    state: Option<String>,
    /// Only designs with this label
    #[arg(long)]
    label: Option<String>,
    /// Only designs that you own
    #[arg(long)]
    mine: bool,
    /// The next 50, after the cursor that the previous page ended with
    #[arg(long, value_name = "CURSOR", allow_hyphen_values = true)]
    after: Option<String>,
}

#[derive(Args, Debug)]
pub struct Search {
    /// The words to find
    #[arg(required = true)]
    words: Vec<String>,
    #[command(flatten)]
    filters: Filters,
}

pub async fn list(connection: &Connection, filters: Filters) -> Result<Output> {
    search(connection, Search { words: Vec::new(), filters }).await
}

pub async fn search(connection: &Connection, Search { words, filters }: Search) -> Result<Output> {
    let Filters { team, state, label, mine, after } = filters;
    let (api, words) = (connection.open(None, team.as_deref())?, words.join(" "));
    let team = api.team(team.as_deref()).await?;
    let filters = [
        ("search", Some(words.as_str()).filter(|words| !words.is_empty())),
        ("state", state.as_deref()),
        ("label", label.as_deref()),
        ("mine", mine.then_some("true")),
        ("after", after.as_deref()),
    ];
    let designs = api.list_designs(&team, &filters).await?;
    Ok(Output::new(report::designs(&designs), &designs))
}

#[derive(Args, Debug)]
pub struct Show {
    /// Such as `D-12`, `D-12@v3` or `D-12/P-4`, or a file for its text on the server
    #[arg(value_name = "NAME")]
    subject: String,
    /// A proposal's revision instead of its live text
    #[arg(long, value_name = "N")]
    revision: Option<u32>,
}

pub async fn show(connection: &Connection, Show { subject, revision }: Show) -> Result<Output> {
    let subject = Subject::find(connection, &subject).await?;
    let text = match revision {
        Some(revision) => subject.api.proposal_text(subject.proposal().await?, Some(&revision.to_string())).await?,
        None => subject.api.find_text(&subject.place, subject.part).await?.0,
    };
    if let Some(notice) = invisible::notice(&text) {
        warn(&notice);
    }
    Ok(Output { is_document: true, ..Output::new(&text, json!({ "markdown": text })) })
}

#[derive(Args, Debug)]
pub struct Open {
    /// A file, or a name such as `D-12` or `D-12/P-4`
    #[arg(value_name = "FILE")]
    subject: String,
}

pub async fn open(connection: &Connection, Open { subject }: Open) -> Result<Output> {
    let Subject { api, place, part, .. } = Subject::find(connection, &subject).await?;
    let rest = match part {
        Some(Part::Proposal(number)) => format!("/proposals/{number}"),
        Some(Part::Version(version)) => format!("/decisions/{version}"),
        None => String::new(),
    };
    let url = format!("{}{}{rest}", api.server, place.path());
    if open::that_detached(&url).is_err() {
        warn("No browser could be started. Open this address yourself.");
    }
    Ok(Output::new(&url, json!({ "url": url })))
}
