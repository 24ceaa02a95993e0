//! The disagreements that a merge would keep, those that merges have kept, and retiring one.

use db::decisions::{DisputedDecision, StoredDisagreement};
use db::decode::former_member;
use model::account::Person;
use model::decision::{Disagreement, MAX_WORDS, Vote, dissent};
use model::erasure::{FORMER_MEMBER, mask};
use model::gate::{Override, RequirementName, RequirementStatus};
use model::ids::{AccountId, DesignId, ProposalId, RiskId, ThreadId};
use model::review::ReviewStatus;
use model::sentence::truncate_quote;
use sqlx::PgConnection;
use time::OffsetDateTime;

use super::words::FirstWords;
use crate::access::Grant;
use crate::library::history::Event;
use crate::review::gate_input::{GateInput, gate_input_as_revised};
use crate::{Error, Result, Service};

impl Service {
    /// Lists a design's disagreements, retired ones too, oldest first, or only those that one version's merge kept.
    pub(crate) async fn list_disagreements(&self, design: DesignId, only: Option<i32>) -> sqlx::Result<Vec<Disagreement>> {
        let decisions = db::decisions::list_disputed(&self.db, design, only).await?;
        if decisions.is_empty() {
            return Ok(Vec::new());
        }
        let stored = || decisions.iter().flat_map(|decision| decision.disagreements.iter().map(move |one| (decision, one)));
        let named = stored().flat_map(|(_, one)| [one.by, one.overruled.as_ref().and_then(|overruled| overruled.by)]);
        let people = db::decisions::list_people(&self.db, &named.flatten().collect::<Vec<_>>()).await?;
        let retirements = db::decisions::list_retirements(&self.db, design).await?;
        let retired = |id: RiskId| retirements.iter().find(|(of, _)| *of == id).map(|(_, retirement)| retirement.clone());
        Ok(stored().map(|(decision, one)| Disagreement { retired: retired(one.id), ..read(decision, one, &people) }).collect())
    }

    /// A decision never changes, so it can be read before the lock.
    pub(super) async fn retire_disagreement(&self, grant: Grant, design: DesignId, id: RiskId, reason: &str) -> Result<()> {
        let found = self.list_disagreements(design, None).await?.into_iter().find(|disagreement| disagreement.id == id);
        let version = found.ok_or_else(|| Error::not_found("risk"))?.version;
        let (mut change, _) = self.change_design(grant, design).await?;
        if !db::decisions::retire_risk(&mut change.tx, design, (id, version), reason, change.by.account, change.at).await? {
            return Err(Error::conflict("retired", "Somebody has already retired this disagreement."));
        }
        change.record(design, &Event::DisagreementRetired { disagreement: id, version, reason: reason.into() });
        change.commit().await
    }

    /// Lists what a merge of this proposal would keep now.
    pub(crate) async fn list_open_disagreements(&self, proposal: ProposalId) -> Result<Vec<Disagreement>> {
        let Some((context, newest)) = self.load_revised(&[proposal]).await?.pop() else { return Ok(Vec::new()) };
        let (mut db, now) = (self.db.acquire().await?, self.clock.now());
        let gate_input = gate_input_as_revised(&mut db, &context, &newest, now).await?;
        Ok(collect(&mut db, (proposal, context.number), &gate_input, now).await?)
    }
}

/// Gives a stored disagreement today's names, and hides those of erased people.
fn read(decision: &DisputedDecision, stored: &StoredDisagreement, people: &[Person]) -> Disagreement {
    let find = |id: Option<AccountId>| people.iter().find(|person| person.id == id && person.name != FORMER_MEMBER).cloned();
    let hide = |text: &str, prefix: &str| mask(text, prefix, &decision.erased_names);
    Disagreement {
        id: stored.id,
        by: find(stored.by).map_or_else(former_member, |by| by.via(stored.via.as_deref().map(|via| hide(via, "")))),
        words: hide(&stored.words, "@"),
        overruled: stored.overruled.as_ref().map(|overruled| Override {
            by: find(overruled.by).unwrap_or_else(former_member),
            reason: hide(&overruled.reason, "@"),
            at: overruled.at,
        }),
        version: decision.version,
        proposal: decision.proposal,
        thread: stored.thread,
        retired: None,
    }
}

/// Returns the stated disagreements, then the overruled requests for changes, and then the dismissed blocking comments.
pub(crate) async fn collect(
    db: &mut PgConnection,
    (proposal, number): (ProposalId, i32),
    gate_input: &GateInput,
    now: OffsetDateTime,
) -> sqlx::Result<Vec<Disagreement>> {
    let describe = |id: uuid::Uuid, by: Person, words: String, thread: Option<ThreadId>, overruled: Option<&Override>| Disagreement {
        id: RiskId(id),
        by,
        words,
        overruled: overruled.map(|overruled| Override { reason: shorten(&overruled.reason), ..overruled.clone() }),
        version: 0,
        proposal: number,
        thread,
        retired: None,
    };
    let mut all = Vec::new();
    for row in db::comments::list_disagreements(&mut *db, proposal).await? {
        all.push(describe(row.thread.0, row.by, render::strip_markup(&row.body), Some(row.thread), None));
    }
    for (review, overruled) in overruled_requests(gate_input) {
        let by = review.submitted.by.clone().via(review.via.clone());
        all.push(describe(review.id.0, by, shorten(&review.summary), review.point, Some(&overruled)));
    }
    let threads: Vec<ThreadId> = gate_input.facts.dismissed.iter().map(|comment| comment.thread).collect();
    if !threads.is_empty() {
        let words = FirstWords::load_in(db, &threads, now).await?;
        for comment in &gate_input.facts.dismissed {
            let thread = comment.thread;
            all.push(describe(thread.0, comment.starter.clone(), words.beginning(thread), Some(thread), Some(&comment.dismissal)));
        }
    }
    Ok(all)
}

/// Returns the requests for changes that were a reviewer's final position, and that an admin dismissed or overrode.
fn overruled_requests(gate_input: &GateInput) -> Vec<(&db::reviews::ReviewRow, Override)> {
    let mut requirements = gate_input.gate().requirements.into_iter();
    let requirement =
        requirements.find(|one| one.name == RequirementName::NoChangesRequested && one.state == RequirementStatus::Overridden);
    let overridden = requirement.and_then(|requirement| requirement.overridden);
    let votes: Vec<Vote> = gate_input.votes();
    let against = dissent(&votes);
    let requests = gate_input.reviews.iter().zip(&votes).filter(|(_, vote)| against.contains(vote));
    let overruled = requests.filter_map(|(review, vote)| match vote.standing {
        ReviewStatus::Dismissed { .. } => Some((review, review.dismissed.clone()?)),
        ReviewStatus::Stands => Some((review, overridden.clone()?)),
        _ => None,
    });
    overruled.collect()
}

/// The full record has the whole of a review's summary and of an admin's reason.
fn shorten(markdown: &str) -> String {
    truncate_quote(&render::strip_markup(markdown), MAX_WORDS)
}
