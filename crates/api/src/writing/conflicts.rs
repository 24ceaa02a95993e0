//! Conflicts between a proposal and the accepted text.

use model::conflict::{Conflict, ConflictSource, Resolution};
use model::ids::{ConflictId, ProposalId};

use self::answers::ConflictList;
use crate::rest::Route::{Get, Post};
use crate::rest::{Answer, ToSchema, enums};

pub mod answers;

operations! {
    /// Lists the unresolved conflicts in text order.
    #[derive(ToSchema)]
    ListConflicts {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
    } -> Vec<Conflict>, rpc: "/rpc/conflicts/list", continue_as: true, rest: {
        route: Get("/proposals/{id}/conflicts"), id: "list_conflicts", tag: "proposals",
        summary: "List a proposal's unresolved conflicts with the accepted text.",
        answer: Answer::json::<Self, ConflictList>(200, "The conflicts. While there are any, the gate is unmet"),
    };

    /// Returns a conflict's passage within the live text, for writing it anew. Conflicts: `passage-changed`.
    GetConflictSource { proposal: ProposalId, conflict: ConflictId } -> ConflictSource, rpc: "/rpc/conflicts/source", continue_as: true;

    /// Resolves a conflict. If that changes the text, the caller becomes an author, and the passage must still be `mine` if that is given.
    /// Role: editor. Conflicts: `already-resolved`, `passage-changed`, `held`.
    ResolveConflict {
        proposal: ProposalId,
        conflict: ConflictId,
        resolution: Resolution,
        mine: Option<String>,
    } -> (), rpc: "/rpc/conflicts/resolve", continue_as: true, limit: File;

    /// [`ResolveConflict`], with the choice and its text in separate fields.
    #[derive(ToSchema)]
    #[schema(as = ConflictResolution, description = "A choice between the two sides of a conflict.")]
    ChooseResolution {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
        /// The conflict's id
        #[schema(value_type = Uuid)]
        conflict: ConflictId,
        /// `mine` keeps the proposal's text, `theirs` takes the accepted text's, and `new` writes `text`.
        #[schema(value_type = enums::Resolutions, inline)]
        resolution: String,
        /// With `new`, the Markdown that takes the passage's place.
        text: Option<String>,
        /// The conflict's `mine` as you read it. If the passage has changed since, it is not replaced.
        mine: Option<String>,
    } -> (), limit: Text, rest: {
        route: Post("/proposals/{id}/conflicts/{conflict}/resolve"), id: "resolve_conflict", tag: "proposals",
        summary: "Resolve a conflict. Afterwards the proposal needs a new revision and new approvals.",
        answer: Answer::empty("Resolved"),
        conflicts: Some("`already-resolved`; `passage-changed`: list the conflicts again; `held`; `not-open`; `archived`"),
    };
}
