//! Turns `@Name` in a comment into a mention of that person or group.

use std::ops::Range;

use model::references::Mentionable;
use model::script::is_latin;

use crate::extracts::search::words::is_unspaced;
use crate::links::autolink::is_linkable;
use crate::tree;
use crate::tree::{Block, BlockKind, Inline, TextSpan};

/// Replaces `@Ada Lovelace` with the mention that the editor would write, wherever a link is allowed.
pub fn link_mentions(text: &str, called: &[Mentionable]) -> String {
    if called.is_empty() {
        return text.to_owned();
    }
    let mut longest_first: Vec<&Mentionable> = called.iter().collect();
    longest_first.sort_by_key(|called| std::cmp::Reverse(called.name.len()));
    let mut mentions = Vec::new();
    for block in &tree::build(text).blocks {
        find_mentions(text, &longest_first, block, &mut mentions);
    }
    let (mut out, mut from) = (String::with_capacity(text.len()), 0);
    for (at, called) in mentions {
        // A name can hold another mention, as the member "田中@sales" holds the group "sales".
        if at.start < from {
            continue;
        }
        out.push_str(&text[from..at.start]);
        out.push_str(&called.mention());
        from = at.end;
    }
    out + &text[from..]
}

/// Collects the `@Name` occurrences in a block, in text order.
fn find_mentions<'c>(text: &str, called: &[&'c Mentionable], block: &Block<'_>, mentions: &mut Vec<(Range<usize>, &'c Mentionable)>) {
    if matches!(block.kind, BlockKind::Code(_) | BlockKind::Raw { .. }) {
        return;
    }
    for run in block.runs.iter().filter(|run| is_linkable(run)) {
        let Inline::Text(TextSpan { span, exact: true, .. }) = &run.content else { continue };
        for (at, sign) in text[span.clone()].match_indices(['@', '＠']) {
            let (at, name) = (span.start + at, span.start + at + sign.len());
            if is_address(&text[..at], &text[name..span.end]) {
                continue;
            }
            let who = called.iter().find_map(|called| Some((match_name(&text[name..span.end], &called.name)?, *called)));
            mentions.extend(who.map(|(length, called)| (at..name + length, called)));
        }
    }
    for block in &block.blocks {
        find_mentions(text, called, block, mentions);
    }
}

/// Returns whether the `@` between two texts belongs to an address: it has Latin letters on both sides, or any letter and a host name.
fn is_address(before: &str, after: &str) -> bool {
    let is_spaced = |letter: char| letter.is_alphanumeric() && !is_unspaced(letter);
    let is_host =
        || after.trim_start_matches(|c: char| c == '-' || is_spaced(c)).strip_prefix('.').is_some_and(|rest| rest.starts_with(is_spaced));
    (before.ends_with(is_latin) && after.starts_with(is_latin)) || (before.ends_with(char::is_alphanumeric) && is_host())
}

/// Returns whether one word goes on from a letter to the next. It may end anywhere in a script without spaces, and where Latin begins or ends.
fn continues_word(last: char, next: char) -> bool {
    next.is_alphanumeric() && !is_unspaced(last) && !is_unspaced(next) && (next.is_ascii_digit() || is_latin(last) == is_latin(next))
}

/// Returns the byte length of `name` if the text starts with it as a whole word, ignoring case.
fn match_name(text: &str, name: &str) -> Option<usize> {
    let mut rest = text.chars();
    let same = name.chars().all(|wanted| rest.next().is_some_and(|char| char.to_lowercase().eq(wanted.to_lowercase())));
    let length = text.len() - rest.as_str().len();
    let goes_on = name.chars().next_back().zip(rest.next()).is_some_and(|(last, next)| continues_word(last, next));
    (same && !goes_on).then_some(length)
}
