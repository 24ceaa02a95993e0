//! Tests of what an address under a design names.

use app::pages::writing::proposal::place::Place;

#[test]
fn an_address_names_the_design_one_of_its_proposals_or_another_page() {
    for (address, expected) in [
        ("12", Some((None, ""))),
        ("12/", Some((None, ""))),
        ("12?details=open", Some((None, ""))),
        ("12/write?typing=suggesting", Some((None, "write"))),
        ("12/read?text=live", Some((None, "read"))),
        ("12/architecture?without=web", Some((None, "architecture"))),
        ("12/architecture?text=2", Some((Some(1), "architecture"))),
        ("12?thread=7", Some((Some(1), ""))),
        ("12/read?text=2", Some((Some(1), "read"))),
        ("12/review", Some((Some(1), "review"))),
        ("12/timeline?at=3", Some((Some(1), "history"))),
        ("12/proposals/1", Some((Some(1), ""))),
        ("12/proposals/2/history", Some((Some(2), "history"))),
        ("12/proposals/x/write", Some((Some(0), "write"))),
        ("12/history", None),
        ("12/decisions/1", None),
        ("new", None),
    ] {
        let (path, query) = address.split_once('?').unwrap_or((address, ""));
        let query = query.split_once('=').map(|(name, value)| (name.to_owned(), value.to_owned())).into_iter().collect();
        let place = Place::parse(&format!("/teams/pay/designs/{path}"));
        assert_eq!(place.as_ref().map(|place| (place.wanted(&query), place.view.as_str())), expected, "{address}");
    }
}
