//! A team's checklists, and the questions on each.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{DesignKind, Question, built_in_questions};
use crate::ids::ChecklistId;

/// A team's selection of questions. Built-in checklists without a selection use the defaults.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Checklists {
    /// The team's own questions.
    own: Vec<Question>,
    /// The selected question ids for each built-in checklist that does not use the defaults.
    chosen: BTreeMap<DesignKind, Vec<String>>,
    /// The team's own checklists.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    named: Vec<OwnChecklist>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct OwnChecklist {
    id: ChecklistId,
    name: String,
    questions: Vec<String>,
}

/// A checklist in a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChecklistSummary {
    pub id: DesignKind,
    pub name: String,
    /// How many it asks.
    pub questions: usize,
}

impl Checklists {
    /// The maximum number of a team's own questions. No one would read more.
    pub const MAX_CUSTOM_QUESTIONS: usize = 50;

    /// The maximum number of a team's own checklists, which share one menu.
    pub const MAX_OWN_CHECKLISTS: usize = 20;

    /// Returns each checklist with its name, the team's own first.
    fn names(&self) -> impl Iterator<Item = (DesignKind, &str)> {
        let built_in = DesignKind::BUILT_IN.into_iter().map(|kind| (kind, kind.built_in_name().unwrap_or_default()));
        self.named.iter().map(|own| (DesignKind::Own(own.id), own.name.as_str())).chain(built_in)
    }

    /// Returns `None` if the team has no such checklist.
    pub fn name(&self, kind: DesignKind) -> Option<&str> {
        self.names().find_map(|(other, name)| (other == kind).then_some(name))
    }

    /// Finds a checklist by its id, or else by its name in any case.
    pub fn find(&self, wanted: &str) -> Option<DesignKind> {
        let by_name = || self.names().find_map(|(kind, name)| (name.to_lowercase() == wanted.trim().to_lowercase()).then_some(kind));
        wanted.parse().ok().filter(|kind| self.name(*kind).is_some()).or_else(by_name)
    }

    pub fn summaries(&self) -> Vec<ChecklistSummary> {
        let ids = || built_in_questions().map(|(_, built_in)| built_in.id).chain(self.own.iter().map(|own| own.id.as_str()));
        let count = |kind| ids().filter(|id| self.includes(kind, id)).count();
        self.names().map(|(id, name)| ChecklistSummary { id, name: name.into(), questions: count(id) }).collect()
    }

    /// Returns every question, ordered by practice, with the checklists that ask it.
    pub fn questions(&self) -> Vec<(Question, Vec<DesignKind>)> {
        let built_in = built_in_questions().map(|(practice, built_in)| built_in.question(practice));
        let mut all: Vec<Question> = built_in.chain(self.own.iter().cloned()).collect();
        all.sort_by_key(|question| question.practice);
        let with_kinds = |question: Question| {
            let kinds: Vec<DesignKind> = self.names().map(|(kind, _)| kind).filter(|kind| self.includes(*kind, &question.id)).collect();
            (question, kinds)
        };
        all.into_iter().map(with_kinds).collect()
    }

    /// Returns the questions on a checklist.
    pub fn questions_for(&self, kind: DesignKind) -> Vec<Question> {
        self.questions().into_iter().filter(|(_, kinds)| kinds.contains(&kind)).map(|(question, _)| question).collect()
    }

    fn includes(&self, kind: DesignKind, id: &str) -> bool {
        let own = || self.named.iter().find(|own| Some(own.id) == kind.own_id()).map(|own| &own.questions);
        match self.chosen.get(&kind).or_else(own) {
            Some(chosen) => chosen.iter().any(|one| one == id),
            None => kind.default_questions().contains(&id),
        }
    }

    fn selection_mut(&mut self, kind: DesignKind) -> Option<&mut Vec<String>> {
        match kind.own_id() {
            Some(id) => self.named.iter_mut().find(|own| own.id == id).map(|own| &mut own.questions),
            None => Some(self.chosen.entry(kind).or_insert_with(|| kind.default_questions().iter().map(|id| (*id).to_owned()).collect())),
        }
    }

    /// Replaces the questions on a checklist. Returns false, and changes nothing, if the checklist or an id is unknown.
    pub fn choose(&mut self, kind: DesignKind, ids: &[String]) -> bool {
        let all = self.questions();
        let fine = ids.iter().all(|id| all.iter().any(|(question, _)| question.id == *id));
        fine && self.selection_mut(kind).map(|selection| *selection = ids.to_vec()).is_some()
    }

    /// Adds a team's own question to a checklist. Returns false if the team has reached the limit, or has no such checklist.
    pub fn add(&mut self, kind: DesignKind, question: Question) -> bool {
        let is_new = !self.own.iter().any(|own| own.id == question.id) && question.is_custom();
        if is_new && self.own.len() >= Self::MAX_CUSTOM_QUESTIONS {
            return false;
        }
        let Some(selection) = self.selection_mut(kind) else { return false };
        selection.push(question.id.clone());
        self.own.extend(is_new.then_some(question));
        true
    }

    /// Removes a team's own question. Returns false if it does not exist.
    pub fn remove(&mut self, id: &str) -> bool {
        let before = self.own.len();
        self.own.retain(|question| question.id != id);
        let was_own = self.own.len() < before;
        // A moved design can bring the same id again.
        for selection in self.chosen.values_mut().chain(self.named.iter_mut().map(|own| &mut own.questions)).filter(|_| was_own) {
            selection.retain(|other| other != id);
        }
        was_own
    }

    /// Renames one of the team's own checklists, or adds an empty one. Returns false if the team has reached the limit.
    pub fn set_name(&mut self, id: ChecklistId, name: &str) -> bool {
        if let Some(own) = self.named.iter_mut().find(|own| own.id == id) {
            own.name = name.into();
            return true;
        }
        let fits = self.named.len() < Self::MAX_OWN_CHECKLISTS;
        self.named.extend(fits.then(|| OwnChecklist { id, name: name.into(), questions: Vec::new() }));
        fits
    }

    /// Removes one of the team's own checklists. Returns false if it does not exist.
    pub fn delete(&mut self, id: ChecklistId) -> bool {
        let before = self.named.len();
        self.named.retain(|own| own.id != id);
        self.named.len() < before
    }
}
