//! Turns codes such as `:tada:` into emoji, with GitHub's names.

use std::ops::Range;
use std::sync::Arc;

use crate::tree::{Block, BlockKind, Inline, InlineMark, Run, TextSpan};

/// Replaces the codes in a block's text, but not in code or addresses.
pub fn replace<'a>(source: &'a str, block: &mut Block<'a>) {
    if matches!(block.kind, BlockKind::Code(_) | BlockKind::Raw { .. }) || !block.runs.iter().any(|run| with_codes(run).is_some()) {
        return;
    }
    for run in std::mem::take(&mut block.runs) {
        let Some(mut rest) = with_codes(&run) else {
            block.runs.push(run);
            continue;
        };
        let plain = |span: Range<usize>| (!span.is_empty()).then(|| Block::exact(source, span, Arc::clone(&run.marks)));
        while let Some((code, emoji)) = find(&source[rest.clone()]) {
            let span = rest.start + code.start..rest.start + code.end;
            block.runs.extend(plain(rest.start..span.start));
            rest.start = span.end;
            let content = Inline::Text(TextSpan { displayed: emoji.into(), span, exact: false });
            block.runs.push(Run { content, marks: Arc::clone(&run.marks) });
        }
        block.runs.extend(plain(rest));
    }
}

/// Replaces the codes in plain words, such as a heading's in the outline.
pub fn in_words(mut words: &str) -> String {
    let mut shown = String::with_capacity(words.len());
    while let Some((code, emoji)) = find(words) {
        shown.extend([&words[..code.start], emoji]);
        words = &words[code.end..];
    }
    shown + words
}

/// Returns a run's range if it has a code to replace.
fn with_codes(run: &Run<'_>) -> Option<Range<usize>> {
    let Inline::Text(text @ TextSpan { exact: true, .. }) = &run.content else { return None };
    let is_literal = |mark: &InlineMark| match mark {
        InlineMark::Link { href, .. } => **href == *text.displayed,
        _ => matches!(mark, InlineMark::Code | InlineMark::Raw | InlineMark::Comment),
    };
    (find(&text.displayed).is_some() && !run.marks.iter().any(is_literal)).then(|| text.span.clone())
}

/// Finds the first code that is not part of a word, as `:100:` is in `1:100:1`.
fn find(text: &str) -> Option<(Range<usize>, &'static str)> {
    text.match_indices(':').find_map(|(start, _)| {
        let (name, after) = text[start + 1..].split_once(':')?;
        let is_in_word = text[..start].ends_with(|last: char| last.is_ascii_alphanumeric())
            || after.starts_with(|next: char| next.is_ascii_alphanumeric());
        let emoji = if is_in_word { None } else { emojis::get_by_shortcode(name) };
        Some((start..text.len() - after.len(), emoji?.as_str()))
    })
}
