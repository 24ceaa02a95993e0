//! The changes that a reviewer has to read, and which of them have been on the screen, in the text or in a card.

use leptos::prelude::*;
use model::ids::ThreadId;
use model::outline::unseen::TextChange;
use model::rail::ThreadFilter;
use model::revision::ComparisonSide;
use model::thread::{Blocks, PointState};

use super::state::{MarginState, ThreadedText};
use crate::editor;

/// Stands before the key of a change that was read in a card, and so needs no row.
const IN_CARD: char = '#';

/// The changes of the comparison on the screen.
#[derive(Clone, Copy, Default)]
pub struct Changes {
    pub count: RwSignal<u32>,
    /// Those of the latest comparison.
    all: RwSignal<Option<(ThreadedText, Vec<TextChange>)>>,
    /// The keys of those that have been seen. The browser remembers them until the user has reviewed another revision.
    ticks: RwSignal<Vec<String>>,
    /// What the cards showed that the user has dealt with.
    read: StoredValue<Blocks>,
    /// The change that the text should scroll to.
    pub(super) wanted: RwSignal<Option<u32>>,
}

impl MarginState {
    /// Returns whether a reviewer goes through their list of points.
    pub fn is_checking(&self) -> bool {
        self.user.is_reviewer.get() && self.filter.get() == ThreadFilter::Yours && !self.is_beside()
    }

    /// Returns whether the changes of the comparison on the screen are known.
    pub fn knows_changes(&self) -> bool {
        self.changes.all.read().as_ref().is_some_and(|(of, _)| *of == self.shown.get())
    }

    pub fn is_all_checked(&self) -> bool {
        let is_known = self.knows_changes() || (self.shown.get().from.is_none() && !self.listed.read().is_empty());
        is_known && self.is_checking() && self.listed.read().iter().all(|one| !one.state.is_pending()) && self.unseen_changes().is_empty()
    }

    pub fn report_changes(&self, text: ThreadedText, changes: Vec<TextChange>) {
        self.changes.read.set_value(Blocks::default());
        self.changes.ticks.set(editor::recall(&self.ticks_key(text)).split_whitespace().map(str::to_owned).collect());
        self.changes.all.set(Some((text, changes)));
    }

    pub fn tick(&self, mut keys: Vec<String>) {
        keys.retain(|key| !self.changes.ticks.read_untracked().contains(key));
        if !keys.is_empty() && self.user.is_reviewer.get_untracked() {
            self.changes.ticks.update(|ticks| ticks.extend(keys));
            editor::remember(&self.ticks_key(self.shown.get_untracked()), &self.changes.ticks.read_untracked().join(" "));
        }
    }

    /// Ticks the changes that a card has shown whole, alone or with earlier cards.
    pub fn tick_card(&self, thread: ThreadId) {
        untrack(|| {
            let read = self.blocks_in_cards(&|other| other == thread);
            self.tick(
                self.shown_changes().iter().filter(|one| read.covers(&one.blocks)).map(|one| format!("{IN_CARD}{}", one.key)).collect(),
            );
            self.changes.read.set_value(read);
        });
    }

    /// Returns the changes that no card shows, in order, each with whether it has been seen.
    pub(super) fn changes_to_read(&self) -> Vec<(TextChange, bool)> {
        let (is_checking, listed, ticks) = (self.is_checking(), self.listed.get(), self.changes.ticks.get());
        let in_cards =
            self.blocks_in_cards(&|thread| is_checking && listed.iter().any(|one| one.id == thread && one.state == PointState::ToCheck));
        let rest = self
            .shown_changes()
            .into_iter()
            .filter(|one| !in_cards.covers(&one.blocks) && !ticks.contains(&format!("{IN_CARD}{}", one.key)));
        rest.map(|one| {
            let is_seen = ticks.contains(&one.key);
            (one, is_seen)
        })
        .collect()
    }

    /// Returns the number and the heading of each.
    pub fn unseen_changes(&self) -> Vec<(u32, String)> {
        self.changes_to_read().into_iter().filter(|(_, is_seen)| !is_seen).map(|(one, _)| (one.number, one.heading)).collect()
    }

    pub fn show_unseen_change(&self) {
        if let Some((first, _)) = untrack(|| self.unseen_changes()).first() {
            self.show_change(*first);
        }
    }

    pub(super) fn show_change(&self, number: u32) {
        self.active.set(None);
        self.changes.wanted.set(Some(number));
    }

    fn shown_changes(&self) -> Vec<TextChange> {
        self.changes.all.get().filter(|(of, _)| *of == self.shown.get()).map_or_default(|(_, changes)| changes)
    }

    /// A card counts only if it compares the same two texts as the page.
    fn blocks_in_cards(&self, counts: &dyn Fn(ThreadId) -> bool) -> Blocks {
        let (mut all, ThreadedText { from, to }) = (self.changes.read.get_value(), self.shown.get());
        let is_newest = model::thread::text_to_compare(to, self.newest_revision.get()) == to;
        for (revision, blocks) in self.diffs.read().iter().filter(|diff| counts(diff.thread)).filter_map(|diff| diff.shown.as_ref()) {
            if is_newest && from == Some(ComparisonSide::Revision(*revision)) {
                all.add(blocks);
            }
        }
        all
    }

    fn ticks_key(&self, text: ThreadedText) -> String {
        format!("seen {} {} {}", self.round.get_untracked().me, self.proposal, text.from.unwrap_or(text.to))
    }
}
