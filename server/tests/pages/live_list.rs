//! Tests of a paginated list that refreshes while it is shown.

use app::components::LiveList;
use leptos::prelude::{Owner, Set};
use model::page::Page;

fn page(items: &[i32], next: Option<&str>) -> Page<i32> {
    Page { items: items.to_vec(), next: next.map(Into::into) }
}

#[test]
fn a_row_pushed_off_the_first_page_stays_when_more_is_shown() {
    Owner::new().with(|| {
        let rows = LiveList::default();
        rows.set_first_page("", page(&[1, 2], Some("2")), i32::eq);
        rows.pages.more.set(vec![3]);
        rows.set_first_page("", page(&[9, 1], Some("1")), i32::eq);
        assert_eq!(rows.get(), [9, 1, 2, 3]);
    });
}

#[test]
fn a_row_that_is_gone_does_not_stay_when_more_is_shown() {
    Owner::new().with(|| {
        let rows = LiveList::default();
        rows.set_first_page("", page(&[1, 2, 3], Some("3")), i32::eq);
        rows.pages.more.set(vec![4, 5, 6]);
        rows.set_first_page("", page(&[1, 3, 4], Some("4")), i32::eq);
        assert_eq!(rows.get(), [1, 3, 4, 5, 6]);
        rows.set_first_page("", page(&[9, 1, 4], Some("4")), i32::eq);
        assert_eq!(rows.get(), [9, 1, 4, 5, 6], "one came and one went");
        rows.remove(|row| *row == 5 || *row == 9);
        assert_eq!(rows.get(), [1, 4, 6]);
    });
}

#[test]
fn a_different_query_resets_the_list() {
    Owner::new().with(|| {
        let rows = LiveList::default();
        rows.set_first_page("", page(&[1, 2], Some("2")), i32::eq);
        rows.pages.more.set(vec![3]);
        rows.set_first_page("q=x", page(&[2], None), i32::eq);
        assert_eq!(rows.get(), [2]);
    });
}
