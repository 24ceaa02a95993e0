//! What stood against a merge: disagreements, requests for changes, dismissed blocking comments, and reviews that it did not wait for.

use leptos::prelude::*;
use model::decision::{Decision, Vote, dissent, say_awaited};

use super::votes::caveat_suffix;
use crate::components::{Timestamp, disagreement_view, dismissal_note};

/// Renders nothing if the record has none of these, because that does not prove that everybody agreed.
pub(super) fn dissent_section(team: &str, decision: &Decision) -> Option<AnyView> {
    let Decision { design_number, disagreements, votes, gate, awaited, .. } = decision;
    let awaited = say_awaited(awaited).map(|note| view! { <p class="muted">{note + "."}</p> }.into_any());
    let kept = disagreements.iter().map(|one| disagreement_view(team, *design_number, one, None, None));
    // A disagreement tells already of an objection that was overruled.
    let is_kept = |vote: &Vote| disagreements.iter().any(|one| one.overruled.is_some() && one.by.id == vote.by.id);
    let against = dissent(votes).into_iter().filter(|vote| !is_kept(vote)).map(quotation);
    let dismissed = gate.requirements.iter().flat_map(|requirement| &requirement.dismissed);
    let dismissed = dismissed.filter(|comment| disagreements.iter().all(|one| one.thread != Some(comment.thread)));
    let all: Vec<AnyView> = awaited.into_iter().chain(kept).chain(against).chain(dismissed.map(|one| dismissal_note(one, true))).collect();
    (!all.is_empty()).then(|| view! { <section class="dissent" aria-label="Dissent"><h2>"Dissent"</h2> {all}</section> }.into_any())
}

fn quotation(vote: &Vote) -> AnyView {
    let (caveat, Vote { by, revision, summary, at, .. }) = (caveat_suffix(vote, &[]), vote.clone());
    let text = if summary.is_empty() { "Requested changes without giving a reason.".to_owned() } else { summary };
    view! {
        <figure>
            <blockquote class="vote-summary">{text}</blockquote>
            <figcaption class="small muted">{by.name} {format!(", on revision {revision}, ")} <Timestamp at record=true/> {caveat}</figcaption>
        </figure>
    }
    .into_any()
}
