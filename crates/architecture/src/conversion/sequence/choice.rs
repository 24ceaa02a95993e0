//! What the author says about a diagram, because no diagram says what can fail.

use std::collections::BTreeSet;

use super::names::{is_same, label};
use super::syntax::Diagram;
use crate::{ComponentKind, Model};

/// Each participant is compared with every component, and no readable diagram has more.
const MAX_LOOKED_UP: usize = 100;

/// The author's answers.
#[derive(Clone, Copy, Default)]
pub struct Choice<'a> {
    /// The flow's name. An empty name gives way to the diagram's title.
    pub flow: &'a str,
    /// The ids of the participants that can fail separately; `None` stands for all but the actors.
    pub separate: Option<&'a [String]>,
}

/// A participant that the author is asked about.
#[derive(Debug, PartialEq, Eq)]
pub struct Candidate {
    pub id: String,
    pub title: String,
    /// Whether the text's model or the participant's symbol says that the participant can fail.
    pub can_fail: bool,
    /// Whether the text's model has the participant already, so that no answer changes its kind.
    pub is_in_model: bool,
}

/// Returns the participants that exchange a message with another.
pub fn candidates(diagram: &Diagram, known: &[Option<ComponentKind>]) -> Vec<Candidate> {
    let candidate = |index: usize| {
        let one = &diagram.participants[index];
        let can_fail = known[index].or(one.symbol).is_some_and(|kind| kind != ComponentKind::Client);
        Candidate { id: one.id.clone(), title: label(&one.title), can_fail, is_in_model: known[index].is_some() }
    };
    joined(diagram).into_iter().map(candidate).collect()
}

/// Returns the indexes of the participants that exchange a message with another.
pub fn joined(diagram: &Diagram) -> BTreeSet<usize> {
    diagram.messages.iter().filter(|one| one.from != one.to).flat_map(|one| [one.from, one.to]).collect()
}

/// Returns each participant's kind in the text's model.
pub fn known_kinds(diagram: &Diagram, model: &Model) -> Vec<Option<ComponentKind>> {
    let mut kinds = vec![None; diagram.participants.len()];
    for (kind, participant) in kinds.iter_mut().zip(&diagram.participants).take(MAX_LOOKED_UP) {
        let title = label(&participant.title);
        *kind = model.components.iter().find(|one| is_same(one, participant, &title)).map(|one| one.kind);
    }
    kinds
}

impl Choice<'_> {
    /// Returns each participant's kind, or `None` for a participant that is no component of its own.
    pub(super) fn kinds(self, diagram: &Diagram, known: &[Option<ComponentKind>]) -> Vec<Option<ComponentKind>> {
        let ticked: Option<BTreeSet<&String>> = self.separate.map(|ids| ids.iter().collect());
        let chosen = diagram.participants.iter().map(|one| {
            let is_actor = one.symbol == Some(ComponentKind::Client);
            if ticked.as_ref().map_or(!is_actor, |ids| ids.contains(&one.id)) {
                one.symbol.filter(|_| !is_actor).or(Some(ComponentKind::Service))
            } else {
                is_actor.then_some(ComponentKind::Client)
            }
        });
        known.iter().zip(chosen).map(|(known, chosen)| known.or(chosen)).collect()
    }
}
