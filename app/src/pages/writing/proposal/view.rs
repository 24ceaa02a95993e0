//! What the page shows. It is all in the address, so that it can be shared.

use leptos_router::params::ParamsMap;
use model::diff::DiffMode;
use model::proposal::ProposalPage;
use model::revision::ComparisonSide::{self, Accepted, Live, Revision, Suggested, Version};

use super::initial_data::{diff_view_param, text_side_param};
use crate::shell::EDITOR;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PageView {
    /// The live text in the editor.
    Edit,
    Read(Reading),
    Architecture,
    History,
    Unknown,
}

impl PageView {
    /// Parses an address's last segment and its query. Returns `None` if they leave the choice to [`super::landing`].
    pub fn from_url(state: &str, query: &ParamsMap, page: &ProposalPage) -> Option<Self> {
        let has = |name| query.get_str(name).is_some();
        match state {
            "write" => Some(Self::Edit),
            "read" if has("thread") && !has("text") => None,
            "" if !has("text") => None,
            "read" | "" => Some(Self::Read(Reading::plain(text_side_param(query)))),
            "review" if !has("from") && !has("to") && !has("view") => None,
            "review" => {
                let side = |name| query.get_str(name).and_then(|word| word.parse().ok());
                let to = side("to").unwrap_or(newest_text(page));
                Some(Self::Read(Reading::compared(side("from").unwrap_or(review_start(to, page)), to, diff_view_param(query), page)))
            }
            "architecture" => Some(Self::Architecture),
            "history" => Some(Self::History),
            _ => Some(Self::Unknown),
        }
    }

    pub fn reading(self) -> Option<Reading> {
        if let Self::Read(reading) = self { Some(reading) } else { None }
    }

    /// Returns the chunks that it is rendered with.
    pub fn chunks(self) -> &'static [&'static str] {
        match self {
            Self::Edit => &[EDITOR],
            Self::Read(_) => &["review"],
            Self::Architecture => &["architecture", "review"],
            Self::History => &["history", "review"],
            Self::Unknown => &[],
        }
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
pub(crate) struct Reading {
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

fn newest_text(page: &ProposalPage) -> ComparisonSide {
    page.newest_revision().map_or(Live, Revision)
}

/// Returns the text that a review of `to` starts from: the last one that the user reviewed, or else the accepted text.
fn review_start(to: ComparisonSide, page: &ProposalPage) -> ComparisonSide {
    let number = if let Revision(number) = to { Some(number) } else { page.newest_revision() };
    page.last_reviewed.filter(|reviewed| Some(*reviewed) < number).map_or(Accepted, Revision)
}

/// Returns the text whose changes the switch shows, or `None` if nothing precedes `to`.
pub(super) fn preceding(to: ComparisonSide, page: &ProposalPage) -> Option<ComparisonSide> {
    let accepted = (page.base > 0).then_some(Accepted);
    match to {
        Revision(number) => {
            let reviewed = page.last_reviewed.filter(|reviewed| *reviewed < number).map(Revision);
            reviewed.or(accepted).or((number > 1).then(|| Revision(number - 1)))
        }
        Live => page.newest_revision().map(Revision).or(accepted),
        Suggested => Some(Live),
        _ => None,
    }
}

pub(super) fn text_name(side: ComparisonSide, page: &ProposalPage) -> String {
    match side {
        Accepted => "Accepted text".into(),
        Revision(number) => format!("Revision {number}"),
        Live if page.state.is_open() => "Latest".into(),
        Live => "Final text".into(),
        Suggested => "With suggestions".into(),
        Version(0) => "Empty text".into(),
        Version(1) => "First accepted text".into(),
        Version(number) => format!("Amendment v{number}"),
        ComparisonSide::At(_) => "Earlier text".into(),
    }
}

#[cfg(test)]
pub(super) mod tests {
    use model::examples::page;
    use model::proposal::ProposalState;
    use model::revision::RevisionSummary;
    use model::role::Role;
    use time::OffsetDateTime;

    use super::*;

    /// A change to an accepted design, with this many revisions.
    pub fn in_review(revisions: i32) -> ProposalPage {
        let page = page(ProposalState::InReview, Role::Editor);
        let revision =
            |number| RevisionSummary { number, title: String::new(), by: page.by.clone(), at: OffsetDateTime::UNIX_EPOCH, base: 1 };
        ProposalPage { revisions: (1..=revisions).rev().map(revision).collect(), ..page.clone() }
    }

    fn open(address: &str, page: &ProposalPage) -> Option<String> {
        let (state, query) = address.split_once('?').unwrap_or((address, ""));
        let query = query.split('&').filter_map(|pair| pair.split_once('=')).map(|(name, value)| (name.to_owned(), value.to_owned()));
        PageView::from_url(state, &query.collect(), page).map(PageView::path)
    }

    #[test]
    fn every_released_address_names_a_view_or_lands() {
        let page = ProposalPage { last_reviewed: Some(1), ..in_review(3) };
        for (address, expected) in [
            ("", None),
            ("review", None),
            ("read?thread=7", None),
            ("read", Some("read?text=live")),
            ("?text=2", Some("read?text=2")),
            ("read?text=2&thread=7", Some("read?text=2")),
            ("review?to=2", Some("review?from=1&to=2")),
            ("review?to=1", Some("review?from=accepted&to=1")),
            ("review?view=source", Some("review?from=1&to=3&view=source")),
            ("review?from=live&to=suggested&view=rendered", Some("review?from=live&to=suggested")),
            ("write?typing=suggesting", Some("write")),
        ] {
            assert_eq!(open(address, &page).as_deref(), expected, "{address}");
        }
    }

    #[test]
    fn a_first_text_is_not_compared_with_nothing() {
        let page = ProposalPage { base: 0, ..in_review(2) };
        assert_eq!(open("review?from=accepted&to=1", &page).as_deref(), Some("read?text=1"));
        assert_eq!([preceding(Revision(1), &page), preceding(Revision(2), &page)], [None, Some(Revision(1))]);
    }

    #[test]
    fn a_comparison_that_starts_after_the_last_review_skips_changes() {
        let skips = |from, last_reviewed| {
            Reading { from, ..Reading::plain(Revision(3)) }.skips_changes(&ProposalPage { last_reviewed, ..in_review(3) })
        };
        assert!(skips(Some(Revision(2)), Some(1)) && skips(Some(Revision(1)), None) && skips(Some(Live), Some(2)));
        assert!(!skips(Some(Revision(1)), Some(2)) && !skips(Some(Accepted), None) && !skips(None, None));
    }
}
