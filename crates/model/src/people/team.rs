//! Teams, their members and invitations.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::role::Role;
use crate::ids::{AccountId, InvitationId, TeamId};
use crate::policy::Policy;

/// A team as its members see it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Team {
    pub id: TeamId,
    /// Its name in URLs.
    pub slug: String,
    pub name: String,
    /// The caller's role in the team.
    pub role: Role,
    /// Whether devices may store offline copies of its texts.
    pub device_copies: bool,
    /// Whether everyone who is signed in can read it.
    pub open: bool,
    /// Whether editors may share revisions with guests.
    pub guests: bool,
    /// The merge policy of designs that have none of their own.
    pub policy: Policy,
}

/// Who decides about a member's role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum MemberSource {
    Admin,
    /// An admin, although the team has rules for a provider that the member uses.
    AdminDespiteRules,
    Rule,
}

/// A member of a team.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Member {
    pub account: AccountId,
    pub name: String,
    pub email: String,
    pub role: Role,
    /// A suspended account cannot sign in.
    pub suspended: bool,
    pub source: MemberSource,
    #[serde(with = "time::serde::rfc3339")]
    #[cfg_attr(feature = "typescript", ts(as = "String"))]
    pub joined: OffsetDateTime,
}

/// An invitation link that is still valid.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Invitation {
    pub id: InvitationId,
    /// The invited address, if one was given.
    pub email: Option<String>,
    pub role: Role,
    /// The name of the person who created it.
    pub by: String,
    #[serde(with = "time::serde::rfc3339")]
    pub expires: OffsetDateTime,
    /// What became of its e-mail, if it has one.
    pub mail: Option<crate::mailing::Delivery>,
}

/// A newly created link. This is the only time that its secret is shown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewLink {
    pub link: String,
    /// Whether an e-mail with it was queued.
    pub mailed: bool,
}

/// What became of one address of a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invited {
    /// `None` for a link that is for anyone.
    pub email: Option<String>,
    /// `None` if the address was left out.
    pub link: Option<NewLink>,
    /// Why it was left out, as a sentence.
    pub skipped: Option<String>,
    pub invitation: Option<InvitationId>,
}
