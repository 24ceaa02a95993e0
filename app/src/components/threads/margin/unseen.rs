//! The changes that a reviewer has to read, and which of them are seen.
//!
//! Only the reviewer's own gesture makes a change seen: asking to be shown it, or checking a point whose card shows it.

use leptos::prelude::*;
use leptos::task::spawn_local;
use model::ids::ThreadId;
use model::outline::unseen::TextChange;
use model::rail::ThreadFilter;
use model::revision::ComparisonSide;
use model::thread::{Blocks, PointState};

use super::state::{MarginState, ThreadedText};
use crate::editor;

/// Stands before the key of a change that was read in a card, and so needs no row.
const IN_CARD: char = '#';

/// The `id` of the row whose changes are to be shown next.
pub(super) const NEXT_ROW: &str = "next-change";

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
    /// The change that a row or a form has just shown.
    pub(super) last_shown: RwSignal<Option<u32>>,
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

    /// Shows the unseen changes of the first section that has any.
    pub fn show_unseen_changes(&self) {
        let unseen = untrack(|| self.unseen_changes());
        let section = unseen.iter().take_while(|(_, heading)| *heading == unseen[0].1);
        self.show_changes(&section.map(|(number, _)| *number).collect::<Vec<_>>());
    }

    /// Moves the focus to the row that is next, and leaves it to the reviewer to have its changes shown.
    pub fn focus_unseen_changes(&self) {
        if untrack(|| self.is_checking() && !self.unseen_changes().is_empty()) {
            editor::focus_in_place(NEXT_ROW);
        }
    }

    pub(super) fn show_changes(&self, numbers: &[u32]) {
        self.active.set(None);
        self.shape.sheet_expanded.set(false);
        self.changes.last_shown.set(numbers.first().copied());
        // Effects run in order, so the sheet has its new height before the text is measured.
        let numbers = numbers.to_vec();
        spawn_local(async move { editor::show_changes(&numbers) });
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
