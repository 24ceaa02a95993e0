//! Label rules: the merge policy and owners that a label adds to a design.
//!
//! A design's own labels are set with [`crate::designs::SetLabels`].

use model::ids::OwnerId;
use model::label::Label;
use model::policy::Policy;

use crate::rest::Route::Get;
use crate::rest::{Answer, ToSchema};
use crate::teams::answers::LabelList;

operations! {
    /// Lists the team's labels that have rules, by name.
    #[derive(ToSchema)]
    ListLabels {
        /// The team's slug
        team: String,
    } -> Vec<Label>, rpc: "/rpc/labels/list", rest: {
        route: Get("/teams/{slug}/labels"), id: "list_labels", tag: "teams",
        summary: "List the labels that have merge rules or owners.",
        answer: Answer::json::<Self, LabelList>(200, "The labels"),
    };

    /// Lists the labels of the designs that the caller can read and that are not archived, each with their number.
    CountLabels { team: String } -> Vec<(String, usize)>, rpc: "/rpc/labels/count";

    /// Sets the merge policy of designs with this label; `None` restores the team's. Role: admin.
    SetLabelPolicy { team: String, label: String, policy: Option<Policy> } -> (), rpc: "/rpc/labels/policy";

    /// Makes a person (by name or e-mail address) or a group (as `@security`) an owner of a label. Role: admin.
    AddLabelOwner { team: String, label: String, who: String } -> (), rpc: "/rpc/labels/add_owner";

    /// Removes a label's owner. Role: admin.
    RemoveLabelOwner { team: String, owner: OwnerId } -> (), rpc: "/rpc/labels/remove_owner";
}
