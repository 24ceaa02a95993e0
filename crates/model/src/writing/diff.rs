//! Comparisons of two texts, as pages show them.

use serde::{Deserialize, Serialize};

use crate::markup::Markup;
use crate::revision::ComparisonSide;

/// How a comparison is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DiffMode {
    /// The rendered new text with word-level `<ins>` and `<del>`. Each change has an `id`: `change-1`, `change-2`, …
    #[default]
    Rendered,
    /// A line diff of the Markdown with changed words marked, as `<table class="source-diff">`. Each hunk's first line has such an `id`.
    Source,
}

/// A rendered comparison of two texts.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Comparison {
    /// Sanitised HTML in the format of its [`DiffMode`]. If the architecture changed, the rendered view starts with a `<details>` on it.
    pub html: Markup,
    /// The number of changes; in the source view, the number of hunks.
    pub places: u32,
    /// The old and the new title, if they differ.
    pub titles: Option<(String, String)>,
    /// The sections that differ, in text order.
    pub sections: Vec<ChangedSection>,
    /// The new text's seq in the proposal's document, if it can be commented on.
    pub seq: Option<i64>,
    /// The old text as [`Side::Revision`] or [`Side::Version`], if its removed passages can be commented on.
    pub old: Option<ComparisonSide>,
}

impl Comparison {
    /// Returns a copy without the HTML, for hydration. The page already contains the HTML, and sending it twice is slow.
    #[must_use]
    pub fn without_html(&self) -> Self {
        Self { html: Markup::default(), ..self.clone() }
    }
}

/// A section that differs between the two texts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangedSection {
    /// The heading without markup; empty for the text before the first heading.
    pub heading: String,
    /// The number of headings above it.
    pub depth: u8,
    pub change: SectionChange,
    /// The `id` of its heading in the rendered comparison, if it has one.
    pub anchor: Option<String>,
    /// Identifies this version of the section: the SHA-256 of its visible content, in hex.
    pub wording: String,
    /// Whether the caller has marked this version of the section as viewed.
    pub viewed: bool,
}

/// How a section changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SectionChange {
    Changed,
    New,
    /// Same content in a different position.
    Moved,
    Gone,
}

impl SectionChange {
    /// Returns the label shown next to the heading.
    pub fn label(self) -> &'static str {
        match self {
            Self::Changed => "changed",
            Self::New => "new",
            Self::Moved => "moved",
            Self::Gone => "removed",
        }
    }
}
