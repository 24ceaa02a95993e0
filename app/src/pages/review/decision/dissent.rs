//! The reviewers whose last review requested changes, with their reasons, and the blocking comments that an admin dismissed.

use leptos::prelude::*;
use model::account::Person;
use model::decision::{Vote, dissent, say_awaited};
use model::gate::Gate;

use super::votes::status_suffix;
use crate::components::{Timestamp, dismissal_note};

#[component]
pub(super) fn DissentSection(votes: Vec<Vote>, awaited: Vec<Person>, gate: Gate) -> impl IntoView {
    let dismissed = gate.requirements.into_iter().flat_map(|requirement| requirement.dismissed);
    let dismissed: Vec<AnyView> = dismissed.map(|comment| dismissal_note(&comment, true)).collect();
    let against: Vec<Vote> = dissent(&votes).into_iter().cloned().collect();
    let note =
        say_awaited(&awaited).or_else(|| (against.is_empty() && dismissed.is_empty()).then(|| "Nobody objected in the end".to_owned()));
    view! {
        <section class="dissent" aria-label="Dissent">
            <h2>"Dissent"</h2>
            {note.map(|note| view! { <p class="muted">{note + "."}</p> })}
            {against.into_iter().map(quotation).collect_view()}
            {dismissed}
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
