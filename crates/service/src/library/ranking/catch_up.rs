//! A search first indexes a few changed designs itself, so that it finds what was just written. It leaves the rest to the background.

use std::time::Duration;

use db::ranking::{Claim, DueDesign};
use model::ids::DesignId;

use super::query::Query;
use super::shelf::Shelf;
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
    /// The number of a design that the search has no use for.
    skipped: Option<i32>,
}

impl Budget {
    /// About four usual designs, because a person searches with each key.
    pub const PERSON: Self = Self { bytes: 50_000, waits: MAX_WAITS, skipped: None };

    /// A program asks once, perhaps just after an import.
    pub const PROGRAM: Self = Self { bytes: 500_000, ..Self::PERSON };

    pub fn without(self, number: i32) -> Self {
        Self { skipped: Some(number), ..self }
    }

    fn spend(&mut self, design: &DueDesign) -> bool {
        let is_affordable = self.bytes > 0 && design.bytes <= MAX_BYTES;
        if is_affordable {
            self.bytes -= BASE_COST + design.bytes;
        }
        is_affordable
    }
}

impl Service {
    /// Begins with the designs that a search for `typed` most likely needs. Returns whether the index may have changed.
    pub(super) async fn index_within(&self, readable: &Shelf, typed: &str, named: Option<i32>, budget: &mut Budget) -> Result<bool> {
        let behind: Vec<i32> = readable.behind.iter().copied().filter(|number| budget.skipped != Some(*number)).collect();
        if behind.is_empty() || budget.bytes <= 0 {
            return Ok(false);
        }
        let query = Query::parse(typed);
        let words: Vec<&str> = query.words.iter().map(|word| word.folded.as_str()).collect();
        let most = 1 + budget.bytes / BASE_COST;
        for design in db::ranking::list_due_among(&self.db, readable.team, &behind, named, &words, most).await? {
            if budget.spend(&design) {
                self.rank_or_wait(DesignId(design.id), budget).await;
            }
        }
        Ok(true)
    }

    async fn rank_or_wait(&self, design: DesignId, budget: &mut Budget) {
        while self.try_to_rank(design).await == Some(Claim::Taken) && budget.waits > 0 {
            budget.waits -= 1;
            tokio::time::sleep(WAIT).await;
        }
    }
}
