//! What can happen to a design: each event with its history row.

use db::context::ProposalContext;
use db::history::NewHistoryRow;
use model::design::DesignState;
use model::gate::RequirementName;
use model::ids::{AccountId, DesignId, ProposalId, RiskId, TeamId, ThreadId};
use model::policy::Policy;
use model::practice::DesignKind;
use model::proposal::ClosedAs;
use model::review::Verdict;
use platform::clock::fresh_id;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use time::OffsetDateTime;

use super::RestorePoint;

/// An event in a design's history. The serde names are stored, so they never change.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "verb", rename_all = "snake_case")]
pub enum Event {
    Created {
        #[serde(default)]
        template: String,
    },
    Imported {
        title: String,
    },
    /// `changes` is such as "the state from accepted to rejected".
    ImportCorrected {
        changes: String,
    },
    ImportUndone,
    Renamed {
        from: String,
        to: String,
    },
    Proposed {
        title: String,
    },
    Sent {
        revision: i32,
    },
    /// Never stored: the lists read it from the reviews.
    Reviewed {
        revision: i32,
        verdict: Verdict,
    },
    /// A token changed the text. What people type has writing sessions instead.
    Edited,
    Held,
    Released,
    /// The log adds `before` to the row: the position of the text that was replaced.
    #[serde(rename = "put_back")]
    TextRestored {
        #[serde(flatten)]
        to: RestorePoint,
        #[serde(default, skip_serializing)]
        before: Option<i64>,
    },
    Closed {
        reason: String,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        closed_as: Option<ClosedAs>,
    },
    Reopened,
    Merged {
        revision: i32,
        version: i32,
        /// See [`replaced_version`].
        #[serde(default, skip_serializing_if = "Option::is_none")]
        previous: Option<i32>,
        /// Set if the new version was declared built, or the design was implemented before.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        built: Option<bool>,
    },
    /// `version` is the one whose merge accepted it.
    RiskRetired {
        risk: RiskId,
        version: i32,
        reason: String,
    },
    DisagreementRetired {
        disagreement: RiskId,
        version: i32,
        reason: String,
    },
    Summarised {
        version: i32,
        words: String,
    },
    /// `version` is the one for which the earlier words were first written.
    SummaryCorrected {
        version: i32,
        earlier: String,
        words: String,
    },
    /// Somebody opened the proposal to describe what was really built.
    BuiltDifferently {
        reason: String,
    },
    /// A re-check found that a version still holds. `next` is the date of the next one.
    Confirmed {
        version: i32,
        next: Option<String>,
    },
    FollowUpChanged {
        account: AccountId,
        name: String,
        due: String,
    },
    /// Quorum applied a newly accepted version to an open proposal.
    Arrived {
        version: i32,
        /// See [`replaced_version`].
        #[serde(default, skip_serializing_if = "Option::is_none")]
        previous: Option<i32>,
    },
    /// `resolution` is `mine`, `theirs` or `new`.
    #[serde(rename = "resolved_conflict")]
    ConflictResolved {
        version: i32,
        resolution: String,
    },
    #[serde(rename = "became")]
    StateChanged {
        state: DesignState,
        successor: Option<i32>,
        reason: String,
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        reinstated: bool,
    },
    #[serde(rename = "to_review")]
    ReviewDateSet {
        by: Option<String>,
    },
    Overrode {
        revision: i32,
        requirement: RequirementName,
        reason: String,
    },
    /// An admin took one blocking comment off the gate.
    #[serde(rename = "dismissed_comment")]
    CommentDismissed {
        revision: i32,
        thread: ThreadId,
        reason: String,
    },
    #[serde(rename = "took_back_override")]
    OverrideRemoved {
        requirement: RequirementName,
    },
    /// A path in the text got another picture. `before` is the URL of the one that it had.
    #[serde(rename = "picture")]
    PictureSet {
        path: String,
        before: Option<String>,
    },
    /// An admin said who wrote the text that browsers sent back after a restore from a backup, or that came from a file.
    #[serde(rename = "named_authors")]
    AuthorsNamed {
        accounts: Vec<AccountId>,
        names: Vec<String>,
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        from_file: bool,
    },
    /// `None` means the team's policy.
    #[serde(rename = "policy")]
    PolicySet {
        own: Option<Policy>,
    },
    #[serde(rename = "owner")]
    OwnerChanged {
        heading: String,
        name: String,
        /// `None` for a group, and in older rows.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        account: Option<AccountId>,
        owns: bool,
    },
    /// The whole design got another owner.
    OwnerSet {
        account: AccountId,
        name: String,
    },
    /// The part that `from` had in it went to a successor.
    HandedOver {
        from: AccountId,
        account: AccountId,
        name: String,
    },
    /// `to` and `from` are names such as `payments/D-12`.
    MovedAway {
        to: String,
    },
    MovedHere {
        from: String,
    },
    Labelled {
        labels: Vec<String>,
    },
    #[serde(rename = "kind")]
    KindSet {
        kind: Option<DesignKind>,
        /// The name of a checklist of the team's own.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        title: Option<String>,
    },
    Restricted,
    Unrestricted,
    #[serde(rename = "reader")]
    ReaderChanged {
        name: String,
        /// `None` for a group, and in older rows.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        account: Option<AccountId>,
        reads: bool,
    },
    /// An admin who could not read it made themselves a reader.
    ReaderJoined,
    Archived,
    #[serde(rename = "restored")]
    Unarchived,
    /// A row that a newer version of Quorum wrote.
    #[serde(skip)]
    Unknown {
        verb: String,
    },
}

