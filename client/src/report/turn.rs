//! Where a review stands, and what that means for the reader.

use api::proposals::answers::NextStepItem;
use api::reviews::answers::RequestItem;
use model::sentence::{strip_tags, truncate_quote};

use super::{paragraphs, person, proposal, review, said, thread};
use crate::api::answers::newest_revision;
use crate::turn::ReviewState;

/// `points` are the standing's threads, already written.
pub fn standing(standing: &ReviewState, points: Vec<String>) -> String {
    let conflicts = standing.proposal.conflicts;
    let conflicts = (conflicts > 0).then(|| format!("Conflicts with the accepted text: {conflicts}."));
    let reviews = standing.reviews.iter().map(|one| review(&one.by, &one.verdict, one.revision, &one.summary));
    let notes = standing.notes.iter().map(|note| thread(&format!("Thread {}", note.id), None, note));
    let lead = [proposal(&standing.proposal)].into_iter().chain(next_step(standing));
    paragraphs(lead.chain(reviews).chain(conflicts).chain(notes).chain(points), "")
}

/// Returns the step that the proposal's page shows to this account, and which part of it is left to a person.
pub fn next_step(standing: &ReviewState) -> Option<String> {
    if standing.is_asked {
        let asked = format!("You are asked to review revision {}.", newest_revision(&standing.proposal));
        let work = if standing.has_commented {
            "Your comments are posted."
        } else {
            "Read it, and comment. If you have no new point, tell the user, and do not wait again."
        };
        let lead = format!("{asked} {work} The request stays open until a person approves or requests changes at the URL above.");
        return Some(paragraphs([lead].into_iter().chain(standing.request.iter().flat_map(request)), ""));
    }
    let NextStepItem { step, yours, sentence } = standing.proposal.next.as_ref()?;
    let advice = match step.as_str() {
        _ if !yours => "",
        "ask_reviewer" => {
            " Nobody is asked for the missing approval. Use `reviewers` to see who can review, then `send` the proposal to them."
        }
        "resolve_conflicts" => " Use `quorum conflicts`, or the tools `points` and `resolve_conflict`. Then `send` a new revision.",
        "meet_checks" => " `gate` lists them.",
        "merge" | "merge_later" | "review" | "send_answers" => " A person does that, at the URL above.",
        _ => "",
    };
    Some(format!("{sentence}.{advice}"))
}

fn request(RequestItem { by, note_html, sections, due }: &RequestItem) -> Vec<String> {
    let note = truncate_quote(&strip_tags(note_html), usize::MAX);
    let parts = [(format!("{} wrote", person(by)), note), ("The sections to read".into(), sections.join("\n"))];
    let parts = parts.iter().filter(|(_, words)| !words.is_empty()).map(|(lead, words)| said(lead, words));
    parts.chain(due.iter().map(|due| format!("It is due on {due}."))).collect()
}
