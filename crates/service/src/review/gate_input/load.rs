//! Loads the gates' inputs with the same few statements for any number of proposals.

use std::collections::HashMap;

use db::gates::{GateRows, Wanted};
use db::reviews::ReviewRow;
use model::approval::{IneligibleReason, SubmittedVerdict, VerdictOutcome};
use model::decision::Vote;
use model::gate::{CommentTimeFacts, GateFacts};
use model::ids::ProposalId;
use model::owner::Owner;
use model::policy::{ApprovalScope, Policy};
use model::review::{ReviewStatus, Verdict};
use sqlx::PgConnection;
use time::{OffsetDateTime, UtcOffset};

use super::{Candidate, GateInput};
use crate::Result;
use crate::review::practices::question_statuses;
use crate::review::snapshots;

/// Returns the input of each of these different proposals that still exists.
pub(crate) async fn load_gate_inputs(
    db: &mut PgConnection,
    candidates: &[Candidate<'_>],
    now: OffsetDateTime,
) -> Result<HashMap<ProposalId, GateInput>> {
    let (proposals, mut designs): (Vec<_>, Vec<_>) = candidates.iter().map(|one| (one.context.proposal, one.context.design)).unzip();
    designs.sort_unstable();
    designs.dedup();
    let mut reviews = db::reviews::list_by_proposals(&mut *db, &proposals).await?;
    let policies = db::policies::load_by_designs(&mut *db, &designs).await?;
    let owners = db::owners::list_by_designs(&mut *db, &designs).await?;
    let mut wanted = Vec::new();
    for Candidate { context, newest, .. } in candidates {
        let by_section = policies.get(&context.design).is_some_and(|found| found.policy.cover == ApprovalScope::BySection);
        wanted.push(Wanted {
            proposal: context.proposal,
            revision: newest.map_or(0, |newest| newest.number),
            base: context.base,
            with_approved: by_section,
            with_bases: by_section || owners.contains_key(&context.design),
        });
    }
    let mut rows = db::gates::load(&mut *db, &wanted).await?;
    let mut inputs = HashMap::new();
    for candidate in candidates {
        let (proposal, design) = (candidate.context.proposal, candidate.context.design);
        let Some((rows, effective)) = rows.remove(&proposal).zip(policies.get(&design)) else { continue };
        let (reviews, owners) = (reviews.remove(&proposal).unwrap_or_default(), owners.get(&design).cloned().unwrap_or_default());
        inputs.insert(proposal, assemble(db, *candidate, (effective.policy, owners), (rows, reviews), now).await?);
    }
    add_time_zones(db, candidates, &mut inputs).await?;
    Ok(inputs)
}

async fn assemble(
    db: &mut PgConnection,
    Candidate { context, newest, text, text_as_revised }: Candidate<'_>,
    (policy, owners): (Policy, Vec<Owner>),
    (rows, mut reviews): (GateRows, Vec<ReviewRow>),
    now: OffsetDateTime,
) -> Result<GateInput> {
    if let Some(version) = context.merged_version {
        for decision in db::decisions::list_briefs(&mut *db, context.design, Some(version)).await? {
            discount_as_recorded(&mut reviews, &decision.votes);
        }
    } else {
        for review in &mut reviews {
            discount_approval(review, policy);
        }
    }
    let practices = match context.kind {
        Some(kind) => Some(question_statuses(&rows, kind, text).await?),
        None => None,
    };
    let (revisions, accepted) = snapshots::align(db, context, rows.revisions, rows.versions).await?;
    let comment_time = policy.comment_time().and(rows.sent_at).map(|sent| {
        let submitted = reviews.iter().map(|review| review.at).collect();
        CommentTimeFacts { now, sent, submitted, time_zone: "UTC".into(), offset: UtcOffset::UTC }
    });
    let facts = GateFacts {
        policy,
        accepted,
        editorial: rows.editorial,
        owners,
        state: context.state,
        merged_version: context.merged_version,
        revisions,
        verdicts: reviews.iter().map(|review| review.submitted.clone()).collect(),
        after_operator_reset: (0..reviews.len()).filter(|index| reviews[*index].after_operator_reset).collect(),
        after_operator_link: (0..reviews.len()).filter(|index| reviews[*index].after_operator_link).collect(),
        authors: rows.authors,
        returned_by: rows.senders.iter().filter(|sender| sender.outsiders.is_none()).map(|sender| sender.person.clone()).collect(),
        outsiders: rows.senders.iter().find_map(|sender| sender.outsiders.clone()),
        conflicts: rows.conflicts,
        comment_time,
        awaited_reviewers: rows.awaited,
        blocking: rows.blocking,
        dismissed: rows.dismissed,
        practices,
        architecture_errors: newest.and_then(|newest| newest.architecture_errors.clone()),
        overrides: rows.overrides,
        text_as_revised,
        base: context.base,
        version: context.version,
    };
    Ok(GateInput { facts, reviews, senders: rows.senders })
}

/// Marks an approval that the rules do not count, even if it was given under other rules.
fn discount_approval(review: &mut ReviewRow, policy: Policy) {
    let SubmittedVerdict { verdict, outcome, .. } = &mut review.submitted;
    if (*verdict, *outcome) != (Verdict::Approve, VerdictOutcome::Active) {
        return;
    }
    if review.is_by_machine && !policy.machine_approvals {
        *outcome = VerdictOutcome::Ineligible(IneligibleReason::Machine);
    } else if review.is_by_token && policy.needs_browser() {
        *outcome = VerdictOutcome::Ineligible(IneligibleReason::Token);
    }
}

/// Marks the approvals that a merge did not count, whatever the rules and the roles have become since.
fn discount_as_recorded(reviews: &mut [ReviewRow], votes: &[Vote]) {
    for ReviewRow { submitted, at, .. } in reviews {
        let vote = votes.iter().rfind(|vote| (vote.at, vote.by.id, vote.verdict) == (*at, submitted.by.id, submitted.verdict));
        if let (VerdictOutcome::Active, Some(ReviewStatus::Barred(why))) = (submitted.outcome, vote.map(|vote| &vote.standing)) {
            submitted.outcome = VerdictOutcome::Ineligible(*why);
        }
    }
}

/// Summer time can begin or end during the time for comments, so the offset is known only once the end is.
async fn add_time_zones(db: &mut PgConnection, candidates: &[Candidate<'_>], inputs: &mut HashMap<ProposalId, GateInput>) -> Result<()> {
    let (proposals, ends): (Vec<_>, Vec<_>) = candidates
        .iter()
        .map(|one| one.context)
        .filter_map(|context| Some((context.proposal, (context.team, inputs.get(&context.proposal)?.facts.comment_time_end()?))))
        .unzip();
    if ends.is_empty() {
        return Ok(());
    }
    let zones = db::time_zones::list_offsets(db, &ends).await?;
    for (proposal, zone) in proposals.iter().zip(zones) {
        if let Some(times) = inputs.get_mut(proposal).and_then(|input| input.facts.comment_time.as_mut()) {
            (times.time_zone, times.offset) = zone;
        }
    }
    Ok(())
}
