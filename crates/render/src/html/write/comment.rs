//! Folds a long HTML comment to one row, because a template's instructions would otherwise bury the text under review.

use std::fmt::Write as _;

use super::{Purpose, Writer};
use crate::html::escape;
use crate::parse::prompt;
use crate::tree::{Block, BlockKind, Inline, Run, TextSpan};

/// A comment of up to this many lines is shown whole.
const MAX_OPEN_LINES: usize = 3;
/// The row shows this much of the comment, which fits on one line with its length.
const FIRST_CHARS: usize = 56;

impl Writer<'_, '_> {
    pub(super) fn is_folded_comment(&self, block: &Block<'_>) -> bool {
        self.purpose != Purpose::Reading
            && block.kind == BlockKind::Raw { comment: true }
            && prompt_words(block).is_none()
            && text(block).trim_end().lines().nth(MAX_OPEN_LINES).is_some()
    }

    pub(super) fn open_folded_comment(&mut self, block: &Block<'_>) {
        let text = text(block);
        self.tag("details", if self.expanded { " class=\"raw comment\" open=\"\"" } else { " class=\"raw comment\"" }, block);
        self.out.push_str("<summary><span class=\"first-words\">");
        escape::content(&mut self.out, &first_words(&text));
        let _ = write!(self.out, "</span> <span>{} lines</span></summary>", text.trim_end().lines().count());
    }
}

/// Returns the words of a template's prompt, which is shown without its marks.
pub(super) fn prompt_words<'b>(block: &'b Block<'_>) -> Option<TextSpan<'b>> {
    let (BlockKind::Raw { comment: true }, [Run { content: Inline::Text(text), .. }]) = (&block.kind, block.runs.as_slice()) else {
        return None;
    };
    let words = prompt::words(&text.displayed).filter(|words| text.exact && !words.is_empty())?;
    let span = text.span.start + words.start..text.span.start + words.end;
    Some(TextSpan { displayed: text.displayed[words].into(), span, exact: true })
}

fn text(block: &Block<'_>) -> String {
    block.runs.iter().filter_map(|run| if let Inline::Text(text) = &run.content { Some(&*text.displayed) } else { None }).collect()
}

fn first_words(text: &str) -> String {
    let start: String = text.split_whitespace().flat_map(|word| word.chars().chain([' '])).take(FIRST_CHARS).collect();
    // Scripts without spaces are cut anywhere.
    let end = start.rfind(' ').filter(|&space| space > "<!--".len()).unwrap_or(start.len());
    if start.ends_with("--> ") { start[..end].to_owned() } else { format!("{}…", &start[..end]) }
}
