//! A text's outline, as a review shows it.

pub mod sections;
pub mod share;
pub mod unseen;

use serde::{Deserialize, Serialize};

use crate::diff::SectionChange;

/// Reading speed for careful reading. Ordinary prose is read faster, at 238 words per minute (Brysbaert 2019).
const WORDS_PER_MINUTE: u32 = 220;

/// Returns the reading time, rounded up to whole minutes.
pub fn reading_minutes(words: u32) -> u32 {
    words.div_ceil(WORDS_PER_MINUTE)
}

/// A heading and the text up to the next heading of any level.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutlineEntry {
    /// Without markup; empty for the text before the first heading.
    pub heading: String,
    /// 1 to 6, or 0 before the first heading.
    pub level: u8,
    /// The `id` of its heading in the rendered text.
    pub anchor: Option<String>,
    /// Its parent headings and its own, outermost first.
    pub path: Vec<String>,
    /// The UTF-16 offset of its start.
    pub from: u32,
    pub words: u32,
    /// The words of its blocks that differ from the text that it was compared with.
    pub changed_words: u32,
    /// Identifies this version of the section, as in [`crate::diff::ChangedSection`].
    pub wording: String,
    /// Whether the caller has marked this version as viewed.
    pub viewed: bool,
    /// Whether it has neither text nor subsections.
    pub is_empty: bool,
    /// How it differs from the text that it was compared with.
    pub change: Option<SectionChange>,
}

/// Finds a section by its path. The headings above it may have changed, so otherwise it is the one namesake that has kept most of them.
pub fn find_section<'a>(outline: &'a [OutlineEntry], path: &[String]) -> Option<&'a OutlineEntry> {
    outline.iter().find(|entry| entry.path == path).or_else(|| {
        let kept = |entry: &OutlineEntry| path.iter().filter(|heading| entry.path.contains(heading)).count();
        let namesakes = outline.iter().filter(|entry| entry.path.last() == path.last());
        let most = namesakes.clone().map(kept).max()?;
        let mut best = namesakes.filter(|entry| kept(entry) == most);
        best.next().filter(|_| best.next().is_none())
    })
}
