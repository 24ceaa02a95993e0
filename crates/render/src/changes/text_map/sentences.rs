//! Finds the sentences in Markdown source. Unicode's rules (UAX #29) would end one at every wrapped line.

use std::collections::HashMap;
use std::ops::Range;

use crate::changes::diff::Hunk;

/// Returns the offset of each sentence, and then the text's length. A list item, a heading and a table cell start one too.
pub fn bounds(text: &str) -> Vec<usize> {
    let mut bounds = vec![0];
    let (mut has_stop, mut has_ended, mut line_ends) = (false, false, 0);
    for (at, sign) in text.char_indices() {
        if sign.is_whitespace() {
            line_ends += usize::from(sign == '\n');
            has_ended |= has_stop || line_ends > 1;
            continue;
        }
        if at > 0 && (has_ended || line_ends > 0 && starts_block(&text[at..])) {
            bounds.push(at);
        }
        has_stop = matches!(sign, '.' | '!' | '?') || has_stop && matches!(sign, ')' | '"' | '\'' | '”' | '’' | '*' | '_');
        (has_ended, line_ends) = (matches!(sign, '|' | '。' | '！' | '？'), 0);
    }
    bounds.extend((!text.is_empty()).then_some(text.len()));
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
    let after_number = line.trim_start_matches(|sign: char| sign.is_ascii_digit());
    let is_numbered = after_number.len() < line.len() && (after_number.starts_with(". ") || after_number.starts_with(") "));
    is_numbered || ["- ", "* ", "+ ", "#", "|", "```"].iter().any(|marker| line.starts_with(marker))
}

#[cfg(test)]
mod tests {
    use super::bounds;

    #[test]
    fn a_sentence_ends_at_its_stop_or_its_block_but_not_at_a_wrapped_line() {
        let text = "It takes 1.5 s\nat most. **Why?** Load\n\nList\n- one\n- two";
        let sentences: Vec<&str> = bounds(text).windows(2).map(|pair| &text[pair[0]..pair[1]]).collect();
        assert_eq!(sentences, ["It takes 1.5 s\nat most. ", "**Why?** ", "Load\n\n", "List\n", "- one\n", "- two"]);
    }
}
