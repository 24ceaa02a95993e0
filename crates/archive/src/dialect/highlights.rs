//! The `==` around the words that Obsidian and Outline highlight. Standard Markdown has no highlight, so only the words stay.

use super::find_in_prose;
use crate::markup::without_marker;

const MARK: &str = "==";

/// Comparisons such as `a == b` and `pkg==1.2` keep their signs.
pub fn convert(text: &str) -> String {
    let (mut out, mut done, mut open) = (String::new(), 0, None::<usize>);
    let mut last = 0;
    for at in find_in_prose(text, MARK) {
        let (before, after) = (text[..at].chars().next_back(), text[at + MARK.len()..].chars().next());
        if leaves_block(&text[last..at]) {
            open = None;
        }
        last = at;
        if let Some(start) = open.take_if(|start| can_close(before, after) && !joins_comparisons(text, *start, at)) {
            out.extend([&text[done..start], &text[start + MARK.len()..at]]);
            done = at + MARK.len();
        } else if can_open(before, after) {
            open = Some(at);
        }
    }
    out + &text[done..]
}

/// A highlight ends with its paragraph, its item or its cell.
fn leaves_block(between: &str) -> bool {
    let is_item = |line: &str| without_marker(line).len() < line.len();
    between.contains("\n\n") || between.contains(" | ") || between.lines().skip(1).map(str::trim_start).any(is_item)
}

/// Only a script without spaces has a highlight right after a letter, so `статус==готов и тип==возврат` is none.
fn joins_comparisons(text: &str, start: usize, end: usize) -> bool {
    text[..start].ends_with(char::is_alphanumeric) && text[start..end].contains(char::is_whitespace)
}

fn can_open(before: Option<char>, after: Option<char>) -> bool {
    before.is_none_or(|sign| sign.is_whitespace() || !sign.is_ascii() || "*_~([|>\"".contains(sign))
        && after.is_some_and(|sign| sign.is_alphanumeric() || "*_~[`$".contains(sign) || !(sign.is_ascii() || sign.is_whitespace()))
}

fn can_close(before: Option<char>, after: Option<char>) -> bool {
    before.is_some_and(|sign| !sign.is_whitespace() && !"=<".contains(sign))
        && after.is_none_or(|sign| !sign.is_ascii_alphanumeric() && !"=>".contains(sign))
}
