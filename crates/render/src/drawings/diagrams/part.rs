//! A box, arrow or message as a page needs it: `Part` in `app/editor/src/reader/text/parts.ts`.

use std::ops::Range;

use model::invisible::spell_out;
use serde_json::{Value, json};

use crate::html::escape;
use crate::utf16::Utf16Offsets;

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
    pub fn to_json(&self, units: &Utf16Offsets<'_>) -> Value {
        let [span, reach] = [&self.span, &self.reach].map(|bytes| [units.at(bytes.start), units.at(bytes.end)]);
        let Self { name, key: (id, target), label, group, .. } = self;
        json!({ "name": spell_out(name), "id": id, "target": target, "label": label, "group": group, "span": span, "reach": reach })
    }
}

pub fn reach(text: &str, span: &Range<usize>) -> Range<usize> {
    let is_filler = |sign: char| sign.is_whitespace() || sign == ';';
    text[..span.start].trim_end_matches(is_filler).len()..text.len() - text[span.end..].trim_start_matches(is_filler).len()
}

/// Returns ` data-parts="…"`, or nothing if there are no parts.
pub fn parts_attribute(parts: &[PlacedPart], units: &Utf16Offsets<'_>) -> String {
    if parts.is_empty() { String::new() } else { json_attribute("data-parts", &parts.iter().map(|part| part.to_json(units)).collect()) }
}

pub fn json_attribute(name: &str, value: &Value) -> String {
    let mut out = format!(" {name}=\"");
    escape::attribute(&mut out, &value.to_string());
    out + "\""
}
