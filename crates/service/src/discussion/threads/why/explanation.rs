//! Puts together everything that explains one text.

use std::sync::Arc;

use model::anchor::IndexedText;
use model::ids::{DesignId, ProposalId, TeamId, ThreadId};
use model::revision::ComparisonSide;

use super::events::{self, Event};
use super::passages::{Focus, Passage, gather};
use crate::blocking::run_cpu;
use crate::writing::texts::{HashedText, Rewording};
use crate::{Error, Result, Service};

/// A quote that stands more often than this names no passage.
const MAX_QUOTED: usize = 100;

/// Longer than any passage that can be commented on.
const MAX_QUOTE_BYTES: usize = 20_000;

/// A text that the caller may read.
pub(super) struct Subject {
    pub team: TeamId,
    pub design: DesignId,
    /// `None` for the newest.
    pub version: Option<i32>,
    /// The text of a proposal that is based on that version, and whether the proposal is open.
    pub proposal: Option<(ProposalId, ComparisonSide, bool)>,
}

pub(super) struct Explanation {
    /// The accepted version, to which the places of events and passages refer.
    pub text: HashedText,
    /// What leads from there to the explained text of a proposal.
    pub own: Option<Arc<Rewording>>,
    /// If that is the live text, its proposal and seq.
    pub live: Option<(ProposalId, i64)>,
    pub events: Vec<Event>,
    pub passages: Vec<Passage>,
}

impl Explanation {
    /// Finds a passage by its id, or by that of a thread that starts in it.
    pub fn find(&self, id: ThreadId) -> Option<&Passage> {
        let has_thread = |passage: &&Passage| self.threads_of(passage).any(|thread| thread == id);
        let start = self.events.iter().find(|event| event.entry.thread.as_ref().is_some_and(|thread| thread.id == id));
        let start = start.and_then(|event| event.place).map_or(0, |place| place.0);
        let is_reached = |passage: &&Passage| passage.place.is_none_or(|(sentence, _)| sentence.1 >= start);
        self.passages.iter().find(|passage| passage.id == id).or_else(|| self.passages.iter().filter(is_reached).find(has_thread))
    }

    pub fn threads_of(&self, passage: &Passage) -> impl Iterator<Item = ThreadId> {
        self.entry_threads(passage).filter(|thread| !thread.is_carried).map(|thread| thread.id)
    }

    /// Also returns the threads that are on other passages, and whose answers carried this passage.
    pub fn entry_threads(&self, passage: &Passage) -> impl Iterator<Item = &model::why::EntryThread> {
        passage.events.iter().filter_map(|&index| self.events[index].entry.thread.as_ref())
    }
}

impl Service {
    /// Includes the `linked` thread even if the text does not mark it. Returns `None` while nothing is accepted.
    pub(super) async fn explain(&self, subject: &Subject, linked: Option<ThreadId>, quote: Option<String>) -> Result<Option<Explanation>> {
        let Some(lineage) = self.load_lineage(subject.design, subject.version).await? else { return Ok(None) };
        let text = self.texts.hash(self.version_text(subject.design, lineage.last).await?).await?;
        let (mut own, mut live) = (None, None);
        if let Some((proposal, side, _)) = subject.proposal {
            let markdown = if side == ComparisonSide::Live {
                let read = self.rooms.read(proposal).await?;
                live = Some((proposal, read.seq));
                read.text
            } else {
                self.load_side(proposal, side).await?.markdown
            };
            own = Some(self.texts.reword(&text, &self.texts.hash(markdown).await?).await?);
        }
        let mut events = self.thread_events(&lineage, linked).await?;
        self.add_answers(&mut events).await?;
        if subject.proposal.is_none_or(|(_, _, is_open)| is_open) {
            events.extend(self.proposed_events(&lineage, &text, subject.proposal.map(|(proposal, ..)| proposal)).await?);
        }
        run_cpu(text.markdown.len(), move || {
            let quoted = quote.map(|quote| find_quote(&text.markdown, &quote)).transpose()?;
            let changed = own.as_ref().map(|own| own.changes.iter().map(|change| change.old.phrase).collect());
            events.extend(events::amendments(&lineage));
            let sentences = if events.is_empty() { Vec::new() } else { render::sentence_ranges(&text.markdown) };
            let passages = gather(&events, &sentences, &Focus { changed, quoted });
            Ok(Some(Explanation { text, own, live, events, passages }))
        })
        .await?
    }
}

/// Returns where some words stand, however they are wrapped and marked.
fn find_quote(markdown: &str, quote: &str) -> Result<Vec<(u32, u32)>> {
    if quote.trim().is_empty() || quote.len() > MAX_QUOTE_BYTES {
        return Err(Error::invalid("quote", "Quote a few words of the accepted text."));
    }
    let (text, quote) = (IndexedText::new(markdown), quote.trim());
    let exact = markdown.match_indices(quote).take(MAX_QUOTED).map(|(at, _)| at..at + quote.len());
    let mut found: Vec<_> = exact.chain(text.find_quoted(quote)).map(|bytes| text.range_of(bytes)).collect();
    found.sort_unstable();
    found.dedup();
    found.truncate(MAX_QUOTED);
    if found.is_empty() { Err(Error::invalid("quote", "These words are not in the accepted text.")) } else { Ok(found) }
}
