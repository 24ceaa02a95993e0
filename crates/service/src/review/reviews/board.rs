//! The Review tab: the reviewers, their reviews and the gate.

use model::account::Caller;
use model::approval::{VerdictOutcome, current_verdict_of, is_replaced};
use model::practice::summary;
use model::references::Mentionable;
use model::request::{ReviewRequest, describe_requests};
use model::review::{PendingTurn, Review, ReviewBoard, ReviewStatus, Reviewer};
use render::KnownDesigns;

use super::carry_forward::carriable_approval;
use crate::Result;
use crate::blocking::run_cpu;
use crate::review::gate_input::GateInput;

/// Builds the board for the caller. `requested` has one row per person and reason; `named` has the designs and people in summaries.
pub(super) async fn build(
    gate_input: GateInput,
    requested: Vec<ReviewRequest>,
    named: (KnownDesigns, Vec<Mentionable>),
    caller: &Caller,
) -> Result<ReviewBoard> {
    let length = gate_input.reviews.iter().map(|review| review.summary.len()).sum();
    let carriable = carriable_approval(&gate_input, caller);
    let board = move || ReviewBoard {
        reviewers: reviewers(&gate_input, &requested),
        owed: Vec::new(),
        reviews: reviews(&gate_input, &named),
        carriable,
        gate: gate_input.gate(),
        practices: gate_input.facts.practices.as_deref().filter(|asked| !asked.is_empty()).map(summary),
        arrived: None,
        shares: None,
        returned: None,
    };
    run_cpu(length, board).await
}

/// Returns the requested reviewers in order, then those who reviewed without being asked.
fn reviewers(gate_input: &GateInput, requested: &[ReviewRequest]) -> Vec<Reviewer> {
    let asked = requested.iter().map(|request| &request.person);
    let everybody = asked.chain(gate_input.reviews.iter().map(|review| &review.submitted.by));
    let mut listed: Vec<Reviewer> = Vec::new();
    for person in everybody {
        if let Some(account) = person.id.filter(|_| listed.iter().all(|one| one.person != *person)) {
            let requests: Vec<&ReviewRequest> = requested.iter().filter(|request| request.person == *person).collect();
            let (awaited, since) = requests.first().map_or((false, None), |request| (request.awaited, request.since));
            let verdict = current_verdict_of(&gate_input.facts.verdicts, account);
            let asked = requests.first().map_or(verdict.is_some(), |request| request.declined.is_none() && request.barred.is_none());
            listed.push(Reviewer {
                person: person.clone(),
                why: describe_requests(&requests, gate_input.due.as_deref()),
                asked,
                awaited,
                since,
                verdict,
            });
        }
    }
    listed
}

/// Describes someone's pending turn for other people.
pub(super) fn pending_turn(db::inbox::OpenTurn { person, reason, actor, detail, since }: db::inbox::OpenTurn) -> PendingTurn {
    let why = detail.third_person_sentence(reason, &actor, &person);
    PendingTurn { person, why, since }
}

/// Returns all reviews, newest first.
fn reviews(gate_input: &GateInput, (known, mentionables): &(KnownDesigns, Vec<Mentionable>)) -> Vec<Review> {
    let reviews = gate_input.reviews.iter().enumerate().map(|(index, review)| Review {
        id: review.id,
        by: review.submitted.by.clone(),
        revision: review.submitted.revision,
        verdict: review.submitted.verdict,
        summary_html: render::comment_with_links(&render::link_mentions(&review.summary, mentionables), known),
        summary: review.summary.clone(),
        at: review.at,
        standing: review_status(gate_input, index),
        author: gate_input.facts.is_author(review.submitted.by.id),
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
        (VerdictOutcome::Dismissed, Some((by, reason))) => ReviewStatus::Dismissed { by: by.clone(), reason: reason.clone() },
        (VerdictOutcome::ReviewerLeft | VerdictOutcome::Dismissed, _) => ReviewStatus::Lapsed,
        _ if is_replaced(&gate_input.facts.verdicts, index) => ReviewStatus::Replaced,
        (VerdictOutcome::Ineligible(why), _) => ReviewStatus::Barred(why),
        (VerdictOutcome::Active, _) => ReviewStatus::Stands,
    }
}
