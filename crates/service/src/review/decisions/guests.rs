//! The verdicts that guests gave on a merged proposal.

use db::exports::{GuestVerdict, Step};
use model::account::Person;
use model::decision::Vote;
use model::ids::DesignId;
use model::review::{ReviewStatus, Verdict};

use crate::Service;

impl Service {
    /// Lists them oldest first. A guest's account is left out, because it would tell whose address the link was sent to.
    pub(super) async fn list_guest_votes(&self, design: DesignId, proposal: i32) -> sqlx::Result<Vec<Vote>> {
        let verdicts = db::exports::list_guest_verdicts(&self.db, design).await?;
        if verdicts.is_empty() {
            return Ok(Vec::new());
        }
        let proposal = db::proposals::find_by_number(&self.db, design, proposal).await?;
        let vote = |GuestVerdict { revision, approved, step: Step { by, at, words }, .. }| Vote {
            by: Person { id: None, ..by },
            revision,
            verdict: if approved { Verdict::Approve } else { Verdict::RequestChanges },
            summary: words,
            at,
            counted: false,
            standing: ReviewStatus::Stands,
            carried_from: None,
        };
        Ok(verdicts.into_iter().filter(|verdict| Some(verdict.proposal) == proposal).map(vote).collect())
    }
}
