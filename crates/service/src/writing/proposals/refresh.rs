//! Answers an open page with all that a change may have affected, so that one change costs each reader one request.

use api::proposals::RefreshProposal;
use api::reviews::GetReviewBoard;
use api::threads::{DiffPoints, PlaceThreads};
use async_trait::async_trait;
use futures::future::{join, try_join3};
use model::account::Caller;
use model::proposal::ProposalPage;
use model::proposal::landing::round;
use model::proposal::refresh::{Discussion, Refreshed};
use model::revision::ComparisonSide;
use model::role::Permission;
use model::thread::{points_to_compare, text_to_compare};

use crate::{Handle, Result, Service};

#[async_trait]
impl Handle<RefreshProposal> for Service {
    async fn handle(&self, caller: &Caller, RefreshProposal { proposal, from, to, me }: RefreshProposal) -> Result<Refreshed> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Read).await?;
        let me = async { if me { self.get_me(caller).await.map(Some) } else { Ok(None) } };
        let (page, board, me) =
            try_join3(self.proposal_page(caller, grant.role, proposal), self.handle(caller, GetReviewBoard { proposal }), me).await?;
        let discussion = match to {
            Some(to) => Some(self.discussion(caller, &page, from, to).await?),
            None => None,
        };
        Ok(Refreshed { page, board, discussion, me })
    }
}

impl Service {
    /// Lists the threads before placing them, so that no listed thread lacks its place.
    async fn discussion(
        &self,
        caller: &Caller,
        page: &ProposalPage,
        from: Option<ComparisonSide>,
        to: ComparisonSide,
    ) -> Result<Discussion> {
        let proposal = page.id;
        let (threads, located) = self.load_threads(caller, proposal).await?;
        let points = points_to_compare(&threads, round(page, caller.account));
        let diffs = async {
            if points.is_empty() {
                return Ok(Vec::new());
            }
            self.handle(caller, DiffPoints { proposal, to: text_to_compare(to, page.newest_revision()), threads: points }).await
        };
        let (places, diffs) = join(self.handle(caller, PlaceThreads { proposal, from, to }), diffs).await;
        Ok(Discussion { threads, seq: located.map(|located| located.live.seq), places: places.ok(), diffs: diffs.ok() })
    }
}
