//! Teams, their members and invitations.

use model::ids::{AccountId, InvitationId};
use model::page::Page;
use model::policy::ApprovalScope;
use model::role::Role;
use model::team::{Invitation, Member, Team};

use self::answers::{MemberList, MergeRules};
use crate::rest::Route::Get;
use crate::rest::{Answer, ToSchema};

pub mod answers;

operations! {
    /// Creates a team with the caller as its admin, and returns its slug. An empty slug is made from the name. Operator only.
    CreateTeam { slug: String, name: String, #[serde(default)] time_zone: String } -> String, rpc: "/rpc/teams/create";

    /// Returns a team's settings and the caller's role in it.
    #[derive(ToSchema)]
    GetTeam {
        /// The team's slug
        team: String,
    } -> Team, rpc: "/rpc/teams/get", rest: {
        route: Get("/teams/{slug}/rules"), id: "get_rules", tag: "teams",
        summary: "Get a team's merge rules.",
        answer: Answer::json::<Self, MergeRules>(200, "The rules of designs that have none of their own"),
    };

    /// Allows or forbids offline copies of the team's texts. A device deletes forbidden copies when it next opens a page. Role: admin.
    SetDeviceCopies { team: String, allowed: bool } -> (), rpc: "/rpc/teams/device_copies";

    /// Changes the given rules of the team's merge policy, and leaves the others as they are. Earlier merges are not affected.
    /// Role: admin.
    ChangePolicy {
        team: String,
        approvals: Option<u8>,
        cover: Option<ApprovalScope>,
        changes_block: Option<bool>,
        threads_block: Option<bool>,
        owners: Option<bool>,
        architecture: Option<bool>,
        comment_days: Option<u8>,
        browser_approvals: Option<bool>,
        machine_approvals: Option<bool>,
    } -> (), rpc: "/rpc/teams/change_policy";

    /// Lists a team's members by name, 100 per page.
    #[derive(ToSchema)]
    ListMembers {
        /// The team's slug
        team: String,
        /// The `next` value of the previous page.
        after: Option<String>,
    } -> Page<Member>, rpc: "/rpc/teams/members", typescript: true, rest: {
        route: Get("/teams/{slug}/members"), id: "list_members", tag: "teams",
        summary: "List a team's members, 100 per page.",
        answer: Answer::json::<Self, MemberList>(200, "One page"),
    };

    /// Lists the pending invitations, newest first (at most 100). Role: admin.
    ListInvitations { team: String } -> Vec<Invitation>, rpc: "/rpc/teams/invitations";

    /// Revokes an invitation. Role: admin.
    RevokeInvitation { team: String, invitation: InvitationId } -> (), rpc: "/rpc/teams/revoke_invitation";

    /// Changes a member's role. Role: admin. Conflicts: `last-admin`, `by-rule`.
    ChangeRole { team: String, account: AccountId, role: Role } -> (), rpc: "/rpc/teams/change_role";

    /// Removes a member, whose reviews then no longer count. Role: admin, but anyone can remove themselves. Conflicts: `last-admin`.
    RemoveMember { team: String, account: AccountId } -> (), rpc: "/rpc/teams/remove_member";

    /// Suspends or reinstates an account. Operator only. Conflicts: `oneself`.
    SetSuspended { account: AccountId, suspended: bool } -> (), rpc: "/rpc/teams/suspend";

    /// Opens the team for reading to everyone who is signed in, or closes it again. Role: admin.
    SetTeamOpen { team: String, open: bool } -> (), rpc: "/rpc/teams/open";

    /// Allows or forbids guest links. While they are forbidden, none works. Role: admin.
    AllowGuests { team: String, allowed: bool } -> (), rpc: "/rpc/teams/guests";
}
