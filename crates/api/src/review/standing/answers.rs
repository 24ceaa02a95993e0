//! The body of the REST answer. Clients rely on it, so fields may only be added.

use model::account::Person;
use model::decision::{Amendment, Correction, Decisions, FirstDecision, Lead, Refusal, Retirement, Risk, Summary, corrections_of};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use uuid::Uuid;

use super::StandingAndState;
use super::brief::StandingItem;
use super::dissent::{DisagreementItem, OverrideItem};
use crate::designs::record::FollowUpItem;
use crate::rest::{PersonRef, ToSchema, all, enums};

/// What holds today for a design. All words are plain text.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DesignStanding {
    pub standing: StandingItem,
    pub title: String,
    #[schema(value_type = enums::DesignStates, inline)]
    pub state: String,
    /// The reason that was given when it was last marked as implemented, superseded or withdrawn, or restored.
    pub state_reason: Option<String>,
    /// The number of the design that replaced it.
    pub successor: Option<i32>,
    /// Where it went, such as `payments/D-12`.
    pub moved_to: Option<String>,
    pub archived: bool,
    /// The merge that accepted it. Null while nothing is accepted.
    pub decision: Option<FirstDecisionItem>,
    /// What somebody said holds after the newest amendment. Null without amendments, or if nobody has said: then read the newest amendment.
    pub current_summary: Option<SummaryItem>,
    /// The newest summary, if the design was amended after it. `still_holds` at a merge confirms these words.
    pub earlier_summary: Option<SummaryItem>,
    /// Set while nothing is accepted or open, and a proposal was rejected or deferred.
    pub refusal: Option<RefusalItem>,
    /// Those of every merge, retired ones too. Oldest first.
    pub risks: Vec<RiskItem>,
    /// Those of every merge, retired ones too. Oldest first.
    pub disagreements: Vec<DisagreementItem>,
    /// Those of every merge, done ones too. Earliest date first.
    pub follow_ups: Vec<FollowUpItem>,
    /// Newest first.
    pub amendments: Vec<AmendmentItem>,
}

impl From<StandingAndState> for DesignStanding {
    fn from(StandingAndState { decisions, title, state, state_reason, lifecycle, archived }: StandingAndState) -> Self {
        let item = |summary| SummaryItem::new(summary, &decisions.corrections);
        let (current_summary, earlier_summary) = match decisions.lead() {
            Some(Lead::Summary(summary)) => (Some(item(summary.clone())), None),
            Some(Lead::Amendment(_)) => (None, decisions.summary.clone().map(item)),
            Some(Lead::First(_)) | None => (None, None),
        };
        let Decisions { standing, first, refusal, risks, disagreements, follow_ups, amendments, corrections, .. } = decisions;
        Self {
            standing: standing.into(),
            title,
            state: state.as_str().into(),
            state_reason,
            successor: lifecycle.successor.map(|successor| successor.number),
            moved_to: lifecycle.moved_to.as_ref().map(ToString::to_string),
            archived,
            decision: first.map(|first| FirstDecisionItem::new(first, &corrections)),
            current_summary,
            earlier_summary,
            refusal: refusal.map(Into::into),
            risks: all(risks),
            disagreements: all(disagreements),
            follow_ups: all(follow_ups),
            amendments: amendments.into_iter().map(|amendment| AmendmentItem::new(amendment, &corrections)).collect(),
        }
    }
}

