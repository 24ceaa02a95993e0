//! Applies the events of the editor and the reader to the margin.

use leptos::prelude::{GetUntracked, Notify, Set, SetValue};
use model::bridge::events::TextEvent;
use model::selection::ShownTexts;

use crate::components::{MarginState, ReadingAt};

impl MarginState {
    /// Applies the event to the margin, or returns it if the margin does not handle it.
    pub fn apply_event(&self, event: TextEvent, texts: ShownTexts) -> Option<TextEvent> {
        match event {
            TextEvent::Selection { selection } => self.selection.set(selection.and_then(|selected| selected.into_selection(texts))),
            TextEvent::Thread { thread } => self.show_card(thread),
            TextEvent::Compose { suggest } => self.compose(self.selection.get_untracked(), suggest),
            TextEvent::Paused {} => self.paused.notify(),
            TextEvent::Heading { anchor } => self.reading_at.set(ReadingAt::Heading(anchor)),
            TextEvent::Scrolled { offset } => self.reading_at.set(ReadingAt::Offset(offset)),
            TextEvent::Edited { thread, edits } => self.add_edits(thread, edits),
            TextEvent::Status { pending, .. } => {
                self.offers.has_unsaved_edits.set_value(pending > 0);
                return Some(event);
            }
            other => return Some(other),
        }
        None
    }
}
