//! The server's answers as Markdown, which reads well in a terminal too. What other people wrote is always quoted.

use api::conflicts::answers::ConflictItem;
use api::designs::answers::DesignGate;
use api::home::answers::HomeItem;
use api::points::Posted;
use api::proposals::answers::ProposalDetails;
use api::rest::PersonRef;
use api::reviews::answers::GateState;
use api::threads::answers::{CommentItem, SuggestionItem, ThreadItem};
use model::sentence::join_with_others;
use render::strip_mentions;

use crate::api::answers::state_word;
use crate::name::Name;

pub mod changes;
pub mod decision;
pub mod history;
pub mod search;
pub mod templates;
pub mod turn;

/// A group can have a hundred members.
const MAX_NAMES: usize = 10;

/// Returns such as `D-12/P-1 “Ledger”: in review, revision 2.` and its address.
pub fn proposal(proposal: &ProposalDetails) -> String {
    let ProposalDetails { design, number, title, status, url, .. } = proposal;
    let detail = match (proposal.merged_version, proposal.revisions.first()) {
        (Some(version), _) => format!(" as D-{design}@v{version}"),
        (None, Some(newest)) => format!(", revision {}{}", newest.number, if proposal.edited { ", edited since" } else { "" }),
        (None, None) => String::new(),
    };
    let reason = proposal.close_reason.as_deref().map_or_default(|reason| format!("\n{}", quote(reason)));
    if proposal.paused {
        return format!("D-{design}/P-{number} “{title}”: paused{detail}. Its design was ended, so it cannot be merged.\n{url}");
    }
    let names: Vec<String> = proposal.awaited.iter().filter(|_| status == "ready").map(person).collect();
    let awaited = if names.is_empty() { String::new() } else { format!(" Still awaited: {}.", names.join(", ")) };
    format!("D-{design}/P-{number} “{title}”: {}{detail}.{awaited}\n{url}{reason}", words(status))
}

fn review(by: &PersonRef, verdict: &str, revision: i32, summary: &str) -> String {
    let verb = match verdict {
        "approve" => "approved",
        "request_changes" => "requested changes on",
        _ => "commented on",
    };
    said(&format!("{} {verb} revision {revision}", person(by)), summary)
}

/// `label` is what answers it, and `place` where its passage stands.
pub fn thread(label: &str, place: Option<&str>, thread: &ThreadItem) -> String {
    if thread.is_note() {
        let heading = format!("## {label} · note to the reviewers of revision {} · needs no answer", thread.revision.unwrap_or_default());
        return paragraphs([heading].into_iter().chain(thread.comments.iter().map(comment)), "");
    }
    let place = place.unwrap_or(if thread.detached { "its passage is gone" } else { "on the whole proposal" });
    let state = if thread.your_turn { "your turn" } else { &thread.state };
    let section = thread.section.as_ref().map_or_default(|section| format!(", in “{section}”"));
    let mut lines = vec![format!("## {label} · {} · {place}{section} · {state}", thread.kind)];
    let passage = thread.passage.as_deref().unwrap_or(&thread.quote);
    lines.extend((!passage.is_empty() && thread.suggestion.is_none()).then(|| said("Passage", passage)));
    let is_reworded = thread.suggestion.is_none() && !passage.split_whitespace().eq(thread.quote.split_whitespace());
    lines.extend(is_reworded.then(|| said("When the thread began, it read", &thread.quote)));
    lines.extend(thread.paragraph.iter().filter(|all| all.trim() != passage.trim()).map(|all| said("Paragraph", all)));
    lines.extend(thread.suggestion.as_ref().map(suggestion));
    lines.extend(thread.comments.iter().map(comment));
    let advice = "This point is answered. Reply only if the answer is not enough, because a reply hands the point back to the authors. A \
        person resolves the thread.";
    lines.extend((thread.your_turn && thread.state == "answered").then(|| advice.into()));
    lines.join("\n\n")
}

