//! Designs: listing, searching, creating and changing them.

use model::decision::{Decision, DecisionSummary, FollowUp};
use model::design::{Backlink, DesignCard, DesignPage, DesignState, DesignSummary, HistoryEntry, NewDesignIds};
use model::ids::{OwnerId, ProposalId};
use model::lifecycle::Clearance;
use model::listing::{ListQuery, Listing};
use model::page::Page;
use model::policy::Policy;
use model::practice::DesignKind;
use model::proposal::{ProposalState, ProposalSummary, RenderedText};
use model::references::CarriedNames;
use time::Date;

use self::answers::{DesignGate, DesignList, DesignListing, ProposalList, ProposalRef};
use self::record::{DecisionList, DecisionRecord, DesignDetails, FollowUpList, HistoryList};
use crate::input;
use crate::rest::Route::{Get, Post};
use crate::rest::{Answer, ToSchema, enums};
use crate::texts::InvisibleCharacters;

pub mod answers;
pub mod imported;
pub mod record;

operations! {
    /// Lists the 50 designs of a team with the latest activity. An import is no activity.
    ListActiveDesigns { team: String } -> Vec<DesignSummary>, rpc: "/rpc/designs/active", typescript: true, continue_as: true;

    /// Returns the rows of a team's page: 50 designs, or 20 results if the query has words.
    BrowseDesigns { team: String, query: ListQuery } -> Listing, rpc: "/rpc/designs/browse", continue_as: true;

    /// Creates a design and its first proposal from a template. Role: editor.
    CreateDesign {
        team: String,
        title: String,
        template: String,
        /// Its checklist, in place of the template's.
        kind: Option<DesignKind>,
        /// Whether its creator is its only reader.
        #[serde(default)]
        restricted: bool,
    } -> NewDesignIds, rpc: "/rpc/designs/create", continue_as: true;

    /// Creates a design and its first proposal from a file of at most 5 MB. If `title` is empty, the text gives it. Role: editor.
    ImportDesign {
        team: String,
        title: String,
        markdown: String,
        /// Its checklist.
        kind: Option<DesignKind>,
        /// Whether its creator is its only reader.
        #[serde(default)]
        restricted: bool,
    } -> NewDesignIds, rpc: "/rpc/designs/import", continue_as: true, limit: File;

    /// Returns what a design's page shows.
    GetDesign { team: String, number: i32 } -> DesignPage, rpc: "/rpc/designs/get", continue_as: true;

    /// [`GetDesign`], and the invisible characters of the accepted text.
    #[derive(ToSchema)]
    DescribeDesign {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
    } -> (DesignPage, Vec<InvisibleCharacters>), rest: {
        route: Get("/teams/{slug}/designs/{number}"), id: "get_design", tag: "designs",
        summary: "Get a design's state, labels, merge rules and owners.",
        answer: Answer::json::<Self, DesignDetails>(200, "The design"),
    };

    /// Lists a design's proposals, newest first, 50 per page.
    #[derive(ToSchema)]
    ListProposals {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// The `next` value of the previous page.
        after: Option<String>,
    } -> Page<ProposalSummary>, rpc: "/rpc/designs/proposals", continue_as: true, rest: {
        route: Get("/teams/{slug}/designs/{number}/proposals"), id: "list_proposals", tag: "designs",
        summary: "List a design's proposals with their ids, newest first, 50 per page.",
        answer: Answer::json::<Self, ProposalList>(200, "One page"),
        is_strict: true,
    };

    /// Lists a design's history, newest first, 50 per page.
    #[derive(ToSchema)]
    GetHistory {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// The `next` value of the previous page.
        after: Option<String>,
    } -> Page<HistoryEntry>, rpc: "/rpc/designs/history", continue_as: true, rest: {
        route: Get("/teams/{slug}/designs/{number}/history"), id: "list_history", tag: "designs",
        summary: "List a design's history, newest first, 50 per page.",
        answer: Answer::json::<Self, HistoryList>(200, "One page"),
    };

    /// Renders the accepted text. Not found if nothing is accepted yet.
    ReadAccepted { team: String, number: i32 } -> RenderedText, rpc: "/rpc/designs/read", continue_as: true;

    /// Lists a design's decisions, newest first, 50 per page.
    #[derive(ToSchema)]
    ListDecisions {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// The `next` value of the previous page.
        after: Option<String>,
    } -> Page<DecisionSummary>, rest: {
        route: Get("/teams/{slug}/designs/{number}/decisions"), id: "list_decisions", tag: "decisions",
        summary: "List a design's decisions, newest first, 50 per page.",
        answer: Answer::json::<Self, DecisionList>(200, "One page"),
    };

    /// Returns the decision that created a version.
    #[derive(ToSchema)]
    GetDecision {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// The version that the merge created
        version: i32,
    } -> Decision, rpc: "/rpc/designs/decision", continue_as: true, rest: {
        route: Get("/teams/{slug}/designs/{number}/decisions/{version}"), id: "get_decision", tag: "decisions",
        summary: "Get the record of a merge.",
        answer: Answer::json::<Self, DecisionRecord>(200, "The decision"),
    };

    /// Lists the follow-ups of a design's newest decision, and those of earlier ones that are not done. Earliest date first.
    #[derive(ToSchema)]
    ListFollowUps {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
    } -> Vec<FollowUp>, rest: {
        route: Get("/teams/{slug}/designs/{number}/follow-ups"), id: "list_follow_ups", tag: "decisions",
        summary: "List a design's follow-ups.",
        answer: Answer::json::<Self, FollowUpList>(200, "The follow-ups"),
    };

    /// Returns the cards of up to 100 designs, ordered by number. Includes archived designs and skips unknown numbers.
    GetDesignCards { team: String, numbers: Vec<i32> } -> Vec<DesignCard>, rpc: "/rpc/designs/cards", typescript: true, continue_as: true;

    /// Returns the references that came with a design from another team.
    GetCarriedNames { team: String, number: i32 } -> CarriedNames, rpc: "/rpc/designs/carried_names", typescript: true, continue_as: true;

    /// Finds up to 10 designs by the start of their number or by words of their title, best match first. `in_effect` finds only
    /// accepted and implemented ones.
    FindDesigns { team: String, like: String, #[serde(default)] in_effect: bool } -> Vec<DesignCard>, rpc: "/rpc/designs/find", typescript: true, continue_as: true;

    /// Lists the other designs whose accepted text or newest open proposal refers to this one: highest number first, 50 per page, without
    /// archived designs.
    ListBacklinks { team: String, number: i32, after: Option<String> } -> Page<Backlink>, rpc: "/rpc/designs/backlinks", continue_as: true;

    /// Changes a design's title. Role: editor.
    #[derive(ToSchema)]
    #[schema(as = NewTitle, description = "A design's new title.")]
    RenameDesign {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// The new title.
        title: String,
    } -> (), rpc: "/rpc/designs/rename", continue_as: true, rest: {
        route: Post("/teams/{slug}/designs/{number}/title"), id: "rename_design", tag: "designs",
        summary: "Change a design's title.",
    };

    /// Changes a design's lifecycle state. Role: editor, or admin to restore a superseded or withdrawn design. Conflicts: `no-such-step`.
    #[derive(ToSchema)]
    #[schema(as = NewState, description = "A change of a design's lifecycle state.")]
    ChangeDesignState {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        #[serde(deserialize_with = "input::design_state")]
        #[schema(value_type = enums::DesignStates, inline)]
        state: DesignState,
        /// For `superseded`: the number of the design that replaces it.
        successor: Option<i32>,
        /// Recorded in the design's history. Optional for `implemented`.
        #[serde(default)]
        reason: String,
    } -> (), rpc: "/rpc/designs/change_state", continue_as: true, rest: {
        route: Post("/teams/{slug}/designs/{number}/state"), id: "change_state", tag: "designs",
        summary: "Mark a design as implemented, superseded or withdrawn, or restore it.",
        conflicts: Some("`no-such-step`: the design cannot change from its current state to this one; `archived`"),
    };

    /// Sets or removes the review date. Role: editor. Conflicts: `not-accepted`.
    #[derive(ToSchema)]
    #[schema(as = ReviewBy, description = "A re-check date.")]
    SetReviewBy {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// A date such as `2027-01-31`, in the team's time zone. Null clears the date.
        #[serde(default, deserialize_with = "input::review_date", serialize_with = "input::write_date")]
        #[schema(value_type = Option<String>, example = "2027-01-31")]
        date: Option<Date>,
    } -> (), rpc: "/rpc/designs/review_by", continue_as: true, rest: {
        route: Post("/teams/{slug}/designs/{number}/review-by"), id: "set_review_by", tag: "designs",
        summary: "Set the date by which a design should be reviewed again.",
        conflicts: Some("`not-accepted`: only an accepted or implemented design can have a re-check date; `archived`"),
    };

    /// Sets a design's own merge policy; `None` restores the team's. Role: admin.
    SetDesignPolicy { team: String, number: i32, policy: Option<Policy> } -> (),
        rpc: "/rpc/designs/policy", continue_as: true;

    /// Replaces a design's labels. Role: editor, or admin to add or remove a label that has merge rules.
    #[derive(ToSchema)]
    #[schema(as = NewLabels, description = "A design's labels.")]
    SetLabels {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// Up to 10, each of letters, digits and hyphens.
        #[serde(deserialize_with = "input::list")]
        labels: Vec<String>,
    } -> (), rpc: "/rpc/designs/labels", continue_as: true, rest: {
        route: Post("/teams/{slug}/designs/{number}/labels"), id: "set_labels", tag: "designs",
        summary: "Replace a design's labels. A label with merge rules needs the scope `admin`.",
    };

    /// Sets a design's checklist, whose questions its proposals must answer. Role: editor, or admin if it already has one.
    SetDesignKind { team: String, number: i32, kind: Option<DesignKind> } -> (),
        rpc: "/rpc/designs/kind", continue_as: true;

    /// Makes a person (by name or e-mail address) or a group (as `@security`) an owner of the section under a heading. Role: admin.
    /// Conflicts: `too-many-owners`.
    AddOwner { team: String, number: i32, heading: String, who: String } -> (), rpc: "/rpc/designs/add_owner", continue_as: true;

    /// Removes a section's owner. Role: admin.
    RemoveOwner { team: String, number: i32, owner: OwnerId } -> (), rpc: "/rpc/designs/remove_owner", continue_as: true;

    /// Archives or unarchives a design. An archived design is read-only and hidden from lists. Role: admin.
    #[derive(ToSchema)]
    #[schema(as = Archiving, description = "Whether a design is archived.")]
    ArchiveDesign {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// False unarchives it.
        archived: bool,
    } -> (), rpc: "/rpc/designs/archive", continue_as: true, rest: {
        route: Post("/teams/{slug}/designs/{number}/archive"), id: "archive_design", tag: "designs",
        summary: "Archive or unarchive a design. Only an admin can.",
    };

    /// Permanently deletes a design that has no decision; `title` must match as confirmation. Role: admin. Conflicts: `decided`.
    DeleteDesign { team: String, number: i32, title: String } -> (), rpc: "/rpc/designs/delete", continue_as: true;

    /// Opens a proposal to change the accepted text, and returns its id and number. Role: editor.
    /// Conflicts: `not-accepted-yet`, `design-over`.
    #[derive(ToSchema)]
    #[schema(as = NewProposal, description = "A change to propose.")]
    CreateProposal {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// The proposal's title.
        title: String,
        /// The reason for the change.
        #[serde(default)]
        why: String,
    } -> (ProposalId, i32), rpc: "/rpc/designs/propose", continue_as: true, rest: {
        route: Post("/teams/{slug}/designs/{number}/proposals"), id: "propose", tag: "designs",
        summary: "Open a proposal to change an accepted design.",
        answer: Answer::json::<Self, ProposalRef>(201, "The proposal, forked from the accepted text"),
        conflicts: Some("`not-accepted-yet`: edit its first proposal instead; `design-over`; `archived`"),
    };

    /// Returns whether code that depends on a design may proceed, and the design's open proposals.
    #[derive(ToSchema)]
    GetClearance {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// Passes only while this version is the accepted one.
        version: Option<i32>,
        /// Passes only once the proposal with this number is merged.
        proposal: Option<i32>,
    } -> Clearance, rest: {
        route: Get("/teams/{slug}/designs/{number}/gate"), id: "design_gate", tag: "designs",
        summary: "Check whether code that depends on a design may proceed.",
        answer: Answer::json::<Self, DesignGate>(200, "The result is in `passes`; the other fields explain it"),
        is_strict: true,
    };

    /// Lists a team's designs: most recently changed first, those that have every word of `search`, or ranked by `query`.
    #[derive(ToSchema)]
    QueryDesigns {
        /// The team's slug
        team: String,
        /// Words that must all be in one title, section, decision or comment. Each may be a prefix.
        #[serde(default)]
        search: String,
        /// In place of `search`: a question or words to rank the designs by, 20 per page. Any word is enough, but a phrase in quotation
        /// marks is required.
        #[serde(default)]
        query: String,
        /// Leave mistyped words of `query` as they are.
        #[serde(default)]
        exact: bool,
        /// Only designs in this state.
        #[serde(default, deserialize_with = "input::design_state")]
        #[schema(value_type = enums::DesignStates, inline)]
        state: Option<DesignState>,
        /// State of the newest open proposal: `draft` or `in_review`.
        #[serde(default, deserialize_with = "input::proposal_state")]
        #[schema(value_type = enums::ProposalStates, inline)]
        proposal: Option<ProposalState>,
        /// Only designs with this label.
        label: Option<String>,
        /// Only designs that the token's account owns.
        #[serde(default)]
        mine: bool,
        /// Only designs whose re-check date has passed.
        #[serde(default)]
        overdue: bool,
        /// List archived designs instead of the others.
        #[serde(default)]
        archived: bool,
        /// The `next` value of the previous page.
        after: Option<String>,
    } -> DesignListing, rest: {
        route: Get("/teams/{slug}/designs"), id: "list_designs", tag: "designs",
        summary: "List a team's designs, 50 per page.",
        answer: Answer::json::<Self, DesignList>(200, "One page"),
    };
}
