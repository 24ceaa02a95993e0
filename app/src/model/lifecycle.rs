//! A design's life after it was proposed: which state follows which, by whom, and whether code that waits for the design may go on. A merge makes it
//! accepted; everything else is somebody's word, with a reason.

use serde::{Deserialize, Serialize};

use super::design::DesignState;
use super::gate::Gate;
use super::proposal::ProposalState;
use super::role::Act;

/// What a design can become from a state, and what one must be allowed to do for it. What the team was told not to build on any more only an admin brings
/// back, as from the archive.
pub fn steps(from: DesignState, accepted: bool) -> &'static [(DesignState, Act)] {
    use DesignState::{Accepted, Implemented, Proposed, Superseded, Withdrawn};
    match from {
        Proposed => &[(Withdrawn, Act::Write)],
        Accepted => &[(Implemented, Act::Write), (Superseded, Act::Write), (Withdrawn, Act::Write)],
        Implemented => &[(Accepted, Act::Write), (Superseded, Act::Write), (Withdrawn, Act::Write)],
        Superseded | Withdrawn if accepted => &[(Accepted, Act::Administer)],
        Superseded | Withdrawn => &[(Proposed, Act::Administer)],
    }
}

/// Whether a state says that the design is not built on any more. Nothing is proposed to such a design, and nothing merged into it.
pub fn over(state: DesignState) -> bool {
    matches!(state, DesignState::Superseded | DesignState::Withdrawn)
}

/// Whether a design holds: it has an accepted text that people build on. Only such a design is looked at again by a date, or replaces another.
pub fn holds(state: DesignState) -> bool {
    matches!(state, DesignState::Accepted | DesignState::Implemented)
}

/// Another design, as links name it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Related {
    /// D-12.
    pub number: i32,
    /// Its title.
    pub title: String,
}

/// What became of a design since it was accepted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Life {
    /// When it is to be looked at again, in the team's zone: `2027-01-31`.
    pub review_by: Option<String>,
    /// That day has passed.
    pub overdue: bool,
    /// What replaced it.
    pub successor: Option<Related>,
    /// What it replaced, by number; at most 50.
    pub replaced: Vec<Related>,
}

/// What code that waits for a design needs to know.
#[derive(Clone, Debug, PartialEq)]
pub struct Clearance {
    /// D-12.
    pub number: i32,
    /// Its title.
    pub title: String,
    /// Where it is in its life.
    pub state: DesignState,
    /// What became of it.
    pub life: Life,
    /// Hidden from lists and read-only.
    pub archived: bool,
    /// Its newest accepted version; 0: none.
    pub version: i32,
    /// Open proposals to change it, newest first, with what each lacks.
    pub proposals: Vec<Waiting>,
}

/// An open proposal.
#[derive(Clone, Debug, PartialEq)]
pub struct Waiting {
    /// Its id.
    pub id: super::ids::ProposalId,
    /// P-2 of the design.
    pub number: i32,
    /// What it would change.
    pub title: String,
    /// A draft, or in review.
    pub state: ProposalState,
    /// What it must meet to merge.
    pub gate: Gate,
}

impl Clearance {
    /// Why the code must wait; none: the design is approved and current. Proposals to change it hold up nothing: what is accepted holds until they merge.
    pub fn obstacle(&self) -> Option<String> {
        let Life { review_by, overdue, successor, .. } = &self.life;
        match self.state {
            _ if self.archived => Some("It is archived.".into()),
            DesignState::Withdrawn => Some("It was withdrawn.".into()),
            DesignState::Superseded => Some(match successor {
                Some(Related { number, title }) => format!("It was superseded by D-{number}, {title}."),
                None => "It was superseded.".into(),
            }),
            _ if self.version == 0 => Some("Nothing of it is accepted yet.".into()),
            _ if *overdue => Some(format!("It was to be looked at again by {}.", review_by.as_deref().unwrap_or_default())),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::DesignState::{Accepted, Implemented, Proposed, Superseded, Withdrawn};
    use super::*;
    use crate::model::role::Role;

    /// What somebody of a role can make of a design.
    fn can(role: Role, from: DesignState, accepted: bool) -> Vec<DesignState> {
        steps(from, accepted).iter().filter(|(_, act)| role.may(*act)).map(|(to, _)| *to).collect()
    }

    #[test]
    fn editors_take_a_design_on_and_only_admins_bring_it_back() {
        let table: [(DesignState, bool, &[DesignState], &[DesignState]); 7] = [
            (Proposed, false, &[Withdrawn], &[]),
            (Accepted, true, &[Implemented, Superseded, Withdrawn], &[]),
            (Implemented, true, &[Accepted, Superseded, Withdrawn], &[]),
            (Superseded, true, &[], &[Accepted]),
            (Withdrawn, true, &[], &[Accepted]),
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
    fn nobody_accepts_a_design_but_by_a_merge() {
        for from in DesignState::ALL {
            assert!(can(Role::Admin, from, false).iter().all(|to| !holds(*to) || holds(from)), "{from:?}");
        }
    }

    fn clearance(state: DesignState, version: i32) -> Clearance {
        let life = Life { review_by: None, overdue: false, successor: None, replaced: vec![] };
        Clearance { number: 12, title: "Ledger".into(), state, life, archived: false, version, proposals: vec![] }
    }

    #[test]
    fn code_goes_on_with_an_accepted_text_that_holds_and_is_looked_after() {
        let obstacle = |state, version| clearance(state, version).obstacle();
        assert_eq!(obstacle(Accepted, 1), None);
        assert_eq!(obstacle(Implemented, 3), None);
        assert_eq!(obstacle(Proposed, 0).as_deref(), Some("Nothing of it is accepted yet."));
        assert_eq!(obstacle(Withdrawn, 1).as_deref(), Some("It was withdrawn."));
        let mut old = clearance(Superseded, 2);
        old.life.successor = Some(Related { number: 15, title: "Books".into() });
        assert_eq!(old.obstacle().as_deref(), Some("It was superseded by D-15, Books."));
        let mut late = clearance(Accepted, 1);
        (late.life.review_by, late.life.overdue) = (Some("2026-12-01".into()), true);
        assert_eq!(late.obstacle().as_deref(), Some("It was to be looked at again by 2026-12-01."));
        let archived = Clearance { archived: true, ..clearance(Accepted, 1) };
        assert_eq!(archived.obstacle().as_deref(), Some("It is archived."));
    }
}
