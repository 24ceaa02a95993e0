//! The reading position, which outlives a switch of the text or the mode.

use api::proposals::CarryOffset;
use leptos::prelude::*;
use model::ids::ProposalId;
use model::revision::ComparisonSide;

use crate::backend;
use crate::editor::Mounted;

/// A place in a text and where it stands in the window: `Position` in `app/editor/src/base/contract/contract.ts`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Position {
    offset: u32,
    y: i32,
}

/// The position that the next text should show.
#[derive(Clone, Copy)]
pub struct ReadingPosition {
    proposal: ProposalId,
    wanted: RwSignal<Option<(ComparisonSide, Position)>>,
    /// The offset and the anchor of a heading that the user has chosen in the shown text.
    heading: RwSignal<Option<(u32, String)>>,
}

impl ReadingPosition {
    pub fn new(proposal: ProposalId) -> Self {
        Self { proposal, wanted: RwSignal::new(None), heading: RwSignal::new(None) }
    }

    /// Asks for an offset of a text to be shown `y` px below the window's top.
    pub fn show(self, text: ComparisonSide, offset: u32, y: i32) {
        self.wanted.set(Some((text, Position { offset, y })));
    }

    pub fn show_heading(self, offset: u32, anchor: String) {
        self.heading.set(Some((offset, anchor)));
    }

    pub fn forget(self) {
        self.wanted.try_update_untracked(Option::take);
    }

    /// Remembers the position in a text that is about to go.
    pub(super) fn keep(self, text: ComparisonSide, mounted: &Mounted) {
        let position = mounted.position().map(|position| Position { offset: position.offset(), y: position.y() });
        self.wanted.try_update_untracked(|wanted| *wanted = wanted.or(position.map(|position| (text, position))));
    }

    /// Translates the position to another text. If that fails, the same offset is near enough.
    pub async fn carry_to(self, to: ComparisonSide) {
        let Some((from, position)) = self.wanted.try_get_untracked().flatten().filter(|(from, _)| *from != to) else { return };
        let offset = backend::call(CarryOffset { proposal: self.proposal, from, to, offset: position.offset }).await;
        if self.wanted.try_get_untracked().flatten() == Some((from, position)) {
            self.show(to, offset.unwrap_or(position.offset), position.y);
        }
    }

    /// Scrolls to the position once it is one in this text. An effect that calls this runs again when it changes.
    pub(super) fn restore(self, text: ComparisonSide, mounted: &Mounted) {
        if let Some((_, Position { offset, y })) = self.wanted.get().filter(|(side, _)| *side == text) {
            self.forget();
            mounted.scroll_to(offset, y);
        }
        self.heading.track();
        if let Some((offset, anchor)) = self.heading.try_update_untracked(Option::take).flatten() {
            mounted.show_heading(offset, &anchor);
        }
    }
}
