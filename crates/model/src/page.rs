//! Keyset pagination, and how a shown list takes fresh rows. No list in the product is unbounded.

use std::collections::HashMap;

use serde::{Deserialize, Serialize};

/// The query parameter that names the dialog which a page shows, also without scripts.
pub const DIALOG_PARAMETER: &str = "dialog";

/// A page of a list, and the cursor of the next page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Page<T> {
    pub items: Vec<T>,
    /// An opaque cursor to pass as `after`; `None` on the last page.
    pub next: Option<String>,
}

impl<T> Default for Page<T> {
    fn default() -> Self {
        Self { items: Vec::new(), next: None }
    }
}

/// Updates the shown rows where they stand, and adds only what comes after all of them.
pub fn in_places_of<T: Clone>(shown: &[T], fresh: &[T], key: fn(&T) -> String) -> Vec<T> {
    let places: HashMap<String, usize> = fresh.iter().map(key).zip(0..).collect();
    let place = |row: &T| places.get(&key(row)).copied();
    let end = shown.iter().filter_map(place).max().map_or(0, |last| last + 1);
    let updated = shown.iter().map(|row| place(row).and_then(|place| fresh.get(place)).unwrap_or(row));
    updated.chain(fresh.iter().skip(end)).cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::in_places_of;

    #[test]
    fn held_rows_keep_their_places() {
        let held = |shown: &[&'static str], fresh: &[&'static str]| in_places_of(shown, fresh, |row| row.to_lowercase());
        assert_eq!(held(&["a", "b"], &["B", "a"]), ["a", "B"], "one changed and rose");
        assert_eq!(held(&["a", "b"], &["new", "a", "b"]), ["a", "b"]);
        assert_eq!(held(&["a", "b"], &["b"]), ["a", "b"]);
        assert_eq!(held(&["a", "b"], &["a", "b", "c"]), ["a", "b", "c"], "another page");
    }
}
