//! The statuses in lists. A gate reads its revision's whole text, so only those that may be met are evaluated, and the results are remembered.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use model::approval::UncountedApproval;
use model::design::{DesignCard, DesignSummary};
use model::ids::ProposalId;
use model::next_step::Obstacle;
use model::proposal::ProposalSummary;
use model::sentence::truncate_quote;
use model::status::Status;
use time::{Duration, OffsetDateTime};

use super::gate_input::{Candidate, load_gate_inputs};
use crate::{Result, Service};

/// One list evaluates no more gates. The others keep their last result until the next time that a list shows them.
const MAX_GATES: usize = 16;

/// A filter would leave out a ready proposal whose gate it has not evaluated, so it evaluates more.
const MAX_GATES_TO_FILTER: usize = 128;

/// A result is used no longer, because a stamp misses what changes outside the team, such as a suspension.
const MAX_AGE: Duration = Duration::MINUTE;

/// Far more than are approved and unmerged at one time. When it is reached, everything is forgotten.
const MAX_REMEMBERED: usize = 20_000;

/// A card is read at a glance.
const MAX_CARD_CHARS: usize = 200;

/// Whether a proposal is ready, and what keeps its newest revision from the merge.
type GateResult = (bool, Option<Obstacle>);

/// What is known of a gate that was not evaluated.
const UNAPPROVED: GateResult = (false, Some(Obstacle::Approval));

/// Whether each proposal was ready when its gate was last evaluated.
#[derive(Default)]
pub(crate) struct Readiness(Mutex<HashMap<ProposalId, Evaluated>>);

#[derive(Clone)]
struct Evaluated {
    ready: bool,
    obstacle: Option<Obstacle>,
    uncounted: Vec<UncountedApproval>,
    /// See [`db::statuses::StatusRow::stamp`].
    stamp: String,
    /// When it must be evaluated again, although its stamp is the same.
    until: OffsetDateTime,
}

/// A proposal's status in a list.
#[derive(Clone, Copy)]
pub(crate) struct ListedStatus {
    pub status: Status,
    /// Whether the gate is met while a review is still awaited.
    pub is_awaited: bool,
    /// What keeps the newest revision from its merge.
    pub obstacle: Option<Obstacle>,
}

impl ListedStatus {
    fn shown(self) -> Status {
        self.status.shown(self.is_awaited)
    }
}

impl Readiness {
    fn lock(&self) -> MutexGuard<'_, HashMap<ProposalId, Evaluated>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn get(&self, proposal: ProposalId) -> Option<Evaluated> {
        self.lock().get(&proposal).cloned()
    }

    fn remember(&self, proposal: ProposalId, evaluated: Evaluated) {
        let mut all = self.lock();
        if all.len() >= MAX_REMEMBERED {
            all.clear();
        }
        all.insert(proposal, evaluated);
    }
}

impl Service {
    /// Returns the status that pages show for each proposal that still exists. The caller has checked access.
    pub(crate) async fn statuses(&self, proposals: &[ProposalId]) -> Result<HashMap<ProposalId, Status>> {
        Ok(self.listed_statuses(proposals).await?.into_iter().map(|(proposal, listed)| (proposal, listed.shown())).collect())
    }

    /// Does the same for all that a list is filtered by.
    pub(crate) async fn statuses_to_filter(&self, proposals: &[ProposalId]) -> Result<HashMap<ProposalId, Status>> {
        let listed = self.listed_statuses_within(proposals, MAX_GATES_TO_FILTER).await?;
        Ok(listed.into_iter().map(|(proposal, listed)| (proposal, listed.shown())).collect())
    }

    pub(crate) async fn listed_statuses(&self, proposals: &[ProposalId]) -> Result<HashMap<ProposalId, ListedStatus>> {
        self.listed_statuses_within(proposals, MAX_GATES).await
    }

