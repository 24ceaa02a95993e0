//! `{#context}` at the end of a heading, as Google Docs, Pandoc and others write its anchor.
//!
//! The parser's own extension is off: it would take any braces there, those of `GET /users/{id}` too.

use std::ops::Range;

/// The anchor that the heading at `span` names, and the byte at which its words end.
pub fn of(text: &str, span: &Range<usize>) -> Option<(String, usize)> {
    let heading = text[span.clone()].trim_end();
    // The line under a heading is not part of it.
    let line = heading.rsplit_once('\n').map_or(heading, |(words, _)| words.trim_end());
    let (words, id) = line.strip_suffix('}')?.rsplit_once(" {#")?;
    let plain = !id.is_empty() && !id.contains(|letter: char| letter.is_whitespace() || matches!(letter, '{' | '}' | '`'));
    plain.then(|| (id.replace('\\', ""), span.start + words.trim_end().len()))
}
