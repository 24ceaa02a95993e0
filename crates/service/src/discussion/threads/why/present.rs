//! Turns passages into the margin's lines and into cards.

use std::collections::{HashMap, HashSet};

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use model::account::Caller;
use model::anchor::IndexedText;
use model::ids::ThreadId;
use model::sentence::truncate_quote;
use model::thread::Comment;
use model::why::{EntryEnding, EntryKind, HistoryEntry, PassageHistory, PassageMark, Piece, Rival};

use super::super::list::by_thread;
use super::events::Event;
use super::explanation::{Explanation, Subject};
use super::passages::Passage;
use crate::blocking::run_cpu;
use crate::library::references::references_in;
use crate::{Result, Service};

/// A thread is repeated in each passage that it covers, until one answer has this many bytes of repetitions.
const MAX_REPEATED_BYTES: usize = 1_000_000;

/// About what an entry or a comment takes apart from its words.
const FRAME_BYTES: usize = 300;

/// Enough of a comment's Markdown for the words of a line.
const MAX_PARSED_BYTES: usize = 500;

/// About two lines of the margin, which cuts off the rest.
const MARK_CHARS: usize = 100;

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
        subject: &Subject,
        explanation: &Explanation,
        passages: &[Passage],
    ) -> Result<Vec<PassageHistory>> {
        let threads: HashSet<ThreadId> =
            passages.iter().flat_map(|passage| explanation.entry_threads(passage)).map(|thread| thread.id).collect();
        let threads: Vec<ThreadId> = threads.into_iter().collect();
        let rows = db::comments::list_by_threads(&self.db, &threads).await?;
        let targets =
            self.find_targets(subject.team, Some(subject.design), references_in(rows.iter().map(|row| row.body.as_str()))).await?;
        let (length, viewer) = (rows.iter().map(|row| row.body.len()).sum(), caller.account);
        let comments = run_cpu(length, move || by_thread(rows, HashMap::new(), viewer, &targets)).await?;
        let marks = self.marks_of(explanation, passages).await?;
        let markdown = explanation.text.markdown.as_str();
        let (text, line_ends): (_, Vec<usize>) = (IndexedText::new(markdown), markdown.match_indices('\n').map(|(at, _)| at).collect());
        let source = |(from, to): (u32, u32)| {
            let bytes = text.byte_offset(from)..text.byte_offset(to);
            (1 + line_ends.partition_point(|end| *end < bytes.start), markdown[bytes].to_owned())
        };
        let (mut seen, mut repeated) = (HashSet::new(), 0);
        let mut histories = Vec::new();
        for (passage, mark) in passages.iter().zip(marks) {
            let mut events = Vec::new();
            for &index in &passage.events {
                let event = &explanation.events[index];
                let is_same = |other: &&Event| is_same_entry(&other.entry, &event.entry);
                if events.iter().any(is_same) {
                    continue;
                }
                if let Some(thread) = event.entry.thread.as_ref().filter(|_| !seen.insert(index)) {
                    if repeated > MAX_REPEATED_BYTES {
                        continue;
                    }
                    let words = comments_of(event, &comments).map(|comment| FRAME_BYTES + comment.body.len());
                    let ending = thread.ending.as_ref().map_or(0, |ending| FRAME_BYTES + ending.words.len());
                    repeated += FRAME_BYTES + thread.quote.len() + ending + words.sum::<usize>();
                }
                events.push(event);
            }
            if !events.is_empty() {
                let source = passage.place.map(|(sentence, _)| source(sentence));
                histories.push(PassageHistory { mark, source, entries: entries(explanation, passage, &events, &comments) });
            }
        }
        Ok(histories)
    }
}

/// A passage can hold both a thread and what its answer carried, or several carried changes.
fn is_same_entry(one: &HistoryEntry, other: &HistoryEntry) -> bool {
    one.kind == other.kind && one.thread.as_ref().zip(other.thread.as_ref()).is_some_and(|(one, other)| one.id == other.id)
}

/// Returns how an event's point ended for this passage. A change that its answer carried here counts more than its unchanged quote.
fn ending_in<'a>(explanation: &'a Explanation, passage: &Passage, event: &'a Event) -> Option<&'a EntryEnding> {
    let own = event.entry.thread.as_ref().filter(|thread| thread.ending.is_some())?;
    let mut threads = passage.events.iter().filter_map(|&index| explanation.events[index].entry.thread.as_ref());
    threads.find(|thread| thread.id == own.id && thread.is_carried).unwrap_or(own).ending.as_ref()
}

fn comments_of<'a>(event: &'a Event, comments: &'a HashMap<ThreadId, Vec<Comment>>) -> impl Iterator<Item = &'a Comment> {
    let is_question = matches!(event.entry.kind, EntryKind::OpenQuestion | EntryKind::Question);
    let all = event.entry.thread.as_ref().and_then(|thread| comments.get(&thread.id)).into_iter().flatten();
    all.filter(move |comment| event.asked.is_some_and(|asked| comment.at >= asked) == is_question)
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
    let (ending, words) = lead.map(|event| line(event, ending_in(explanation, passage, event))).unzip();
    PassageMark {
        id: passage.id,
        place: passage.place.map(|(_, marked)| explanation.own.as_ref().map_or(marked, |own| own.carry(marked))),
        positions: None,
        ending: ending.flatten(),
        words,
        has_open_question: lead.is_some_and(|event| event.entry.kind == EntryKind::OpenQuestion),
        answer: events().filter(|event| !event.entry.is_outdated).find_map(|event| event.entry.thread.as_ref()?.answer.clone()),
        is_changed: passage.is_changed,
        threads: explanation.threads_of(passage).collect(),
        rivals,
    }
}

/// Returns how a point ended, if the event is one, and the words that follow.
fn line(event: &Event, ending: Option<&EntryEnding>) -> (Option<String>, String) {
    let Event { entry, place, .. } = event;
    // The line stands beside other words than those that it is about.
    let prefix = match entry.kind {
        EntryKind::Amended if place.is_some_and(|(from, to)| from == to) => "Text removed: ",
        kind if entry.is_outdated && kind != EntryKind::OpenQuestion => "Amended since: ",
        _ => "",
    };
    match ending {
        Some(ending) => (Some(format!("{prefix}{}", ending.label)), truncate_quote(&ending.words, MARK_CHARS)),
        None => (None, format!("{prefix}{}", truncate_quote(&first_words(event), MARK_CHARS))),
    }
}

fn first_words(Event { entry, opening, .. }: &Event) -> String {
    let markdown = entry.thread.as_ref().map(|thread| if opening.is_empty() { thread.quote.as_str() } else { opening.as_str() });
    markdown.map_or_else(|| entry.reason.clone(), |all| render::strip_markup(&all[..all.floor_char_boundary(MAX_PARSED_BYTES)]))
}

/// A proposal gets one entry for all that it changed in the passage.
fn entries(
    explanation: &Explanation,
    passage: &Passage,
    events: &[&Event],
    comments: &HashMap<ThreadId, Vec<Comment>>,
) -> Vec<HistoryEntry> {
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
            thread.comments = comments_of(same[0], comments).cloned().collect();
            thread.ending = ending_in(explanation, passage, same[0]).cloned();
        }
        // An argument is about its sentence, whichever words of it were selected.
        let is_amended = entries.iter().any(|newer| newer.kind == EntryKind::Amended && newer.version > entry.version);
        entry.is_outdated |= entry.thread.is_some() && is_amended;
        entries.push(entry);
    }
    entries
}
