//! Tests of what the address of a team's list asks for.

use app::pages::library::team::from_query;
use model::design::{DesignFilter, DesignState};
use model::listing::{ListQuery, Sort, StatusFilter};
use model::proposal::ProposalState;

fn parse(query: &'static str) -> ListQuery {
    from_query(&query.split('&').filter_map(|pair| pair.split_once('=')).collect())
}

#[test]
fn every_parameter_is_read() {
    let filter = DesignFilter {
        search: "ledger".into(),
        state: Some(DesignState::Accepted),
        proposal: Some(ProposalState::InReview),
        label: Some("billing".into()),
        mine: true,
        overdue: true,
        archived: true,
        after: None,
    };
    assert_eq!(
        parse("q=ledger&state=accepted&proposal=in_review&label=billing&mine=1&overdue=1&archived=1&status=ready&sort=title&exact=1"),
        ListQuery { filter, status: Some(StatusFilter::Ready), sort: Some(Sort::Title), exact: true }
    );
}

#[test]
fn unknown_values_are_ignored() {
    assert_eq!(parse("state=perhaps&status=perhaps&sort=luck&q="), ListQuery::default());
}
