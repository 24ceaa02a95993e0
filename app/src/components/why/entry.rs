//! One entry of a passage's history: who and when, the reason, then the changed words.

use leptos::prelude::*;
use model::invisible::spell_out;
use model::sentence::truncate_quote;
use model::thread::{Comment, Ending};
use model::why::{EntryEnding, EntryKind, EntryThread, HistoryEntry, Piece};

use crate::components::{Timestamp, via_token};
use crate::pages::links;

/// The date links to the record, which has all of the reason.
const MAX_REASON_CHARS: usize = 600;

/// Enough to recognise a passage.
const MAX_QUOTE_CHARS: usize = 200;

pub(super) fn entry_view(entry: HistoryEntry, team: &str, number: i32) -> AnyView {
    let HistoryEntry { kind, by, at, version, proposal, title, reason, change, is_outdated, thread } = entry;
    let is_question = matches!(kind, EntryKind::OpenQuestion | EntryKind::Question);
    let review = if version == Some(1) { "the first review".to_owned() } else { format!("the review of “{}”", spell_out(&title)) };
    let heading = match kind {
        EntryKind::OpenQuestion | EntryKind::Question => format!("Asked by {}", by.name),
        EntryKind::Proposed => format!("{} proposes a change", by.name),
        EntryKind::Amended => format!("Amended by {}", by.name),
        _ if thread.as_ref().is_some_and(|thread| thread.is_carried) => format!("Changed for a comment in {review}"),
        EntryKind::Settled => format!("Settled in {review}"),
        EntryKind::LeftOpen if thread.as_ref().is_some_and(|thread| thread.answer.is_some()) => format!("A follow-up from {review}"),
        EntryKind::LeftOpen => format!("Not settled in {review}"),
    };
    let link = match (version, &thread) {
        (_, Some(thread)) if is_question => format!("{}#thread-{}", links::design(team, number), thread.id),
        (Some(version), _) => links::decision(team, number, version),
        (None, _) => links::proposal(team, number, proposal, ""),
    };
    let at = thread.as_ref().and_then(|thread| thread.settled).unwrap_or(at);
    let via = via_token(by.via.filter(|_| is_question));
    let body = match thread {
        Some(thread) => thread_view(thread, is_question, is_outdated),
        None => change_view(&reason, change),
    };
    let note = match kind {
        EntryKind::OpenQuestion => Some("Not answered yet"),
        EntryKind::Proposed => Some("Not merged yet"),
        _ => is_outdated.then_some("Amended since"),
    };
    view! {
        <div class="why-when">
            <strong>{heading}</strong>
            {via}
            <a href=link><Timestamp at/></a>
        </div>
        {note.map(|note| view! { <p class="why-note">{note}</p> })}
        {body}
    }
    .into_any()
}

fn change_view(reason: &str, change: Vec<Piece>) -> AnyView {
    let piece = |piece| match piece {
        Piece::Kept(words) => spell_out(&words).into_any(),
        Piece::Removed(words) => view! { <del>{spell_out(&words)}</del> }.into_any(),
        Piece::Added(words) => view! { <ins>{spell_out(&words)}</ins> }.into_any(),
    };
    let reason = spell_out(&truncate_quote(reason, MAX_REASON_CHARS));
    view! {
        <p class="why-reason" dir="auto">{reason}</p>
        <p class="excerpt" dir="auto" role="group" aria-label="What changed">{change.into_iter().map(piece).collect_view()}</p>
    }
    .into_any()
}

/// A thread whose words are gone quotes them, so that it does not seem to be about today's.
fn thread_view(EntryThread { quote, change, comments, ending, .. }: EntryThread, is_question: bool, is_outdated: bool) -> AnyView {
    let is_quoted = (is_outdated || comments.is_empty()) && change.is_none() && !quote.is_empty();
    let quote = is_quoted.then(|| format!("About “{}”", spell_out(&truncate_quote(&quote, MAX_QUOTE_CHARS))));
    let comments = comments.into_iter().enumerate().map(|(index, comment)| comment_view(comment, !is_question || index > 0));
    // The comments have the words of every other ending.
    let ending = ending.map(|EntryEnding { kind, label, words, .. }| {
        spell_out(&if kind == Ending::Overruled { format!("{label}: {words}") } else { format!("{label}.") })
    });
    view! {
        {ending.map(|ending| view! { <p class="why-reason" dir="auto">{ending}</p> })}
        {comments.collect_view()}
        {quote.map(|quote| view! { <p class="excerpt muted" dir="auto">{quote}</p> })}
        {change.map(|html| view! { <div class="excerpt" role="group" aria-label="What changed" inner_html=html></div> })}
    }
    .into_any()
}

fn comment_view(Comment { by, html, outcome, .. }: Comment, is_named: bool) -> AnyView {
    let (name, via) = (format!("{}:", by.name), via_token(by.via));
    view! {
        <div class="why-comment" class:why-reason=!is_named>
            {is_named.then(|| view! { <strong>{name}</strong> " " {via} " " })}
            {outcome.map(|outcome| view! { <span class="badge tag outcome" data-outcome=outcome.as_str()>{outcome.label()}</span> " " })}
            <div class="prose comment translate" inner_html=html></div>
        </div>
    }
    .into_any()
}
