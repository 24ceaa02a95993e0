//! Reads what the list's address asks for.

use leptos_router::params::ParamsMap;
use model::design::DesignFilter;
use model::listing::{ListQuery, Sort, StatusFilter};

/// Ignores invalid values. No control sets `state` or `proposal`, but links have them.
pub fn from_query(query: &ParamsMap) -> ListQuery {
    let word = |name| query.get_str(name).filter(|word| !word.is_empty());
    let filter = DesignFilter {
        search: word("q").unwrap_or_default().to_owned(),
        state: word("state").and_then(|word| word.parse().ok()),
        proposal: word("proposal").and_then(|word| word.parse().ok()),
        label: word("label").map(Into::into),
        mine: word("mine").is_some(),
        overdue: word("overdue").is_some(),
        archived: word("archived").is_some(),
        after: word("after").map(Into::into),
    };
    ListQuery {
        filter,
        status: StatusFilter::ALL.into_iter().find(|status| word("status") == Some(status.as_str())),
        sort: Sort::ALL.into_iter().find(|sort| word("sort") == Some(sort.as_str())),
        exact: word("exact") == Some("1"),
    }
}

/// Returns whether anything but the search words leaves designs out.
pub fn is_filtered(query: &ListQuery) -> bool {
    query.status.is_some() || DesignFilter { search: String::new(), after: None, ..query.filter.clone() } != DesignFilter::default()
}

#[cfg(test)]
mod tests {
    use model::design::DesignState;
    use model::proposal::ProposalState;

    use super::*;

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
}
