//! Finds the sentences in any stretch of Markdown source, which need not begin or end with a block.

use std::collections::HashMap;
use std::ops::Range;

use crate::changes::diff::Hunk;
use crate::split_sentences;

/// Returns the offset of each sentence, and then the text's length. A list item, a heading and a table cell start one too.
pub fn bounds(text: &str) -> Vec<usize> {
    let mut bounds = Vec::new();
    for block in block_bounds(text).windows(2) {
        // An item's number stands alone, because it changes whenever an item is added above.
        let start = block[1] - skip_number(&text[block[0]..block[1]]).len();
        bounds.extend([block[0]].into_iter().chain(split_sentences(&text[start..block[1]]).map(|sentence| start + sentence.start)));
    }
    bounds.push(text.len());
    bounds.dedup();
    bounds
}

/// Returns the offset of each paragraph, item, heading and cell, and then the text's length.
fn block_bounds(text: &str) -> Vec<usize> {
    let mut bounds = vec![0];
    let (mut follows_cell, mut line_ends) = (false, 0);
    for (at, sign) in text.char_indices() {
        if sign.is_whitespace() {
            line_ends += usize::from(sign == '\n');
            continue;
        }
        if at > 0 && (follows_cell || line_ends > 1 || line_ends > 0 && starts_block(&text[at..])) {
            bounds.push(at);
        }
        (follows_cell, line_ends) = (sign == '|', 0);
    }
    bounds.push(text.len());
    bounds
}

/// Returns the byte ranges of the sentences that stand exactly once in each text, in the old text's order.
pub fn unique(old: &str, new: &str) -> Vec<Hunk> {
    let after = occurrences(new);
    let pair = |(sentence, old): (&str, Option<Range<usize>>)| Some(Hunk { old: old?, new: after.get(sentence)?.clone()? });
    let mut pairs: Vec<Hunk> = occurrences(old).into_iter().filter_map(pair).collect();
    pairs.sort_unstable_by_key(|pair| pair.old.start);
    pairs
}

/// Maps each sentence of several words, without its block's markers, to its range, or to `None` if it is repeated.
fn occurrences(text: &str) -> HashMap<&str, Option<Range<usize>>> {
    let mut found = HashMap::new();
    for pair in bounds(text).windows(2) {
        let rest = text[pair[0]..pair[1]].trim_start_matches(|sign: char| sign.is_whitespace() || matches!(sign, '-' | '+' | '>' | '#'));
        let rest = rest.strip_prefix("* ").unwrap_or(rest);
        let (start, sentence) = (pair[1] - rest.len(), rest.trim_end_matches(|sign: char| sign.is_whitespace() || sign == '|'));
        if sentence.contains([' ', '。']) {
            found.entry(sentence).and_modify(|range| *range = None).or_insert(Some(start..start + sentence.len()));
        }
    }
    found
}

fn starts_block(line: &str) -> bool {
    // A line of only `>` is the blank line of a quotation.
    skip_number(line).len() < line.len() || ["- ", "* ", "+ ", "#", "|", "```", ">\n"].iter().any(|marker| line.starts_with(marker))
}

/// Returns a line without the number of its list item.
fn skip_number(line: &str) -> &str {
    let after_digits = line.trim_start_matches(|sign: char| sign.is_ascii_digit());
    let words = after_digits.strip_prefix(['.', ')']).filter(|rest| after_digits.len() < line.len() && rest.starts_with(' '));
    words.map_or(line, |words| words.trim_start_matches(' '))
}

#[cfg(test)]
mod tests {
    use super::bounds;

    #[test]
    fn a_sentence_ends_at_its_stop_or_its_block_but_not_at_a_wrapped_line() {
        let text = "It takes 1.5 s\nat most. **Why?** Load\n\nList\n- one, e.g. Two\n1. Three";
        let sentences: Vec<&str> = bounds(text).windows(2).map(|pair| &text[pair[0]..pair[1]]).collect();
        assert_eq!(sentences, ["It takes 1.5 s\nat most. ", "**Why?** ", "Load\n\n", "List\n", "- one, e.g. Two\n", "1. ", "Three"]);
    }
}
