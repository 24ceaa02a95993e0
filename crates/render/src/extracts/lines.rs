//! What a design says, as plain lines for search. Comments, prompts and tables of contents say nothing, and are left out.

use std::collections::HashSet;

use pulldown_cmark::{Event, Tag, TagEnd};

use crate::parse::markdown::{Events, plain_text};
use crate::parse::raw::{self, Piece};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LineKind {
    Heading,
    /// A paragraph or a list's item.
    #[default]
    Prose,
    /// A table's row, a picture's description, or a line of code or front matter.
    Detail,
    /// Where a link leads.
    Address,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub kind: LineKind,
    /// Never empty, and with single spaces.
    pub text: String,
}

/// Returns the lines of a text, in order.
pub fn plain_lines(markdown: &str) -> Vec<Line> {
    let (events, mut reader) = (Events::new(markdown), Reader::default());
    reader.add_lines(LineKind::Detail, &markdown[..events.front_matter.end]);
    for (event, _) in events {
        reader.read(&event);
    }
    // A table of contents without links is a list of headings.
    let headings = reader.lines.iter().filter(|(line, _)| line.kind == LineKind::Heading).map(|(line, _)| line.text.as_str());
    let entries: HashSet<String> = headings.flat_map(|heading| [heading, without_number(heading)]).map(str::to_owned).collect();
    let is_entry = |line: &Line| line.kind == LineKind::Prose && entries.contains(&line.text);
    reader.lines.into_iter().filter(|(line, is_item)| !(*is_item && is_entry(line))).map(|(line, _)| line).collect()
}

/// Returns a heading without its section number, such as `2.1`.
fn without_number(heading: &str) -> &str {
    heading.trim_start_matches(|sign: char| sign.is_ascii_digit() || sign == '.').strip_prefix(' ').unwrap_or(heading)
}

#[derive(Default)]
struct Reader {
    /// Each with whether it is in a list.
    lines: Vec<(Line, bool)>,
    kind: LineKind,
    open_items: usize,
    block: Block,
}

/// The block that is being read.
#[derive(Default)]
struct Block {
    text: String,
    html: String,
    addresses: Vec<String>,
    /// Whether it has a link to a place in the same text.
    has_jump: bool,
    is_in_jump: bool,
    /// Whether it has letters outside such links.
    has_own_words: bool,
    /// Set where it differs from that of the blocks around it.
    kind: Option<LineKind>,
}

impl Reader {
    fn read(&mut self, event: &Event<'_>) {
        match event {
            Event::Start(Tag::Link { dest_url, .. }) if dest_url.starts_with('#') => {
                (self.block.has_jump, self.block.is_in_jump) = (true, true);
            }
            Event::Start(Tag::Link { dest_url, .. }) if dest_url.starts_with("http") => self.block.addresses.push(dest_url.to_string()),
            Event::Start(Tag::Image { .. }) if self.block.text.is_empty() && self.kind == LineKind::Prose => {
                self.block.kind = Some(LineKind::Detail);
            }
            Event::End(TagEnd::Link) => self.block.is_in_jump = false,
            Event::End(TagEnd::TableCell) => self.block.text.push_str(" · "),
            Event::Start(tag) if is_block(tag.to_end()) => self.cross(tag.to_end(), true),
            Event::End(tag) if is_block(*tag) => self.cross(*tag, false),
            Event::Html(html) => self.block.html.push_str(html),
            Event::InlineHtml(html) if html.starts_with("<br") => self.block.text.push(' '),
            event => {
                let words = plain_text(event).unwrap_or_default();
                self.block.has_own_words |= !self.block.is_in_jump && words.contains(char::is_alphabetic);
                self.block.text.push_str(words);
            }
        }
    }

    /// Passes the start or the end of a block.
    fn cross(&mut self, tag: TagEnd, is_start: bool) {
        let Block { text, html, addresses, has_jump, has_own_words, kind, .. } = std::mem::take(&mut self.block);
        if !has_jump || has_own_words || self.kind == LineKind::Heading {
            self.add_lines(kind.unwrap_or(self.kind), text.trim_matches([' ', '·']));
        }
        for (words, _) in raw::pieces(&html).into_iter().filter(|(_, piece)| *piece == Piece::Text) {
            self.add_lines(LineKind::Detail, &html[words]);
        }
        for address in addresses.iter().filter(|address| !text.contains(*address)) {
            self.add_lines(LineKind::Address, address);
        }
        match (tag, is_start) {
            (TagEnd::Heading(_), true) => self.kind = LineKind::Heading,
            (TagEnd::CodeBlock | TagEnd::Table, true) => self.kind = LineKind::Detail,
            (TagEnd::Heading(_) | TagEnd::CodeBlock | TagEnd::Table, false) => self.kind = LineKind::Prose,
            (TagEnd::Item, true) => self.open_items += 1,
            (TagEnd::Item, false) => self.open_items -= 1,
            _ => {}
        }
    }

    fn add_lines(&mut self, kind: LineKind, text: &str) {
        for line in text.lines().filter(|line| line.contains(char::is_alphanumeric)) {
            let text = line.split_whitespace().collect::<Vec<_>>().join(" ");
            self.lines.push((Line { kind, text }, self.open_items > 0));
        }
    }
}

fn is_block(tag: TagEnd) -> bool {
    !matches!(tag, TagEnd::Emphasis | TagEnd::Strong | TagEnd::Strikethrough | TagEnd::Link | TagEnd::Image | TagEnd::TableCell)
}
