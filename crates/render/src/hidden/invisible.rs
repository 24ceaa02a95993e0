//! Finds the hidden characters ([`model::invisible`]) of Markdown, and draws those of HTML.

use std::ops::Range;

use model::invisible;
use pulldown_cmark::{Event, Tag};

use self::joined::Joined;
use crate::parse::markdown::Events;
use crate::parse::raw;

mod draw;
mod joined;

pub use draw::{Lines, draw};

/// A run of hidden characters in a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvisibleRun {
    /// The byte range in the source.
    pub span: Range<usize>,
    /// From 1.
    pub line: usize,
    /// The characters themselves, even if the source has entities.
    pub characters: String,
}

/// Returns the hidden characters of a Markdown text, whether they are written as themselves or as entities.
pub fn invisible_runs(markdown: &str) -> Vec<InvisibleRun> {
    let entities = entities(markdown);
    if entities.is_empty() && !invisible::is_in(markdown) {
        return Vec::new();
    }
    let (mut joined, mut at) = (Joined::default(), 0);
    for (span, characters) in entities {
        joined.push(&markdown[at..span.start], at..span.start);
        at = span.end;
        joined.push(&characters, span);
    }
    joined.push(&markdown[at..], at..markdown.len());
    let (mut line, mut counted) = (1, 0);
    let place = |run: Range<usize>| {
        let parts: Vec<_> = joined.origins(run.clone()).collect();
        let span = parts.first()?.start..parts.last()?.end;
        line += markdown[counted..span.start].matches('\n').count();
        counted = span.start;
        Some(InvisibleRun { span, line, characters: joined.text[run].to_owned() })
    };
    invisible::find(&joined.text).into_iter().filter_map(place).collect()
}

/// Returns the entities that stand for invisible characters. In code and after a backslash an entity is plain text.
fn entities(markdown: &str) -> Vec<(Range<usize>, String)> {
    let (mut found, mut at) = (Vec::new(), 0);
    while let Some((span, characters)) = raw::find_entity(&markdown[at..]) {
        let span = at + span.start..at + span.end;
        let is_escaped = markdown[at..span.start].bytes().rev().take_while(|&byte| byte == b'\\').count() % 2 == 1;
        at = span.end;
        if invisible::is_in(&characters) && !is_escaped {
            found.push((span, characters));
        }
    }
    if !found.is_empty() {
        let is_code = |event: &Event<'_>| matches!(event, Event::Code(_) | Event::Start(Tag::CodeBlock(_)));
        let code: Vec<Range<usize>> = Events::new(markdown).filter(|(event, _)| is_code(event)).map(|(_, span)| span).collect();
        found.retain(|(span, _)| !is_covered(&code, span.start));
    }
    found
}

/// Returns whether an offset is in one of the ranges, which are in order and do not overlap.
pub fn is_covered(ranges: &[Range<usize>], at: usize) -> bool {
    ranges.get(ranges.partition_point(|range| range.end <= at)).is_some_and(|range| range.start <= at)
}
