//! Turns passages into the margin's lines and into cards.

use std::collections::HashMap;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use model::account::Caller;
use model::anchor::IndexedText;
use model::ids::{CommentId, TeamId};
use model::sentence::truncate_quote;
use model::thread::Comment;
use model::why::{EntryKind, HistoryEntry, PassageHistory, PassageMark, Piece, Rival};

use super::super::debates::MARK_CHARS;
use super::super::list::by_thread;
use super::events::Event;
use super::explanation::Explanation;
use super::passages::Passage;
use crate::blocking::run_cpu;
use crate::library::references::references_in;
use crate::{Result, Service};

/// Enough of a comment's Markdown for the words of a line.
const MAX_PARSED_BYTES: usize = 500;

/// How many changes of one proposal an entry shows.
const MAX_CHANGES: usize = 3;

impl Service {
    pub(super) async fn marks_of(&self, explanation: &Explanation, passages: &[Passage]) -> Result<Vec<PassageMark>> {
        let mut marks: Vec<PassageMark> = passages.iter().map(|passage| mark(explanation, passage)).collect();
        let Some((proposal, seq)) = explanation.live.filter(|_| !marks.is_empty()) else { return Ok(marks) };
        // An empty range sticks to the character before it, because there may be none after it.
        let offsets =
            marks.iter().map(|mark| mark.place.unwrap_or_default()).map(|(from, to)| (from.min(to.saturating_sub(1)), to)).collect();
        let ranges = self.rooms.anchor(proposal, seq, offsets).await?;
        for (mark, range) in marks.iter_mut().zip(ranges) {
            mark.positions = range.zip(mark.place).map(|(range, (from, to))| {
                (BASE64_STANDARD.encode(if from == to { &range.end } else { &range.start }), BASE64_STANDARD.encode(&range.end))
            });
        }
        Ok(marks)
    }

    pub(super) async fn histories_of(
        &self,
        caller: &Caller,
        team: TeamId,
        explanation: &Explanation,
        passages: &[Passage],
    ) -> Result<Vec<PassageHistory>> {
        let mut indexes: Vec<usize> = passages.iter().flat_map(|passage| passage.events.iter().copied()).collect();
        indexes.sort_unstable();
        indexes.dedup();
        let rows: Vec<_> = indexes.into_iter().flat_map(|index| explanation.events[index].comments.iter().cloned()).collect();
        let targets = self.find_targets(team, references_in(rows.iter().map(|row| row.body.as_str()))).await?;
        let (length, viewer) = (rows.iter().map(|row| row.body.len()).sum(), caller.account);
        let rendered = run_cpu(length, move || by_thread(rows, HashMap::new(), viewer, &targets)).await?;
        let comments: HashMap<CommentId, Comment> = rendered.into_values().flatten().map(|comment| (comment.id, comment)).collect();
        let marks = self.marks_of(explanation, passages).await?;
        let markdown = explanation.text.markdown.as_str();
        let (text, line_ends): (_, Vec<usize>) = (IndexedText::new(markdown), markdown.match_indices('\n').map(|(at, _)| at).collect());
        let source = |(from, to): (u32, u32)| {
            let bytes = text.byte_offset(from)..text.byte_offset(to);
            (1 + line_ends.partition_point(|end| *end < bytes.start), markdown[bytes].to_owned())
        };
        let histories = passages.iter().zip(marks).map(|(passage, mark)| PassageHistory {
            mark,
            source: passage.place.map(|(sentence, _)| source(sentence)),
            entries: entries(explanation, passage, &comments),
        });
        Ok(histories.collect())
    }
}

fn mark(explanation: &Explanation, passage: &Passage) -> PassageMark {
    let events = || passage.events.iter().map(|&index| &explanation.events[index]);
    let proposed = events().map(|event| &event.entry).filter(|entry| entry.kind == EntryKind::Proposed);
    let mut rivals: Vec<Rival> =
        proposed.map(|entry| Rival { proposal: entry.proposal, title: entry.title.clone(), by: entry.by.name.clone() }).collect();
    rivals.dedup();
    // An answered question is no reason, and leads only if there is nothing else.
    let lead = events().find(|event| !matches!(event.entry.kind, EntryKind::Proposed | EntryKind::Question));
    let lead = lead.or_else(|| events().find(|event| event.entry.kind == EntryKind::Question));
    PassageMark {
        id: passage.id,
        place: passage.place.map(|(_, marked)| explanation.own.as_ref().map_or(marked, |own| own.carry(marked))),
        positions: None,
        words: lead.map(first_words),
        has_open_question: lead.is_some_and(|event| event.entry.kind == EntryKind::OpenQuestion),
        is_changed: passage.is_changed,
        threads: explanation.threads_of(passage).collect(),
        rivals,
    }
}

fn first_words(Event { entry, comments, place, .. }: &Event) -> String {
    let written = comments.iter().map(|comment| comment.body.as_str()).find(|body| !body.is_empty());
    let markdown = written.or(entry.thread.as_ref().map(|thread| thread.quote.as_str()));
    let words =
        markdown.map_or_else(|| entry.reason.clone(), |all| render::strip_markup(&all[..all.floor_char_boundary(MAX_PARSED_BYTES)]));
    // The line stands beside other words than those that it is about.
    let prefix = match entry.kind {
        EntryKind::Amended if place.is_some_and(|(from, to)| from == to) => "Text removed: ",
        kind if entry.is_outdated && kind != EntryKind::OpenQuestion => "Amended since: ",
        _ => "",
    };
    format!("{prefix}{}", truncate_quote(&words, MARK_CHARS))
}

/// A proposal gets one entry for all that it changed in the passage.
fn entries(explanation: &Explanation, passage: &Passage, comments: &HashMap<CommentId, Comment>) -> Vec<HistoryEntry> {
    let events: Vec<&Event> = passage.events.iter().map(|&index| &explanation.events[index]).collect();
    let is_same_change = |one: &&Event, other: &&Event| {
        one.entry.thread.is_none() && (one.entry.kind, one.entry.proposal) == (other.entry.kind, other.entry.proposal)
    };
    let mut entries: Vec<HistoryEntry> = Vec::new();
    for same in events.chunk_by(is_same_change) {
        let mut entry = same[0].entry.clone();
        for more in same.iter().take(MAX_CHANGES).skip(1) {
            entry.change.push(Piece::Kept(" ".into()));
            entry.change.extend(more.entry.change.iter().cloned());
        }
        if let Some(thread) = &mut entry.thread {
            thread.comments = same[0].comments.iter().filter_map(|row| comments.get(&row.id).cloned()).collect();
        }
        // An argument is about its sentence, whichever words of it were selected.
        let is_amended = entries.iter().any(|newer| newer.kind == EntryKind::Amended && newer.version > entry.version);
        entry.is_outdated |= entry.thread.is_some() && is_amended;
        entries.push(entry);
    }
    entries
}
