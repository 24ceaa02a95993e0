//! Finds what kind of block each line of a text belongs to.

use std::collections::BTreeMap;

use pulldown_cmark::{CodeBlockKind, Event, Tag, TagEnd};

use super::{Kind, ListPlace, MAX_UNITS, PADDING};
use crate::merge::html_tables::{self, HtmlTable};
use crate::parse::markdown::Events;

/// What the lines from one offset to the next are.
pub struct Stretch {
    pub kind: Kind,
    pub opens_block: bool,
    pub list: Option<ListPlace>,
    pub table: Option<HtmlTable>,
}

impl Stretch {
    fn new(kind: Kind, opens_block: bool) -> Self {
        Self { kind, opens_block, list: None, table: None }
    }
}

/// Returns the kinds of a text's lines, by the offset of the line where each begins.
pub fn find(text: &str, front_matter_end: usize) -> Option<BTreeMap<usize, Stretch>> {
    let line_starts: Vec<usize> = text.match_indices('\n').map(|(at, _)| at + 1).chain([text.len()]).collect();
    let line_at = |offset: usize| line_starts.partition_point(|start| *start <= offset + PADDING.len()) - 1;
    let source = &text[PADDING.len()..];
    let mut stretches = BTreeMap::from([(PADDING.len(), Stretch::new(Kind::Line, true))]);
    stretches.insert(PADDING.len() + front_matter_end, Stretch::new(Kind::Line, true));
    let (mut depth, mut lists) = (0_usize, Vec::new());
    for (event, range) in Events::new(source) {
        let kind = match &event {
            Event::Start(tag) => kind_of(tag),
            Event::Rule => Some(Kind::Line),
            _ => None,
        };
        let place = place_in_list(&mut lists, &event, range.start);
        if let Some(kind) = kind {
            let stretch = stretches.entry(line_starts[line_at(range.start)]).or_insert(Stretch::new(kind, false));
            stretch.list = stretch.list.or(place);
            stretch.opens_block |= depth == 0;
            // An item's first paragraph belongs to the item.
            if stretch.kind != Kind::Item || kind != Kind::Sentence {
                stretch.kind = kind;
            }
            // What follows a block without an event of its own is a link's definition.
            let last = range.start + source[range].trim_end().len().saturating_sub(1);
            if let Some(next) = line_starts.get(line_at(last) + 1) {
                stretches.entry(*next).or_insert(Stretch::new(Kind::Line, depth == 0));
            }
        }
        match event {
            Event::Start(_) => depth += 1,
            Event::End(_) => depth -= 1,
            _ => {}
        }
        if stretches.len() > 2 * MAX_UNITS {
            return None;
        }
    }
    for table in html_tables::find(source, PADDING.len()) {
        add_table(&mut stretches, table);
    }
    Some(stretches)
}

/// Makes an HTML table one stretch, whatever blocks its cells hold.
fn add_table(stretches: &mut BTreeMap<usize, Stretch>, table: HtmlTable) {
    let (start, end) = (table.start_tag.start, table.end_tag.end);
    while let Some(inside) = stretches.range(start + 1..end).next().map(|(at, _)| *at) {
        stretches.remove(&inside);
    }
    stretches.entry(end).or_insert(Stretch::new(Kind::Line, false));
    stretches.entry(start).or_insert(Stretch::new(Kind::Line, false)).table = Some(table);
}

/// Returns the place of the numbered item that an event starts. `lists` holds the next place in each open list.
fn place_in_list(lists: &mut Vec<Option<ListPlace>>, event: &Event<'_>, at: usize) -> Option<ListPlace> {
    match event {
        Event::Start(Tag::List(start)) => lists.push(start.map(|start| ListPlace { id: at, start, position: 0 })),
        Event::End(TagEnd::List(_)) => lists.truncate(lists.len().saturating_sub(1)),
        Event::Start(Tag::Item) => {
            let next = lists.last_mut()?.as_mut()?;
            return Some(std::mem::replace(next, ListPlace { position: next.position + 1, ..*next }));
        }
        _ => {}
    }
    None
}

fn kind_of(tag: &Tag<'_>) -> Option<Kind> {
    match tag {
        Tag::Paragraph => Some(Kind::Sentence),
        Tag::Heading { level, .. } => Some(Kind::Heading(*level as u8)),
        Tag::Item | Tag::FootnoteDefinition(_) => Some(Kind::Item),
        Tag::CodeBlock(CodeBlockKind::Fenced(_)) => Some(Kind::Fence),
        Tag::Table(_) => Some(Kind::TableRow),
        Tag::CodeBlock(_) | Tag::HtmlBlock | Tag::List(_) | Tag::BlockQuote(_) => Some(Kind::Line),
        _ => None,
    }
}
