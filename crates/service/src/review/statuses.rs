//! The statuses in lists. A gate reads its revision's whole text, so only those that may be met are evaluated, and the results are remembered.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use model::design::{DesignCard, DesignSummary};
use model::ids::ProposalId;
use model::next_step::Obstacle;
use model::proposal::ProposalSummary;
use model::status::Status;
use time::{Duration, OffsetDateTime};

use super::gate_input::{Candidate, load_gate_inputs};
use crate::{Result, Service};

/// One list evaluates no more gates. The others keep their last result until the next time that a list shows them.
const MAX_GATES: usize = 16;

/// A filter would leave out a ready proposal whose gate it has not evaluated, so it evaluates more.
const MAX_GATES_TO_FILTER: usize = 128;

/// A result is used no longer, because a stamp misses what changes outside the team, such as the time or a suspension.
const MAX_AGE: Duration = Duration::MINUTE;

/// Far more than are approved and unmerged at one time. When it is reached, everything is forgotten.
const MAX_REMEMBERED: usize = 20_000;

/// What is known of a gate that was not evaluated.
const UNAPPROVED: (bool, Option<Obstacle>) = (false, Some(Obstacle::Approval));

/// Whether each proposal was ready when its gate was last evaluated.
#[derive(Default)]
pub(crate) struct Readiness(Mutex<HashMap<ProposalId, Evaluated>>);

#[derive(Clone)]
struct Evaluated {
    ready: bool,
    obstacle: Option<Obstacle>,
    /// See [`db::statuses::StatusRow::stamp`].
    stamp: String,
    at: OffsetDateTime,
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
    /// Returns the status of each proposal that still exists. The caller has checked access.
    pub(crate) async fn statuses(&self, proposals: &[ProposalId]) -> Result<HashMap<ProposalId, Status>> {
        Ok(self.standings(proposals).await?.into_iter().map(|(proposal, (status, _))| (proposal, status)).collect())
    }

    /// Does the same for all that a list is filtered by.
    pub(crate) async fn statuses_to_filter(&self, proposals: &[ProposalId]) -> Result<HashMap<ProposalId, Status>> {
        let standings = self.standings_within(proposals, MAX_GATES_TO_FILTER).await?;
        Ok(standings.into_iter().map(|(proposal, (status, _))| (proposal, status)).collect())
    }

    /// Also returns what keeps each newest revision from its merge.
    pub(crate) async fn standings(&self, proposals: &[ProposalId]) -> Result<HashMap<ProposalId, (Status, Option<Obstacle>)>> {
        self.standings_within(proposals, MAX_GATES).await
    }

    async fn standings_within(
        &self,
        proposals: &[ProposalId],
        max_gates: usize,
    ) -> Result<HashMap<ProposalId, (Status, Option<Obstacle>)>> {
        if proposals.is_empty() {
            return Ok(HashMap::new());
        }
        let (rows, now) = (db::statuses::load(&self.db, proposals).await?, self.clock.now());
        let mut outdated = Vec::new();
        for row in &rows {
            let Some(stamp) = &row.stamp else { continue };
            let last = self.readiness.get(row.proposal);
            if last.as_ref().is_none_or(|last| last.stamp != *stamp || now - last.at > MAX_AGE) {
                outdated.push((last.map(|last| (last.stamp == *stamp, last.at)), row.proposal, stamp.clone()));
            }
        }
        // First those never evaluated, then those that changed, then the oldest.
        outdated.sort_by_key(|(last, ..)| *last);
        outdated.truncate(max_gates);
        // The texts of a batch are in memory together.
        for batch in outdated.chunks(MAX_GATES) {
            let ids: Vec<ProposalId> = batch.iter().map(|(_, proposal, _)| *proposal).collect();
            let results = self.evaluate_gates(&ids).await?;
            for (_, proposal, stamp) in batch {
                let (ready, obstacle) = results.get(proposal).copied().unwrap_or(UNAPPROVED);
                self.readiness.remember(*proposal, Evaluated { ready, obstacle, stamp: stamp.clone(), at: now });
            }
        }
        let status = |row: db::statuses::StatusRow| {
            let last = self.readiness.get(row.proposal).filter(|_| row.stamp.is_some());
            let (ready, obstacle) = last.map_or(UNAPPROVED, |last| (last.ready, last.obstacle));
            (row.proposal, (row.status.reviewed(ready, row.changes_requested), obstacle))
        };
        Ok(rows.into_iter().map(status).collect())
    }

    /// Adds what their reviews have come to.
    pub(crate) async fn with_statuses(&self, mut proposals: Vec<ProposalSummary>) -> Result<Vec<ProposalSummary>> {
        self.refine(proposals.iter_mut().map(|proposal| (proposal.id, &mut proposal.status)).collect()).await?;
        Ok(proposals)
    }

    /// Does the same for each design's current proposal.
    pub(crate) async fn add_statuses(&self, designs: &mut [DesignSummary]) -> Result<()> {
        let current = designs.iter_mut().filter_map(|design| design.current.as_mut());
        self.refine(current.map(|proposal| (proposal.id, &mut proposal.status)).collect()).await
    }

    /// Does the same for each card's open proposal.
    pub(crate) async fn cards_with_statuses(&self, mut cards: Vec<DesignCard>) -> Result<Vec<DesignCard>> {
        self.refine(cards.iter_mut().filter_map(|card| card.status.as_mut()).map(|(id, status)| (*id, status)).collect()).await?;
        Ok(cards)
    }

    async fn refine(&self, mut listed: Vec<(ProposalId, &mut Status)>) -> Result<()> {
        listed.retain(|(_, status)| **status == Status::InReview);
        let ids: Vec<ProposalId> = listed.iter().map(|(id, _)| *id).collect();
        let found = self.statuses(&ids).await?;
        for (id, status) in listed {
            *status = found.get(&id).copied().unwrap_or(*status);
        }
        Ok(())
    }

    /// Decides as each proposal's own page does.
    async fn evaluate_gates(&self, proposals: &[ProposalId]) -> Result<HashMap<ProposalId, (bool, Option<Obstacle>)>> {
        let revised = self.load_revised(proposals).await?;
        let candidates: Vec<_> = revised.iter().map(|(context, newest)| Candidate::as_revised(context, newest)).collect();
        let inputs = load_gate_inputs(&mut *self.db.acquire().await?, &candidates, self.clock.now()).await?;
        let mut results = HashMap::new();
        for (context, newest) in &revised {
            let Some(obstacle) = inputs.get(&context.proposal).map(|input| input.gate().obstacle()) else { continue };
            results.insert(context.proposal, (obstacle.is_none() && !self.is_edited(context, newest).await?, obstacle));
        }
        Ok(results)
    }
}
