//! Finds the headings in a tree, and the text outside a section's own bytes that a reader takes for a part of the section.
//!
//! That is what encloses the heading, such as a `<details>` with its summary. It is also what continues the section after a heading that
//! does not seem to end it: one without words, or one set apart in a quotation, a list, a table or a `<details>`.

use std::ops::Range;

use model::section::is_legible;
use sha2::{Digest, Sha256};

use super::uses::Hash;
use crate::tree::{Block, BlockKind, SectionStart};

pub struct ScannedHeading {
    /// 1 to 6.
    pub level: u8,
    pub text: String,
    pub aliases: Vec<String>,
    /// Its `id` in the rendered text.
    pub anchor: String,
    /// The start of its section.
    pub start: usize,
    /// The start of what stands under it.
    pub end: usize,
}

pub struct Context<'a> {
    text: &'a str,
    pub headings: Vec<ScannedHeading>,
    /// The start of a section, and the hash of something else that belongs to the section.
    pub parts: Vec<(usize, Hash)>,
    /// The start of a section, and a block that continues the section.
    pub continuations: Vec<(usize, Range<usize>)>,
}

/// A section that a reader is in.
struct OpenSection {
    level: u8,
    start: usize,
    /// A hash of what has continued the section, once its own bytes have ended.
    continued: Option<Hash>,
}

impl<'a> Context<'a> {
    pub fn of(text: &'a str, blocks: &[Block<'_>]) -> Self {
        let mut context = Self { text, headings: Vec::new(), parts: Vec::new(), continuations: Vec::new() };
        context.read(blocks, None, &mut Vec::new());
        context
    }

    fn read(&mut self, blocks: &[Block<'_>], enclosure: Option<Hash>, open: &mut Vec<OpenSection>) {
        for block in blocks.iter().filter(|block| !matches!(block.kind, BlockKind::Unseen(_))) {
            if let Some(section) = block.section() {
                self.add_heading(block, section, enclosure, open);
            }
            if !block.blocks.iter().any(has_heading) {
                self.continue_with(&self.text[block.span.clone()], open);
                let continued = open.iter().filter(|section| section.continued.is_some());
                self.continuations.extend(continued.map(|section| (section.start, block.span.clone())));
                continue;
            }
            let (opening, first) = (self.opening(block), self.headings.len());
            let inside = Some(chain(enclosure.unwrap_or_default(), &opening));
            if is_set_apart(&block.kind) {
                self.read(&block.blocks, inside, &mut Vec::new());
                if interrupt(open, self.headings[first..].iter().map(|heading| heading.level).min().unwrap_or(u8::MAX)) {
                    self.continue_with(&opening, open);
                }
            } else {
                self.read(&block.blocks, inside, open);
            }
        }
    }

    fn add_heading(&mut self, block: &Block<'_>, section: &SectionStart, enclosure: Option<Hash>, open: &mut Vec<OpenSection>) {
        let SectionStart { level, name, aliases, anchor, open_tags, .. } = section.clone();
        let start = section_start(self.text, block).max(self.headings.last().map_or(0, |last| last.start));
        self.parts.extend(enclosure.into_iter().chain(open_tags).map(|hash| (start, hash)));
        if name.contains(is_legible) {
            open.retain(|above| above.level < level);
            open.push(OpenSection { level, start, continued: None });
        } else {
            interrupt(open, level);
        }
        self.headings.push(ScannedHeading { level, text: name, aliases, anchor, start, end: block.span.end });
    }

    fn continue_with(&mut self, source: &str, open: &mut [OpenSection]) {
        for section in open {
            section.continued = section.continued.map(|before| chain(before, source.trim()));
            self.parts.extend(section.continued.map(|hash| (section.start, hash)));
        }
    }

    /// Returns the tag or the marker that opens a block, and its summary.
    fn opening(&self, block: &Block<'_>) -> String {
        let before = self.text.get(block.span.start..block.blocks[0].span.start).unwrap_or_default();
        let summaries = block.blocks.iter().filter(|inner| inner.kind == BlockKind::Summary).map(|inner| &self.text[inner.span.clone()]);
        [block.kind.tag_name(), before.trim()].into_iter().chain(summaries).collect()
    }
}

/// Notes that a heading of this level has ended the bytes of open sections. Returns whether that is new for any of them.
fn interrupt(open: &mut [OpenSection], level: u8) -> bool {
    let mut is_new = false;
    for section in open.iter_mut().filter(|section| section.level >= level && section.continued.is_none()) {
        (section.continued, is_new) = (Some(Hash::default()), true);
    }
    is_new
}

fn chain(before: Hash, source: &str) -> Hash {
    Sha256::new_with_prefix(before).chain_update(source).finalize().into()
}

fn has_heading(block: &Block<'_>) -> bool {
    block.section().is_some() || block.blocks.iter().any(has_heading)
}

/// A reader does not see where a `<div>` or a `<p>` ends.
fn is_set_apart(kind: &BlockKind) -> bool {
    !matches!(kind.tag_name(), "div" | "p")
}

/// A section starts with its heading's line, before the markers of quotations and lists. Other HTML on that line stays in the section above.
fn section_start(text: &str, heading: &Block<'_>) -> usize {
    let before = &text[..heading.span.start];
    if matches!(heading.kind, BlockKind::Heading(_)) {
        return before.rfind('\n').map_or(0, |newline| newline + 1);
    }
    let unmarked = before.trim_end_matches(|sign: char| sign.is_ascii_digit() || " \t>-+*.)".contains(sign));
    if unmarked.is_empty() || unmarked.ends_with('\n') { unmarked.len() } else { before.len() }
}
