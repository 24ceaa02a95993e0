//! What Share shows: who takes part in a design, who can see it, and whom one can ask to take a look.

use serde::{Deserialize, Serialize};

use crate::account::Person;
use crate::ids::{InvitationId, ReaderId};
use crate::role::Role;
use crate::share::Shares;

/// How somebody takes part in a design. Of several ways, the first is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Involvement {
    Writing,
    Reviewing,
    Asked,
    Owner,
    Wrote,
    Reviewed,
    Commented,
    Looked,
    /// A reader of a restricted design.
    Reader,
}

impl Involvement {
    pub fn label(self) -> &'static str {
        match self {
            Self::Writing => "Writing",
            Self::Reviewing => "Reviewing",
            Self::Asked => "Asked to take a look",
            Self::Owner => "Owner",
            Self::Wrote => "Author",
            Self::Reviewed => "Reviewer",
            Self::Commented => "Commented",
            Self::Looked => "Took a look",
            Self::Reader => "Has access",
        }
    }
}

/// A member who takes part in a design and can see it, or a group among its readers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Participant {
    /// A group has no id, and its name begins with `@`.
    pub person: Person,
    pub involvement: Involvement,
    /// Their own place among the readers of a restricted design.
    pub reader: Option<ReaderId>,
    /// In the team.
    pub role: Option<Role>,
}

/// Somebody who is asked to take a look once they have joined the team.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Invitee {
    pub invitation: InvitationId,
    /// Only admins and whoever asked are told.
    pub email: Option<String>,
    /// In the team.
    pub role: Option<Role>,
}

/// Who can see a design.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Visibility {
    Restricted,
    Team,
    /// Everyone who is signed in, because the team is open.
    Company,
}

/// The data of Share.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sharing {
    /// The caller's role.
    pub role: Role,
    pub me: Person,
    /// The team's name.
    pub team: String,
    /// The caller first.
    pub people: Vec<Participant>,
    pub invited: Vec<Invitee>,
    pub visibility: Visibility,
    /// How many members can see the design.
    pub members: u32,
    /// A few of the admins' names, as "Ada or Di".
    pub admins: String,
    pub archived: bool,
    /// The guest links of the proposal, or of the one that was merged last. `None` before a revision was sent.
    pub guests: Option<Shares>,
    pub allows_guests: bool,
    /// The path of the design, or of a later proposal.
    pub link: String,
}
