//! Tests of the view and the mode that a proposal's address names.

use app::pages::writing::proposal::view::{suggesting_from_query, view_from_url};
use model::examples::in_review;
use model::proposal::ProposalPage;
use model::proposal::view::{PageView, preceding};
use model::revision::ComparisonSide::Revision;

fn open(address: &str, page: &ProposalPage) -> Option<String> {
    let (state, query) = address.split_once('?').unwrap_or((address, ""));
    let query = query.split('&').filter_map(|pair| pair.split_once('=')).map(|(name, value)| (name.to_owned(), value.to_owned()));
    view_from_url(state, &query.collect(), page).map(PageView::path)
}

#[test]
fn every_released_address_names_a_view_or_lands() {
    let page = ProposalPage { last_reviewed: Some(1), ..in_review(3) };
    for (address, expected) in [
        ("", None),
        ("review", None),
        ("read?thread=7", None),
        ("read", Some("read?text=live")),
        ("?text=2", Some("read?text=2")),
        ("read?text=2&thread=7", Some("read?text=2")),
        ("review?to=2", Some("review?from=1&to=2")),
        ("review?to=1", Some("review?from=accepted&to=1")),
        ("review?view=source", Some("review?from=1&to=3&view=source")),
        ("review?from=live&to=suggested&view=rendered", Some("review?from=live&to=suggested")),
        ("write?typing=suggesting", Some("write")),
    ] {
        assert_eq!(open(address, &page).as_deref(), expected, "{address}");
    }
}

#[test]
fn a_first_text_is_not_compared_with_nothing() {
    let page = ProposalPage { base: 0, ..in_review(2) };
    assert_eq!(open("review?from=accepted&to=1", &page).as_deref(), Some("read?text=1"));
    assert_eq!([preceding(Revision(1), &page), preceding(Revision(2), &page)], [None, Some(Revision(1))]);
}

#[test]
fn the_url_sets_the_mode() {
    let parse_mode = |word: &str| suggesting_from_query(&[("typing".to_owned(), word.to_owned())].into_iter().collect());
    assert_eq!([parse_mode("suggesting"), parse_mode("writing"), parse_mode("reading")], [Some(true), Some(false), None]);
}
