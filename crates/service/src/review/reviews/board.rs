//! A proposal's reviewers, their reviews and the gate.

use std::collections::HashMap;

use api::reviews::GetReviewBoard;
use async_trait::async_trait;
use model::account::Caller;
use model::approval::{UncountedApproval, VerdictOutcome, current_verdict_of, is_replaced};
use model::ids::{AccountId, ProposalId};
use model::inbox::InboxReason;
use model::next_step::StepFacts;
use model::practice::summary;
use model::proposal::ProposalState;
use model::references::Mentionable;
use model::request::{ReviewRequest, describe_requests, note_on_requests};
use model::review::{Day, PendingTurn, Review, ReviewBoard, ReviewStatus, Reviewer, Verdict};
use model::role::Permission;
use render::Targets;

use super::carry_forward::carriable_approval;
use super::{after_restore, authors};
use crate::blocking::run_cpu;
use crate::discussion::mentions::find_mentionables;
use crate::library::references::references_in;
use crate::review::gate_input::GateInput;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<GetReviewBoard> for Service {
    async fn handle(&self, caller: &Caller, GetReviewBoard { proposal }: GetReviewBoard) -> Result<ReviewBoard> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Read).await?;
        let (team, me, shares) = (grant.team, caller.account, self.load_shares(grant, proposal).await?);
        let gate_input = self.current_gate_input(proposal).await?;
        let context = db::context::find(&self.db, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        let summaries: String = gate_input.reviews.iter().flat_map(|review| [review.summary.as_str(), "\n"]).collect();
        let names = (
            self.find_targets(team, grant.design, references_in([summaries.as_str()])).await?,
            find_mentionables(&self.db, team, &summaries).await?,
        );
        let arrived = self.incoming_changes(proposal, &gate_input).await?;
        let (requested, lists) =
            (db::reviews::list_requests(&self.db, proposal).await?, db::reading_lists::load(&self.db, proposal).await?);
        let request = self.request_note(&context, lists.get(&me).map_or(&[][..], Vec::as_slice)).await?;
        let owed = self.pending_turns(proposal, me, &gate_input).await?;
        let returned = after_restore::returned_text(&gate_input.senders).filter(|_| grant.role.may(Permission::Administer));
        let today = db::review_requests::find_today(&self.db, team, self.clock.now()).await?;
        let is_waiting = context.state == ProposalState::InReview && !gate_input.facts.awaited_reviewers.is_empty();
        let due = context.due.filter(|_| is_waiting).map(|due| Day::new(due, today));
        let standing_due = context.due.filter(|due| is_waiting || *due >= today).map(|due| Day::new(due, today));
        let is_author = authors(&self.db, &context, i64::MAX).await?.contains(&me);
        let invited = db::looks::list_invitees(&self.db, context.design, Some(proposal), me, self.clock.now()).await?;
        let carriable = carriable_approval(&gate_input, caller);
        run_cpu(summaries.len(), move || {
            let gate = gate_input.gate();
            let uncounted = gate_input.facts.uncounted_approvals();
            ReviewBoard {
                reviewers: reviewers(&gate_input, &uncounted, &requested, lists, due.as_ref()),
                // A proposal that can be merged waits for nobody, whoever's turn it is.
                owed: if gate.is_met() { Vec::new() } else { owed },
                reviews: reviews(&gate_input, &uncounted, &names),
                carriable,
                needs: gate.needs(&gate_input.facts, me, is_author),
                things_left: gate.things_left(&gate_input.facts, me, is_author),
                gate,
                practices: gate_input.facts.practices.as_deref().filter(|asked| !asked.is_empty()).map(summary),
                arrived,
                shares,
                returned,
                request,
                due,
                invited,
                standing_due,
                next_days: Day::next_working_days(today),
            }
        })
        .await
    }
}

