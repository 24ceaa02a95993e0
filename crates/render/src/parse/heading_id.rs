//! Explicit heading anchors such as `{#context}`, as written by Google Docs, Pandoc and others.
//!
//! The parser's own extension is off because it would consume any trailing braces, including those of `GET /users/{id}`.

use std::ops::Range;

/// Returns the explicit anchor of the heading at `span`, and the offset where the heading's text ends.
pub fn parse(text: &str, span: &Range<usize>) -> Option<(String, usize)> {
    let heading = text[span.clone()].trim_end();
    // Skip the underline of a setext heading.
    let line = heading.rsplit_once('\n').map_or(heading, |(words, _)| words.trim_end());
    let (words, id) = line.strip_suffix('}')?.rsplit_once(" {#")?;
    let plain = !id.is_empty() && !id.contains(|character: char| character.is_whitespace() || matches!(character, '{' | '}' | '`'));
    plain.then(|| (id.replace('\\', ""), span.start + words.trim_end().len()))
}
