//! A design's lifecycle: the state transitions, who may make them, and whether code that depends on the design may proceed.
//!
//! A merge makes a design accepted. Every other transition is made by a person, with a reason.

use serde::{Deserialize, Serialize};

use super::design::DesignState;
use crate::gate::Gate;
use crate::proposal::ProposalState;
use crate::role::Permission;
use crate::sentence::say_stored_date;

/// Returns the states that a design can move to, each with the permission that it needs.
///
/// Only an admin can restore a superseded or withdrawn design, as with an archived design.
pub fn transitions(from: DesignState, accepted: bool) -> &'static [(DesignState, Permission)] {
    use DesignState::{Accepted, Implemented, Proposed, Superseded, Withdrawn};
    match from {
        Proposed => &[(Withdrawn, Permission::Write)],
        Accepted => &[(Implemented, Permission::Write), (Superseded, Permission::Write), (Withdrawn, Permission::Write)],
        Implemented => &[(Accepted, Permission::Write), (Superseded, Permission::Write), (Withdrawn, Permission::Write)],
        Superseded | Withdrawn if accepted => &[(Accepted, Permission::Administer), (Implemented, Permission::Administer)],
        Superseded | Withdrawn => &[(Proposed, Permission::Administer)],
    }
}

/// Returns whether the design is retired. A retired design takes no proposals and no merges.
pub fn is_retired(state: DesignState) -> bool {
    matches!(state, DesignState::Superseded | DesignState::Withdrawn)
}

/// Returns whether the design has an accepted text that people build on. Only such a design can have a review date or supersede another.
pub fn is_in_effect(state: DesignState) -> bool {
    matches!(state, DesignState::Accepted | DesignState::Implemented)
}

/// The number and title of another design, for a link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RelatedDesign {
    /// The 12 in D-12.
    pub number: i32,
    pub title: String,
}

/// A design of another team.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ForeignDesign {
    /// The team's slug.
    pub team: String,
    pub number: i32,
}

impl std::fmt::Display for ForeignDesign {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{}/D-{}", self.team, self.number)
    }
}

/// What follows from moving a design, for its confirmation.
pub const MOVE_CONSEQUENCE: [&str; 4] = [
    "This cannot be undone. Only people who can read the other team see later changes.",
    "That team gets a new design with the accepted text, its pictures and its standing risks. Its owner and the readers of a \
    restricted design come along if they are in that team; otherwise you own it.",
    "This design is archived and leads there. Its decisions, comments, labels, section owners and own rules stay here.",
    "References and pull requests keep meaning the same designs.",
];

/// A design's review date, and its links to the designs before and after it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lifecycle {
    /// The date by which it should be reviewed again, in the team's time zone: `2027-01-31`.
    pub review_by: Option<String>,
    /// Whether that date has passed.
    pub overdue: bool,
    /// The design that superseded it.
    pub successor: Option<RelatedDesign>,
    /// The designs that it superseded, by number; at most 50.
    pub replaced: Vec<RelatedDesign>,
    /// The design that was made from it in another team.
    pub moved_to: Option<ForeignDesign>,
    /// The design that it was made from, which has its earlier decisions.
    pub moved_from: Option<ForeignDesign>,
}

/// The data that decides whether code that depends on a design may proceed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Clearance {
    /// The 12 in D-12.
    pub number: i32,
    pub title: String,
    pub state: DesignState,
    pub lifecycle: Lifecycle,
    pub archived: bool,
    /// The newest accepted version, or 0 if there is none.
    pub version: i32,
    /// Whether an import accepted that version, and no review.
    pub imported: bool,
    /// Set while nothing is accepted or open, and a proposal was rejected or deferred.
    pub closed_as: Option<crate::proposal::ClosedAs>,
    /// Its open proposals, newest first.
    pub proposals: Vec<PendingProposal>,
    /// The text that the code depends on, if it names one.
    pub named: Option<NamedText>,
    /// Counts only if it was moved.
    pub after_move: AfterMove,
}

/// All that a design's former team learns about it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum AfterMove {
    /// It does not pass, or is restricted to other readers.
    #[default]
    Held,
    /// It passes with the text that was moved.
    Unchanged,
    /// It passes with a newer text.
    Amended,
}

/// One text of a design.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NamedText {
    /// Passes while it is the accepted version.
    Version(i32),
    /// Passes once it is merged.
    Proposal { number: i32, state: ProposalState },
}

/// An open proposal and its gate.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PendingProposal {
    pub id: crate::ids::ProposalId,
    /// The 2 in P-2.
    pub number: i32,
    pub title: String,
    pub state: ProposalState,
    pub gate: Gate,
}

