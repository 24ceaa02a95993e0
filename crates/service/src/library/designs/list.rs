//! Lists or searches a team's designs.

use api::designs::answers::DesignListing;
use api::designs::{ListActiveDesigns, QueryDesigns};
use async_trait::async_trait;
use db::designs::Browse;
use model::account::Caller;
use model::design::{DesignFilter, DesignSummary};
use model::ids::TeamId;
use model::listing::ListQuery;
use model::page::Page;
use model::role::Permission;
use uuid::Uuid;

use crate::input::keyset;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

const PAGE_SIZE: i64 = 50;

#[async_trait]
impl Handle<QueryDesigns> for Service {
    async fn handle(&self, caller: &Caller, query: QueryDesigns) -> Result<DesignListing> {
        let QueryDesigns { team, search, query, exact, state, proposal, label, mine, overdue, archived, after } = query;
        let filter = DesignFilter { search, state, proposal, label, mine, overdue, archived, after };
        if query.trim().is_empty() {
            return self.list_designs(caller, &team, &filter).await;
        }
        if !filter.search.trim().is_empty() {
            return Err(Error::invalid("query", "Use “query” or “search”, not both."));
        }
        self.search_team(caller, team, &DesignFilter { search: query, ..filter }, exact).await.map(DesignListing::Ranked)
    }
}

#[async_trait]
impl Handle<ListActiveDesigns> for Service {
    async fn handle(&self, caller: &Caller, ListActiveDesigns { team }: ListActiveDesigns) -> Result<Vec<DesignSummary>> {
        let team = self.authorize_team(caller, &team, Permission::Read).await?.team;
        let (query, at) = (ListQuery::default(), self.clock.now());
        let browse = Browse { team, viewer: caller.account, query: &query, by_proposal: &[], at };
        let (listed, _) = db::designs::list_matching(&self.db, &browse, None, Some(PAGE_SIZE)).await?;
        let ids: Vec<Uuid> = listed.into_iter().map(|(id, _)| id).collect();
        let mut designs = db::designs::load_summaries(&self.db, &ids, caller.account, at).await?;
        self.add_statuses(&mut designs).await?;
        Ok(designs)
    }
}

impl Service {
    async fn list_designs(&self, caller: &Caller, team: &str, filter: &DesignFilter) -> Result<DesignListing> {
        let grant = self.authorize_team(caller, team, Permission::Read).await?;
        if filter.search.trim().is_empty() {
            return self.newest_page(caller, grant.team, filter).await.map(DesignListing::Listed);
        }
        self.charge(caller, Cost::Search)?;
        self.find_every_word(caller, grant.team, team, filter).await
    }

    async fn newest_page(&self, caller: &Caller, team: TeamId, filter: &DesignFilter) -> Result<Page<DesignSummary>> {
        let (after, at) = (filter.after.as_deref().map(keyset::parse_time).transpose()?, self.clock.now());
        let listed = db::designs::list_recent(&self.db, team, caller.account, filter, after, PAGE_SIZE + 1, at).await?;
        let (listed, next) = keyset::page(listed, PAGE_SIZE, |last| keyset::time_cursor(last.changed, last.id.0));
        let ids: Vec<Uuid> = listed.iter().map(|listed| listed.id.0).collect();
        Ok(Page { items: db::designs::load_summaries(&self.db, &ids, caller.account, at).await?, next })
    }
}
