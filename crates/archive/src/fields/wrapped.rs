//! Puts a wrapped "Superseded by" on one line with its successor, because fields are read line by line.

use crate::markup::is_unset;
use crate::notices::SUPERSEDED_BY;

/// A longer line was not wrapped.
const MAX_LINE_BYTES: usize = 300;

pub fn join_successions(text: &str) -> String {
    let (mut joined, mut start) = (String::new(), 0);
    for line in text.lines() {
        let words = line.trim_start_matches(['>', ' ', '\t']);
        if goes_on(joined[start..].trim_end(), words) {
            joined.pop();
            joined.extend([" ", words, "\n"]);
        } else {
            start = joined.len();
            joined.extend([line, "\n"]);
        }
    }
    joined
}

fn goes_on(line: &str, next: &str) -> bool {
    if line.len() > MAX_LINE_BYTES
        || line.starts_with(['#', '|'])
        || !next.starts_with(|first: char| first.is_alphanumeric() || first == '[')
    {
        return false;
    }
    let lower = line.to_ascii_lowercase() + if next.starts_with("by ") { " by" } else { "" };
    let Some((_, rest)) = SUPERSEDED_BY.iter().find_map(|phrase| lower.split_once(phrase)) else { return false };
    let is_in_link = rest.rfind('[') > rest.rfind(']');
    let is_complete = rest.contains(|sign: char| sign.is_ascii_digit() || matches!(sign, ']' | '.'))
        || (is_unset(rest) && rest.contains(char::is_alphabetic));
    let is_next_field = next.chars().find(|sign| matches!(sign, ':' | '|' | '[' | '0'..='9')).is_some_and(|sign| matches!(sign, ':' | '|'));
    is_in_link || !(is_complete || is_next_field)
}
