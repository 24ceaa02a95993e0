//! Share: who takes part in a design, and asking somebody to take a look. `proposal` is a proposal's number, or `None` for the design.

use model::ids::{InvitationId, ProposalId};
use model::picker::{Choice, FoundPeople};
use model::sharing::Sharing;

use crate::rest::Route::Post;
use crate::rest::ToSchema;

operations! {
    /// Returns who takes part in a design and who can see it.
    GetSharing { team: String, number: i32, proposal: Option<i32> } -> Sharing,
        rpc: "/rpc/sharing/get", continue_as: true;

    /// Puts a design on the Home of a member or a group, and returns a sentence that says so. Role: commenter, or editor in a browser to
    /// let somebody into a restricted design. Conflicts: `too-many-readers`.
    #[derive(ToSchema)]
    #[schema(as = NewLook, description = "Whom to ask to take a look.")]
    AskToLook {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// The number of one of the design's proposals. Without it, the design itself.
        #[serde(default)]
        proposal: Option<i32>,
        /// A member's e-mail address, or a group such as `@security`.
        who: String,
    } -> String, rpc: "/rpc/sharing/ask", continue_as: true, rest: {
        route: Post("/teams/{slug}/designs/{number}/looks"), id: "ask_to_look", tag: "designs",
        summary: "Ask a member or a group to take a look, without sending a revision. Of a restricted design, only readers can be asked.",
        conflicts: Some("`archived`"),
    };

    /// Asks somebody with an open invitation to take a look or to `review`, once they have joined. Role: commenter, or editor for a review
    /// or a restricted design.
    AskInvited { team: String, number: i32, proposal: Option<i32>, email: String, #[serde(default)] review: bool } -> (),
        rpc: "/rpc/sharing/ask_invited", continue_as: true;

    /// Says whom the words in a field for people name. Role: admin without a design, editor for a review, and otherwise commenter.
    FindPeople {
        team: String,
        /// The design that they are asked about. Without one, they are only invited.
        number: Option<i32>,
        /// The number of the proposal that they are to review.
        review: Option<i32>,
        typed: String,
        /// Whether the last entry is complete, as after Enter or a paste.
        #[serde(default)]
        is_finished: bool,
    } -> FoundPeople, rpc: "/rpc/sharing/people", continue_as: true, limit: LongForm;

    /// Lists whom the words in a field for one member may mean, the likeliest first. Role: commenter.
    FindMembers {
        team: String,
        /// The numbers of the design and of the proposal that they are to review.
        review: Option<(i32, i32)>,
        typed: String,
        #[serde(default)]
        with_groups: bool,
    } -> Vec<Choice>, rpc: "/rpc/sharing/members", continue_as: true;

    /// Takes an invited person off a design. Their invitation to the team stays. Role: editor.
    RemoveInvitee { team: String, number: i32, invitation: InvitationId } -> (), rpc: "/rpc/sharing/remove_invitee", continue_as: true;

    /// Restricts a design to the caller and everyone who takes part. Role: editor. Conflicts: `too-many-readers`.
    RestrictToParticipants { team: String, number: i32 } -> (), rpc: "/rpc/sharing/restrict", continue_as: true;

    /// Records that the caller has opened what they were asked to look at.
    MarkLooked { proposal: ProposalId } -> (), rpc: "/rpc/sharing/looked", continue_as: true;
}
