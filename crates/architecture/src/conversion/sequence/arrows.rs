//! Chooses the arrows of a diagram's one flow, and says what is left out.

use std::collections::BTreeSet;

use super::choice::joined;
use super::names::label;
use super::stories::Stories;
use super::syntax::Diagram;
use crate::{ComponentKind, DependencyMode};

/// A flow has at most 50 steps, one of which is its start.
const MAX_ARROWS: usize = 49;

/// How many participants a phrase names.
const MAX_NAMED: usize = 5;

/// A dependency between two participants, by their indexes.
#[derive(Clone, Copy)]
pub struct Arrow {
    pub from: usize,
    pub to: usize,
    pub mode: DependencyMode,
}

/// Returns the arrows of the diagram's main story, and phrases for what is left out.
pub fn select(diagram: &Diagram, kinds: &[Option<ComponentKind>]) -> (Vec<Arrow>, Vec<String>) {
    let stories = Stories::new(diagram, kinds);
    let (replies, mut others) = (stories.replies, stories.into_arrows());
    // The longest, then one that a client starts, then the first.
    let is_client = |index: usize| kinds[index] == Some(ComponentKind::Client);
    let main = (0..others.len()).rev().max_by_key(|story| (others[*story].len(), is_client(others[*story][0].from)));
    let mut arrows = main.map_or_default(|main| others.remove(main));
    let to_itself = diagram.messages.iter().filter(|message| message.from == message.to).count();
    let joined = joined(diagram);
    let starters: BTreeSet<usize> = others.iter().map(|story| story[0].from).collect();
    let beyond = arrows.len().saturating_sub(MAX_ARROWS);
    arrows.truncate(MAX_ARROWS);
    let count = |count: usize, one: &str, several: &str| (count > 0).then(|| format!("{count} {}", if count == 1 { one } else { several }));
    let left_out = [
        name_some(diagram, "what others start on their own, which needs its own diagram", &|index| starters.contains(&index)),
        name_some(diagram, "what does not fail separately, whose calls count for its caller", &|index| kinds[index].is_none()),
        (!diagram.fragments.is_empty())
            .then(|| format!("conditions and repetition ({}), so every call counts as needed", diagram.fragments.join(", "))),
        count(replies, "reply", "replies"),
        count(to_itself, "message of a participant to itself", "messages of participants to themselves"),
        count(diagram.notes, "note", "notes"),
        name_some(diagram, "participants without an arrow", &|index| kinds[index].is_some() && !joined.contains(&index)),
        count(beyond, "arrow beyond the limit of a flow", "arrows beyond the limit of a flow"),
        count(diagram.unread, "statement that was not understood", "statements that were not understood"),
        Some("the words on the arrows".into()),
    ];
    (arrows, left_out.into_iter().flatten().collect())
}

/// Returns a phrase with the first participants that it applies to, if there are any.
fn name_some(diagram: &Diagram, phrase: &str, applies: &dyn Fn(usize) -> bool) -> Option<String> {
    let mut all = diagram.participants.iter().enumerate().filter(|(index, _)| applies(*index));
    let names: Vec<String> = all.by_ref().take(MAX_NAMED).map(|(_, one)| format!("“{}”", label(&one.title))).collect();
    let more = if all.next().is_some() { ", …" } else { "" };
    (!names.is_empty()).then(|| format!("{phrase} ({}{more})", names.join(", ")))
}
