//! What a text renders, but not so that a reviewer can see all of it: parts of formulas and diagrams, pictures, and hidden characters
//! outside the words.

use std::ops::Range;

use model::invisible;

use super::{Piece, maths, mermaid};
use crate::hidden::invisible::{invisible_runs, is_covered};
use crate::links::targets::Targets;
use crate::parse::embedded;
use crate::tree::{Block, Inline, Picture, visit};

/// How much of its line is shown on each side of a hidden character.
const CONTEXT_BYTES: usize = 60;

/// Returns the rows for formulas, diagrams and pictures.
pub(super) fn drawings(blocks: &[Block<'_>], targets: &Targets) -> Vec<Piece<'static>> {
    let mut rows = Vec::new();
    let row = |span: &Range<usize>, label, text: String| Piece { span: span.clone(), label, text: text.into() };
    visit(blocks, &mut |block| {
        if block.kind.is_diagram() {
            let source: String = block.runs.iter().map(crate::tree::Run::plain_text).collect();
            rows.extend(mermaid::unseen(&source).map(|(label, text)| row(&block.span, label, text)));
        }
        for run in &block.runs {
            match &run.content {
                Inline::Text(tex) if run.is_formula() => {
                    rows.extend(maths::hidden_part(&tex.displayed).map(|label| row(&tex.span, label, tex.displayed.trim().to_owned())));
                }
                Inline::Picture(picture) => {
                    rows.extend(warning(picture, targets).map(|text| row(&picture.span, "Check this picture", text)));
                }
                _ => {}
            }
        }
    });
    rows
}

/// Returns a row for the hidden characters that neither the blocks nor the `shown` rows draw, such as those in an address or a label.
pub(super) fn characters<'s>(
    source: &str,
    blocks: &[Block<'_>],
    shown: impl Iterator<Item = (&'s Range<usize>, &'s str)>,
) -> Vec<Piece<'static>> {
    let runs = invisible_runs(source);
    if runs.is_empty() {
        return Vec::new();
    }
    let mut drawn: Vec<Range<usize>> = shown.filter(|(_, text)| invisible::is_in(text)).map(|(span, _)| span.clone()).collect();
    visit(blocks, &mut |block| {
        drawn.extend(block.runs.iter().filter_map(|run| match &run.content {
            Inline::Text(text) if invisible::is_in(&text.displayed) => Some(text.span.clone()),
            _ => None,
        }));
    });
    let drawn = without_overlaps(drawn);
    let (mut rows, mut end) = (Vec::new(), 0);
    for run in runs {
        if run.span.end > end && !is_covered(&drawn, run.span.start) {
            let around = context(source, &run.span);
            end = around.end;
            rows.push(Piece { span: run.span, label: "Invisible characters in the source", text: source[around].to_owned().into() });
        }
    }
    rows
}

fn warning(picture: &Picture, targets: &Targets) -> Option<String> {
    let reason = match targets.picture_warnings.get(&*picture.address) {
        // The hash makes a comparison show the row again when another file takes the picture's path.
        Some(reason) => format!("{reason} (file {})", picture.address.rsplit('/').next()?.get(..8)?),
        None if embedded::is_animated(&picture.address) => "changes with time".to_owned(),
        None if picture.is_shrunk => "is shown too small to read".to_owned(),
        None => return None,
    };
    let name = picture.key.as_deref().unwrap_or(&picture.alt);
    Some(if name.is_empty() { format!("A picture above {reason}.") } else { format!("The picture “{name}” {reason}.") })
}

fn without_overlaps(mut ranges: Vec<Range<usize>>) -> Vec<Range<usize>> {
    ranges.sort_by_key(|range| range.start);
    ranges.dedup_by(|next, last| {
        let overlaps = next.start <= last.end;
        if overlaps {
            last.end = last.end.max(next.end);
        }
        overlaps
    });
    ranges
}

fn context(source: &str, span: &Range<usize>) -> Range<usize> {
    let before = &source[source.floor_char_boundary(span.start.saturating_sub(CONTEXT_BYTES))..span.start];
    let after = &source[span.end..source.floor_char_boundary(span.end + CONTEXT_BYTES)];
    span.start - before.rsplit('\n').next().map_or(0, str::len)..span.end + after.find('\n').unwrap_or(after.len())
}
