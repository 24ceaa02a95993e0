//! The questions that a team asks about each kind of design.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{DesignKind, Question, built_in_questions};

/// A team's selection of questions. Kinds without a selection use the defaults.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Checklists {
    /// The team's own questions.
    own: Vec<Question>,
    /// The selected question ids for each kind that does not use the defaults.
    chosen: BTreeMap<DesignKind, Vec<String>>,
}

impl Checklists {
    /// The maximum number of a team's own questions. No one would read more.
    pub const MAX_CUSTOM_QUESTIONS: usize = 50;

    /// Returns every question, ordered by practice, with the kinds of design that it applies to.
    pub fn questions(&self) -> Vec<(Question, Vec<DesignKind>)> {
        let built_in = built_in_questions().map(|(practice, built_in)| built_in.question(practice));
        let mut all: Vec<Question> = built_in.chain(self.own.iter().cloned()).collect();
        all.sort_by_key(|question| question.practice);
        let with_kinds = |question: Question| {
            let kinds: Vec<DesignKind> = DesignKind::ALL.into_iter().filter(|kind| self.includes(*kind, &question.id)).collect();
            (question, kinds)
        };
        all.into_iter().map(with_kinds).collect()
    }

    /// Returns the questions for a kind of design.
    pub fn questions_for(&self, kind: DesignKind) -> Vec<Question> {
        self.questions().into_iter().filter(|(_, kinds)| kinds.contains(&kind)).map(|(question, _)| question).collect()
    }

    fn includes(&self, kind: DesignKind, id: &str) -> bool {
        match self.chosen.get(&kind) {
            Some(chosen) => chosen.iter().any(|one| one == id),
            None => kind.default_questions().contains(&id),
        }
    }

    /// Replaces the questions for a kind of design. Returns false, and changes nothing, if an id is unknown.
    pub fn choose(&mut self, kind: DesignKind, ids: &[String]) -> bool {
        let all = self.questions();
        let fine = ids.iter().all(|id| all.iter().any(|(question, _)| question.id == *id));
        if fine {
            self.chosen.insert(kind, ids.to_vec());
        }
        fine
    }

    /// Adds a team's own question to a kind of design. Returns false if the team has reached the limit.
    pub fn add(&mut self, kind: DesignKind, question: Question) -> bool {
        let fits = self.own.len() < Self::MAX_CUSTOM_QUESTIONS;
        if fits {
            let proposed = || kind.default_questions().iter().map(|id| (*id).to_owned()).collect();
            self.chosen.entry(kind).or_insert_with(proposed).push(question.id.clone());
            self.own.push(question);
        }
        fits
    }

    /// Removes a team's own question. Returns false if it does not exist.
    pub fn remove(&mut self, id: &str) -> bool {
        let before = self.own.len();
        self.own.retain(|question| question.id != id);
        self.own.len() < before
    }
}
