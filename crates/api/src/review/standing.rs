//! Where a design stands, and what people say of it after its merge.

use model::decision::Decisions;
use model::design::DesignState;
use model::ids::{AccountId, ProposalId, RiskId, ThreadId};
use model::lifecycle::Lifecycle;
use serde::{Deserialize, Serialize};
use time::Date;

use self::answers::DesignStanding;
use crate::input;
use crate::rest::Route::{Get, Post};
use crate::rest::{Answer, ToSchema};

pub mod answers;
pub mod brief;
pub mod dissent;
pub mod wording;

/// A design's decisions, with the state that says whether they still apply.
#[derive(Clone, Serialize, Deserialize)]
pub struct StandingAndState {
    pub decisions: Decisions,
    pub title: String,
    pub state: DesignState,
    /// The reason that was given for the latest change of state.
    pub state_reason: Option<String>,
    pub lifecycle: Lifecycle,
    pub archived: bool,
}

operations! {
    /// Adds up a design's decisions: the first, the risks and follow-ups of every merge, and the amendments.
    GetStanding { team: String, number: i32 } -> Decisions, rpc: "/rpc/designs/standing", continue_as: true;

    /// [`GetStanding`], and the design's state.
    #[derive(ToSchema)]
    DescribeStanding {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
    } -> StandingAndState, rest: {
        route: Get("/teams/{slug}/designs/{number}/standing"), id: "get_standing", tag: "decisions",
        summary: "Get what holds today: a design's state, first decision, risks, follow-ups and amendments.",
        answer: Answer::json::<Self, DesignStanding>(200, "What holds today"),
    };

    /// Records that a risk or a disagreement no longer applies, and resolves a risk's thread.
    /// The decision stays as it is. Role: editor. Conflicts: `retired`.
    #[derive(ToSchema)]
    #[schema(as = Retiring, description = "Why a risk or a disagreement no longer applies.")]
    RetireRisk {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// The id of the risk or of the disagreement
        #[schema(value_type = Uuid)]
        risk: RiskId,
        /// Plain text of at most 500 characters.
        reason: String,
    } -> (), rpc: "/rpc/designs/retire_risk", continue_as: true, rest: {
        route: Post("/teams/{slug}/designs/{number}/risks/{risk}/retire"), id: "retire_risk", tag: "decisions",
        summary: "Record that a risk or a disagreement no longer applies. This cannot be undone.",
        conflicts: Some("`retired`: somebody has retired it already; `archived`"),
    };

    /// Says what holds after the newest amendment, whose merge did not say. Role: editor. Conflicts: `base-moved`, `summarised`.
    UpdateSummary { team: String, number: i32, version: i32, words: String } -> (), rpc: "/rpc/designs/update_summary", continue_as: true,
        limit: LongForm;

    /// Corrects a merge's summary, or what was said to hold after it. The earlier words stay in the record. Role: editor.
    /// Conflicts: `words-changed`.
    #[derive(ToSchema)]
    #[schema(as = SummaryCorrection, description = "A correction of a summary.")]
    CorrectSummary {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// The version that the merge created
        version: i32,
        /// The words as they read now: the decision's `summary`, or the words of its `current_summary`.
        earlier: String,
        /// The corrected words, as plain text of at most 2,000 characters.
        words: String,
    } -> (), rpc: "/rpc/designs/correct_summary", continue_as: true, limit: LongForm, rest: {
        route: Post("/teams/{slug}/designs/{number}/decisions/{version}/corrections"), id: "correct_summary", tag: "decisions",
        summary: "Correct a decision's summary. The earlier words stay in the record.",
        conflicts: Some("`words-changed`: the decision has no summary that reads `earlier`; `archived`"),
    };

    /// Declares that the newest version was built as approved. Role: editor. Conflicts: `base-moved`, `no-such-step`.
    MarkBuilt { team: String, number: i32, version: i32 } -> (), rpc: "/rpc/designs/mark_built", continue_as: true;

    /// Declares that what was built differs. It opens an amendment whose reviewers are the design's approvers, and returns its id and
    /// number. Role: editor. Conflicts: `not-accepted-yet`, `design-over`.
    ReportDifference { team: String, number: i32, why: String } -> (ProposalId, i32), rpc: "/rpc/designs/report_difference", continue_as: true;

    /// Records that the newest version still holds, and sets the next re-check date. Role: editor. Conflicts: `base-moved`, `not-accepted`.
    #[derive(ToSchema)]
    #[schema(as = Confirmation, description = "The result of a re-check.")]
    ConfirmDesign {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// The version that was checked. It must be the newest.
        version: i32,
        /// The next re-check date, such as `2027-01-31`, in the team's time zone. Null for none.
        #[serde(default, deserialize_with = "input::review_date", serialize_with = "input::write_date")]
        #[schema(value_type = Option<String>, example = "2099-01-31")]
        date: Option<Date>,
    } -> (), rpc: "/rpc/designs/confirm", continue_as: true, rest: {
        route: Post("/teams/{slug}/designs/{number}/confirmations"), id: "confirm_design", tag: "designs",
        summary: "Record that a design still holds, and set its next re-check date.",
        conflicts: Some("`base-moved`: a newer version is accepted; `not-accepted`; `archived`"),
    };

    /// Lists the members who can take a follow-up, by name. Role: editor.
    ListFollowUpPeople { thread: ThreadId } -> Vec<model::account::Person>, rpc: "/rpc/threads/follow_up_people", continue_as: true;

    /// Finishes a follow-up of the accepted text with words, which are posted as a Done. Role: commenter. Conflicts: `no-follow-up`.
    AnswerFollowUp { thread: ThreadId, body: String } -> (), rpc: "/rpc/threads/answer_follow_up", continue_as: true, limit: LongForm;

    /// Gives an open follow-up another person or date. Role: editor. Conflicts: `no-follow-up`, `resolved`.
    #[derive(ToSchema)]
    #[schema(as = FollowUpChange, description = "A follow-up's person and date.")]
    ChangeFollowUp {
        /// The id of the follow-up's thread
        #[schema(value_type = Uuid)]
        thread: ThreadId,
        /// The id of the member who follows up. Without it, the person stays.
        #[serde(default)]
        #[schema(value_type = Option<Uuid>)]
        person: Option<AccountId>,
        /// A date such as `2027-01-31`, in the team's time zone. Without it, the date stays.
        #[serde(default, deserialize_with = "input::due_date", serialize_with = "input::write_date")]
        #[schema(value_type = Option<String>, example = "2099-01-31")]
        due: Option<Date>,
    } -> (), rpc: "/rpc/threads/change_follow_up", continue_as: true, rest: {
        route: Post("/threads/{thread}/follow-up"), id: "change_follow_up", tag: "decisions",
        summary: "Give an open follow-up another person or date.",
        conflicts: Some("`no-follow-up`: the thread has no date; `resolved`; `not-open`; `archived`"),
    };
}