impl Clearance {
    /// Returns why the code must wait, or `None` if the design is approved and current.
    ///
    /// An open proposal blocks only code that names it: the accepted text applies until it merges.
    pub fn blocker(&self) -> Option<String> {
        let Lifecycle { review_by, overdue, successor, moved_to, .. } = &self.lifecycle;
        if let Some(there) = moved_to {
            return match (self.after_move, self.named) {
                (AfterMove::Held, _) => Some(format!("It was moved to {there}, which does not pass or is restricted.")),
                (_, Some(NamedText::Version(named))) if named > self.version => {
                    Some(format!("It was moved to {there}, where its versions start again at 1."))
                }
                (AfterMove::Amended, Some(NamedText::Version(_))) => Some(format!("It was moved to {there}, and has a newer version.")),
                _ => self.named_blocker(),
            };
        }
        match self.state {
            _ if self.archived => Some("It is archived.".into()),
            DesignState::Withdrawn => Some("It was withdrawn.".into()),
            DesignState::Superseded => Some(match successor {
                Some(RelatedDesign { number, title }) => format!("It was superseded by D-{number}, {title}."),
                None => "It was superseded.".into(),
            }),
            _ if self.named_blocker().is_some() => self.named_blocker(),
            _ if self.version == 0 => Some("It has no accepted version yet.".into()),
            _ if *overdue => {
                Some(format!("It was due for another review by {}.", say_stored_date(review_by.as_deref().unwrap_or_default())))
            }
            _ => None,
        }
    }

    /// Returns why the code must wait or may proceed.
    pub fn why(&self) -> String {
        if let Some(there) = &self.lifecycle.moved_to {
            return self.blocker().unwrap_or_else(|| format!("It was moved to {there}, which passes."));
        }
        let how = match (self.imported, &self.lifecycle.moved_from) {
            (true, Some(there)) => format!("was accepted as {there}, moved here, and is"),
            (true, None) => "was imported as accepted, without votes, and is".into(),
            (false, _) => "is accepted and".into(),
        };
        self.blocker().unwrap_or_else(|| format!("Version {} {how} current.", self.version))
    }

    fn named_blocker(&self) -> Option<String> {
        Some(match self.named? {
            NamedText::Version(named) if named < self.version => format!("Version {named} was replaced by version {}.", self.version),
            NamedText::Version(named) if named > self.version => format!("Version {named} is not accepted yet."),
            NamedText::Version(_) | NamedText::Proposal { state: ProposalState::Merged, .. } => return None,
            NamedText::Proposal { number, state: ProposalState::Closed } => format!("P-{number} was closed without a merge."),
            NamedText::Proposal { number, .. } => format!("P-{number} is not merged yet."),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::DesignState::{Accepted, Implemented, Proposed, Superseded, Withdrawn};
    use super::*;
    use crate::role::Role;

    /// Returns the states that a role can move a design to.
    fn can(role: Role, from: DesignState, accepted: bool) -> Vec<DesignState> {
        transitions(from, accepted).iter().filter(|(_, permission)| role.may(*permission)).map(|(to, _)| *to).collect()
    }

    #[test]
    fn editors_advance_a_design_and_only_admins_restore_it() {
        let table: [(DesignState, bool, &[DesignState], &[DesignState]); 7] = [
            (Proposed, false, &[Withdrawn], &[]),
            (Accepted, true, &[Implemented, Superseded, Withdrawn], &[]),
            (Implemented, true, &[Accepted, Superseded, Withdrawn], &[]),
            (Superseded, true, &[], &[Accepted, Implemented]),
            (Withdrawn, true, &[], &[Accepted, Implemented]),
            (Withdrawn, false, &[], &[Proposed]),
            (Superseded, false, &[], &[Proposed]),
        ];
        for (from, accepted, editor, admin_only) in table {
            assert_eq!(can(Role::Commenter, from, accepted), []);
            assert_eq!(can(Role::Editor, from, accepted), editor, "{from:?}");
            assert_eq!(can(Role::Admin, from, accepted), [editor, admin_only].concat(), "{from:?}");
        }
    }

    #[test]
    fn only_a_merge_accepts_a_design() {
        for from in DesignState::ALL {
            assert!(can(Role::Admin, from, false).iter().all(|to| !is_in_effect(*to) || is_in_effect(from)), "{from:?}");
        }
    }

    fn clearance(state: DesignState, version: i32) -> Clearance {
        let lifecycle = Lifecycle { review_by: None, overdue: false, successor: None, replaced: vec![], moved_to: None, moved_from: None };
        Clearance {
            imported: false,
            number: 12,
            title: "Ledger".into(),
            state,
            lifecycle,
            archived: false,
            version,
            closed_as: None,
            proposals: vec![],
            named: None,
            after_move: AfterMove::Held,
        }
    }

    #[test]
    fn code_may_proceed_only_if_the_design_is_in_effect_and_not_overdue() {
        let blocker = |state, version| clearance(state, version).blocker();
        assert_eq!(blocker(Accepted, 1), None);
        assert_eq!(blocker(Implemented, 3), None);
        assert_eq!(blocker(Proposed, 0).as_deref(), Some("It has no accepted version yet."));
        assert_eq!(blocker(Withdrawn, 1).as_deref(), Some("It was withdrawn."));
        let mut old = clearance(Superseded, 2);
        old.lifecycle.successor = Some(RelatedDesign { number: 15, title: "Books".into() });
        assert_eq!(old.blocker().as_deref(), Some("It was superseded by D-15, Books."));
        let mut late = clearance(Accepted, 1);
        (late.lifecycle.review_by, late.lifecycle.overdue) = (Some("2026-12-01".into()), true);
        assert_eq!(late.blocker().as_deref(), Some("It was due for another review by 1 December 2026."));
        let archived = Clearance { archived: true, ..clearance(Accepted, 1) };
        assert_eq!(archived.blocker().as_deref(), Some("It is archived."));
    }
}
