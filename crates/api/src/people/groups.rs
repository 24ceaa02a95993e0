//! Groups of a team.

use model::group::Group;
use model::ids::{AccountId, GroupId};

use crate::rest::Route::Get;
use crate::rest::{Answer, ToSchema};
use crate::teams::answers::GroupList;

operations! {
    /// Lists a team's groups by name, with their members.
    #[derive(ToSchema)]
    ListGroups {
        /// The team's slug
        team: String,
    } -> Vec<Group>, rpc: "/rpc/groups/list", typescript: true, rest: {
        route: Get("/teams/{slug}/groups"), id: "list_groups", tag: "teams",
        summary: "List a team's groups with their members.",
        answer: Answer::json::<Self, GroupList>(200, "The groups"),
    };

    /// Creates an empty group. Role: admin. Conflicts: `too-many-groups`.
    CreateGroup { team: String, name: String } -> (), rpc: "/rpc/groups/make";

    /// Renames a group, which keeps its review requests and the sections that it owns. Role: admin.
    RenameGroup { team: String, group: GroupId, name: String } -> (), rpc: "/rpc/groups/rename";

    /// Deletes a group. Role: admin. Conflicts: `owns-sections`.
    RemoveGroup { team: String, group: GroupId } -> (), rpc: "/rpc/groups/remove";

    /// Adds a member, who must be able to review, by name or e-mail address. Role: admin. Conflicts: `group-full`.
    AddGroupMember { team: String, group: GroupId, email: String } -> (), rpc: "/rpc/groups/put_in";

    /// Removes a member from a group. Role: admin.
    RemoveGroupMember { team: String, group: GroupId, account: AccountId } -> (), rpc: "/rpc/groups/take_out";
}