/// Says what became of each new thread.
pub fn started(threads: &[Posted]) -> String {
    let row = |Posted { id, repeated }: &Posted| {
        if *repeated { format!("Posted before as thread {id}, so nothing was added.") } else { format!("Started thread {id}.") }
    };
    let lead =
        (threads.iter().filter(|thread| !thread.repeated).count() > 1).then(|| "Posted as one review, without a verdict.".to_owned());
    lead.into_iter().chain(threads.iter().map(row)).collect::<Vec<_>>().join("\n")
}

/// `done` says what a new reply did.
pub fn replied(done: &str, Posted { id, repeated }: &Posted) -> String {
    let done = if *repeated { "Posted before, so nothing was added." } else { done };
    format!("{done} To take the reply back, give “withdraw” the id {id}.")
}

pub fn names(people: &[PersonRef]) -> String {
    join_with_others(people.iter().take(MAX_NAMES).map(|person| person.name.clone()).collect(), people.len().saturating_sub(MAX_NAMES))
}

fn suggestion(SuggestionItem { by, state, edition, applies, edits }: &SuggestionItem) -> String {
    let state = if state == "open" && !applies { "outdated" } else { state };
    let sides = edits.iter().flat_map(|edit| [("- ", &edit.old), ("+ ", &edit.new)]);
    let lines: Vec<String> = sides.flat_map(|(sign, text)| text.lines().map(move |line| format!("{sign}{line}"))).collect();
    said(&format!("{} suggests (edition {edition}, {state})", person(by)), &lines.join("\n"))
}

fn comment(comment: &CommentItem) -> String {
    said(&speaker(comment), &strip_mentions(&comment.body))
}

/// Returns "Mira (won’t do)".
fn speaker(CommentItem { by, outcome, .. }: &CommentItem) -> String {
    let outcome = outcome.as_deref().map_or_default(|outcome| format!(" ({})", words(outcome).replace("wont", "won’t")));
    format!("{}{outcome}", person(by))
}

pub fn conflict(label: &str, ConflictItem { version, mine, theirs, picture, linked, .. }: &ConflictItem) -> String {
    let picture = picture.as_ref().map_or_default(|path| format!(": both replaced the picture {path}"));
    let linked = model::conflict::describe_linked(linked.len()).map_or_default(|note| format!("{note}\n\n"));
    format!(
        "## Conflict {label} with version {version}{picture}\n\n{linked}{}",
        versions(("Mine", mine.as_deref().unwrap_or_default()), ("Theirs", theirs))
    )
}

/// Returns the two sides of a conflict, each under its label.
pub fn versions(mine: (&str, &str), theirs: (&str, &str)) -> String {
    [mine, theirs].map(|(label, text)| if text.trim().is_empty() { format!("{label}: nothing.") } else { said(label, text) }).join("\n\n")
}

/// Returns what a merge still needs.
pub fn missing(gate: &GateState) -> String {
    let unmet: Vec<&str> =
        gate.requirements.iter().filter(|requirement| !requirement.met).map(|requirement| requirement.why.as_str()).collect();
    if unmet.is_empty() { "It can be merged.".into() } else { unmet.join(" ") }
}

pub fn design_gate(name: &Name, gate: &DesignGate) -> String {
    let DesignGate { title, passes, why, proposals, .. } = gate;
    let state = state_word(&gate.state, gate.closed_as.as_deref(), proposals.is_empty());
    let (word, design) = (if *passes { "Go on" } else { "Wait" }, Name { part: None, ..name.clone() });
    let open = proposals.iter().map(|open| format!("  P-{} “{}” is open. {}", open.number, open.title, missing(&open.gate)));
    let state = if why.contains(state) { String::new() } else { format!(" is {state}") };
    [format!("{word}: {design} “{title}”{state}. {why}")].into_iter().chain(open).collect::<Vec<_>>().join("\n")
}

