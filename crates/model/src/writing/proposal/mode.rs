//! The editor's mode: reading, writing or suggesting.

use crate::ids::AccountId;
use crate::proposal::ProposalPage;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EditorMode {
    /// Typing is disabled.
    Reading,
    /// Typing edits the text.
    Writing,
    /// Typing creates suggestions.
    Suggesting,
}

impl EditorMode {
    /// Returns the name that the editor expects.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Reading => "reading",
            Self::Writing => "writing",
            Self::Suggesting => "suggesting",
        }
    }

    /// Returns the mode for a user who wants to suggest, wants to write, or has not chosen. Reviewers start by suggesting, and must accept
    /// becoming an author before they can write.
    pub fn resolve(page: &ProposalPage, wants_suggesting: Option<bool>, agreed: bool) -> Self {
        if page.can_suggest() && (!page.can_write() || wants_suggesting.unwrap_or(would_lose_approval(page))) {
            Self::Suggesting
        } else if can_edit_text(page, agreed) {
            Self::Writing
        } else {
            Self::Reading
        }
    }
}

/// Returns whether editing or accepting a suggestion would stop the user's approval from counting.
pub fn would_lose_approval(page: &ProposalPage) -> bool {
    page.asked && !page.wrote
}

/// Returns whether the user may edit the text and, if they are a reviewer, has accepted becoming an author.
pub fn can_edit_text(page: &ProposalPage, agreed: bool) -> bool {
    page.can_write() && (agreed || !would_lose_approval(page))
}

/// Returns whether a click that writes into an architecture block is the user's own edit, and not a suggestion.
pub fn clicks_edit(page: &ProposalPage, me: AccountId) -> bool {
    page.can_write() && page.is_author(me)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::examples::page;
    use crate::proposal::ProposalState;
    use crate::role::Role;

    #[test]
    fn editors_choose_commenters_suggest_and_others_only_read() {
        use ProposalState::{Draft, InReview, Merged};
        for (state, role, wants_suggesting, expected) in [
            (Draft, Role::Editor, None, EditorMode::Writing),
            (Draft, Role::Editor, Some(true), EditorMode::Suggesting),
            (InReview, Role::Commenter, None, EditorMode::Suggesting),
            (InReview, Role::Commenter, Some(false), EditorMode::Suggesting),
            (Draft, Role::Viewer, Some(true), EditorMode::Reading),
            (Merged, Role::Admin, Some(true), EditorMode::Reading),
        ] {
            assert_eq!(
                EditorMode::resolve(&page(state, role), wants_suggesting, false),
                expected,
                "{state:?}, {role}, {wants_suggesting:?}"
            );
        }
    }

    #[test]
    fn a_reviewer_can_write_only_after_accepting_authorship() {
        let reviewer = ProposalPage { asked: true, wrote: false, ..page(ProposalState::InReview, Role::Editor) };
        assert_eq!(EditorMode::resolve(&reviewer, None, false), EditorMode::Suggesting);
        assert_eq!(EditorMode::resolve(&reviewer, Some(false), false), EditorMode::Reading);
        assert_eq!(EditorMode::resolve(&reviewer, Some(false), true), EditorMode::Writing);
        assert!(!can_edit_text(&reviewer, false) && can_edit_text(&reviewer, true));
    }
}
