//! The reports that a page gets when it connects, because it may have been away while its user typed.

use std::collections::VecDeque;

use bytes::Bytes;
use model::ids::ProposalId;
use sqlx::PgPool;

/// They are sent at once, and must fit into a peer's queue of frames.
const MAX_COUNT: u16 = 400;
/// Every page that opens the text works through each character that they name.
const MAX_WEIGHT: i64 = 1 << 20;

/// Each report with its weight, oldest first.
#[derive(Debug, Default)]
pub struct RecentReports(VecDeque<(Bytes, i32)>);

impl RecentReports {
    pub async fn load(db: &PgPool, document: ProposalId) -> sqlx::Result<Self> {
        let stored = db::move_reports::list_newest(db, document, MAX_COUNT.into(), MAX_WEIGHT).await?;
        Ok(Self(stored.into_iter().map(|(report, weight)| (report.into(), weight)).collect()))
    }

    pub fn reports(&self) -> impl Iterator<Item = &Bytes> {
        self.0.iter().map(|(report, _)| report)
    }

    /// Returns false if the report is already there.
    pub fn add(&mut self, report: &[u8], weight: i32) -> bool {
        if self.reports().any(|known| known == report) {
            return false;
        }
        if i64::from(weight) <= MAX_WEIGHT {
            self.0.push_back((Bytes::copy_from_slice(report), weight));
        }
        while self.0.len() > usize::from(MAX_COUNT) || self.0.iter().map(|(_, weight)| i64::from(*weight)).sum::<i64>() > MAX_WEIGHT {
            self.0.pop_front();
        }
        true
    }
}
