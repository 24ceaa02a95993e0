//! Puts each run of hidden characters into an element that the style sheet labels, and that confines a direction control.
//!
//! The characters stay and the label is an attribute, so source offsets and copied text do not change. This works on finished HTML, where
//! a character still has its neighbours although formatting or a diff has split its line.

use std::borrow::Cow;
use std::ops::Range;

use model::invisible;

use super::joined::Joined;
use crate::html::escape;

/// Later runs get no label of their own, because labels make a text of such runs fifty times as long.
const MAX_LABELS: usize = 2_000;
/// The elements across which a line goes on.
const INLINE: [&str; 15] = ["a", "code", "del", "em", "img", "ins", "kbd", "mark", "s", "small", "span", "strong", "sub", "sup", "u"];

/// What a line of the HTML holds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Lines {
    /// One text, even where `<del>` or `<ins>` marks a part.
    Whole,
    /// Up to two texts, told apart by `<del>` and `<ins>`, each of which is judged alone.
    Interleaved,
}

/// Takes the writer's HTML, in which `<` and `>` occur only around tags.
pub fn draw(html: String, lines: Lines) -> String {
    if !invisible::is_in(&html) {
        return html;
    }
    let is_interleaved = lines == Lines::Interleaved;
    let mut runs = hidden_runs(&html, is_interleaved.then_some("del"));
    if is_interleaved && html.contains("<del") {
        runs.extend(hidden_runs(&html, Some("ins")));
        runs.sort_by_key(|run| run.start);
    }
    let (mut out, mut at) = (String::with_capacity(html.len()), 0);
    for (index, run) in runs.into_iter().enumerate() {
        if run.end > at {
            let start = run.start.max(at);
            out.push_str(&html[at..start]);
            write_run(&mut out, &html[start..run.end], index < MAX_LABELS);
            at = run.end;
        }
    }
    out + &html[at..]
}

/// Returns the ranges of the hidden characters in the text outside the `skipped` elements.
fn hidden_runs(html: &str, skipped: Option<&str>) -> Vec<Range<usize>> {
    let (mut joined, mut at, mut depth) = (Joined::default(), 0, 0_usize);
    for piece in html.split_inclusive('>') {
        let (text, tag) = piece.split_once('<').unwrap_or((piece, ""));
        if depth == 0 {
            joined.push(&without_escapes(text), at..at + text.len());
        }
        at += piece.len();
        match tag.trim_start_matches('/').split([' ', '>']).next().unwrap_or_default() {
            name if Some(name) == skipped => depth = if tag.starts_with('/') { depth.saturating_sub(1) } else { depth + 1 },
            name if depth > 0 || INLINE.contains(&name) => {}
            // A row is one line, as in the source.
            "td" | "th" => joined.push(" ", at..at),
            _ => joined.push("\n", at..at),
        }
    }
    invisible::find(&joined.text).into_iter().flat_map(|run| joined.origins(run)).collect()
}

/// The letters of an escape are no neighbours. Each filler has its escape's length, which keeps the offsets.
fn without_escapes(text: &str) -> Cow<'_, str> {
    if !text.contains('&') {
        return text.into();
    }
    ["&lt;", "&gt;", "&quot;", "&amp;"].iter().fold(text.to_owned(), |text, escape| text.replace(escape, &"&".repeat(escape.len()))).into()
}

fn write_run(out: &mut String, run: &str, has_label: bool) {
    out.push_str("<span class=\"invisible\"");
    if has_label {
        let label = invisible::decode(run).map_or_else(|| invisible::code_points(run), |text| format!("hidden text: {text}"));
        out.push_str(" data-label=\"");
        escape::attribute(out, &label);
        out.extend(["\" title=\"Invisible: ", &invisible::describe(run), "\""]);
    }
    out.extend([">", run, "</span>"]);
}
