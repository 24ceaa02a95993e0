//! Inviting several people at once, and sending an invitation again.

use model::ids::InvitationId;
use model::role::Role;
use model::team::{Invited, NewLink};

operations! {
    /// Invites each address in a pasted list, except members and people who are invited already. One invalid address refuses the whole
    /// list. An empty list creates one link for anyone. Role: admin. Conflicts: `too-many-invitations`.
    InvitePeople { team: String, #[serde(default)] emails: String, role: Role } -> Vec<Invited>, rpc: "/rpc/teams/invite_people";

    /// Gives an open invitation seven more days and a new link in place of the one that was shown, and e-mails it again. The caller becomes
    /// its inviter. Role: admin.
    ResendInvitation { team: String, invitation: InvitationId } -> NewLink, rpc: "/rpc/teams/resend_invitation";

    /// Changes the role that an open invitation gives. Role: admin.
    ChangeInvitedRole { team: String, invitation: InvitationId, role: Role } -> (), rpc: "/rpc/teams/change_invited_role";
}
