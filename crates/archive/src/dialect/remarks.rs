//! The remarks that Obsidian hides between `%%` and `%%`. Code, diagrams and formulas use the same sign, and keep it.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Tag};

use super::{Verbatim, parse};

const MARK: &str = "%%";
/// How a block of HTML starts that holds code or a diagram.
const HTML_CODE: [&str; 2] = ["<pre", "<div class=\"mermaid\""];
/// Each costs a parse of the whole text. A note rarely needs one.
const MAX_REPARSES: usize = 20;
/// The warning names the lines of this many remarks.
const MAX_NAMED: usize = 3;

/// Returns the bytes of each remark, with its marks. The text must have LF line endings and no byte order mark.
///
/// A mark in code opens no remark. One that is never closed does so only at the start of a line.
pub fn find(text: &str) -> Vec<Range<usize>> {
    if !text.contains(MARK) {
        return Vec::new();
    }
    let marks: Vec<usize> = text.match_indices(MARK).map(|(at, _)| at).collect();
    let fenced = fenced_in(text);
    // A remark can hold a whole diagram, whose own comments do not end it.
    let ends: Vec<usize> = marks.iter().copied().filter(|at| !fenced.contains(*at)).collect();
    let mut parsed = text.to_owned();
    let mut code = code_in(text);
    let mut remarks: Vec<Range<usize>> = Vec::new();
    let mut reparses = 0;
    for (index, &start) in marks.iter().enumerate() {
        if remarks.last().is_some_and(|last| start < last.end) || code.contains(start) || text[..start].ends_with('\\') {
            continue;
        }
        let end = ends.get(ends.partition_point(|end| *end <= start)).or(marks.get(index + 1).filter(|_| starts_line(text, start)));
        let remark = match end {
            Some(&end) if !is_stray(text, start..end) => start..end + MARK.len(),
            // Obsidian hides the rest of the note.
            None if starts_line(text, start) => start..text.len(),
            _ => continue,
        };
        // A backtick in the remark was paired with one after it, so the parser has mistaken the code that follows.
        if code.contains(remark.end - 1) && reparses < MAX_REPARSES {
            parsed.replace_range(remark.clone(), &"x".repeat(remark.len()));
            code = code_in(&parsed);
            reparses += 1;
        }
        remarks.push(remark);
    }
    remarks
}

/// Formulas within a line do not count, because two prices can look like one.
fn code_in(text: &str) -> Verbatim {
    let mut found: Vec<Range<usize>> = Vec::new();
    let mut open_tag = None;
    for (event, bytes) in parse(text) {
        match event {
            Event::Code(_) | Event::DisplayMath(_) | Event::Start(Tag::CodeBlock(_) | Tag::MetadataBlock(_)) => found.push(bytes),
            Event::Start(Tag::HtmlBlock) if HTML_CODE.iter().any(|tag| text[bytes.start..].trim_start().starts_with(tag)) => {
                found.push(bytes);
            }
            Event::InlineHtml(tag) if &*tag == "<code>" => open_tag = Some(bytes.start),
            Event::InlineHtml(tag) if &*tag == "</code>" => found.extend(open_tag.take().map(|start| start..bytes.end)),
            Event::End(_) => open_tag = None,
            _ => {}
        }
    }
    Verbatim(found)
}

fn fenced_in(text: &str) -> Verbatim {
    let blocks = parse(text).filter(|(event, _)| matches!(event, Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(_)))));
    Verbatim(blocks.map(|(_, bytes)| bytes).collect())
}

fn starts_line(text: &str, at: usize) -> bool {
    text[..at].trim_end_matches([' ', '\t', '>']).chars().next_back().is_none_or(|before| before == '\n')
}

/// Returns whether the first mark ends a word, as in `50%%`, and its paragraph has no second mark.
fn is_stray(text: &str, between: Range<usize>) -> bool {
    text[..between.start].ends_with(char::is_alphanumeric)
        && text[between.start..between.end + MARK.len()].lines().any(|line| line.trim().is_empty())
}

/// Returns the text without these remarks, and without the spaces and lines that only set them apart.
pub fn remove(text: &str, remarks: &[Range<usize>]) -> String {
    let mut kept = String::with_capacity(text.len());
    let mut from = 0;
    for remark in remarks {
        kept.push_str(&text[from..remark.start]);
        let mut rest = &text[remark.end..];
        // Remarks that follow each other are set apart only once.
        if rest.trim_start_matches([' ', '\t']).starts_with(MARK) {
            from = remark.end;
            continue;
        }
        let before = kept.trim_end_matches([' ', '\t']);
        let is_line_start = before.is_empty() || before.ends_with('\n');
        if is_line_start || before.len() < kept.len() {
            rest = rest.trim_start_matches([' ', '\t']);
        }
        if rest.is_empty() || rest.starts_with('\n') {
            kept.truncate(before.len());
            if is_line_start {
                rest = rest.strip_prefix('\n').unwrap_or(rest);
                if !kept.ends_with('\n') || kept.ends_with("\n\n") {
                    rest = rest.trim_start_matches('\n');
                }
            }
        }
        from = text.len() - rest.len();
    }
    kept + &text[from..]
}

/// Says where the remarks were, so that the importer can check what was left out.
pub fn warning(text: &str, remarks: &[Range<usize>]) -> Option<String> {
    let line = |at: usize| text[..at].matches('\n').count() + 1;
    let place = |remark: &Range<usize>| match (line(remark.start), line(text[..remark.end].trim_end().len())) {
        (first, last) if first == last => format!("line {first}"),
        (first, last) => format!("lines {first} to {last}"),
    };
    let places =
        model::sentence::join_with_others(remarks.iter().take(MAX_NAMED).map(place).collect(), remarks.len().saturating_sub(MAX_NAMED));
    (!remarks.is_empty()).then(|| format!("Remarks that Obsidian hides between %% and %% were left out: {places}."))
}
