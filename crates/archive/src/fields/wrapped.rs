//! Puts a wrapped field, item or "Superseded by" on one line, because fields are read line by line.

use super::lines::pair;
use super::{TITLE_KEYS, is_field, normal};
use crate::authors;
use crate::markup::{is_unset, without_marker};
use crate::notices::{self, SUPERSEDED_BY};
use crate::status::is_among;

/// A longer line was not wrapped.
const MAX_LINE_BYTES: usize = 300;
/// Nor was a shorter one.
const MIN_LINE_BYTES: usize = 30;
/// A line of this length had no room for another word.
const FULL_LINE_BYTES: usize = 70;
/// A field grows no longer than this, which is enough for thirty authors.
const MAX_FIELD_BYTES: usize = 1_500;
/// No header ends later, even below a long table of contents.
const MAX_HEADER_LINES: usize = 1_000;
/// No key has more words.
const MAX_KEY_WORDS: usize = 4;
/// A value does not end with one of these words.
const CONNECTIVES: &str = "and & or with from by for of to in on the";

pub fn join(text: &str) -> String {
    let (mut joined, mut start) = (String::new(), 0);
    for (index, next) in text.lines().enumerate() {
        let line = joined[start..].trim_end();
        let words = &next[margin(next).len()..];
        if (index < MAX_HEADER_LINES && continues_field(line, next)) || continues_succession(line, words) {
            let separator = separator(line, words);
            joined.pop();
            joined.extend([separator, words, "\n"]);
        } else {
            start = joined.len();
            joined.extend([next, "\n"]);
        }
    }
    joined
}

/// Returns a line's indentation, with the marks of its quotations.
fn margin(line: &str) -> &str {
    &line[..line.len() - line.trim_start_matches(['>', ' ', '\t']).len()]
}

/// A field or an item goes on in a line that is indented further. A field also goes on if it is plainly unfinished.
fn continues_field(line: &str, next: &str) -> bool {
    let words = &next[margin(next).len()..];
    let is_same_quotation = margin(line).matches('>').count() == margin(next).matches('>').count();
    // A backslash or a tag ends the line on purpose, and YAML's `>-` and `|` start a block.
    let is_ended = ["\\", "<br>", " >", " >-", " |", " |-"].iter().any(|end| line.ends_with(end));
    if line.len() + words.len() > MAX_FIELD_BYTES || !is_same_quotation || is_ended || !starts_with_words(words) {
        return false;
    }
    let own = &line[margin(line).len()..];
    let is_item = without_marker(own).len() < own.len();
    let key = field(line).filter(|_| !own.starts_with(['#', '|'])).map(|(key, _)| key);
    let is_known = key.is_some();
    let is_indented = margin(next).len() > margin(line).len();
    let is_unfinished = line.ends_with(',')
        || line.rsplit(' ').next().is_some_and(|last| is_among(last, CONNECTIVES))
        || (words.starts_with(char::is_lowercase) && line.len() >= MIN_LINE_BYTES)
        || (key.is_some_and(|key| TITLE_KEYS.contains(&&*key)) && line.len() >= FULL_LINE_BYTES && !words.ends_with('.'));
    // In front matter, `tags: x` is the next field even after the title `Ranges are [a, b)`.
    let is_yaml = words.split_once(": ").is_some_and(|(key, _)| key.chars().all(|sign| sign.is_ascii_lowercase() || "_-".contains(sign)));
    let goes_on = if is_indented { is_known || is_item } else { is_known && !is_yaml && (is_unfinished || is_in_brackets(line)) };
    goes_on && !starts_field(words, is_in_brackets(line)) && notices::in_line(words).is_none()
}

/// Returns the key and the value of a field that an import reads.
fn field(line: &str) -> Option<(String, &str)> {
    let (key, value) = pair(without_marker(line.trim_start()))?;
    let key = normal(key);
    (is_field(&key) || TITLE_KEYS.contains(&&*key) || authors::KEYS.contains(&&*key)).then_some((key, value))
}

/// Within brackets, only a well-known key starts another field.
fn starts_field(words: &str, is_in_brackets: bool) -> bool {
    let is_key = |key: &str| key.split(' ').count() <= MAX_KEY_WORDS && !key.replace("(s)", "").contains(['(', '[', '<']);
    field(words).is_some() || (!is_in_brackets && pair(words).is_some_and(|(key, _)| is_key(key)))
}

/// Returns false for an empty line, and for one that starts an item or another block.
fn starts_with_words(words: &str) -> bool {
    let after_digits = words.trim_start_matches(|sign: char| sign.is_ascii_digit());
    let is_item = without_marker(words).len() < words.len() || after_digits.starts_with(". ") || after_digits.starts_with(") ");
    let is_address = words.starts_with('<') && words.split('>').next().is_some_and(|inside| inside.contains('@'));
    let is_definition = words.starts_with('[') && words.split_once(']').is_some_and(|(_, rest)| rest.starts_with(':'));
    let is_block = is_definition || words.starts_with(['#', '|', '<', '!']) || words.starts_with("```") || words.starts_with("~~~");
    !is_item && (is_address || !is_block) && words.contains(char::is_alphanumeric)
}

fn is_in_brackets(line: &str) -> bool {
    line.rfind('(') > line.rfind(')') || line.rfind('[') > line.rfind(']')
}

/// Authors may stand one below the other without commas.
fn separator(line: &str, next: &str) -> &'static str {
    let names = field(line).filter(|(key, _)| authors::KEYS.contains(&key.as_str()) && !is_in_brackets(line));
    let is_between = names.is_some_and(|(_, names)| authors::breaks_between_names(names.trim_start_matches(['*', ':', ' ']), next));
    if is_between { ", " } else { " " }
}

fn continues_succession(line: &str, next: &str) -> bool {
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
