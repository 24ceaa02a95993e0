//! What the person who merges plans for later: follow-ups for tasks, and the re-check date. It outlasts a reload.

use leptos::prelude::*;
use model::decision::{MergeChoices, TaskFollowUp};
use model::ids::ProposalId;

use crate::components::on_stored_draft;
use crate::editor;

/// The tasks that are followed up, and the re-check date if it was changed.
type Chosen = (Vec<TaskFollowUp>, Option<String>);

#[derive(Clone, Copy)]
pub(super) struct Plans {
    pub offered: Memo<Option<MergeChoices>>,
    chosen: RwSignal<Chosen>,
    proposal: ProposalId,
}

impl Plans {
    pub(super) fn new(proposal: ProposalId, offered: Memo<Option<MergeChoices>>) -> Self {
        let plans = Self { offered, chosen: RwSignal::default(), proposal };
        let restore = move |stored: String| {
            // What was chosen in the meantime wins.
            if let Ok(stored) = serde_json::from_str(&stored)
                && plans.chosen.try_with_untracked(|chosen| *chosen == Chosen::default()) == Some(true)
            {
                plans.chosen.set(stored);
            }
        };
        on_stored_draft(plans.field(), Box::new(restore));
        plans
    }

    fn field(self) -> String {
        format!("merge plans {}", self.proposal)
    }

    fn change(self, edit: &dyn Fn(&mut Chosen)) {
        self.chosen.update(|chosen| {
            edit(chosen);
            let stored = if *chosen == Chosen::default() { String::new() } else { serde_json::to_string(chosen).unwrap_or_default() };
            editor::keep_field(&self.field(), &stored);
        });
    }

    pub(super) fn discard(self) {
        editor::keep_field(&self.field(), "");
    }

    pub(super) fn tasks(self) -> Vec<TaskFollowUp> {
        self.offered.with(|offered| offered.as_ref().map_or_default(|offered| offered.tasks.clone()))
    }

    /// Returns `None` unless the task is followed up.
    pub(super) fn follow_up(self, task: &TaskFollowUp) -> Option<TaskFollowUp> {
        self.chosen.with(|(tasks, _)| tasks.iter().find(|chosen| chosen.is_same_task(task)).cloned())
    }

    /// Leaves out a task that a newer revision no longer has.
    pub(super) fn follow_ups(self) -> Vec<TaskFollowUp> {
        self.tasks().iter().filter_map(|task| self.follow_up(task)).collect()
    }

    pub(super) fn set_follow_up(self, task: &TaskFollowUp, is_followed: bool) {
        self.change(&|(tasks, _)| {
            tasks.retain(|chosen| !chosen.is_same_task(task));
            tasks.extend(is_followed.then(|| task.clone()));
        });
    }

    /// Returns `None` unless the date was changed, and an empty text if it was removed.
    pub(super) fn review_by(self) -> Option<String> {
        self.chosen.with(|(_, date)| date.clone())
    }

    pub(super) fn set_review_by(self, day: &str) {
        self.change(&|(_, date)| *date = Some(day.to_owned()));
    }
}
