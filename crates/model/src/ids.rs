//! Typed identifiers, so that a review's id cannot be passed as an account's.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

/// Declares a newtype over [`Uuid`] that parses, prints and serialises as the bare UUID.
macro_rules! ids {
    ($($(#[$doc:meta])* $name:ident),+ $(,)?) => {$(
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        #[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
        #[serde(transparent)]
        pub struct $name(pub Uuid);

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                self.0.fmt(f)
            }
        }

        impl std::str::FromStr for $name {
            type Err = uuid::Error;

            fn from_str(text: &str) -> Result<Self, Self::Err> {
                text.parse().map(Self)
            }
        }
    )+};
}

ids! {
    /// A person who can sign in.
    AccountId,
    /// A tenant.
    TeamId,
    /// A group of team members.
    GroupId,
    /// A numbered document of a team.
    DesignId,
    /// A person or a group that owns a section of a design.
    OwnerId,
    /// A live draft that would change a design; also the id of its Yjs document.
    ProposalId,
    /// A passage that a proposal and the accepted text changed differently.
    ConflictId,
    /// One person's verdict on one revision.
    ReviewId,
    /// A discussion anchored to text.
    ThreadId,
    /// A message in a thread.
    CommentId,
    /// A risk or a disagreement that a decision keeps. A risk that began as a thread has that thread's id.
    RiskId,
    /// A link for joining a team.
    InvitationId,
    /// A program's bearer token.
    TokenId,
    /// An OpenID provider.
    ProviderId,
    /// A rule that turns a provider's group into a membership.
    RuleId,
    /// A member or a group that can read a restricted design.
    ReaderId,
    /// A link that shows a revision to someone outside the team.
    ShareId,
    /// A newcomer's claim to the address of an account.
    DisputeId,
    /// A second factor.
    PasskeyId,
    /// A team's webhook receiver, chat or code host.
    ConnectionId,
    /// Something to send to a connection.
    DeliveryId,
    /// A checklist that a team has added.
    ChecklistId,
    /// An inbox entry.
    InboxId,
}
