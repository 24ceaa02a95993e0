//! Outline's `mermaidjs` diagrams and `\n` line breaks.

use pulldown_cmark::{CodeBlockKind, Event, Tag};

use super::{Verbatim, find_in_prose, parse, toggles};

const DIAGRAM: &str = "mermaidjs";
const BREAK: &str = "\\n";

/// Returns the text, and a warning if it had line breaks. `name` is the file's, without its extension.
pub fn convert(name: &str, text: &str) -> (String, Option<String>) {
    let converted = toggles::convert(&convert_diagrams(text));
    // Anybody may write `\n` and mean it, so the file must show that it is Outline's, which repeats a file's name as its heading.
    let is_certain = converted != text;
    let is_outlines = is_certain || text.lines().next().and_then(|line| line.strip_prefix("# ")) == Some(name);
    let breaks = if is_outlines { find_breaks(&converted, is_certain) } else { Vec::new() };
    let warning = breaks.first().map(|_| format!("“{BREAK}” was read as Outline's line break."));
    (replace_at(&converted, &breaks, BREAK, "<br>"), warning)
}

fn replace_at(text: &str, places: &[usize], old: &str, new: &str) -> String {
    let (mut out, mut done) = (String::new(), 0);
    for &at in places {
        out.extend([&text[done..at], new]);
        done = at + old.len();
    }
    out + &text[done..]
}

fn convert_diagrams(text: &str) -> String {
    let names = parse(text).filter_map(|(event, bytes)| match event {
        Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(name))) if &*name == DIAGRAM => Some(bytes.start + text[bytes].find(DIAGRAM)?),
        _ => None,
    });
    replace_at(text, &names.collect::<Vec<_>>(), DIAGRAM, "mermaid")
}

/// Outline doubles a backslash that is meant as one, so a text with `\t` or `C:\new` has no breaks of Outline's.
fn find_breaks(text: &str, is_certain: bool) -> Vec<usize> {
    let mut escapes = find_in_prose(text, "\\");
    escapes
        .retain(|&at| text[at + 1..].starts_with(char::is_alphabetic) && (at - text[..at].trim_end_matches('\\').len()).is_multiple_of(2));
    let is_after_drive = |at: usize| matches!(text.as_bytes()[..at], [.., b' ' | b'\n' | b'(', b'A'..=b'Z', b':']);
    if escapes.iter().any(|&at| !text[at..].starts_with(BREAK) || is_after_drive(at)) {
        return Vec::new();
    }
    // A sentence about the sign, such as "Lines end with \n.", has no word right after it. Only in a table is a break padded with spaces.
    let tables = Verbatim(parse(text).filter(|(event, _)| matches!(event, Event::Start(Tag::Table(_)))).map(|(_, bytes)| bytes).collect());
    escapes.retain(|&at| match text[at + BREAK.len()..].chars().next() {
        Some(' ') => tables.contains(at),
        // Other people's files also begin with their name, and may say `CORP\name`.
        Some(letter) if letter.is_lowercase() => is_certain || tables.contains(at),
        next => next.is_some_and(|sign| !"\n.,;:)\"'”’".contains(sign)),
    });
    escapes
}
