//! The reviewers whose last review requested changes, with their reasons.

use leptos::prelude::*;
use model::decision::{Vote, dissent};

use super::votes::status_suffix;
use crate::components::Timestamp;

#[component]
pub(super) fn DissentSection(votes: Vec<Vote>) -> impl IntoView {
    let against: Vec<Vote> = dissent(&votes).into_iter().cloned().collect();
    let none = against.is_empty();
    view! {
        <section class="dissent" aria-label="Dissent">
            <h2>"Dissent"</h2>
            {none.then(|| view! { <p class="muted">"Nobody objected in the end."</p> })}
            {against.into_iter().map(quotation).collect_view()}
        </section>
    }
    .into_any()
}

fn quotation(Vote { by, revision, summary, at, standing, .. }: Vote) -> impl IntoView {
    let text = if summary.is_empty() { "Requested changes without giving a reason.".to_owned() } else { summary };
    view! {
        <figure>
            <blockquote class="vote-summary">{text}</blockquote>
            <figcaption class="small muted">{by.name} {format!(", on revision {revision}, ")} <Timestamp at record=true/> {status_suffix(standing)}</figcaption>
        </figure>
    }
}
