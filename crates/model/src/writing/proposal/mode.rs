//! The editor's mode: reading, writing or suggesting.

use serde::Serialize;

use crate::ids::AccountId;
use crate::proposal::ProposalPage;

/// What typing does: nothing, edit the shared text, or suggest an edit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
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

    /// Returns the mode for a user who wants to suggest, wants to write, or has not said. Whoever `must_choose` cannot type until they do.
    pub fn resolve(page: &ProposalPage, wants_suggesting: Option<bool>, must_choose: bool) -> Self {
        if page.can_suggest() && (!page.can_write() || wants_suggesting == Some(true)) {
            Self::Suggesting
        } else if page.can_write() && !must_choose {
            Self::Writing
        } else {
            Self::Reading
        }
    }
}

/// Returns whether an edit would make an author of somebody who has not opened the proposal, and so end their vote.
pub fn would_become_author(page: &ProposalPage, me: AccountId) -> bool {
    !page.wrote && page.by.id != Some(me)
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
    fn whoever_is_neither_opener_nor_author_cannot_type_before_choosing() {
        let (page, other) = (ProposalPage { wrote: false, ..page(ProposalState::Draft, Role::Editor) }, AccountId(uuid::Uuid::max()));
        assert!(would_become_author(&page, other) && !would_become_author(&ProposalPage { wrote: true, ..page.clone() }, other));
        let modes = [None, Some(false), Some(true)].map(|wish| EditorMode::resolve(&page, wish, true));
        assert_eq!(modes, [EditorMode::Reading, EditorMode::Reading, EditorMode::Suggesting]);
    }
}
