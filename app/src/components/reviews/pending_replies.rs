//! The people, other than pending reviewers, whose turn it is.

use leptos::prelude::*;
use model::review::PendingTurn;

use crate::components::{Avatar, RowMore, Timestamp};

/// Lists who has to respond and why. Renders nothing if the list is empty.
#[component]
pub fn PendingReplies(owed: Vec<PendingTurn>) -> impl IntoView {
    let row = |PendingTurn { person, why, since }: PendingTurn| {
        let (name, about, short) = (person.name.clone(), person.name.clone(), why.clone());
        view! {
            <li class="reviewer">
                <Avatar person size="small"/>
                <p class="cut">{name} " " <span class="muted">"· " {short}</span></p>
                <RowMore about><p>{why} " · " <Timestamp at=since/></p></RowMore>
            </li>
        }
    };
    (!owed.is_empty()).then(|| {
        view! {
            <section class="reviewers" aria-label="Also waiting for">
                <h2>"Also waiting for"</h2>
                <ul class="plain">{owed.into_iter().map(row).collect_view()}</ul>
            </section>
        }
    })
}
