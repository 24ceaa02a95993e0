//! Source that renders to nothing, such as an unused link definition, or that is [`obscured`]. A text under review gets a block that
//! shows it, and so does a diff where it changed.

use std::borrow::Cow;
use std::collections::HashSet;
use std::ops::Range;
use std::sync::Arc;

use model::picture::PictureName;
use pulldown_cmark::{CodeBlockKind, Event, Tag, TagEnd};
use sha2::{Digest, Sha256};

use crate::changes::diff;
use crate::links::allowed;
use crate::links::targets::Targets;
use crate::parse::markdown::Events;
use crate::parse::{embedded, front_matter};
use crate::tree;
use crate::tree::{Block, BlockAnchor, BlockKind, Inline, Run, TextSpan, Tree};

mod colours;
pub mod maths;
mod mermaid;
mod obscured;
mod toml;

pub use self::mermaid::may_hide_label;

pub const ONLY_IN_SOURCE: &str = "Only in the source";

/// Of a longer piece only this much is shown. It is data, such as an embedded picture that nothing uses.
const MAX_WORD_BYTES: usize = 500;

/// A place in the source, and what a reviewer is shown of it.
struct Piece<'a> {
    span: Range<usize>,
    label: &'static str,
    text: Cow<'a, str>,
}

/// A parsed text whose pieces are not among its blocks yet.
pub struct Parsed<'a> {
    tree: Tree<'a>,
    scan: Scan<'a>,
}

/// Parses a text, and shows each of the parser's events to `observe`.
pub fn parse<'a>(source: &'a str, targets: &'a Targets, mut observe: impl FnMut(&Events<'a>, &Event<'a>, &Range<usize>)) -> Parsed<'a> {
    let front_matter = front_matter::scan(source);
    let mut scan = Scan { source, targets, pieces: Vec::new(), used: HashSet::new(), covered: front_matter.end, last_cell: 0, pictures: 0 };
    if let Some(first) = front_matter.entries.first() {
        scan.add_source("---\n".len()..first.key.start);
    }
    let mut tree = tree::build_observed(source, targets, |events, event, span| {
        observe(events, event, span);
        scan.observe(events, event, span.clone());
    });
    scan.add_definitions(scan.covered..source.len());
    scan.pieces.extend(tree.unused.drain(..).map(|(span, text)| Piece { span, label: ONLY_IN_SOURCE, text: text.into() }));
    scan.pieces.extend(obscured::drawings(&tree.blocks, targets));
    let shown = scan.pieces.iter().filter(|piece| !scan.used.contains(&piece.span.start));
    let characters = obscured::characters(source, &tree.blocks, shown.map(|piece| (&piece.span, &*piece.text)));
    scan.pieces.extend(characters);
    Parsed { tree, scan }
}

/// Returns the tree with all pieces, each after the block that it is in. A tag comes once, because every cell of a table may repeat it.
pub fn with_all(Parsed { mut tree, scan }: Parsed<'_>) -> Tree<'_> {
    let (texts, mut seen) = (scan.texts(), HashSet::new());
    scan.insert((0..texts.len()).filter(|&index| !texts[index].starts_with('<') || seen.insert(texts[index])), &mut tree.blocks);
    tree
}

/// Returns the top-level blocks of two texts, with the pieces that differ.
pub fn with_changed<'a>(mut old: Parsed<'a>, mut new: Parsed<'a>) -> (Vec<Block<'a>>, Vec<Block<'a>>) {
    let spans = toml::respaced(old.scan.source, new.scan.source).into_iter().flatten();
    for (scan, span) in [&mut old.scan, &mut new.scan].into_iter().zip(spans) {
        let source = scan.source;
        scan.pieces.push(Piece { text: source[span.clone()].into(), span, label: "Front matter with its white space" });
    }
    let hunks = diff::lists(&old.scan.texts(), &new.scan.texts());
    old.scan.insert(hunks.iter().flat_map(|hunk| hunk.old.clone()), &mut old.tree.blocks);
    new.scan.insert(hunks.iter().flat_map(|hunk| hunk.new.clone()), &mut new.tree.blocks);
    (old.tree.blocks, new.tree.blocks)
}

/// The pieces of one text. All link definitions are among them, so that one does not seem new when its last use is removed.
struct Scan<'a> {
    source: &'a str,
    targets: &'a Targets,
    pieces: Vec<Piece<'a>>,
    /// The start of each definition that a rendered link shows.
    used: HashSet<usize>,
    /// The end of the source that the parser has accounted for.
    covered: usize,
    /// The end of the last table cell.
    last_cell: usize,
    /// How many pictures are open. A link in a picture's description is only text.
    pictures: usize,
}

impl<'a> Scan<'a> {
    fn observe(&mut self, events: &Events<'a>, event: &Event<'a>, span: Range<usize>) {
        self.cover(event, &span);
        match event {
            Event::Start(Tag::Heading { id: Some(id), .. }) => self.add(format!("{{#{id}}}"), span),
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => self.add_info(info, span),
            Event::End(TagEnd::TableCell) => self.last_cell = span.end,
            // The parser drops the cells beyond the header's.
            Event::End(TagEnd::TableRow) if self.last_cell < span.end => self.add_source(self.last_cell..span.end),
            Event::Start(Tag::Link { dest_url, title, id, .. }) => {
                let has_text = !self.source[span.clone()].trim_start_matches('[').trim_start().starts_with(']');
                self.add_target(has_text && allowed::href(dest_url).is_some(), [dest_url, title], events.definition(id), span);
            }
            Event::Start(Tag::Image { dest_url, title, id, .. }) => {
                let shown = is_picture_shown(dest_url, title) || self.targets.picture(dest_url).is_some();
                self.add_target(shown, [dest_url, title], events.definition(id), span);
                self.pictures += 1;
            }
            Event::End(TagEnd::Image) => self.pictures -= 1,
            _ => {}
        }
    }

