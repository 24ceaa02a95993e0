//! The list on a team's page: its designs, or the results of a search, through the same filters.

mod row;

use std::collections::HashMap;

use api::designs::BrowseDesigns;
use async_trait::async_trait;
use db::designs::{Browse, SortKey, TeamFacts};
use model::account::Caller;
use model::design::{DesignFilter, DesignState};
use model::ids::{AccountId, ProposalId, TeamId};
use model::listing::{ListQuery, ListedRow, Listing, StatusFilter};
use model::next_step::StepFacts;
use model::page::Page;
use model::proposal::ProposalState;
use model::role::Permission;
use uuid::Uuid;

use self::row::RowWriter;
use super::ranking::Selection;
use crate::input::keyset;
use crate::{Handle, Result, Service};

const PAGE_SIZE: i64 = 50;

#[async_trait]
impl Handle<BrowseDesigns> for Service {
    async fn handle(&self, caller: &Caller, BrowseDesigns { team: slug, query }: BrowseDesigns) -> Result<Listing> {
        let (team, viewer, at) = (self.authorize_team(caller, &slug, Permission::Read).await?.team, caller.account, self.clock.now());
        let facts = db::designs::find_team_facts(&self.db, team, viewer, at).await?;
        let by_proposal = self.designs_by_proposal(team, viewer, query.status).await?;
        let browse = Browse { team, viewer, query: &query, by_proposal: &by_proposal, at };
        let writer = RowWriter { slug: &slug, team: &facts };
        let listing =
            if query.has_words() { self.list_results(caller, &browse, &writer).await? } else { self.list_rows(&browse, &writer).await? };
        let TeamFacts { labels, has_designs, .. } = facts;
        Ok(Listing { labels, has_designs, ..listing })
    }
}

impl Service {
    /// Returns the designs that have an open proposal with this status.
    async fn designs_by_proposal(&self, team: TeamId, viewer: AccountId, status: Option<StatusFilter>) -> Result<Vec<Uuid>> {
        let state = match status {
            Some(StatusFilter::Draft) => ProposalState::Draft,
            Some(StatusFilter::InReview | StatusFilter::Ready) => ProposalState::InReview,
            _ => return Ok(Vec::new()),
        };
        let mut open = db::designs::list_proposals_in(&self.db, team, viewer, state).await?;
        if state == ProposalState::InReview {
            let statuses = self.statuses_to_filter(&open.iter().map(|one| ProposalId(one.id)).collect::<Vec<_>>()).await?;
            open.retain(|one| statuses.get(&ProposalId(one.id)).copied().map(StatusFilter::of) == status);
        }
        Ok(open.into_iter().map(|one| one.design).collect())
    }

    async fn list_rows(&self, browse: &Browse<'_>, writer: &RowWriter<'_>) -> Result<Listing> {
        let after = browse.query.filter.after.as_deref().map(keyset::parse_design).transpose()?;
        let (listed, total) = db::designs::list_matching(&self.db, browse, after.as_ref(), Some(PAGE_SIZE + 1)).await?;
        let (listed, next) = keyset::page(listed, PAGE_SIZE, |(_, key)| keyset::design_cursor(key));
        let ids: Vec<Uuid> = listed.iter().map(|(id, _)| *id).collect();
        let (designs, lines) = tokio::join!(
            db::designs::load_summaries(&self.db, &ids, browse.viewer, browse.at),
            db::designs::load_lines(&self.db, &ids, browse.viewer)
        );
        let (designs, lines) = (designs?, lines?);
        let in_review = lines.iter().flat_map(|line| &line.proposals.0).filter(|open| open.state == ProposalState::InReview);
        let in_review: Vec<ProposalId> = in_review.map(|open| open.id).collect();
        let undecided = designs.iter().filter(|design| design.state == DesignState::Proposed);
        let undecided: Vec<ProposalId> = undecided.filter_map(|design| Some(design.current.as_ref()?.id)).collect();
        let (statuses, steps) =
            tokio::join!(self.statuses(&in_review), db::next_steps::load(&self.db, &undecided, browse.viewer, browse.at));
        let statuses = statuses?;
        let steps: HashMap<_, _> = steps?
            .into_iter()
            .map(|row| (row.proposal, StepFacts { uncounted: self.uncounted_approvals(row.proposal), ..row.facts }))
            .collect();
        let items = designs.into_iter().filter_map(|design| {
            let line = lines.iter().find(|line| line.design == design.id.0)?;
            Some(writer.design(design, line, &statuses, &steps))
        });
        Ok(listing(Page { items: items.collect(), next }, u32::try_from(total).unwrap_or(u32::MAX)))
    }

    async fn list_results(&self, caller: &Caller, browse: &Browse<'_>, writer: &RowWriter<'_>) -> Result<Listing> {
        let ListQuery { filter, status, sort, exact } = browse.query;
        // The search applies the other filters itself.
        let selection = if status.is_some() || sort.is_some() || filter.mine {
            let (listed, _) = db::designs::list_matching(&self.db, browse, None, None).await?;
            let places = listed.into_iter().map(|(_, SortKey { number, .. })| number).zip(0..).collect();
            Some(Selection { places, is_ordered: sort.is_some() })
        } else {
            None
        };
        let filter = DesignFilter { mine: false, ..filter.clone() };
        let found = self.search_selection(caller, (browse.team, writer.slug.to_owned()), &filter, *exact, selection).await?;
        let ids: Vec<Uuid> = found.items.iter().map(|result| result.design.id.0).collect();
        let lines = db::designs::load_lines(&self.db, &ids, browse.viewer).await?;
        let items = found.items.into_iter().filter_map(|result| {
            let line = lines.iter().find(|line| line.design == result.design.id.0)?;
            Some(writer.result(result, line))
        });
        let page = Page { items: items.collect(), next: found.next };
        Ok(Listing { corrections: found.corrections, incomplete: found.incomplete, ..listing(page, found.total) })
    }
}

fn listing(page: Page<ListedRow>, total: u32) -> Listing {
    Listing { page, total, corrections: Vec::new(), incomplete: None, labels: Vec::new(), has_designs: true }
}
