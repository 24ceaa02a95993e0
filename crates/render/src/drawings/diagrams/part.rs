//! A box, arrow or message as a page needs it.

use std::ops::Range;

use model::bridge::diagrams::ShownPart;
use model::invisible::spell_out;
use serde::Serialize;

use crate::html::escape;
use crate::utf16::Utf16Offsets;

#[derive(Clone)]
pub struct PlacedPart {
    pub name: String,
    /// A box's id, or the ids at an arrow's ends.
    pub key: (String, Option<String>),
    /// Its own words and its group, which a page compares with Mermaid's drawing.
    pub label: String,
    pub group: Option<usize>,
    /// The bytes that a new thread is on.
    pub span: Range<usize>,
    /// With the white space and semicolons around, which a quoted line may include.
    pub reach: Range<usize>,
}

impl PlacedPart {
    pub fn shown(&self, units: &Utf16Offsets<'_>) -> ShownPart<'_> {
        let [span, reach] = [&self.span, &self.reach].map(|bytes| (units.at(bytes.start), units.at(bytes.end)));
        let Self { name, key: (id, target), label, group, .. } = self;
        ShownPart { name: spell_out(name), id, target: target.as_deref(), label, group: *group, span, reach }
    }
}

pub fn reach(text: &str, span: &Range<usize>) -> Range<usize> {
    let is_filler = |sign: char| sign.is_whitespace() || sign == ';';
    text[..span.start].trim_end_matches(is_filler).len()..text.len() - text[span.end..].trim_start_matches(is_filler).len()
}

/// Returns ` data-parts="…"`, or nothing if there are no parts.
pub fn parts_attribute(parts: &[PlacedPart], units: &Utf16Offsets<'_>) -> String {
    let shown: Vec<_> = parts.iter().map(|part| part.shown(units)).collect();
    if shown.is_empty() { String::new() } else { json_attribute("data-parts", &shown) }
}

pub fn json_attribute(name: &str, value: &impl Serialize) -> String {
    let mut out = format!(" {name}=\"");
    escape::attribute(&mut out, &serde_json::to_string(value).unwrap_or_default());
    out + "\""
}