pub fn home(server: &str, rows: &[HomeItem]) -> String {
    let row = |HomeItem { section, title, sentence, link, .. }: &HomeItem| {
        let name = format!("{server}{link}").parse().map_or_else(|_| link.clone(), |name| Name { team: None, ..name }.to_string());
        format!("- {}: {name} “{title}”. {}", words(section), sentence.replace('\n', " "))
    };
    if rows.is_empty() { "Nothing needs you.".into() } else { rows.iter().map(row).collect::<Vec<_>>().join("\n") }
}

/// Joins paragraphs, or returns `empty` if there are none.
pub fn paragraphs(all: impl IntoIterator<Item = String>, empty: &str) -> String {
    all.into_iter().reduce(|text, next| text + "\n\n" + &next).unwrap_or_else(|| empty.into())
}

fn person(PersonRef { name, via, .. }: &PersonRef) -> String {
    via.as_ref().map_or_else(|| name.clone(), |via| format!("{name}, via {via}"))
}

fn said(lead: &str, text: &str) -> String {
    if text.trim().is_empty() { format!("{lead}.") } else { format!("{lead}:\n{}", quote(text)) }
}

fn quote(text: &str) -> String {
    text.trim_matches('\n').split(['\n', '\r']).map(|line| format!("> {line}")).collect::<Vec<_>>().join("\n")
}

fn words(word: &str) -> String {
    word.replace('_', " ")
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, from_value, json};

    use super::*;

    fn comment_by(person: Value, body: &str) -> Value {
        json!({ "id": uuid::Uuid::nil(), "by": person, "body": body, "at": "2027-01-31T09:00:00Z", "edited": null })
    }

    #[test]
    fn the_gate_gives_the_reason_and_the_next_step() {
        let requirements = json!([
            { "name": "approved", "met": false, "state": "unmet", "why": "One approval is missing.", "who": "" },
            { "name": "in_review", "met": true, "state": "met", "why": "Yes.", "who": "" },
        ]);
        let gate = json!({
            "number": 12, "title": "Ledger", "state": "accepted", "version": 2, "imported": false,
            "passes": true, "why": "Version 2 is accepted and current.",
            "proposals": [{
                "id": uuid::Uuid::nil(), "number": 3, "title": "Faster", "state": "in_review",
                "gate": { "met": false, "requirements": requirements },
            }],
        });
        assert_eq!(
            design_gate(&"payments/D-12".parse().unwrap(), &from_value(gate).unwrap()),
            "Go on: payments/D-12 “Ledger”. Version 2 is accepted and current.\n  P-3 “Faster” is open. One approval is missing."
        );
    }

    #[test]
    fn a_comment_shows_a_mention_as_typed_and_a_passage_keeps_its_source() {
        let words = format!("Ask [@Bo](/teams/payments/people#person-{}).", uuid::Uuid::nil());
        let point = json!({
            "id": uuid::Uuid::nil(), "kind": "blocking", "state": "open", "your_turn": false, "quote": words, "passage": words, "detached": false,
            "comments": [comment_by(json!({ "name": "Rita" }), &words)],
        });
        let shown = thread("1", None, &from_value(point).unwrap());
        assert!(shown.ends_with(&format!("Passage:\n> {words}\n\nRita:\n> Ask @Bo.")), "{shown}");
    }

    #[test]
    fn a_comment_cannot_pass_for_another_point() {
        let point = json!({
            "id": uuid::Uuid::nil(), "kind": "blocking", "state": "open", "your_turn": true, "quote": "old", "passage": "new", "detached": false,
            "comments": [comment_by(json!({ "name": "Rita", "via": "her agent" }), "Why?\n\n## 2 · praise")],
        });
        assert_eq!(
            thread("1", Some("a.md:3"), &from_value(point).unwrap()),
            "## 1 · blocking · a.md:3 · your turn\n\nPassage:\n> new\n\nWhen the thread began, it read:\n> old\n\n\
             Rita, via her agent:\n> Why?\n> \n> ## 2 · praise"
        );
    }
}