#[derive(Serialize, Deserialize, ToSchema)]
pub struct FirstDecisionItem {
    /// The version that it made. That is 1, unless a restore has skipped numbers.
    pub version: i32,
    /// What was decided and why. Can be empty.
    pub summary: String,
    /// Who wrote those words, such as `Summary by Mira`. No approval covers them. Empty without words, or if an import accepted the text.
    pub credit: String,
    /// The names of the people whose approvals counted.
    pub approvers: Vec<String>,
    /// The asked reviewers whose verdict the merge did not wait for.
    pub awaited: Vec<PersonRef>,
    /// What admins took off the gate.
    pub overrides: Vec<OverrideItem>,
    /// Whether an import or a move accepted it, so that it has no votes.
    pub imported: bool,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

impl FirstDecisionItem {
    fn new(first: FirstDecision, corrections: &[Correction]) -> Self {
        let FirstDecision { version, summary, credit, approvers, awaited, waivers, imported, at, .. } = first;
        let credit = with_corrector(&credit, corrections, version, &summary);
        Self { version, summary, credit, approvers: names(approvers), awaited: all(awaited), overrides: all(waivers), imported, at }
    }
}

fn names(people: Vec<Person>) -> Vec<String> {
    people.into_iter().map(|person| person.name).collect()
}

/// Adds who last corrected the words, if anybody did. `corrections` are oldest first.
pub fn with_corrector(credit: &str, corrections: &[Correction], version: i32, words: &str) -> String {
    match corrections_of(corrections, version, words).first() {
        None => credit.to_owned(),
        Some(newest) if credit.is_empty() => format!("Summary by {}", newest.by.signature()),
        Some(newest) => format!("{credit}, corrected by {}", newest.by.signature()),
    }
}

#[derive(Serialize, Deserialize, ToSchema)]
pub struct RefusalItem {
    /// `rejected` or `deferred`.
    pub closed_as: String,
    /// The proposal's number.
    pub proposal: i32,
    pub reason: String,
    /// The name of the person who closed or imported it.
    pub by: String,
    /// Whether it arrived in this state with an archive.
    pub imported: bool,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

impl From<Refusal> for RefusalItem {
    fn from(Refusal { closed_as, proposal, reason, by, imported, at }: Refusal) -> Self {
        Self { closed_as: closed_as.as_str().into(), proposal, reason, by: by.name, imported, at }
    }
}

#[derive(Serialize, Deserialize, ToSchema)]
pub struct RiskItem {
    pub id: Uuid,
    pub words: String,
    /// The name of the person who raised or added it. Empty if it moved here with the design.
    pub by: String,
    /// The version whose merge accepted it.
    pub version: i32,
    /// Null if it was added at the merge.
    pub thread: Option<Uuid>,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// Null while it still applies.
    pub retired: Option<RetirementItem>,
}

impl From<Risk> for RiskItem {
    fn from(Risk { id, words, by, version, thread, at, retired, .. }: Risk) -> Self {
        let retired = retired.map(Into::into);
        Self { id: id.0, words, by, version, thread: thread.map(|thread| thread.0), at, retired }
    }
}

#[derive(Serialize, Deserialize, ToSchema)]
pub struct RetirementItem {
    /// A name.
    pub by: String,
    pub reason: String,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

impl From<Retirement> for RetirementItem {
    fn from(Retirement { by, reason, at }: Retirement) -> Self {
        Self { by: by.name, reason, at }
    }
}

#[derive(Serialize, Deserialize, ToSchema)]
pub struct AmendmentItem {
    /// The version that the merge created.
    pub version: i32,
    /// The merged proposal's number.
    pub proposal: i32,
    /// The merged proposal's title.
    pub title: String,
    /// What changed and why. Can be empty.
    pub summary: String,
    /// Who wrote those words, such as `Summary by Mira`. No approval covers them. Empty without words, or if an import accepted the text.
    pub credit: String,
    /// The names of the people whose approvals counted.
    pub approvers: Vec<String>,
    /// The asked reviewers whose verdict the merge did not wait for.
    pub awaited: Vec<PersonRef>,
    /// What admins took off the gate.
    pub overrides: Vec<OverrideItem>,
    /// The name of the person who proposed it.
    pub by: String,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

impl AmendmentItem {
    fn new(amendment: Amendment, corrections: &[Correction]) -> Self {
        let Amendment { version, proposal, title, summary, credit, by, at, approvers, awaited, waivers, .. } = amendment;
        Self {
            credit: with_corrector(&credit, corrections, version, &summary),
            version,
            proposal,
            title,
            summary,
            approvers: names(approvers),
            awaited: all(awaited),
            overrides: all(waivers),
            by: by.name,
            at,
        }
    }
}

/// One person's words for the whole decision. No approval covers them.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct SummaryItem {
    pub words: String,
    /// The version that the words describe.
    pub version: i32,
    /// The name of the person who wrote the words.
    pub by: String,
    /// The name of the person who said that earlier words still hold. Null if the words are new.
    pub confirmed_by: Option<String>,
    /// Those names and that of whoever corrected the words, such as `Summary by Mira, confirmed by Noor`.
    pub credit: String,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

impl SummaryItem {
    /// `corrections` are oldest first.
    pub(crate) fn new(summary: Summary, corrections: &[Correction]) -> Self {
        let credit = with_corrector(&summary.credit(), corrections, summary.version, &summary.words);
        let Summary { version, words, by, confirmed_by, at } = summary;
        Self { words, version, by: by.signature(), confirmed_by: confirmed_by.map(|person| person.signature()), credit, at }
    }
}

/// A correction of a summary.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct CorrectionItem {
    /// The words before the correction.
    pub earlier: String,
    pub words: String,
    /// The name of the person who corrected the words.
    pub by: String,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

impl From<Correction> for CorrectionItem {
    fn from(Correction { earlier, words, by, at, .. }: Correction) -> Self {
        Self { earlier, words, by: by.signature(), at }
    }
}
