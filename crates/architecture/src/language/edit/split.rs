//! Answering for one arrow of a line that has several.

use super::{Edit, indent_at};
use crate::block::blocks;
use crate::token::Token;
use crate::{Dependency, Model};

/// Moves an arrow to a line of its own, with the properties and acceptances that it had. Returns `None` if it has such a line.
pub(super) fn split_off(markdown: &str, model: &Model, arrow: &Dependency, words: &str) -> Option<Edit> {
    let span = arrow.notes.span;
    let others: Vec<&Dependency> = model.dependencies.iter().filter(|other| other.notes.span == span && other.to != arrow.to).collect();
    others.first()?;
    let name = |one: &usize| model.components[*one].name.as_str();
    let target = |arrow: &Dependency| match &arrow.to[..] {
        [only] => name(only).to_owned(),
        several => format!("any of ({})", several.iter().map(name).collect::<Vec<_>>().join(", ")),
    };
    let mut unseen: Vec<&str> = others.iter().flat_map(|other| &other.to).chain(&arrow.to).map(name).collect();
    let block = blocks(markdown).into_iter().rfind(|block| block.start.from <= span.from)?;
    let mut end = span.from;
    for (token, place) in block.lines().flat_map(|line| line.tokens).filter(|(_, place)| place.from > span.from && place.to <= span.to) {
        if unseen.is_empty() && token != Token::Close {
            break;
        }
        if let Some(seen) = unseen.iter().position(|name| token == Token::Word(name)) {
            unseen.swap_remove(seen);
        }
        end = place.to;
    }
    let (indent, start) = (indent_at(markdown, span.from)?, format!("{} {}", name(&arrow.from), arrow.mode.arrow()));
    // Comments above the line now belong to the first of the two, and one at its end to the second.
    let (mut first, mut second) = (String::new(), String::new());
    for acceptance in arrow.notes.accepted.iter().filter(|acceptance| !(end..span.to).contains(&acceptance.span.from)) {
        let lacking = if acceptance.span.from < span.from { &mut second } else { &mut first };
        lacking.extend(["# accept ", &acceptance.rule, ": ", &acceptance.reason, "\n", indent]);
    }
    let (rest, others) = (&markdown[end..span.to], others.into_iter().map(target).collect::<Vec<_>>().join(", "));
    Some(Edit {
        from: span.from,
        to: end,
        insert: format!("{first}{start} {}{rest} {words}\n{indent}{second}{start} {others}", target(arrow)),
    })
}
