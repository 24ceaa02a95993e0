//! The changes that the user has to read in the text, and those of them that have not been on the screen.

use leptos::prelude::*;
use model::rail::ThreadFilter;

use super::state::{MarginState, ThreadedText};

/// A change's number, and the heading of its section.
pub type NamedChange = (u32, String);

/// The changes of the comparison on the screen.
#[derive(Clone, Copy, Default)]
pub struct Changes {
    pub count: RwSignal<u32>,
    /// The numbers of those that no listed thread is about.
    pub uncovered: RwSignal<Vec<u32>>,
    /// Those of the latest comparison that have not been on the screen.
    unseen: RwSignal<Option<(ThreadedText, Vec<NamedChange>)>>,
    /// The change that the text should scroll to.
    pub(super) wanted: RwSignal<Option<u32>>,
}

impl MarginState {
    /// Returns whether the user goes through their points, whose cards show the changes there.
    pub fn reads_only_others(&self) -> bool {
        self.filter.get() == ThreadFilter::Yours && !self.is_beside()
    }

    /// Takes the reader's report. What was seen stays seen when the same comparison comes back, as after the changes switch.
    pub fn report_unseen(&self, text: ThreadedText, mut changes: Vec<NamedChange>) {
        self.changes.unseen.update(|unseen| {
            if let Some((_, before)) = unseen.as_ref().filter(|(of, _)| *of == text) {
                changes.retain(|(number, _)| before.binary_search_by_key(number, |(number, _)| *number).is_ok());
            }
            *unseen = Some((text, changes));
        });
    }

    /// Returns those of the comparison on the screen, in order.
    pub fn unseen_changes(&self) -> Vec<NamedChange> {
        let is_due =
            |(number, _): &&NamedChange| !self.reads_only_others() || self.changes.uncovered.with(|all| all.binary_search(number).is_ok());
        self.changes.unseen.with(|unseen| {
            let shown = unseen.iter().filter(|(of, _)| *of == self.shown.get());
            shown.flat_map(|(_, changes)| changes).filter(is_due).cloned().collect()
        })
    }

    /// Goes to the first of them, and returns whether there was one.
    pub fn show_unseen_change(&self) -> bool {
        let Some((first, _)) = untrack(|| self.unseen_changes()).into_iter().next() else { return false };
        self.active.set(None);
        self.changes.wanted.set(Some(first));
        // Not left to the reader's report, so that a quick second key press goes on.
        self.changes.unseen.update(|unseen| unseen.iter_mut().for_each(|(_, changes)| changes.retain(|(number, _)| *number != first)));
        true
    }
}