    async fn listed_statuses_within(&self, proposals: &[ProposalId], max_gates: usize) -> Result<HashMap<ProposalId, ListedStatus>> {
        if proposals.is_empty() {
            return Ok(HashMap::new());
        }
        let (rows, now) = (db::statuses::load(&self.db, proposals).await?, self.clock.now());
        let mut outdated = Vec::new();
        for row in &rows {
            let Some(stamp) = &row.stamp else { continue };
            let last = self.readiness.get(row.proposal);
            if last.as_ref().is_none_or(|last| last.stamp != *stamp || now >= last.until) {
                outdated.push((last.map(|last| (last.stamp == *stamp, last.until)), row.proposal, stamp.clone()));
            }
        }
        // First those never evaluated, then those that changed, then the oldest.
        outdated.sort_by_key(|(last, ..)| *last);
        outdated.truncate(max_gates);
        // The texts of a batch are in memory together.
        for batch in outdated.chunks(MAX_GATES) {
            let ids: Vec<ProposalId> = batch.iter().map(|(_, proposal, _)| *proposal).collect();
            let mut results = self.evaluate_gates(&ids).await?;
            for (_, proposal, stamp) in batch {
                let ((ready, obstacle), uncounted, until) = results.remove(proposal).unwrap_or((UNAPPROVED, Vec::new(), now + MAX_AGE));
                self.readiness.remember(*proposal, Evaluated { ready, obstacle, uncounted, stamp: stamp.clone(), until });
            }
        }
        let status = |row: db::statuses::StatusRow| {
            let last = self.readiness.get(row.proposal).filter(|_| row.stamp.is_some());
            let (ready, obstacle) = last.map_or(UNAPPROVED, |last| (last.ready, last.obstacle));
            let status = row.status.reviewed(ready, row.changes_requested);
            (row.proposal, ListedStatus { status, is_awaited: status == Status::Ready && row.is_awaited, obstacle })
        };
        Ok(rows.into_iter().map(status).collect())
    }

    /// Returns the approvals that did not count in full when the proposal's status was last asked for.
    pub(crate) fn uncounted_approvals(&self, proposal: ProposalId) -> Vec<UncountedApproval> {
        self.readiness.get(proposal).map_or_default(|last| last.uncounted)
    }

    /// Adds what their reviews have come to.
    pub(crate) async fn with_statuses(&self, mut proposals: Vec<ProposalSummary>) -> Result<Vec<ProposalSummary>> {
        self.refine(proposals.iter_mut().map(|proposal| (proposal.id, &mut proposal.status, &mut proposal.awaited)).collect()).await?;
        Ok(proposals)
    }

    /// Does the same for each design's current proposal.
    pub(crate) async fn add_statuses(&self, designs: &mut [DesignSummary]) -> Result<()> {
        let current = designs.iter_mut().filter_map(|design| design.current.as_mut());
        self.refine(current.map(|proposal| (proposal.id, &mut proposal.status, &mut proposal.awaited)).collect()).await?;
        for design in designs {
            design.stage =
                design.current.as_ref().map_or(design.stage, |current| design.stage.reviewed(current.status.shown(current.awaited)));
        }
        Ok(())
    }

    /// Does the same for each card's open proposal, and makes its line plain text.
    pub(crate) async fn cards_with_statuses(&self, mut cards: Vec<DesignCard>) -> Result<Vec<DesignCard>> {
        let open = cards.iter_mut().filter_map(|card| card.status.as_mut().map(|(id, status)| (*id, status, &mut card.awaited)));
        self.refine(open.collect()).await?;
        for card in &mut cards {
            card.stage = card.status.map_or(card.stage, |(_, status)| card.stage.reviewed(status.shown(card.awaited)));
            card.line = truncate_quote(&render::strip_markup(&card.line), MAX_CARD_CHARS);
        }
        Ok(cards)
    }

    async fn refine(&self, mut listed: Vec<(ProposalId, &mut Status, &mut bool)>) -> Result<()> {
        listed.retain(|(_, status, _)| **status == Status::InReview);
        let ids: Vec<ProposalId> = listed.iter().map(|(id, ..)| *id).collect();
        let found = self.listed_statuses(&ids).await?;
        for (id, status, is_awaited) in listed {
            if let Some(found) = found.get(&id) {
                (*status, *is_awaited) = (found.status, found.is_awaited);
            }
        }
        Ok(())
    }

    /// Decides as each proposal's own page does. A result ends with the time for comments, and at once if it rests on a slow room.
    async fn evaluate_gates(
        &self,
        proposals: &[ProposalId],
    ) -> Result<HashMap<ProposalId, (GateResult, Vec<UncountedApproval>, OffsetDateTime)>> {
        let (revised, now) = (self.load_revised(proposals).await?, self.clock.now());
        let candidates: Vec<_> = revised.iter().map(|(context, newest)| Candidate::as_revised(context, newest)).collect();
        let inputs = load_gate_inputs(&mut *self.db.acquire().await?, &candidates, now).await?;
        let mut results = HashMap::new();
        for (context, newest) in &revised {
            let Some(input) = inputs.get(&context.proposal) else { continue };
            let gate = input.gate();
            let obstacle = gate.obstacle();
            let is_edited = if obstacle.is_none() { self.read_edited(context, newest).await? } else { Some(false) };
            let ends =
                gate.requirements.iter().filter(|one| !one.passes()).filter_map(|one| one.until).chain(is_edited.is_none().then_some(now));
            let result = (obstacle.is_none() && is_edited == Some(false), obstacle);
            results.insert(context.proposal, (result, input.facts.uncounted_approvals(), ends.fold(now + MAX_AGE, Ord::min)));
        }
        Ok(results)
    }
}
