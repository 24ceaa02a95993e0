//! The word count of a text.

use std::ops::Range;

use unicode_segmentation::UnicodeSegmentation;

use crate::tree::{Block, BlockKind, Inline, Run};

/// Counts Unicode words (UAX #29); in scripts without spaces each character counts as a word. Skips code and diagrams, which are not read
/// like prose.
pub fn count(blocks: &[Block<'_>]) -> u32 {
    let mut total = 0_u32;
    count_each(blocks, &mut |_, words| total = total.saturating_add(words));
    total
}

/// Reports the byte range and the word count of each block that holds text.
pub fn count_each(blocks: &[Block<'_>], report: &mut impl FnMut(&Range<usize>, u32)) {
    for block in blocks {
        match block.kind {
            BlockKind::Code(_) | BlockKind::FrontMatter | BlockKind::Raw { .. } | BlockKind::Unseen(_) => {}
            _ if block.runs.is_empty() => count_each(&block.blocks, report),
            _ => report(&block.span, block.runs.iter().map(in_run).fold(0, u32::saturating_add)),
        }
    }
}

fn in_run(run: &Run<'_>) -> u32 {
    match &run.content {
        Inline::Text(text) if !run.is_comment() => u32::try_from(text.displayed.unicode_words().count()).unwrap_or(u32::MAX),
        _ => 0,
    }
}

#[cfg(test)]
mod tests {
    use crate::document;

    #[test]
    fn prose_is_counted_and_code_is_not() {
        for (text, words) in [
            ("", 0),
            ("# Two words\n\nAnd *three* `more`.", 5),
            ("| a | b |\n|---|---|\n| c | d e |", 5),
            ("- one\n- two\n\n> three", 3),
            ("---\nstatus: draft\n---\n\nOne.", 1),
            ("One.\n\n```rust\nfn not_counted() {}\n```\n\n```mermaid\nflowchart LR\n```", 1),
            ("設計書", 3),
        ] {
            assert_eq!(document(text).words, words, "{text}");
        }
    }
}
