//! A template's prompts, which are HTML comments that the editor removes at the first key (`app/editor/src/markdown/elements/comments.ts`).

use std::ops::Range;

use pulldown_cmark::{Event, Tag};

use crate::parse::markdown::Events;
use crate::parse::raw::{self, Piece};

const MARK: &str = "Prompt:";
const CLOSE: &str = "-->";

/// Returns the bytes of the words, which may be none, if a comment is a prompt.
pub fn words(comment: &str) -> Option<Range<usize>> {
    let unclosed = comment.trim_end().strip_suffix(CLOSE)?;
    let rest = unclosed.trim_start().strip_prefix("<!--")?.trim_start().strip_prefix(MARK)?.trim_start();
    let start = unclosed.len() - rest.len();
    Some(start..start + rest.trim_end().len())
}

/// Returns a text without the prompts that nobody has answered, which are no part of what it says.
pub fn without_prompts(markdown: &str) -> String {
    let (mut kept, mut end) = (String::with_capacity(markdown.len()), 0);
    // Most texts have no prompt, and need no parsing.
    if markdown.contains(MARK) {
        for prompt in find(markdown) {
            kept.push_str(&markdown[end..prompt.start]);
            end = prompt.end;
        }
    }
    kept + &markdown[end..]
}

/// Returns the bytes of each prompt. A comment in code or inside a paragraph is none.
fn find(markdown: &str) -> impl Iterator<Item = Range<usize>> {
    let blocks = Events::new(markdown).filter(|(event, _)| matches!(event, Event::Start(Tag::HtmlBlock)));
    blocks.flat_map(move |(_, block)| {
        let comments = raw::pieces(&markdown[block.clone()]).into_iter().filter(|(_, piece)| *piece == Piece::Comment);
        let places = comments.map(move |(part, _)| block.start + part.start..block.start + part.end);
        places.filter(move |place| words(&markdown[place.clone()]).is_some())
    })
}
