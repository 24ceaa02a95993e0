//! The Markdown parser's setup: one set of options, byte ranges relative to the whole text, front matter skipped.

use std::ops::Range;

use model::section::is_legible;
use pulldown_cmark::{DefaultBrokenLinkCallback, Event, OffsetIter, Options, Parser, Tag, TagEnd};

use crate::parse::front_matter::FrontMatter;
use crate::parse::{front_matter, heading_id};

/// The parser's events with their byte ranges.
pub struct Events<'a> {
    pub front_matter: FrontMatter,
    text: &'a str,
    inner: OffsetIter<'a, DefaultBrokenLinkCallback>,
    /// Where the current heading's text ends, if an explicit anchor follows it.
    words_end: Option<usize>,
}

impl<'a> Events<'a> {
    pub fn new(text: &'a str) -> Self {
        let front_matter = front_matter::scan(text);
        let inner = Parser::new_ext(&text[front_matter.end..], options()).into_offset_iter();
        Self { front_matter, text, inner, words_end: None }
    }

    /// Returns the range of the definition `[label]: …`.
    pub fn definition(&self, label: &str) -> Option<Range<usize>> {
        let definition = self.inner.reference_definitions().get(label)?;
        Some(shift(definition.span.clone(), self.front_matter.end))
    }

    /// Returns each link definition's label, its address and title, and its range.
    pub fn definitions(&self) -> impl Iterator<Item = (&str, [&str; 2], Range<usize>)> {
        self.inner.reference_definitions().iter().map(|(label, link)| {
            (label, [&*link.dest, link.title.as_deref().unwrap_or_default()], shift(link.span.clone(), self.front_matter.end))
        })
    }
}

impl<'a> Iterator for Events<'a> {
    type Item = (Event<'a>, Range<usize>);

    fn next(&mut self) -> Option<Self::Item> {
        let (offset, end) = (self.front_matter.end, self.words_end);
        let mut events = self.inner.by_ref().map(|(event, range)| (event, shift(range, offset)));
        let (event, range) = events.find(|(_, range)| end.is_none_or(|end| range.start < end))?;
        match (event, end) {
            (Event::Start(Tag::Heading { level, classes, attrs, .. }), _) => {
                let (id, end) = heading_id::parse(self.text, &range).unzip();
                self.words_end = end;
                Some((Event::Start(Tag::Heading { level, id: id.map(Into::into), classes, attrs }), range))
            }
            (event @ Event::End(TagEnd::Heading(_)), _) => {
                self.words_end = None;
                Some((event, range))
            }
            (Event::Text(_), Some(end)) if range.end > end => Some((Event::Text(self.text[range.start..end].into()), range.start..end)),
            (Event::InlineMath(tex), _) if !is_maths(&tex, &self.text[range.end..]) => {
                Some((Event::Text(format!("${tex}$").into()), range))
            }
            (Event::DisplayMath(tex), _) if tex.is_empty() => Some((Event::Text("$$$$".into()), range)),
            (event, _) => Some((event, range)),
        }
    }
}

/// Decides from what follows whether text between two dollar signs is a formula: `$5/$10` is money, `$HOME/$USER` and `$A$B` are shell
/// variables.
fn is_maths(tex: &str, following: &str) -> bool {
    let variable = |text: &str| text.starts_with(|first: char| first.is_ascii_uppercase() || first == '{');
    let joined =
        tex.ends_with(['/', ':', '.', '-', '_', ',', '=', '@', ';']) && following.starts_with(|next: char| next.is_ascii_alphabetic());
    !(following.starts_with(|next: char| next.is_ascii_digit()) || joined || variable(tex) && variable(following))
}

/// GitHub Flavored Markdown. Smart punctuation is off because the rendered text must match the source.
fn options() -> Options {
    Options::ENABLE_TABLES
        | Options::ENABLE_FOOTNOTES
        | Options::ENABLE_STRIKETHROUGH
        | Options::ENABLE_TASKLISTS
        | Options::ENABLE_MATH
        | Options::ENABLE_GFM
}

fn shift(range: Range<usize>, by: usize) -> Range<usize> {
    range.start + by..range.end + by
}

/// The limit is needed because a heading's name is repeated in the path of every section below it.
const MAX_NAME_CHARS: usize = 200;

/// Returns the name by which sections, anchors and the outline all identify a heading.
pub fn heading_name(heading: &str) -> String {
    let (heading, cut) = (heading.trim(), |text: &str| text.chars().take(MAX_NAME_CHARS).collect::<String>());
    let name = cut(heading);
    // Invisible padding must not push the words out of the name.
    if name.len() < heading.len() && name.matches(is_legible).count() < MAX_NAME_CHARS / 2 {
        return cut(&heading.split(|sign| !is_legible(sign)).filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" "));
    }
    name
}

/// Returns the visible text of an event, for building a heading's text.
pub fn plain_text<'e>(event: &'e Event<'_>) -> Option<&'e str> {
    match event {
        Event::Text(text) | Event::Code(text) | Event::InlineMath(text) | Event::DisplayMath(text) => Some(text),
        Event::SoftBreak | Event::HardBreak => Some(" "),
        _ => None,
    }
}
