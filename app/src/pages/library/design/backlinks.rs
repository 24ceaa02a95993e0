//! The designs whose texts link to this design.

use api::designs::ListBacklinks;
use leptos::prelude::*;
use model::design::Backlink;
use model::invisible::spell_out;
use model::page::Page;

use super::sidebar::sidebar_list;
use crate::backend;
use crate::components::StageBadge;
use crate::pages::links;

/// Lists them newest first, or renders nothing if there are none.
#[component]
pub(super) fn Backlinks(team: String, number: i32, first: Page<Backlink>) -> impl IntoView {
    if first.items.is_empty() {
        return ().into_any();
    }
    let team = StoredValue::new(team);
    let fetch = move |after: String| Box::pin(backend::call(ListBacklinks { team: team.get_value(), number, after: Some(after) })) as _;
    sidebar_list("Linked from", None, first, fetch, move |backlink| team.with_value(|team| entry(team, backlink)))
}

/// Returns `D-12`, or `risk/D-12` for a design of another team, and its page.
pub(super) fn name_and_address(here: &str, Backlink { team, number, .. }: &Backlink) -> (String, String) {
    match team {
        Some(team) => (format!("{team}/D-{number}"), links::design(team, *number)),
        None => (format!("D-{number}"), links::design(here, *number)),
    }
}

fn entry(team: &str, backlink: Backlink) -> AnyView {
    let (name, address) = name_and_address(team, &backlink);
    let Backlink { title, standing, accepted, .. } = backlink;
    let is_decided = standing.words.is_some() || standing.end.is_some();
    view! {
        <li>
            <div class="line">{is_decided.then(|| view! { <StageBadge stage=standing.stage()/> })} <span class="muted small">{name}</span></div>
            <a href=address>{spell_out(&title)}</a>
            {(!accepted).then(|| view! { <p class="muted small">"in a text that is not accepted yet"</p> })}
        </li>
    }
    .into_any()
}
