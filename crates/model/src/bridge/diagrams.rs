//! The parts of a diagram, which the server writes into the attributes of a rendered text.

use serde::Serialize;

/// A box, an arrow or a message. Ranges are UTF-16 offsets of the source.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ShownPart<'a> {
    pub name: String,
    /// A box's id, or the id at an arrow's start.
    pub id: &'a str,
    /// The id at an arrow's end.
    pub target: Option<&'a str>,
    pub label: &'a str,
    /// Equal for the boxes of one subgraph.
    pub group: Option<usize>,
    pub span: (u32, u32),
    /// With the white space around.
    pub reach: (u32, u32),
}

/// The change of a Mermaid diagram, as one drawing and as a list in words.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ShownChange<'a> {
    /// The new source with the removed parts put back.
    pub source: &'a str,
    pub parts: Vec<SignedPart<'a>>,
    pub lines: Vec<SignedLine<'a>>,
}

/// A part of a changed diagram. An unchanged part has no sign.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SignedPart<'a> {
    #[serde(flatten)]
    pub part: ShownPart<'a>,
    pub sign: Option<Sign>,
}

/// An entry in the list of a diagram's changes.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SignedLine<'a> {
    pub sign: Sign,
    /// Sanitised.
    pub html: &'a str,
}

/// How a part has changed.
#[derive(Clone, Copy, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Sign {
    #[serde(rename = "+")]
    Added,
    #[serde(rename = "−")]
    Removed,
    #[serde(rename = "~")]
    Changed,
}
