//! The sections of a text and their hashes, which define what an approval covers.

use std::collections::HashMap;
use std::ops::Range;

use model::picture::PictureMap;
use model::section::Section;
use outline::OutlinePosition;
use sha2::{Digest, Sha256};

use crate::SectionText;

mod context;
mod outline;
mod uses;

pub use uses::{Scan, Scanner, picture_keys, picture_places, scan};

/// Returns the sections of a text in order. The first is the text before the first heading, even if it is empty.
pub fn split<'a>(text: &'a str, pictures: &PictureMap) -> Vec<SectionText<'a>> {
    split_scanned(text, &scan(text, pictures))
}

fn split_scanned<'a>(text: &'a str, scan: &Scan) -> Vec<SectionText<'a>> {
    let mut places = outline::OutlineCursor::default();
    let mut occurrences: HashMap<Vec<String>, u32> = HashMap::new();
    let mut sections: Vec<SectionText<'_>> = Vec::with_capacity(scan.headings.len() + 1);
    let first = scan.headings.first().map_or(text.len(), |heading| heading.start);
    let mut add = |position: OutlinePosition, heading: String, aliases: Vec<String>, span: Range<usize>| {
        let occurrence = occurrences.entry(position.path.clone()).or_default();
        let definitions: Vec<uses::Hash> = scan.used_in(&span).into_iter().collect();
        let hash = hash(&text[span.clone()], &position, &scan.architecture, &definitions);
        let order = u32::try_from(sections.len()).unwrap_or(u32::MAX);
        let section = Section { path: position.path, occurrence: *occurrence, order, hash, aliases };
        *occurrence += 1;
        sections.push(SectionText { section, heading, text: &text[span], definitions });
    };
    add(OutlinePosition::default(), String::new(), Vec::new(), 0..first);
    let mut above: Vec<&context::ScannedHeading> = Vec::new();
    for (index, heading) in scan.headings.iter().enumerate() {
        let end = scan.headings.get(index + 1).map_or(text.len(), |next| next.start);
        above.retain(|above| above.level < heading.level);
        above.push(heading);
        let aliases = above.iter().flat_map(|heading| &heading.aliases).cloned().collect();
        add(places.next(heading.level, &heading.text), crate::tree::emoji::in_words(&heading.text), aliases, heading.start..end);
    }
    sections
}

/// Like [`split`], with the `id` that the renderer gives each heading. The first section has no heading.
pub fn with_anchors(text: &str) -> Vec<(SectionText<'_>, Option<String>)> {
    let scan = scan(text, &PictureMap::new());
    let anchors = scan.headings.iter().map(|heading| Some(heading.anchor.clone()));
    split_scanned(text, &scan).into_iter().zip(std::iter::once(None).chain(anchors)).collect()
}

/// A section by what a reader sees of it, without the hash that approvals need.
pub struct Wording<'a> {
    /// The heading without markup; empty for the text before the first heading.
    pub heading: String,
    /// 0 for the text before the first heading.
    pub level: u8,
    pub anchor: Option<String>,
    pub path: Vec<String>,
    /// The byte offset of `text`.
    pub start: usize,
    /// The source, including the heading line.
    pub text: &'a str,
    /// The source under the heading.
    pub body: &'a str,
    /// The hashes of the link and footnote definitions that it uses, and of what encloses or continues it.
    pub definitions: Vec<uses::Hash>,
}

/// Returns the same sections as [`split`], for comparing and listing them.
pub fn wordings<'a>(text: &'a str, scan: &Scan) -> Vec<Wording<'a>> {
    let mut places = outline::OutlineCursor::default();
    let section = |heading: Option<&context::ScannedHeading>, next: usize| {
        let (start, end) = (heading.map_or(0, |heading| heading.start), scan.headings.get(next).map_or(text.len(), |next| next.start));
        Wording {
            heading: heading.map_or_default(|heading| crate::tree::emoji::in_words(&heading.text)),
            level: heading.map_or(0, |heading| heading.level),
            anchor: None,
            path: Vec::new(),
            start,
            text: &text[start..end],
            body: &text[heading.map_or(0, |heading| heading.end.clamp(start, end))..end],
            definitions: scan.used_in(&(start..end)).into_iter().collect(),
        }
    };
    let headed = scan.headings.iter().enumerate().map(|(index, heading)| Wording {
        anchor: Some(heading.anchor.clone()),
        path: places.next(heading.level, &heading.text).path,
        ..section(Some(heading), index + 1)
    });
    std::iter::once(section(None, 0)).chain(headed).collect()
}

/// Returns the heading above a byte offset and its `id`, or `None` before the first heading.
pub fn heading_at(text: &str, at: usize) -> Option<(String, String)> {
    let mut end = 0;
    let (section, anchor) = with_anchors(text).into_iter().find(|(section, _)| {
        end += section.text.len();
        at < end
    })?;
    Some((section.heading, anchor?))
}

/// Computes SHA-256 over the path, the order among siblings, the bytes and the definitions used. Each part is prefixed with its length, so
/// that different lists of parts never give the same bytes.
fn hash(text: &str, position: &OutlinePosition, architecture: &uses::Hash, definitions: &[uses::Hash]) -> String {
    let mut hasher = Sha256::new();
    let mut part = |bytes: &[u8]| {
        hasher.update((bytes.len() as u64).to_be_bytes());
        hasher.update(bytes);
    };
    part(&(position.path.len() as u64).to_be_bytes());
    for heading in &position.path {
        part(heading.as_bytes());
    }
    part(&position.among_siblings.to_be_bytes());
    part(text.as_bytes());
    part(architecture);
    for definition in definitions {
        part(definition);
    }
    data_encoding::HEXLOWER.encode(&hasher.finalize())
}
