//! Replaces the proposal's side of conflicts.

use model::anchor::{IndexedText, utf16_len};
use model::conflict::{Resolution, TypedEdit};
use model::ids::ProposalId;
use rooms::{AnchorRange, CommittedText, RangeReplacement, TextChange};

use super::locate::LocatedConflict;
use super::passage_changed;
use crate::change::edit::EditWithRows;
use crate::{Result, Service};

/// A stretch of anchored passages, in UTF-16 units. An empty passage is anchored to its neighbour, which can be another of them.
struct Stretch {
    range: (u32, u32),
    /// The proposal's words in it, and what takes their place.
    edits: Vec<((u32, u32), String)>,
}

impl Service {
    /// Returns one edit, so that linked conflicts change together or not at all. They must be in text order.
    pub(super) async fn replace_passages(
        &self,
        proposal: ProposalId,
        live: &CommittedText,
        located: &[LocatedConflict],
        resolution: &Resolution,
    ) -> Result<EditWithRows> {
        let text = IndexedText::new(&live.text);
        let stretches = find_stretches(&text, located, resolution).ok_or_else(passage_changed)?;
        let ranges = self.rooms.anchor(proposal, live.seq, stretches.iter().map(|stretch| stretch.range).collect()).await?;
        let replacements = stretches.iter().zip(ranges).map(|(stretch, range)| stretch.replacement(&text, range));
        Ok(EditWithRows::new(TextChange::Replace(replacements.collect::<Option<_>>().ok_or_else(passage_changed)?)))
    }
}

/// Returns `None` if a passage can no longer be found.
fn find_stretches(text: &IndexedText<'_>, located: &[LocatedConflict], resolution: &Resolution) -> Option<Vec<Stretch>> {
    let mut stretches: Vec<Stretch> = Vec::new();
    for LocatedConflict { conflict, place } in located {
        let place = place.as_ref()?;
        let replacement = resolution.replacement(conflict.mine.as_deref()?, &conflict.theirs);
        let words = replaced_range(text, place.words(), resolution)?;
        let range = (place.anchored.0.min(words.0), place.anchored.1.max(words.1));
        let mut stretch = Stretch { range, edits: vec![(words, replacement)] };
        while let Some(Stretch { range: (from, to), edits }) = stretches.pop_if(|last| last.range.1 >= stretch.range.0) {
            stretch = Stretch { range: (from.min(stretch.range.0), to.max(stretch.range.1)), edits: [edits, stretch.edits].concat() };
        }
        stretches.push(stretch);
    }
    Some(stretches)
}

/// Returns a passage with the source beside it that is replaced too, or `None` if that source has changed.
fn replaced_range(text: &IndexedText<'_>, (from, to): (u32, u32), resolution: &Resolution) -> Option<(u32, u32)> {
    let Resolution::Typed(TypedEdit { before, after, .. }) = resolution else { return Some((from, to)) };
    let (start, end) = (from.checked_sub(utf16_len(before))?, to.checked_add(utf16_len(after))?);
    (text.slice(start, from)? == before && text.slice(to, end)? == after).then_some((start, end))
}

impl Stretch {
    fn replacement(&self, text: &IndexedText<'_>, range: Option<AnchorRange>) -> Option<RangeReplacement> {
        let ((mut at, end), mut replacement) = (self.range, String::new());
        for ((from, to), words) in &self.edits {
            replacement.extend([text.slice(at, *from)?, words.as_str()]);
            at = *to;
        }
        replacement.push_str(text.slice(at, end)?);
        // In an empty text there are no positions, and none are needed.
        let range = range.unwrap_or(AnchorRange { start: vec![0], end: vec![0] });
        Some(RangeReplacement { range, replacement, original: text.slice(self.range.0, end)?.to_owned() })
    }
}
