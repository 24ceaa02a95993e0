//! A text's headings, each with its lines. It reads line by line, since to a parser `Status: Draft` above a rule is a heading.

use super::lines::starts_other_table;
use crate::markup::without_marker;

/// A longer line is prose.
const MAX_LINE_BYTES: usize = 2_000;

#[derive(Default)]
pub struct Section<'a> {
    /// 0 for the lines before the first heading.
    pub level: usize,
    pub heading: &'a str,
    /// Trimmed, and without empty ones, comments, code, tables about other things and the entries of a table of contents.
    pub lines: Vec<&'a str>,
    /// How far each of those lines is indented, in bytes.
    pub indents: Vec<usize>,
}

/// The first section has no heading.
pub fn sections(text: &str) -> Vec<Section<'_>> {
    let (mut all, mut section, mut lines) = (Vec::new(), Section::default(), prose_lines(text).peekable());
    while let Some(line) = lines.next() {
        let underlined = || lines.next_if(|next| underlines(next, line)).map(|next| (if next.starts_with('=') { 1 } else { 2 }, line));
        if let Some((level, heading)) = marked_heading(line).or_else(underlined) {
            all.push(std::mem::replace(&mut section, Section { level, heading, ..Section::default() }));
        } else if lines.peek().is_some_and(|next| starts_other_table(line, next)) {
            while lines.next_if(|row| row.contains('|')).is_some() {}
        } else if !line.is_empty() && !is_contents_entry(line) {
            let start = line.as_ptr().addr() - text.as_ptr().addr();
            section.indents.push(start - text[..start].trim_end_matches([' ', '\t']).len());
            section.lines.push(line);
        }
    }
    all.push(section);
    all
}

fn marked_heading(line: &str) -> Option<(usize, &str)> {
    if let Some(tag) = line.strip_prefix("<h1") {
        return Some((1, tag.split_once('>')?.1.strip_suffix("</h1>")?));
    }
    let rest = line.trim_start_matches('#');
    let words = rest.split(" {#").next().filter(|_| rest.len() < line.len() && rest.starts_with([' ', '\t']))?;
    Some((line.len() - rest.len(), words.trim_end_matches('#').strip_suffix(' ').unwrap_or(words).trim()))
}

fn underlines(next: &str, line: &str) -> bool {
    let is_all = |sign: u8| next.len() > 2 && next.bytes().all(|byte| byte == sign);
    !line.is_empty() && !line.starts_with(['|', '-', '*']) && (is_all(b'=') || (is_all(b'-') && !line.contains(": ")))
}

fn is_contents_entry(line: &str) -> bool {
    let item = without_marker(line).trim_start_matches(|sign: char| sign.is_ascii_digit() || matches!(sign, '.' | ' ' | '*'));
    item.starts_with('[') && !item.starts_with("[!") && item.contains("](#")
}

/// Returns the lines, with an empty one for each in a comment or a fence.
fn prose_lines(text: &str) -> impl Iterator<Item = &str> {
    let mut end: Option<&str> = None;
    text.lines().map(str::trim).map(move |line| {
        let fence = ['`', '~'].into_iter().map(|sign| &line[..line.len() - line.trim_start_matches(sign).len()]).find(|run| run.len() > 2);
        match (end, fence.or(line.starts_with("<!--").then_some("-->"))) {
            (Some(wanted), _) => end = end.filter(|_| !line.contains(wanted)),
            (None, Some(wanted)) => end = (!line[3..].contains(wanted)).then_some(wanted),
            (None, None) if line.len() <= MAX_LINE_BYTES => return line,
            (None, None) => {}
        }
        ""
    })
}
