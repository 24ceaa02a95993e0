//! What Mermaid removes before it parses: the front matter, directives and lines of comment.

use std::ops::Range;

use crate::{Statement, span_of};

/// Returns the source with spaces in their places, which keeps every offset, and what stood there.
pub fn blank_out(source: &str) -> (String, Vec<Statement>) {
    let (mut body, mut removed) = (source.to_owned(), Vec::new());
    for find in [front_matter, directives, comments] {
        for span in find(&body) {
            removed.push(Statement { text: body[span.clone()].trim().into(), start: span.start });
            body.replace_range(span.clone(), &" ".repeat(span.len()));
        }
    }
    (body, removed)
}

fn front_matter(text: &str) -> Vec<Range<usize>> {
    let mut lines = text.trim_start().lines().map(str::trim);
    let last = lines.next().filter(|first| *first == "---").and_then(|_| lines.find(|line| *line == "---"));
    Vec::from_iter(last.map(|line| 0..span_of(text, line).end))
}

fn directives(text: &str) -> Vec<Range<usize>> {
    let (mut found, mut at) = (Vec::new(), 0);
    while let Some(start) = text[at..].find("%%{").map(|start| at + start) {
        at = text[start..].find("}%%").map_or(text.len(), |end| start + end + "}%%".len());
        found.push(start..at);
    }
    found
}

/// Mermaid reads a bare `%%` as a box.
fn comments(text: &str) -> Vec<Range<usize>> {
    text.lines().map(str::trim_start).filter(|line| line.starts_with("%%") && *line != "%%").map(|line| span_of(text, line)).collect()
}
