//! Decides which messages are dependencies, and arranges them as flows.

use super::super::{ComponentKind, DependencyMode};
use super::names::label;
use super::syntax::{Diagram, Message};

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

/// Returns one arrow for each pair of participants of which one needs the other, and phrases for what is left out.
pub fn select(diagram: &Diagram) -> (Vec<Arrow>, Vec<String>) {
    let mut arrows: Vec<Arrow> = Vec::new();
    let (mut replies, mut to_itself) = (0, 0);
    for message @ &Message { from, to, is_dotted, is_async } in &diagram.messages {
        // A dotted line that answers nothing is an event.
        let mode = if is_async || is_dotted { DependencyMode::Send } else { DependencyMode::Call };
        if from == to {
            to_itself += 1;
        } else if let Some(same) = arrows.iter_mut().find(|arrow| (arrow.from, arrow.to) == (from, to)) {
            same.mode = same.mode.min(mode);
        } else if is_reply(message, &arrows, diagram) {
            replies += 1;
        } else {
            arrows.push(Arrow { from, to, mode });
        }
    }
    let beyond = arrows.len().saturating_sub(MAX_ARROWS);
    arrows.truncate(MAX_ARROWS);
    let count = |count: usize, one: &str, several: &str| (count > 0).then(|| format!("{count} {}", if count == 1 { one } else { several }));
    let left_out = [
        (!diagram.fragments.is_empty())
            .then(|| format!("conditions and repetition ({}), so every call counts as needed", diagram.fragments.join(", "))),
        count(replies, "reply", "replies"),
        count(to_itself, "message of a participant to itself", "messages of participants to themselves"),
        count(diagram.notes, "note", "notes"),
        unconnected(diagram, &arrows),
        count(beyond, "arrow beyond the limit of a flow", "arrows beyond the limit of a flow"),
        count(diagram.unread, "statement that was not understood", "statements that were not understood"),
        Some("the words on the arrows".into()),
    ];
    (arrows, left_out.into_iter().flatten().collect())
}

/// Many authors draw replies with solid lines, so the direction counts more than the line.
fn is_reply(&Message { from, to, is_dotted, is_async }: &Message, earlier: &[Arrow], diagram: &Diagram) -> bool {
    let is_client = diagram.participants[to].kind() == Some(ComponentKind::Client);
    earlier.iter().filter(|arrow| arrow.from == to).any(|arrow| {
        let waits = arrow.mode == DependencyMode::Call;
        is_client || if arrow.to == from { is_dotted || waits && !is_async } else { is_dotted && waits && !is_async }
    })
}

fn unconnected(diagram: &Diagram, arrows: &[Arrow]) -> Option<String> {
    let is_alone = |index: usize| arrows.iter().all(|arrow| arrow.from != index && arrow.to != index);
    let alone: Vec<_> = diagram.participants.iter().enumerate().filter(|(index, _)| is_alone(*index)).collect();
    let names: Vec<String> = alone.iter().take(MAX_NAMED).map(|(_, one)| format!("“{}”", label(&one.title))).collect();
    let more = if alone.len() > MAX_NAMED { ", …" } else { "" };
    (!alone.is_empty()).then(|| format!("participants without an arrow ({}{more})", names.join(", ")))
}

/// Groups arrows so that each starts where its flow has been. A participant that acts without being called starts a flow of its own.
pub fn into_flows(mut arrows: Vec<Arrow>) -> Vec<Vec<Arrow>> {
    let mut flows = Vec::new();
    while !arrows.is_empty() {
        let mut flow = vec![arrows.remove(0)];
        while let Some(next) = arrows.iter().position(|arrow| flow.iter().any(|walked| [walked.from, walked.to].contains(&arrow.from))) {
            flow.push(arrows.remove(next));
        }
        flows.push(flow);
    }
    flows
}
