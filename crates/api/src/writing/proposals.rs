//! Proposals: reading, sending for review, holding, merging, closing.

use model::decision::{MergeChoices, TaskFollowUp, ThreadOutcome};
use model::diff::{Comparison, DiffMode};
use model::ids::{CommentId, ProposalId, RiskId};
use model::outline::OutlineEntry;
use model::proposal::refresh::Refreshed;
use model::proposal::{ClosedAs, MergeResult, ProposalPage, RenderedText};
use model::request::{Candidate, Party, ReadingList, SendAdvice};
use model::revision::ComparisonSide;
use time::Date;

use self::answers::{CandidateList, MergedVersion, ProposalDetails, RevisionRef};
use crate::input;
use crate::rest::Route::{Get, Post};
use crate::rest::{Answer, ToSchema, enums};

pub mod answers;
pub mod outcomes;

operations! {
    /// Returns what a proposal's page needs in every mode.
    GetProposal { team: String, design: i32, number: i32 } -> ProposalPage, rpc: "/rpc/proposals/get", typescript: true, continue_as: true;

    /// Returns all that an open page fetches after a change. With `to`, that includes the threads, placed in the text `to` and compared
    /// with `from`. With `me`, that includes the caller's sidebar.
    RefreshProposal { proposal: ProposalId, from: Option<ComparisonSide>, to: Option<ComparisonSide>, #[serde(default)] me: bool } -> Refreshed,
        rpc: "/rpc/proposals/refresh", continue_as: true;

    /// Says that typing has paused, so that the design's title follows the first heading without waiting for the indexer. Role: editor.
    FollowHeading { proposal: ProposalId } -> (), rpc: "/rpc/proposals/follow_heading", continue_as: true;

    /// Renders one of a proposal's texts. The live text includes only committed edits.
    ReadProposal { proposal: ProposalId, side: ComparisonSide } -> RenderedText, rpc: "/rpc/proposals/read", continue_as: true;

    /// Compares two of a proposal's texts, and marks the sections that the caller has viewed.
    CompareSides {
        proposal: ProposalId,
        from: ComparisonSide,
        to: ComparisonSide,
        #[serde(default)]
        view: DiffMode,
    } -> Comparison, rpc: "/rpc/proposals/compare", continue_as: true;

    /// Lists the sections of the text `to`, with how they differ from `from` and whether the caller has viewed them.
    GetOutline { proposal: ProposalId, from: Option<ComparisonSide>, to: ComparisonSide } -> Vec<OutlineEntry>,
        rpc: "/rpc/proposals/outline", continue_as: true;

    /// Lists the anchors of the live text's sections that still have a template's text, example or prompt.
    ListLeftovers { proposal: ProposalId } -> Vec<String>, rpc: "/rpc/proposals/leftovers", continue_as: true;

    /// Removes the template's empty sections and untouched examples from the live text. Role: editor. Conflicts: `held`, `text-conflict`.
    RemoveLeftovers { proposal: ProposalId } -> (), rpc: "/rpc/proposals/remove_leftovers", continue_as: true;

    /// Returns what the sender of the live text should know first. Role: editor.
    GetSendAdvice { proposal: ProposalId } -> SendAdvice, rpc: "/rpc/proposals/send_advice", continue_as: true;

    /// Returns the UTF-16 offset in the text `to` that corresponds to one in `from`.
    CarryOffset { proposal: ProposalId, from: ComparisonSide, to: ComparisonSide, offset: u32 } -> u32,
        rpc: "/rpc/proposals/carry", continue_as: true;

    /// Finds possible reviewers that match `like`: up to 5 groups, then up to 20 members who can review, by name. Role: editor.
    FindCandidates { proposal: ProposalId, like: String } -> Vec<Candidate>, rpc: "/rpc/proposals/candidates", typescript: true, continue_as: true;

    /// [`FindCandidates`] for programs, and for every reader: they can list the members too.
    #[derive(ToSchema)]
    ListCandidates {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
        /// A part of a name or an address.
        like: Option<String>,
    } -> CandidateList, rest: {
        route: Get("/proposals/{id}/candidates"), id: "list_candidates", tag: "reviews",
        summary: "List the groups and people who can be asked to review a proposal.",
        answer: Answer::json::<Self, CandidateList>(200, "Up to 20 groups, then up to 50 people"),
    };

    /// Creates a revision of the committed text, requests reviews and returns the revision's number. If the text is unchanged, the newest
    /// revision is reused. Role: editor. Conflicts: `base-moved`.
    SendForReview {
        proposal: ProposalId,
        #[serde(default)]
        reviewers: Vec<Party>,
        /// In the team's time zone.
        #[serde(default, deserialize_with = "input::due_date", serialize_with = "input::write_date")]
        due: Option<Date>,
        /// Whether only the wording changed since the previous revision.
        #[serde(default)]
        editorial: bool,
        /// What changed and what the sender wants to know, as Markdown.
        #[serde(default)]
        note: String,
        /// Reviewers who are not listed keep their sections.
        #[serde(default)]
        sections: Vec<ReadingList>,
        /// The shared answers that the page has listed. Only these are published. Conflicts: `answers-changed`.
        answers: Option<Vec<CommentId>>,
    } -> i32, rpc: "/rpc/proposals/send", continue_as: true, limit: LongForm;

    /// Asks more people to review the newest revision, without sending the live text. Role: editor. Conflicts: `not-in-review`.
    AddReviewers { proposal: ProposalId, reviewers: Vec<Party> } -> (), rpc: "/rpc/proposals/ask", continue_as: true;

    /// Puts the text on hold so that no one can edit it, or releases it. Role: editor. Conflicts: `not-in-review`.
    #[derive(ToSchema)]
    #[schema(as = Hold, description = "Whether a text is on hold.")]
    HoldProposal {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
        /// False releases it.
        held: bool,
    } -> (), rpc: "/rpc/proposals/hold", continue_as: true, rest: {
        route: Post("/proposals/{id}/hold"), id: "hold", tag: "proposals",
        summary: "Put the text on hold so that nobody can edit it, or release it.",
        conflicts: Some("`not-in-review`; `not-open`; `archived`"),
    };

    /// Lists the points that a merge sorts, and the people who can take a follow-up. Role: editor.
    GetMergeChoices { proposal: ProposalId } -> MergeChoices, rpc: "/rpc/proposals/merge_choices", continue_as: true;

    /// Merges a revision. Role: editor.
    /// Conflicts: `text-moved-on`, `not-newest-revision`, `base-moved`, `gate-not-met`, `not-in-review`, `design-over`.
    #[derive(ToSchema)]
    #[schema(as = Merging, description = "A request to merge a revision.")]
    MergeProposal {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
        /// Starts at 1.
        revision: i32,
        /// What was decided and why, as plain text of at most 2,000 characters. For an amendment, what changed and why.
        #[serde(default)]
        summary: String,
        /// What becomes of open threads. Without an entry, an unanswered question or a `not_yet` becomes a risk, a meeting's risk or
        /// follow-up stays one, and any other point is resolved. A resolved thread counts too if
        /// a meeting concluded it, it was declined or it is given `words`; as a risk or a follow-up it is reopened.
        #[serde(default)]
        #[schema(value_type = Vec<outcomes::ThreadFate>)]
        outcomes: Vec<ThreadOutcome>,
        /// Up to 50 more risks, which no thread raised, each as plain text of at most 500 characters.
        #[serde(default)]
        risks: Vec<String>,
        /// For an amendment: the design's newest summary still holds.
        #[serde(default)]
        still_holds: bool,
        /// For an amendment: what holds now, as plain text of at most 2,000 characters. Without this or `still_holds`, the design leads
        /// with the amendment's `summary`.
        #[serde(default)]
        current_summary: String,
        /// The ids of earlier risks that this amendment ends. Its `summary` is the reason.
        #[serde(default)]
        #[schema(value_type = Vec<Uuid>)]
        retire: Vec<RiskId>,
        /// The new version is built too, so the design is `implemented`. Otherwise it is `accepted`, also if it was `implemented` before.
        #[serde(default)]
        built: bool,
        /// The revision's unticked tasks (`- [ ]`) that become follow-ups. The text does not change.
        #[serde(default)]
        #[schema(value_type = Vec<outcomes::FollowedTask>)]
        tasks: Vec<TaskFollowUp>,
        /// The design's re-check date, in the team's time zone. An empty text removes the date. Without this field, the date stays.
        #[serde(default)]
        #[schema(example = "2099-01-31")]
        review_by: Option<String>,
        /// The shared answers that the page has listed. Only these are published. Conflicts: `answers-changed`.
        #[serde(default)]
        #[schema(ignore, value_type = Option<Vec<Uuid>>)]
        answers: Option<Vec<CommentId>>,
    } -> MergeResult, rpc: "/rpc/proposals/merge", continue_as: true, rest: {
        route: Post("/proposals/{id}/merge"), id: "merge", tag: "proposals",
        summary: "Merge a revision. A 409 response says what blocks the merge.",
        answer: Answer::json::<Self, MergedVersion>(200, "Merged"),
        conflicts: Some(
            "`not-in-review`, `not-newest-revision`, `base-moved`, `text-moved-on`, `gate-not-met`, `design-over`, `archived`"
        ),
    };

    /// Merges a revision and moves the later edits into a new proposal. Role: editor. Conflicts: as for [`MergeProposal`].
    MergeRevisionOnly {
        proposal: ProposalId,
        revision: i32,
        #[serde(default)]
        summary: String,
        #[serde(default)]
        outcomes: Vec<ThreadOutcome>,
        #[serde(default)]
        risks: Vec<String>,
        #[serde(default)]
        current_summary: String,
        #[serde(default)]
        retire: Vec<RiskId>,
        #[serde(default)]
        built: bool,
        #[serde(default)]
        tasks: Vec<TaskFollowUp>,
        review_by: Option<String>,
        answers: Option<Vec<CommentId>>,
    } -> MergeResult, rpc: "/rpc/proposals/merge_without_rest", continue_as: true;

    /// Restores the live text to a revision, as an ordinary edit that can be undone. Role: editor. Conflicts: `held`, `read-only`.
    RestoreRevision { proposal: ProposalId, revision: i32 } -> (), rpc: "/rpc/proposals/put_back", continue_as: true;

    /// Changes an open proposal's title, and before the first merge its design's. Role: editor.
    #[derive(ToSchema)]
    #[schema(as = ProposalTitle, description = "A proposal's new title.")]
    RenameProposal {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
        title: String,
    } -> (), rest: {
        route: Post("/proposals/{id}/title"), id: "rename_proposal", tag: "proposals",
        summary: "Change an open proposal's title, and before the first merge its design's.",
        conflicts: Some("`not-open`: it is merged or closed; `archived`"),
    };

    /// Closes a proposal without merging it. Role: editor.
    #[derive(ToSchema)]
    #[schema(as = Closing, description = "A request to close a proposal.")]
    CloseProposal {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
        /// Shown on the proposal's page.
        reason: String,
        /// `rejected` or `deferred` records a decision, which the design shows with the reason. Only before the design's first merge.
        #[serde(default, deserialize_with = "input::closed_as")]
        #[schema(value_type = Option<enums::Closings>, inline)]
        closed_as: Option<ClosedAs>,
    } -> (), rpc: "/rpc/proposals/close", continue_as: true, rest: {
        route: Post("/proposals/{id}/close"), id: "close_proposal", tag: "proposals",
        summary: "Close a proposal.",
        answer: Answer::empty("Closed"),
        conflicts: Some("`not-open`: it is already merged or closed; `archived`"),
    };

    /// Reopens a closed proposal. Role: editor. Conflicts: `not-closed`.
    #[derive(ToSchema)]
    ReopenProposal {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
    } -> (), rpc: "/rpc/proposals/reopen", continue_as: true, rest: {
        route: Post("/proposals/{id}/reopen"), id: "reopen_proposal", tag: "proposals",
        summary: "Reopen a closed proposal.",
        conflicts: Some("`not-closed`; `archived`"),
    };

    /// [`SendForReview`], for a caller who knows the reviewers' addresses instead of their ids.
    #[derive(ToSchema)]
    #[schema(as = Sending, description = "A request for review.")]
    SendToAddresses {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
        /// E-mail addresses of members, or `@group`.
        #[serde(default)]
        reviewers: Vec<String>,
        /// A due date such as `2027-01-31`, in the team's time zone. Reviewers are reminded the day before and once it has passed.
        #[serde(default, deserialize_with = "input::due_date", serialize_with = "input::write_date")]
        #[schema(value_type = String, example = "2027-01-31")]
        due: Option<Date>,
        /// True if only the wording changed since the previous revision. Its approvers can then choose to carry their approval forward.
        #[serde(default)]
        editorial: bool,
        /// What changed and what the reviewers should look at, as Markdown. They see it above the text.
        #[serde(default)]
        note: String,
    } -> RevisionRef, limit: LongForm, rest: {
        route: Post("/proposals/{id}/revisions"), id: "send_for_review", tag: "proposals",
        summary: "Send for review: freeze a revision and request reviews. If the text is unchanged, returns the existing revision.",
        answer: Answer::json::<Self, RevisionRef>(200, "The new or existing revision"),
        conflicts: Some("`not-open`; `base-moved`: a newly accepted version is being applied, so try again; `archived`"),
    };

    /// [`GetProposal`] by its id.
    #[derive(ToSchema)]
    DescribeProposal {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
    } -> ProposalDetails, rest: {
        route: Get("/proposals/{id}"), id: "get_proposal", tag: "proposals",
        summary: "Get a proposal's status and revisions.",
        answer: Answer::json::<Self, ProposalDetails>(200, "The proposal"),
    };
}

impl SendForReview {
    /// A request without a date, a note or sections.
    pub fn new(proposal: ProposalId, reviewers: Vec<Party>) -> Self {
        Self { proposal, reviewers, due: None, editorial: false, note: String::new(), sections: Vec::new(), answers: None }
    }
}

impl MergeProposal {
    /// A merge without a summary, which keeps the open points as risks.
    pub fn new(proposal: ProposalId, revision: i32) -> Self {
        MergeRevisionOnly::new(proposal, revision).into()
    }
}

impl MergeRevisionOnly {
    /// Like [`MergeProposal::new`].
    pub fn new(proposal: ProposalId, revision: i32) -> Self {
        let (summary, outcomes, risks, current_summary, retire, built, tasks, review_by, answers) = Default::default();
        Self { proposal, revision, summary, outcomes, risks, current_summary, retire, built, tasks, review_by, answers }
    }
}

impl From<MergeRevisionOnly> for MergeProposal {
    fn from(request: MergeRevisionOnly) -> Self {
        let MergeRevisionOnly { proposal, revision, summary, outcomes, risks, current_summary, retire, built, tasks, review_by, answers } =
            request;
        Self { proposal, revision, summary, outcomes, risks, still_holds: false, current_summary, retire, built, tasks, review_by, answers }
    }
}

impl CloseProposal {
    /// A closing that records no decision.
    pub fn new(proposal: ProposalId, reason: &str) -> Self {
        Self { proposal, reason: reason.into(), closed_as: None }
    }
}
