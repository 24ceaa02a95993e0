//! The designs whose texts link to this design.

use api::designs::ListBacklinks;
use leptos::prelude::*;
use model::design::{Backlink, DesignState};
use model::invisible::spell_out;
use model::page::Page;

use super::sidebar::sidebar_list;
use crate::backend;
use crate::components::DesignBadge;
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

fn entry(team: &str, Backlink { number, title, state, accepted }: Backlink) -> AnyView {
    view! {
        <li>
            <div class="line">{(state != DesignState::Proposed).then(|| view! { <DesignBadge state/> })} <span class="muted small">{format!("D-{number}")}</span></div>
            <a href=links::design(team, number)>{spell_out(&title)}</a>
            {(!accepted).then(|| view! { <p class="muted small">"in a text that is not accepted yet"</p> })}
        </li>
    }
    .into_any()
}
