//! A selected passage, and the place that a thread on it would get.

use serde::{Deserialize, Serialize};

use crate::revision::ComparisonSide;
use crate::thread::ThreadTarget;

/// A selected passage.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Selection {
    /// The anchor that a thread on it would get.
    pub place: ThreadTarget,
    /// In UTF-16 offsets of the text that it was selected in.
    #[serde(default)]
    pub range: (u32, u32),
    pub quote: String,
    /// In whole px from the top of the text.
    pub top: i32,
}

impl Selection {
    /// Returns whether its place can be found in these texts without the server. Unlike the reader, the editor shows no numbered text.
    pub fn fits(&self, texts: ShownTexts) -> bool {
        match self.place {
            ThreadTarget::Whole => false,
            ThreadTarget::Live { .. } => texts.seq.is_none() && texts.old.is_none(),
            ThreadTarget::Offsets { seq, .. } => texts.seq == Some(seq),
            ThreadTarget::Frozen { side, .. } => texts.old == Some(side),
        }
    }
}

/// The texts that a page shows. A text that is `None` cannot be commented on.
#[derive(Clone, Copy, Debug, Default)]
pub struct ShownTexts {
    /// The text's sequence number in the proposal's document.
    pub seq: Option<i64>,
    /// In a comparison, the old text.
    pub old: Option<ComparisonSide>,
}

/// A selection as UTF-16 offsets. The editor also sends relative positions.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(optional_fields = nullable))]
pub struct RawSelection {
    pub from: u32,
    pub to: u32,
    pub quote: String,
    /// In whole px from the top of the text.
    pub top: i32,
    /// In a comparison, whether the selection is in the old text.
    #[serde(default)]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub old: bool,
    /// Encoded relative position in base64.
    #[serde(default)]
    pub start: Option<String>,
    /// Encoded relative position in base64.
    #[serde(default)]
    pub end: Option<String>,
}

impl RawSelection {
    /// Converts to the margin's selection. Returns `None` for offsets into an unknown text.
    pub fn into_selection(self, texts: ShownTexts) -> Option<Selection> {
        let Self { from, to, .. } = self;
        let place = match (self.start, self.end) {
            (Some(start), Some(end)) => ThreadTarget::Live { start, end },
            _ if self.old => ThreadTarget::Frozen { side: texts.old?, from, to },
            _ => ThreadTarget::Offsets { seq: texts.seq?, from, to },
        };
        Some(Selection { place, range: (from, to), quote: self.quote, top: self.top })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_selection_refers_to_the_text_it_was_made_in() {
        let selected = RawSelection { from: 0, to: 1, quote: "a".into(), top: 0, old: false, start: None, end: None };
        assert_eq!(selected.clone().into_selection(ShownTexts::default()), None);
        let made = selected.clone().into_selection(ShownTexts { seq: Some(7), old: None }).unwrap();
        assert_eq!([Some(7), Some(8), None].map(|seq| made.fits(ShownTexts { seq, old: None })), [true, false, false]);
        let place = |old| {
            let texts = ShownTexts { seq: Some(7), old: Some(ComparisonSide::Revision(2)) };
            RawSelection { old, ..selected.clone() }.into_selection(texts).map(|selection| selection.place)
        };
        assert_eq!(place(false), Some(ThreadTarget::Offsets { seq: 7, from: 0, to: 1 }));
        assert_eq!(place(true), Some(ThreadTarget::Frozen { side: ComparisonSide::Revision(2), from: 0, to: 1 }));
    }
}
