//! Guests and their answers, as a record. Share makes and revokes their links.

use leptos::prelude::*;
use model::share::Share;

use crate::components::{Icon, Timestamp};

/// Renders nothing if there are no links.
#[component]
pub fn GuestList(links: Vec<Share>) -> impl IntoView {
    (!links.is_empty()).then(|| {
        view! {
            <section class="reviews guests" aria-label="Guests">
                <h2><Icon name="link"/>"Guests"</h2>
                <ol class="plain">{links.into_iter().map(|link| guest_row(link, None)).collect_view()}</ol>
            </section>
        }
        .into_any()
    })
}

pub fn guest_row(Share { summary, status, answer, expires, .. }: Share, buttons: Option<AnyView>) -> AnyView {
    view! {
        <li class="review">
            <p>{summary}</p>
            {(!answer.is_empty()).then(|| view! { <p class="vote vote-summary">{answer}</p> })}
            <p class="small muted">{status} {expires.map(|at| view! { " · expires " <Timestamp at/> })}</p>
            {buttons}
        </li>
    }
    .into_any()
}
