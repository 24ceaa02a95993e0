//! Turns `@Name` in a comment into a mention of that person or group.

use std::ops::Range;

use model::references::Mentionable;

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
        for (at, _) in text[span.clone()].match_indices('@') {
            let (at, name) = (span.start + at, span.start + at + 1);
            if text[..at].ends_with(char::is_alphanumeric) {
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

/// Returns the byte length of `name` if the text starts with it as a whole word, ignoring case.
fn match_name(text: &str, name: &str) -> Option<usize> {
    let mut rest = text.chars();
    let same = name.chars().all(|wanted| rest.next().is_some_and(|char| char.to_lowercase().eq(wanted.to_lowercase())));
    let length = text.len() - rest.as_str().len();
    (same && !rest.next().is_some_and(char::is_alphanumeric)).then_some(length)
}
