//! Sections: the units that approvals cover and that diffs are listed by.

mod nesting;

pub use nesting::{NestedHeading, nest_headings};
use serde::{Deserialize, Serialize};

/// A heading and everything up to the next heading of any level. The text before the first heading is section 0.
///
/// The renderer's parser (`crates/render`) finds the sections, so a `#` in a code block is not a heading.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Section {
    /// Its parent headings and its own heading, outermost first; empty for section 0.
    pub path: Vec<String>,
    /// Its index among the sections with the same path.
    pub occurrence: u32,
    /// Its index among all sections of the text.
    pub order: u32,
    /// SHA-256 over path, order among siblings, bytes, the definitions it uses and what encloses or continues it, in hex.
    pub hash: String,
    /// What else a reader can take the headings of its path to say, because they have formulas or pictures.
    #[serde(rename = "readings", default, skip_serializing_if = "Vec::is_empty")]
    pub aliases: Vec<String>,
}

/// The alias of a heading whose formula can show something other than its source, and so can pass for any heading.
pub const ANY_HEADING: &str = "\u{fffc}";

/// Returns whether a character is a letter or a digit that a reader sees. Unicode counts the blank Hangul fillers as letters.
pub fn is_legible(sign: char) -> bool {
    sign.is_alphanumeric() && !matches!(sign, '\u{115f}' | '\u{1160}' | '\u{3164}' | '\u{ffa0}')
}

/// One heading of a rendered text, for the outline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Heading {
    /// 1 to 6.
    pub level: u8,
    /// Its text, without markup.
    pub text: String,
    /// The `id` of its element.
    pub anchor: String,
}
