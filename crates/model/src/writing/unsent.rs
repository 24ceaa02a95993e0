//! What a user can still do with local changes that the server no longer accepts.

use serde::{Deserialize, Serialize};

use super::proposal::{ProposalPage, ProposalState};
use crate::role::Permission;

/// A new proposal created from unsent changes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecoveredProposal {
    /// The 3 in P-3.
    pub number: i32,
    /// The number of passages that conflict with the accepted text.
    pub clashes: u32,
}

impl ProposalPage {
    /// Returns whether unsent changes can be moved to a new proposal.
    pub fn can_move_to_new_proposal(&self) -> bool {
        !self.state.is_open() && !self.archived && self.version > 0 && self.role.may(Permission::Write)
    }

    /// Returns whether unsent changes can be turned into suggestions, because the caller may suggest but not edit.
    pub fn can_convert_to_suggestions(&self) -> bool {
        self.can_suggest() && !self.can_write()
    }

    /// Explains why the server does not accept the changes, if the page knows.
    pub fn read_only_reason(&self) -> Option<String> {
        Some(match self.state {
            _ if self.archived => "The design was archived before your changes reached the server.".into(),
            ProposalState::Merged => "This text was merged before your changes reached the server.".into(),
            ProposalState::Closed => {
                "This text was closed before your changes reached the server. They will be sent if it is reopened.".into()
            }
            _ if !self.role.may(Permission::Write) => {
                format!("You are now {} in this team, so you can no longer edit this text.", self.role.with_article())
            }
            _ => {
                let holder = self.held_by.as_ref()?;
                format!("{} put the text on hold. Your changes will be sent when it is released.", holder.name)
            }
        })
    }
}

#[cfg(test)]
mod tests {

    use super::*;
    use crate::account::Person;
    use crate::examples::page;
    use crate::role::Role;

    fn person() -> Person {
        Person { id: None, name: "Di".into(), via: None }
    }

    /// Returns whether a new proposal is offered, and whether suggestions are.
    fn offered(page: &ProposalPage) -> (bool, bool) {
        (page.can_move_to_new_proposal(), page.can_convert_to_suggestions())
    }

    #[test]
    fn a_new_proposal_is_for_editors_and_needs_an_accepted_text() {
        use ProposalState::{Closed, Draft, InReview, Merged};
        for (state, role, expected) in [
            (Merged, Role::Editor, (true, false)),
            (Closed, Role::Admin, (true, false)),
            (Merged, Role::Commenter, (false, false)),
            (InReview, Role::Commenter, (false, true)),
            (Draft, Role::Viewer, (false, false)),
            (Draft, Role::Editor, (false, false)),
        ] {
            assert_eq!(offered(&page(state, role)), expected, "{state:?}, {role}");
        }
        let first = ProposalPage { version: 0, base: 0, ..page(Closed, Role::Editor) };
        let archived = ProposalPage { archived: true, ..page(Merged, Role::Admin) };
        assert_eq!((offered(&first), offered(&archived)), ((false, false), (false, false)));
    }

    #[test]
    fn a_held_text_takes_suggestions_of_editors_too() {
        let held = ProposalPage { held_by: Some(person()), ..page(ProposalState::InReview, Role::Editor) };
        assert_eq!(offered(&held), (false, true));
        assert_eq!(held.read_only_reason().as_deref(), Some("Di put the text on hold. Your changes will be sent when it is released."));
    }

    #[test]
    fn the_reason_is_given_if_the_page_knows_it() {
        let reason = |page: ProposalPage| page.read_only_reason().unwrap_or_default();
        assert!(reason(page(ProposalState::Merged, Role::Viewer)).contains("merged"));
        assert!(reason(page(ProposalState::InReview, Role::Viewer)).contains("a viewer"));
        assert_eq!(reason(page(ProposalState::InReview, Role::Editor)), "");
    }
}
