//! Keyset pagination. No list in the product is unbounded.

use serde::{Deserialize, Serialize};

/// The query parameter that names the dialog which a page shows, also without scripts.
pub const DIALOG_PARAMETER: &str = "dialog";

/// A page of a list, and the cursor of the next page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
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