    /// Adds the address and title of a link or picture, unless they are shown or stand in a definition.
    fn add_target(&mut self, shown: bool, target: [&str; 2], definition: Option<Range<usize>>, span: Range<usize>) {
        match (shown && self.pictures == 0, definition) {
            (true, Some(definition)) => drop(self.used.insert(definition.start)),
            (false, None) => self.add(target.join(" "), span),
            _ => {}
        }
    }

    /// Looks for definitions in the source before an event. The parser reports none, so they are in the gaps between its events.
    fn cover(&mut self, event: &Event<'_>, span: &Range<usize>) {
        let (gap_end, covered) = match event {
            Event::Start(Tag::BlockQuote(_) | Tag::List(_) | Tag::Item | Tag::FootnoteDefinition(_)) => (span.start, span.start),
            Event::End(_) => return,
            _ => (span.start, span.end),
        };
        if self.covered < gap_end {
            self.add_definitions(self.covered..gap_end);
        }
        self.covered = self.covered.max(covered);
    }

    /// Besides definitions, which can span lines, a gap holds only the markers of lists, tasks, quotations, alerts and footnotes.
    fn add_definitions(&mut self, gap: Range<usize>) {
        let (mut at, mut definition) = (gap.start, None::<Range<usize>>);
        for line in self.source[gap].split_inclusive('\n') {
            let end = at + line.trim_end().len();
            let rest = line.trim_start_matches(|sign: char| sign.is_whitespace() || sign.is_ascii_digit() || ">-+*.)".contains(sign));
            let rest = rest.strip_prefix("[^").and_then(|note| note.split_once("]:")).map_or(rest, |(_, rest)| rest.trim_start());
            at += line.len();
            let is_alert = rest.starts_with("[!") && rest.trim_end().ends_with(']') && !rest.contains(':');
            let is_task = matches!(rest.trim_end(), "[ ]" | "[x]" | "[X]");
            if rest.starts_with('[') && !is_alert && !is_task {
                self.add_source(definition.replace(at - rest.len()..end).unwrap_or_default());
            } else if let Some(definition) =
                definition.as_mut().filter(|_| line.contains(|sign: char| !sign.is_whitespace() && sign != '>'))
            {
                definition.end = end;
            }
        }
        self.add_source(definition.unwrap_or_default());
    }

    /// Adds what follows the language on a code block's first line.
    fn add_info(&mut self, info: &str, span: Range<usize>) {
        if let Some(at) = info.find([' ', ',', '\t', '{']) {
            self.add(info[at..].to_owned(), span);
        }
    }

    fn add(&mut self, text: String, span: Range<usize>) {
        if !text.trim().is_empty() {
            self.pieces.push(Piece { span, label: ONLY_IN_SOURCE, text: text.trim().to_owned().into() });
        }
    }

    fn add_source(&mut self, span: Range<usize>) {
        let is_filler = |sign: char| sign.is_whitespace() || sign == '|';
        let rest = self.source[span.clone()].trim_start_matches(is_filler);
        let (start, text) = (span.end - rest.len(), rest.trim_end_matches(is_filler));
        if !text.is_empty() {
            self.pieces.push(Piece { span: start..start + text.len(), label: ONLY_IN_SOURCE, text: text.into() });
        }
    }

    fn texts(&self) -> Vec<&str> {
        self.pieces.iter().map(|piece| &*piece.text).collect()
    }

    fn insert(&self, changed: impl Iterator<Item = usize>, blocks: &mut Vec<Block<'a>>) {
        let known = blocks.len();
        let pieces = changed.map(|index| &self.pieces[index]).filter(|piece| !self.used.contains(&piece.span.start));
        blocks.extend(pieces.map(|Piece { span, label, text }| {
            let displayed = shorten(text.clone());
            let text = TextSpan { exact: displayed == self.source[span.clone()], displayed, span: span.clone() };
            let runs = vec![Run { content: Inline::Text(text), marks: Arc::default() }];
            Block { kind: BlockKind::Unseen(label), anchor: BlockAnchor::None, span: span.clone(), blocks: Vec::new(), runs }
        }));
        if blocks.len() > known {
            blocks.sort_by_key(|block| block.span.start);
        }
    }
}

/// Returns whether the rendered text has a picture's address and title.
fn is_picture_shown(address: &str, title: &str) -> bool {
    let is_remote = || allowed::href(address).is_some_and(|href| allowed::is_remote(&href));
    if address.starts_with("data:") {
        embedded::size(address).is_some()
    } else {
        title.is_empty() || PictureName::from_url(address).is_some() || is_remote()
    }
}

/// Replaces the end of each overlong word by its hash, so that different pieces stay different.
fn shorten(text: Cow<'_, str>) -> Cow<'_, str> {
    if text.split(' ').all(|word| word.len() <= MAX_WORD_BYTES) {
        return text;
    }
    let short = |word: &str| match word.len() {
        ..=MAX_WORD_BYTES => word.to_owned(),
        length => {
            let hash = data_encoding::HEXLOWER.encode(&Sha256::digest(word)[..16]);
            format!("{}… ({length} bytes, hash {hash})", &word[..word.floor_char_boundary(MAX_WORD_BYTES / 5)])
        }
    };
    text.split(' ').map(short).collect::<Vec<_>>().join(" ").into()
}
