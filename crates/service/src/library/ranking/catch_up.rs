//! A search first indexes a few changed designs itself, so that it finds what was just written. It leaves the rest to the background.

use std::time::Duration;

use db::ranking::{Claim, DueDesign};
use model::ids::{AccountId, DesignId, TeamId};
use uuid::Uuid;

use crate::{Result, Service};

/// What any design costs beside its words, in bytes.
const BASE_COST: i64 = 2_000;

/// No search indexes or waits for a larger design.
const MAX_BYTES: i64 = 200_000;

/// A search waits so often and so long for others who are indexing a design, and holds no connection meanwhile.
const MAX_WAITS: u8 = 8;
const WAIT: Duration = Duration::from_millis(20);

/// The indexing that one search may still do, in all of its teams. It counts work instead of time, so a busy server answers the same.
pub(super) struct Budget {
    bytes: i64,
    waits: u8,
    /// A design that the search has no use for.
    skipped: Option<Uuid>,
}

impl Budget {
    /// About four usual designs, because a person searches with each key.
    pub const PERSON: Self = Self { bytes: 50_000, waits: MAX_WAITS, skipped: None };

    /// A program asks once, perhaps just after an import.
    pub const PROGRAM: Self = Self { bytes: 500_000, ..Self::PERSON };

    pub fn without(self, design: Uuid) -> Self {
        Self { skipped: Some(design), ..self }
    }

    fn spend(&mut self, design: &DueDesign) -> bool {
        let is_affordable = self.bytes > 0 && design.bytes <= MAX_BYTES && self.skipped != Some(design.id);
        if is_affordable {
            self.bytes -= BASE_COST + design.bytes;
        }
        is_affordable
    }
}

impl Service {
    /// Catches up for the search for every word. Triggers keep its titles, comments and decisions, so only texts can be behind.
    pub(crate) async fn index_queued_texts(&self, team: TeamId, viewer: AccountId) -> Result<()> {
        let mut budget = Budget::PROGRAM;
        let queued = db::ranking::list_queued_texts(&self.db, team, viewer, budget.bytes / BASE_COST).await?;
        Box::pin(self.rank_within(&queued, &mut budget)).await?;
        Ok(())
    }

    /// Takes the designs that are needed most first. Returns whether the index has changed.
    pub(super) async fn rank_within(&self, designs: &[Uuid], budget: &mut Budget) -> Result<bool> {
        if designs.is_empty() {
            return Ok(false);
        }
        let due = db::ranking::list_due_among(&self.db, designs).await?;
        // The background may have done some since they were listed.
        let (mut has_changed, mut left) = (due.len() < designs.len(), Vec::new());
        for design in due {
            if budget.spend(&design) {
                has_changed |= self.rank_or_wait(DesignId(design.id), budget).await;
            } else if !design.is_queued {
                left.push(design.id);
            }
        }
        if !left.is_empty() {
            let mut change = self.change_without_role().await?;
            db::ranking::enqueue(&mut change.tx, &left).await?;
            change.commit().await?;
        }
        Ok(has_changed)
    }

    /// Returns whether the design is up to date now.
    async fn rank_or_wait(&self, design: DesignId, budget: &mut Budget) -> bool {
        loop {
            match self.try_to_rank(design).await {
                Some(Claim::Taken) if budget.waits > 0 => budget.waits -= 1,
                Some(Claim::Taken) | None => return false,
                Some(_) => return true,
            }
            tokio::time::sleep(WAIT).await;
        }
    }
}
