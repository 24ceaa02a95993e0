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