/// Returns the requested reviewers in order, then those who reviewed without being asked.
fn reviewers(
    gate_input: &GateInput,
    uncounted: &[UncountedApproval],
    requested: &[ReviewRequest],
    mut lists: HashMap<AccountId, Vec<Vec<String>>>,
    due: Option<&Day>,
) -> Vec<Reviewer> {
    let asked = requested.iter().map(|request| &request.person);
    let everybody = asked.chain(gate_input.reviews.iter().map(|review| &review.submitted.by));
    let mut listed: Vec<Reviewer> = Vec::new();
    for person in everybody {
        if let Some(account) = person.id.filter(|_| listed.iter().all(|one| one.person != *person)) {
            let requests: Vec<&ReviewRequest> = requested.iter().filter(|request| request.person == *person).collect();
            let (awaited, since) = requests.first().map_or((false, None), |request| (request.awaited, request.since));
            let verdict = current_verdict_of(&gate_input.facts.verdicts, account);
            let asked = requests.first().map_or(verdict.is_some(), |request| request.declined.is_none() && request.barred.is_none());
            let is_last_word = |one: &&UncountedApproval| {
                verdict.is_none_or(|(verdict, revision)| verdict == Verdict::Approve && revision <= one.revision)
            };
            let uncounted = uncounted.iter().filter(|one| one.by == account).filter(is_last_word).max_by_key(|one| one.revision);
            listed.push(Reviewer {
                person: person.clone(),
                why: describe_requests(&requests, due.map(|due| due.words.as_str())),
                note: note_on_requests(&requests),
                asked,
                awaited,
                since,
                verdict,
                uncounted: uncounted.map(|one| one.why),
                wrote: gate_input.facts.is_author(person.id),
                sections: lists.remove(&account).unwrap_or_default(),
            });
        }
    }
    listed
}

impl Service {
    /// Describes people's pending turns for the others. An entry keeps only the newest verdict, so all reviews are summed up instead.
    async fn pending_turns(&self, proposal: ProposalId, viewer: AccountId, gate_input: &GateInput) -> Result<Vec<PendingTurn>> {
        let turns = db::inbox::list_open_turns(&self.db, proposal).await?;
        let mut reviews = None;
        if turns.iter().any(|turn| turn.reason == InboxReason::Verdict) {
            let row = db::next_steps::load(&self.db, &[proposal], viewer, self.clock.now()).await?.pop();
            reviews = row.and_then(|row| StepFacts { uncounted: gate_input.facts.uncounted_approvals(), ..row.facts }.sum_up_reviews());
        }
        let describe = |db::inbox::OpenTurn { person, reason, actor, detail, since }| {
            let summed = reviews.clone().filter(|_| reason == InboxReason::Verdict);
            PendingTurn { why: summed.unwrap_or_else(|| detail.third_person_sentence(reason, &actor, &person)), person, since }
        };
        Ok(turns.into_iter().map(describe).collect())
    }
}

/// Returns all reviews, newest first.
fn reviews(gate_input: &GateInput, uncounted: &[UncountedApproval], (known, mentionables): &(Targets, Vec<Mentionable>)) -> Vec<Review> {
    let reviews = gate_input.reviews.iter().enumerate().map(|(index, review)| Review {
        id: review.id,
        by: review.submitted.by.clone().via(review.via.clone()),
        revision: review.submitted.revision,
        verdict: review.submitted.verdict,
        summary_html: render::comment_with_links(&render::link_mentions(&review.summary, mentionables), known),
        summary: review.summary.clone(),
        at: review.at,
        standing: review_status(gate_input, index),
        uncounted: uncounted.iter().find(|one| one.index == index).map(|one| one.why),
        carried_from: review.carried_from,
        after_operator_reset: review.after_operator_reset || review.after_operator_link,
    });
    reviews.rev().collect()
}

/// Returns a review's status. Being withdrawn or dismissed takes precedence over being replaced by a later review.
pub(crate) fn review_status(gate_input: &GateInput, index: usize) -> ReviewStatus {
    let review = &gate_input.reviews[index];
    match (review.submitted.outcome, &review.dismissed) {
        (VerdictOutcome::Withdrawn, _) => ReviewStatus::Withdrawn,
        (VerdictOutcome::Dismissed, Some(model::gate::Override { by, reason, .. })) => {
            ReviewStatus::Dismissed { by: by.clone(), reason: reason.clone() }
        }
        (VerdictOutcome::ReviewerLeft | VerdictOutcome::Dismissed, _) => ReviewStatus::Lapsed,
        _ if is_replaced(&gate_input.facts.verdicts, index) => ReviewStatus::Replaced,
        (VerdictOutcome::Ineligible(why), _) => ReviewStatus::Barred(why),
        (VerdictOutcome::Active, _) => ReviewStatus::Stands,
    }
}
