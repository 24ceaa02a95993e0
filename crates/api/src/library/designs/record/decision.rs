//! The body of the REST answer about one merge. Clients rely on it, so fields may only be added.

use model::account::Person;
use model::decision::{Decision, OpenRisk, Vote, waivers};
use model::origin::Origin;
use model::review::ReviewStatus;
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use uuid::Uuid;

use super::FollowUpItem;
use crate::practices::answers::QuestionItem;
use crate::rest::{PersonRef, ToSchema, all, enums, word};
use crate::reviews::answers::GateState;
use crate::standing::answers::{CorrectionItem, RiskItem, SummaryItem, with_corrector};
use crate::standing::brief::StandingItem;
use crate::standing::dissent::{DeclinedItem, DisagreementItem, OverrideItem};

/// The record of a merge. Names are as they were then.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DecisionRecord {
    pub version: i32,
    pub title: String,
    pub standing: StandingItem,
    /// The corrections that have led to `summary` and `current_summary`, newest first.
    pub corrections: Vec<CorrectionItem>,
    /// What was decided and why, if the merge said so. No approval covers these words.
    pub summary: Option<String>,
    /// The proposal's reason for the change.
    pub why: String,
    /// Who wrote `summary`, or else `why`, such as `Summary by Mira`. Empty without words, or if an import accepted the text.
    pub credit: String,
    /// The number of the merged proposal.
    pub proposal: i32,
    pub revision: i32,
    /// SHA-256 over the title, a zero byte and the text, in hex.
    pub content_hash: String,
    /// The picture for each path in the text.
    #[schema(value_type = std::collections::BTreeMap<String, crate::pictures::MappedPictureSchema>)]
    pub pictures: model::picture::PictureMap,
    /// SHA-256 over each of those paths and its URL, both followed by a zero byte, in hex. Null if there are none.
    pub pictures_hash: Option<String>,
    /// The file and its commit, if an import accepted the text and no review did.
    pub imported: Option<String>,
    pub authors: Vec<PersonRef>,
    /// The people whose suggestions were accepted.
    pub suggesters: Vec<PersonRef>,
    /// Every vote on every revision, oldest first.
    pub votes: Vec<VoteItem>,
    /// The verdicts of guests, oldest first. They never count, and their `by` has only a name.
    pub guest_votes: Vec<VoteItem>,
    /// The asked reviewers whose verdict the merge did not wait for.
    pub awaited: Vec<PersonRef>,
    /// The gate at the merge.
    pub gate: GateState,
    /// What admins took off that gate.
    pub overrides: Vec<OverrideItem>,
    /// The checklist's questions, with their answers at the merge.
    pub checklist: Vec<QuestionItem>,
    /// The disagreements that it kept, retired ones too.
    pub disagreements: Vec<DisagreementItem>,
    /// The points that an author declined.
    pub declined: Vec<DeclinedItem>,
    /// The threads that were still open.
    pub open_threads: Vec<OpenThread>,
    /// The risks that it accepted, those without a thread too.
    pub risks: Vec<RiskItem>,
    /// Its follow-ups as they stand today, done ones too.
    pub follow_ups: Vec<FollowUpItem>,
    /// Who merged.
    pub by: PersonRef,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// What somebody said holds after this amendment.
    pub current_summary: Option<SummaryItem>,
}

