//! A text's diagrams with their boxes, arrows and messages, each of which is a range of the text.
//!
//! The path of a diagram:
//!
//! 1. The crate `mermaid` scans the source for its parts. Their names and ranges are written into the attribute `data-parts`.
//! 2. In the browser, Mermaid draws in a sandboxed frame (`mermaid-frame.ts`), which returns a picture and each part's position and words.
//! 3. `reader/diagrams/` lays the parts over the picture, but only if both lists agree in every count, end, label and group. Ranges come
//!    only from the server.
//!
//! A comparison always has both sources and their difference. If the changed parts explain the whole difference, `data-change` adds a third
//! source, with the removed parts put back. The page shows that drawing only after all three sources have passed step 3.
//!
//! A thread stores the name of its part with its passage, so that its card can still name a box that was removed.

use std::ops::Range;

use architecture::parse::parse_model;
use model::anchor::WHOLE_DIAGRAM;

use self::drawing::{Drawing, MAX_SCANNED_BYTES, source_of};
use self::part::PlacedPart;
use crate::tree::{self, Block};
use crate::utf16::Utf16Offsets;

pub(crate) mod change;
pub(crate) mod drawing;
mod model_parts;
pub(crate) mod model_picture;
pub(crate) mod part;
pub(crate) mod successors;

pub(crate) use model_parts::model_parts;

/// A heading is repeated for each of its diagrams.
const MAX_HEADING_CHARS: usize = 80;

/// The diagrams of one text.
#[derive(Default)]
pub struct Diagrams {
    /// The Mermaid blocks, in order.
    pub(crate) drawings: Vec<Drawing>,
    /// The parts of all `architecture` blocks, which are drawn as one.
    pub(crate) model: Vec<PlacedPart>,
}

impl Diagrams {
    pub fn of(text: &str) -> Self {
        Self::in_blocks(text, &blocks_with_mermaid(text))
    }

    pub(crate) fn in_blocks(text: &str, blocks: &[Block<'_>]) -> Self {
        let (mut drawings, mut budget) = (Vec::new(), MAX_SCANNED_BYTES);
        tree::visit(blocks, &mut |block| drawings.extend(Drawing::of(block, &mut budget)));
        Self { drawings, model: if text.contains("architecture") { model_parts(text, &parse_model(text).model) } else { Vec::new() } }
    }

    /// Names the smallest part that contains some bytes, or else the Mermaid diagram that does.
    pub fn name_at(&self, bytes: &Range<usize>) -> Option<&str> {
        self.part_at(bytes).map(|part| part.name.as_str()).or_else(|| self.drawing_at(bytes).map(|_| WHOLE_DIAGRAM))
    }

    pub(crate) fn part_at(&self, bytes: &Range<usize>) -> Option<&PlacedPart> {
        let parts = self.drawing_at(bytes).map_or(&self.model, |drawing| &drawing.parts);
        parts.iter().filter(|part| contains(&part.reach, bytes)).min_by_key(|part| part.span.len())
    }

    pub(crate) fn drawing_at(&self, bytes: &Range<usize>) -> Option<&Drawing> {
        self.overlapping(bytes).next().filter(|drawing| contains(&drawing.span, bytes))
    }

    pub(crate) fn overlapping(&self, bytes: &Range<usize>) -> impl Iterator<Item = &Drawing> + use<'_> {
        let Range { start, end } = *bytes;
        self.drawings[self.drawings.partition_point(|drawing| drawing.span.end <= start)..]
            .iter()
            .take_while(move |drawing| drawing.span.start < end)
    }
}

/// Returns each Mermaid block's heading, UTF-16 offset and source.
pub fn mermaid_sources(text: &str) -> Vec<(String, u32, String)> {
    let (mut found, mut heading, units) = (Vec::new(), String::new(), Utf16Offsets::new(text));
    tree::visit(&blocks_with_mermaid(text), &mut |block| {
        if let Some(section) = block.section() {
            heading = model::sentence::truncate_quote(&section.name, MAX_HEADING_CHARS);
        }
        found.extend(block.kind.is_diagram().then(|| (heading.clone(), units.at(block.span.start), source_of(block))));
    });
    found
}

/// Returns the parts of a text's Mermaid blocks as JSON.
pub fn mermaid_parts(text: &str) -> String {
    let units = Utf16Offsets::new(text);
    let diagrams = Diagrams::of(text);
    let parts: Vec<_> = diagrams.drawings.iter().flat_map(|drawing| &drawing.parts).map(|part| part.shown(&units)).collect();
    serde_json::to_string(&parts).unwrap_or_default()
}

/// Most texts have no diagram, and need no parsing here.
fn blocks_with_mermaid(text: &str) -> Vec<Block<'_>> {
    if text.contains("mermaid") { tree::build(text).blocks } else { Vec::new() }
}

fn contains(outer: &Range<usize>, inner: &Range<usize>) -> bool {
    !inner.is_empty() && outer.start <= inner.start && inner.end <= outer.end
}
