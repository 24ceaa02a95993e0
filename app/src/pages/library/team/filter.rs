//! Conversion between a design filter and the URL's query.

use leptos_router::location::Url;
use leptos_router::params::ParamsMap;
use model::design::DesignFilter;

/// Ends a query whose words must not be corrected.
pub const EXACT: &str = "&exact=1";

pub fn is_exact(query: &ParamsMap) -> bool {
    query.get_str("exact") == Some("1")
}

/// Parses a filter, ignoring invalid values.
pub fn from_query(query: &ParamsMap) -> DesignFilter {
    let word = |name| query.get_str(name).filter(|word| !word.is_empty());
    DesignFilter {
        search: word("q").unwrap_or_default().to_owned(),
        state: word("state").and_then(|word| word.parse().ok()),
        proposal: word("proposal").and_then(|word| word.parse().ok()),
        label: word("label").map(Into::into),
        mine: word("mine").is_some(),
        overdue: word("overdue").is_some(),
        archived: word("archived").is_some(),
        after: None,
    }
}

/// Formats a filter as a query. It always starts with `?`, so that a link replaces the current query.
pub fn to_query(filter: &DesignFilter) -> String {
    let mut parts = Vec::new();
    if !filter.search.is_empty() {
        parts.push(format!("q={}", Url::escape(&filter.search)));
    }
    parts.extend(filter.state.map(|state| format!("state={}", state.as_str())));
    parts.extend(filter.proposal.map(|state| format!("proposal={}", state.as_str())));
    parts.extend(filter.label.as_ref().map(|label| format!("label={}", Url::escape(label))));
    parts.extend(filter.mine.then(|| "mine=1".to_owned()));
    parts.extend(filter.overdue.then(|| "overdue=1".to_owned()));
    parts.extend(filter.archived.then(|| "archived=1".to_owned()));
    format!("?{}", parts.join("&"))
}

#[cfg(test)]
mod tests {
    use model::design::DesignState;
    use model::proposal::ProposalState;

    use super::*;

    #[test]
    fn a_filter_round_trips_through_the_query() {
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
        let query: ParamsMap = to_query(&filter)
            .trim_start_matches('?')
            .split('&')
            .filter_map(|pair| pair.split_once('='))
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .collect();
        assert_eq!(from_query(&query), filter);
    }

    #[test]
    fn an_unknown_state_is_ignored() {
        let query: ParamsMap = [("state", "perhaps"), ("q", "")].into_iter().collect();
        assert_eq!(from_query(&query), DesignFilter::default());
    }
}
