//! What a proposal's page shows. It is all in the address, so that it can be shared.

use crate::diff::DiffMode;
use crate::proposal::ProposalPage;
use crate::revision::ComparisonSide::{self, Accepted, Live, Revision, Suggested, Version};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PageView {
    /// The live text in the editor.
    Edit,
    Read(Reading),
    Architecture,
    History,
    Unknown,
}

impl PageView {
    pub fn reading(self) -> Option<Reading> {
        if let Self::Read(reading) = self { Some(reading) } else { None }
    }

    /// Returns the end of its address.
    pub fn path(self) -> String {
        match self {
            Self::Edit => "write".into(),
            Self::Read(reading) => reading.path(),
            Self::Architecture => "architecture".into(),
            Self::History => "history".into(),
            Self::Unknown => String::new(),
        }
    }
}

/// A rendered text, with its changes if there is an old text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reading {
    pub from: Option<ComparisonSide>,
    pub to: ComparisonSide,
    pub view: DiffMode,
}

impl Reading {
    pub fn plain(to: ComparisonSide) -> Self {
        Self { from: None, to, view: DiffMode::Rendered }
    }

    /// Nothing precedes a design's first text, so that is shown plain, and not as one long insertion.
    pub fn compared(from: ComparisonSide, to: ComparisonSide, view: DiffMode, page: &ProposalPage) -> Self {
        let is_first = from == Accepted && page.base == 0 && view == DiffMode::Rendered;
        Self { from: (!is_first).then_some(from), to, view }
    }

    /// The newest revision, with all that the user has not reviewed yet.
    pub fn for_review(page: &ProposalPage) -> Self {
        let to = newest_text(page);
        Self::compared(review_start(to, page), to, DiffMode::Rendered, page)
    }

    /// What somebody presents who starts from the editor: the same words, as the revision if they are one.
    pub fn for_meeting(page: &ProposalPage) -> Self {
        Self::plain(if page.edited { Live } else { newest_text(page) })
    }

    /// Returns the revision that it shows, which alone can be given a verdict.
    pub fn revision(self) -> Option<i32> {
        if let Revision(number) = self.to { Some(number) } else { None }
    }

    /// Returns whether its folds may hide text that the user has neither reviewed nor found accepted.
    pub fn skips_changes(self, page: &ProposalPage) -> bool {
        match self.from {
            None | Some(Accepted) => false,
            Some(Version(number)) => number != page.base,
            Some(Revision(number)) => page.last_reviewed.is_none_or(|reviewed| number > reviewed),
            Some(_) => true,
        }
    }

    /// Returns the end of its address.
    pub fn path(self) -> String {
        let Self { from, to, view } = self;
        match from {
            None => format!("read?text={to}"),
            Some(from) => format!("review?from={from}&to={to}{}", if view == DiffMode::Source { "&view=source" } else { "" }),
        }
    }
}

/// Returns the newest revision, or the live text before the first.
pub fn newest_text(page: &ProposalPage) -> ComparisonSide {
    page.newest_revision().map_or(Live, Revision)
}

/// Returns the text that a review of `to` starts from: the last one that the user reviewed, or else the accepted text.
pub fn review_start(to: ComparisonSide, page: &ProposalPage) -> ComparisonSide {
    let number = if let Revision(number) = to { Some(number) } else { page.newest_revision() };
    page.last_reviewed.filter(|reviewed| Some(*reviewed) < number).map_or(Accepted, Revision)
}

/// Returns the text whose changes the switch shows, or `None` if nothing precedes `to`.
pub fn preceding(to: ComparisonSide, page: &ProposalPage) -> Option<ComparisonSide> {
    let accepted = (page.base > 0).then_some(Accepted);
    match to {
        Revision(number) => {
            let reviewed = page.last_reviewed.filter(|reviewed| *reviewed < number).map(Revision);
            let earlier = page.revisions.iter().map(|revision| revision.number).find(|earlier| *earlier < number);
            reviewed.or(accepted).or(earlier.map(Revision))
        }
        Live => page.newest_revision().map(Revision).or(accepted),
        Suggested => Some(Live),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::examples::in_review;

    #[test]
    fn a_comparison_that_starts_after_the_last_review_skips_changes() {
        let skips = |from, last_reviewed| {
            Reading { from, ..Reading::plain(Revision(3)) }.skips_changes(&ProposalPage { last_reviewed, ..in_review(3) })
        };
        assert!(skips(Some(Revision(2)), Some(1)) && skips(Some(Revision(1)), None) && skips(Some(Live), Some(2)));
        assert!(!skips(Some(Revision(1)), Some(2)) && !skips(Some(Accepted), None) && !skips(None, None));
    }
}