impl From<Decision> for DecisionRecord {
    fn from(decision: Decision) -> Self {
        let corrections: Vec<_> = decision.corrections.iter().rev().cloned().collect();
        let words = decision.summary.as_deref().unwrap_or_default();
        Self {
            credit: with_corrector(&decision.credit, &corrections, decision.version, words),
            open_threads: decision.risks.iter().map(|thread| OpenThread::new(thread, &decision)).collect(),
            votes: decision.votes.iter().map(|vote| VoteItem::new(vote, &decision.authors)).collect(),
            guest_votes: decision.guest_votes.iter().map(|vote| VoteItem::of_guest(vote, decision.at)).collect(),
            overrides: all(waivers(&decision.gate.requirements)),
            current_summary: decision.current_summary.map(|summary| SummaryItem::new(summary, &corrections)),
            imported: decision.imported.as_ref().map(Origin::place),
            version: decision.version,
            title: decision.title,
            standing: decision.standing.into(),
            corrections: all(decision.corrections),
            summary: decision.summary,
            why: decision.why,
            proposal: decision.proposal,
            revision: decision.revision,
            content_hash: decision.content_hash,
            pictures: decision.pictures,
            pictures_hash: decision.pictures_hash,
            authors: all(decision.authors),
            suggesters: all(decision.suggesters),
            awaited: all(decision.awaited),
            gate: decision.gate.into(),
            checklist: all(decision.practices),
            disagreements: all(decision.disagreements),
            declined: all(decision.declined),
            risks: all(decision.accepted_risks),
            follow_ups: all(decision.follow_ups),
            by: decision.by.into(),
            at: decision.at,
        }
    }
}

#[derive(Serialize, Deserialize, ToSchema)]
pub struct VoteItem {
    pub by: PersonRef,
    pub revision: i32,
    #[schema(value_type = enums::Verdicts, inline)]
    pub verdict: String,
    pub summary: String,
    /// Whether it counted towards the gate.
    pub counted: bool,
    /// At the merge: `stands`, `replaced`, `withdrawn`, `dismissed`, `lapsed` (the reviewer had left) or `barred` (they could not review).
    pub standing: String,
    /// Why it did not count, such as `dismissed by Di`. Every approval that did not count has one.
    pub caveat: Option<String>,
    /// The reason that an admin gave for dismissing it.
    pub dismissal_reason: Option<String>,
    /// The revision that this approval was carried forward from.
    pub carried_from: Option<i32>,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

impl VoteItem {
    fn new(vote: &Vote, authors: &[Person]) -> Self {
        let standing = match vote.standing {
            ReviewStatus::Stands => "stands",
            ReviewStatus::Replaced => "replaced",
            ReviewStatus::Withdrawn => "withdrawn",
            ReviewStatus::Dismissed { .. } => "dismissed",
            ReviewStatus::Lapsed => "lapsed",
            ReviewStatus::Barred(_) => "barred",
        };
        Self {
            by: vote.by.clone().into(),
            revision: vote.revision,
            verdict: vote.verdict.as_str().into(),
            summary: vote.summary.clone(),
            counted: vote.counted,
            standing: standing.into(),
            caveat: vote.caveat(authors),
            dismissal_reason: vote.dismissal_reason().map(Into::into),
            carried_from: vote.carried_from,
            at: vote.at,
        }
    }

    fn of_guest(vote: &Vote, merged: OffsetDateTime) -> Self {
        let when = if vote.at > merged { " after the merge" } else { "" };
        Self { caveat: Some(format!("did not count: they answered as a guest{when}")), ..Self::new(vote, &[]) }
    }
}

#[derive(Serialize, Deserialize, ToSchema)]
pub struct OpenThread {
    pub thread: Uuid,
    pub quote: String,
    /// The name of the person who started it.
    pub by: String,
    /// The beginning of its first comment.
    pub comment: String,
    /// `risk`, `follow_up` or `dropped`. Null if the merge did not sort it.
    pub fate: Option<String>,
    pub words: Option<String>,
}

impl OpenThread {
    fn new(OpenRisk { thread, quote, by, .. }: &OpenRisk, decision: &Decision) -> Self {
        let outcome = decision.outcomes.iter().find(|outcome| outcome.thread == *thread);
        let exchange = decision.exchanges.iter().find(|exchange| exchange.thread == *thread);
        Self {
            thread: thread.0,
            quote: quote.clone(),
            by: by.clone(),
            comment: exchange.map_or_default(|exchange| exchange.first.body.clone()),
            fate: outcome.map(|outcome| word(outcome.fate)),
            words: outcome.map(|outcome| outcome.words.clone()),
        }
    }
}
