//! A team's designs, as REST lists them.

use api::designs::QueryDesigns;
use api::designs::answers::DesignListing;
use model::account::Caller;
use model::design::{DesignFilter, DesignSummary};
use model::error::Result;
use model::page::Page;
use service::Service;

/// Returns one page: the designs that have every word of `filter.search`, or without words the most recently changed.
pub async fn list_designs(service: &Service, who: &Caller, team: &str, filter: DesignFilter) -> Result<Page<DesignSummary>> {
    let DesignFilter { search, state, proposal, label, mine, overdue, archived, after } = filter;
    let request = QueryDesigns {
        team: team.into(),
        search,
        query: String::new(),
        exact: false,
        state,
        proposal,
        label,
        mine,
        overdue,
        archived,
        after,
    };
    match service.call(who, request).await? {
        DesignListing::Listed(page) | DesignListing::Matched(page, _) => Ok(page),
        DesignListing::Ranked(_) => panic!("only a query is ranked"),
    }
}