impl Event {
    /// Whether it changes what a merge needs, what holds or who can read, and so also goes into the audit log.
    pub fn is_audited(&self) -> bool {
        matches!(
            self,
            Self::Overrode { .. }
                | Self::CommentDismissed { .. }
                | Self::OverrideRemoved { .. }
                | Self::RiskRetired { .. }
                | Self::DisagreementRetired { .. }
                | Self::Summarised { .. }
                | Self::SummaryCorrected { .. }
                | Self::Confirmed { .. }
                | Self::ImportUndone
                | Self::AuthorsNamed { .. }
                | Self::PolicySet { .. }
                | Self::OwnerChanged { .. }
                | Self::OwnerSet { .. }
                | Self::HandedOver { .. }
                | Self::MovedAway { .. }
                | Self::MovedHere { .. }
                | Self::Labelled { .. }
                | Self::KindSet { .. }
                | Self::Restricted
                | Self::Unrestricted
                | Self::ReaderChanged { .. }
                | Self::ReaderJoined
        )
    }

    /// The history row. Without an `account`, Quorum itself did it.
    pub(crate) fn entry(
        &self,
        team: TeamId,
        Subject { design, proposal }: Subject,
        account: Option<AccountId>,
        at: OffsetDateTime,
    ) -> NewHistoryRow {
        let (verb, detail) = self.row();
        NewHistoryRow { id: fresh_id(), team, design, proposal, account, verb, detail, at }
    }

    pub fn from_row(verb: &str, detail: &Value) -> Self {
        let mut fields = detail.as_object().cloned().unwrap_or_default();
        fields.insert("verb".into(), verb.into());
        serde_json::from_value(fields.into()).unwrap_or_else(|_| Self::Unknown { verb: verb.into() })
    }

    /// Returns the stored verb and details.
    pub fn row(&self) -> (String, Value) {
        let mut detail = json!(self);
        let verb = detail.as_object_mut().and_then(|fields| fields.remove("verb"));
        (verb.as_ref().and_then(Value::as_str).unwrap_or_default().into(), detail)
    }
}

/// The design, or the proposal of a design, that an event happened to.
#[derive(Clone, Copy)]
pub(crate) struct Subject {
    pub design: DesignId,
    pub proposal: Option<ProposalId>,
}

impl From<DesignId> for Subject {
    fn from(design: DesignId) -> Self {
        Self { design, proposal: None }
    }
}

impl From<&ProposalContext> for Subject {
    fn from(context: &ProposalContext) -> Self {
        Self { design: context.design, proposal: Some(context.proposal) }
    }
}

/// Returns the version that an event's `version` replaced, or 0. Events without `previous` were stored when versions skipped no numbers.
pub(crate) fn replaced_version(version: i32, previous: Option<i32>) -> i32 {
    previous.unwrap_or(version - 1)
}
