//! Finds the first sentence of the section that a text calls its decision or its summary. Metadata, notes and a template's instructions are passed over.

use pulldown_cmark::{Event, TagEnd};

use crate::parse::markdown::{Events, plain_text};
use crate::split_sentences;

mod boilerplate;

/// A sentence that introduces a list is completed by this many items.
const MAX_ITEMS: usize = 4;

/// Only so many of the tags around some words are looked at, so that deep nesting stays cheap.
const MAX_DEPTH: usize = 8;

/// Returns the sentence as plain text on one line. A decision wins over a summary, and a text without either section has no such sentence.
pub fn first_sentence(markdown: &str) -> Option<String> {
    let blocks = read(markdown);
    let first_in =
        |section| (0..blocks.len()).filter(|place| blocks[*place].section == section).find_map(|place| sentence_of(&blocks[place..]));
    first_in(Section::Decision).or_else(|| first_in(Section::Summary))
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Section {
    Decision,
    Summary,
    #[default]
    Other,
}

/// A paragraph or a list's item.
#[derive(Default)]
struct Block {
    text: String,
    section: Section,
    is_item: bool,
    is_task: bool,
    /// Whether it has letters outside links and italics.
    has_own_words: bool,
}

fn read(markdown: &str) -> Vec<Block> {
    let (mut blocks, mut block, mut open) = (Vec::new(), Block::default(), Vec::<TagEnd>::new());
    let mut section = Section::Other;
    for (event, _) in Events::new(markdown) {
        let crossed = match &event {
            Event::Start(tag) => {
                open.push(tag.to_end());
                Some(tag.to_end())
            }
            Event::End(_) => open.pop(),
            _ => None,
        };
        if crossed.is_none_or(is_inline) {
            block.add(&event, &open);
            continue;
        }
        let done = std::mem::take(&mut block);
        if let Event::End(TagEnd::Heading(_)) = event {
            section = boilerplate::section(&done.text);
        } else if done.has_own_words && !done.is_task && section != Section::Other {
            blocks.push(Block { section, ..done });
        }
    }
    blocks
}

impl Block {
    fn add(&mut self, event: &Event<'_>, open: &[TagEnd]) {
        let is_in = |wanted: fn(&TagEnd) -> bool| open.iter().rev().take(MAX_DEPTH).any(wanted);
        let words = match event {
            Event::TaskListMarker(_) => {
                self.is_task = true;
                ""
            }
            Event::SoftBreak | Event::HardBreak => "\n",
            Event::InlineHtml(html) if html.starts_with("<br") => "\n",
            event => plain_text(event).unwrap_or_default(),
        };
        if !is_in(|tag| is_aside(*tag)) {
            self.text.push_str(words);
            self.is_item = is_in(|tag| *tag == TagEnd::Item);
            self.has_own_words |= words.contains(char::is_alphabetic) && !is_in(|tag| matches!(tag, TagEnd::Link | TagEnd::Emphasis));
        }
    }
}

fn is_inline(tag: TagEnd) -> bool {
    matches!(tag, TagEnd::Emphasis | TagEnd::Strong | TagEnd::Strikethrough | TagEnd::Link | TagEnd::Image)
}

fn is_aside(tag: TagEnd) -> bool {
    use TagEnd::{BlockQuote, CodeBlock, FootnoteDefinition, Image, Strikethrough, Table};
    matches!(tag, BlockQuote(_) | CodeBlock | FootnoteDefinition | Image | Strikethrough | Table)
}

/// Returns the first sentence of the first block, if that is prose.
fn sentence_of(blocks: &[Block]) -> Option<String> {
    let (block, later) = blocks.split_first()?;
    let prose = one_line(boilerplate::without_fields(&block.text)?);
    let sentence = cut_sentence(&prose);
    if !boilerplate::is_prose(sentence) {
        return None;
    }
    let Some(introduction) = sentence.strip_suffix(':') else { return Some(sentence.to_owned()) };
    let items = later.iter().take(MAX_ITEMS).take_while(|block| block.is_item);
    let items: Vec<String> = items.map(|item| cut_sentence(&one_line(&item.text)).trim_end_matches(['.', ',', ';', ':']).into()).collect();
    let end = if later.get(items.len()).is_some_and(|next| next.is_item) { '…' } else { '.' };
    Some(if items.is_empty() { format!("{introduction}…") } else { format!("{introduction}: {}{end}", items.join("; ")) })
}

fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn cut_sentence(line: &str) -> &str {
    split_sentences(line).next().map_or(line, |first| &line[first])
}
