//! Reviews and the gate.

use model::gate::{Gate, RequirementName};
use model::ids::{AccountId, ProposalId, ReviewId};
use model::review::{ReviewBoard, Verdict};

use self::answers::{GateState, ReviewList, ReviewRef};
use crate::input;
use crate::rest::Route::{Get, Post};
use crate::rest::{Answer, ToSchema, enums};

pub mod answers;

operations! {
    /// Returns a proposal's reviewers, reviews and gate.
    #[derive(ToSchema)]
    GetReviewBoard {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
    } -> ReviewBoard, rpc: "/rpc/reviews/board", typescript: true, continue_as: true, rest: {
        route: Get("/proposals/{id}/reviews"), id: "list_reviews", tag: "reviews",
        summary: "List a proposal's reviews, and the reviewers that it waits for.",
        answer: Answer::json::<Self, ReviewList>(200, "The reviews"),
    };

    /// Returns the requirements for merging, each with its status.
    #[derive(ToSchema)]
    GetGate {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
    } -> Gate, rest: {
        route: Get("/proposals/{id}/gate"), id: "get_gate", tag: "reviews",
        summary: "Get a proposal's merge requirements and their states.",
        answer: Answer::json::<Self, GateState>(200, "Each requirement and whether it blocks the merge"),
    };

    /// Marks or unmarks a section of a comparison as viewed by the caller. `wording` is the section's hash, so an edit clears the mark.
    SetSectionViewed { proposal: ProposalId, wording: String, viewed: bool } -> (),
        rpc: "/rpc/reviews/tick_section", continue_as: true, limit: LongForm;

    /// Publishes a review together with the caller's drafts. An approval of an older revision never counts for a newer one.
    /// Role: commenter. Conflicts: `too-many-reviews`, `revision-lost`, `needs-browser`.
    #[derive(ToSchema)]
    #[schema(as = NewReview, description = "A review to publish.")]
    SubmitReview {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
        /// The number of the reviewed revision.
        revision: i32,
        #[serde(deserialize_with = "input::verdict")]
        #[schema(value_type = enums::Verdicts, inline)]
        verdict: Verdict,
        /// Markdown, at most 20,000 characters.
        #[serde(default)]
        summary: String,
        /// When that revision was sent, in Unix time. If given, a revision that got the number after a restore from a backup is refused.
        sent: Option<i64>,
        /// With an approval, also resolves the open points that the reviewer started, except undecided suggestions and those published now.
        /// Follow-ups, parked points and points that were answered with `wont_do` stay open, and stop blocking.
        #[serde(default)]
        resolve_own: bool,
        /// With an approval: what the reviewer disagrees with, in at most 500 characters. The decision keeps it.
        #[serde(default)]
        disagreement: String,
        /// Whether the summary of a request for changes also becomes a point, and a later summary a reply to that point.
        #[serde(default)]
        #[schema(ignore)]
        as_point: bool,
    } -> ReviewId, rpc: "/rpc/reviews/submit", continue_as: true, limit: LongForm, rest: {
        route: Post("/proposals/{id}/reviews"), id: "submit_review", tag: "reviews",
        summary: "Publish a review of a revision.",
        answer: Answer::json::<Self, ReviewRef>(201, "Published"),
        conflicts: Some("`not-open`; `too-many-reviews`; `archived`; `revision-lost`; `needs-browser`: the rules take no approval by token"),
    };

    /// Carries the caller's approval forward to the newest revision, if all changes since were editorial. Role: commenter.
    /// Conflicts: `nothing-to-carry`.
    #[derive(ToSchema)]
    #[schema(as = Carrying, description = "The revision to carry an approval to.")]
    CarryApproval {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
        /// The newest revision.
        revision: i32,
    } -> ReviewId, rpc: "/rpc/reviews/carry", continue_as: true, rest: {
        route: Post("/proposals/{id}/reviews/carry"), id: "carry_approval", tag: "reviews",
        summary: "Carry your approval forward to a revision with only editorial changes.",
        answer: Answer::json::<Self, ReviewRef>(201, "The new approval"),
        conflicts: Some("`nothing-to-carry`; `needs-browser`; `not-open`; `archived`"),
    };

    /// Declines a review request with a reason, or passes it to the person whom `instead` names. Role: commenter.
    /// Conflicts: `not-awaited`.
    DeclineReview {
        proposal: ProposalId,
        reason: String,
        #[serde(default, deserialize_with = "input::optional")]
        instead: Option<String>,
    } -> (), rpc: "/rpc/reviews/decline", continue_as: true, limit: LongForm;

    /// Stops waiting for someone's review until it is requested from them by name again. Role: editor. Conflicts: `not-awaited`.
    ExcuseReviewer { proposal: ProposalId, account: AccountId } -> (), rpc: "/rpc/reviews/excuse", continue_as: true;

    /// Withdraws the caller's current review. Role: commenter. Conflicts: `not-standing`.
    #[derive(ToSchema)]
    WithdrawReview {
        /// The review's id
        #[schema(value_type = Uuid)]
        review: ReviewId,
    } -> (), rpc: "/rpc/reviews/withdraw", continue_as: true, rest: {
        route: Post("/reviews/{review}/withdraw"), id: "withdraw_review", tag: "reviews",
        summary: "Withdraw your review.",
        conflicts: Some("`not-standing`; `not-open`; `archived`"),
    };

    /// Dismisses someone's current review, with a reason that stays on record. Role: admin. Conflicts: `not-standing`.
    DismissReview { review: ReviewId, reason: String } -> (), rpc: "/rpc/reviews/dismiss", continue_as: true, limit: LongForm;

    /// Overrides a requirement that depends on people's judgement, with a reason that stays on record. A later objection or a new revision
    /// ends the override. Overriding the blocking threads dismisses each of them.
    /// Role: admin. Conflicts: `not-newest-revision`, `nothing-to-override`.
    OverrideRequirement {
        proposal: ProposalId,
        revision: i32,
        requirement: RequirementName,
        reason: String,
    } -> (), rpc: "/rpc/reviews/override", continue_as: true, limit: LongForm;

    /// Names the members who wrote the text that browsers sent back, up to `seq`, after a restore from a backup. Role: admin.
    /// Conflicts: `authors-known`.
    NameAuthors {
        proposal: ProposalId,
        seq: i64,
        #[serde(deserialize_with = "input::list")]
        emails: Vec<String>,
    } -> (), rpc: "/rpc/reviews/name_authors", continue_as: true, limit: LongForm;

    /// Removes an override. Role: admin. Conflicts: `not-overridden`.
    RemoveOverride { proposal: ProposalId, requirement: RequirementName } -> (),
        rpc: "/rpc/reviews/take_back_override", continue_as: true, limit: LongForm;
}

impl SubmitReview {
    /// Returns a review that is only a verdict.
    pub fn new(proposal: ProposalId, revision: i32, verdict: Verdict) -> Self {
        let (summary, disagreement) = (String::new(), String::new());
        Self { proposal, revision, verdict, summary, sent: None, resolve_own: false, disagreement, as_point: false }
    }
}
