//! What the person who merges has chosen and typed. It outlasts a reload, and the rows, which change when somebody comments meanwhile.

use leptos::prelude::*;
use model::decision::{Fate, MergeChoices, OpenPoint, Risk, ThreadOutcome};
use model::ids::{ProposalId, RiskId};

use crate::components::on_stored_draft;
use crate::editor;

/// The changed outcomes, the added risks and the retired ones.
type Stored = (Vec<ThreadOutcome>, Vec<String>, Vec<RiskId>);

/// A risk without a point.
pub(super) struct AddedRisk {
    /// The key of its row.
    pub key: usize,
    pub words: String,
    /// Whether its words were typed for a point that is no longer offered.
    pub is_rescued: bool,
}

#[derive(Clone, Copy)]
pub(super) struct Sorting {
    pub offered: Memo<Option<MergeChoices>>,
    /// The outcomes that the person has chosen or changed.
    changed: RwSignal<Vec<ThreadOutcome>>,
    pub added: RwSignal<Vec<AddedRisk>>,
    /// The earlier risks that this merge ends.
    pub retired: RwSignal<Vec<RiskId>>,
    proposal: ProposalId,
    last_key: StoredValue<usize>,
    /// Whether the person has tried to merge while a point lacked a choice.
    pub was_refused: RwSignal<bool>,
}

impl Sorting {
    pub(super) fn new(proposal: ProposalId, offered: Memo<Option<MergeChoices>>) -> Self {
        let (changed, added) = (RwSignal::new(Vec::new()), RwSignal::new(Vec::new()));
        let sorting = Self {
            offered,
            changed,
            added,
            retired: RwSignal::default(),
            proposal,
            last_key: StoredValue::new(0),
            was_refused: RwSignal::new(false),
        };
        Effect::new(move |_| sorting.rescue_words());
        on_stored_draft(sorting.field(), Box::new(move |stored| sorting.restore(&stored)));
        let stored = Memo::new(move |_| sorting.to_stored());
        Effect::watch(move || stored.get(), move |stored, _, _| editor::keep_field(&sorting.field(), stored), false);
        sorting
    }

    fn field(self) -> String {
        format!("merge choices {}", self.proposal)
    }

    /// Empty while nothing is chosen.
    fn to_stored(self) -> String {
        let choices: Stored = (self.changed.get(), self.added_risks(), self.retired.get());
        if choices == Stored::default() { String::new() } else { serde_json::to_string(&choices).unwrap_or_default() }
    }

    /// What was chosen in the meantime wins.
    fn restore(self, stored: &str) {
        if let Ok((changed, added, retired)) = serde_json::from_str::<Stored>(stored)
            && !self.changed.is_disposed()
            && untrack(|| self.to_stored()).is_empty()
        {
            self.changed.set(changed);
            self.retired.set(retired);
            for words in added {
                self.add_risk(words, false);
            }
            untrack(|| self.rescue_words());
        }
    }

    pub(super) fn discard(self) {
        editor::keep_field(&self.field(), "");
    }

    /// Returns the risks of earlier merges that still stand.
    pub(super) fn risks(self) -> Vec<Risk> {
        self.offered.with(|offered| offered.as_ref().map_or_default(|offered| offered.risks.clone()))
    }

    /// Keeps what was typed for a point that somebody has resolved meanwhile, because a decision cannot be completed later.
    fn rescue_words(self) {
        let Some(MergeChoices { points, .. }) = self.offered.get() else { return };
        let is_lost = |one: &ThreadOutcome| {
            one.fate != Fate::Dropped && !one.words.trim().is_empty() && points.iter().all(|point| point.outcome.thread != one.thread)
        };
        let (lost, kept): (Vec<ThreadOutcome>, Vec<ThreadOutcome>) = self.changed.get_untracked().into_iter().partition(is_lost);
        self.changed.set(kept);
        for outcome in lost {
            self.add_risk(outcome.words, true);
        }
    }

    pub(super) fn add_risk(self, words: String, is_rescued: bool) {
        self.last_key.update_value(|key| *key += 1);
        self.added.update(|all| all.push(AddedRisk { key: self.last_key.get_value(), words, is_rescued }));
    }

    pub(super) fn points(self) -> Vec<OpenPoint> {
        self.offered.with(|offered| offered.as_ref().map_or_default(|offered| offered.points.clone()))
    }

    /// Returns `None` while the point needs a choice.
    pub(super) fn outcome(self, point: &OpenPoint) -> Option<ThreadOutcome> {
        let changed = self.changed.with(|all| all.iter().find(|one| one.thread == point.outcome.thread).cloned());
        changed.or_else(|| (!point.needs_choice).then(|| point.outcome.clone()))
    }

    /// Returns `None` until the points are loaded, and while one needs a choice.
    pub(super) fn outcomes(self) -> Option<Vec<ThreadOutcome>> {
        self.offered.with(|offered| offered.as_ref()?.points.iter().map(|point| self.outcome(point)).collect())
    }

    pub(super) fn change(self, point: &OpenPoint, edit: impl FnOnce(&mut ThreadOutcome)) {
        let mut outcome = untrack(|| self.outcome(point)).unwrap_or_else(|| point.outcome.clone());
        edit(&mut outcome);
        self.changed.update(|all| {
            all.retain(|one| one.thread != outcome.thread);
            all.push(outcome);
        });
    }

    /// Returns the points that need a choice.
    pub(super) fn rest(self) -> Vec<OpenPoint> {
        self.points().into_iter().filter(|point| self.outcome(point).is_none()).collect()
    }

    pub(super) fn added_risks(self) -> Vec<String> {
        self.added.with(|all| all.iter().map(|risk| risk.words.clone()).collect())
    }

    /// Returns "The decision will list 2 risks and 1 follow-up. Only the summary can be corrected later."
    pub(super) fn describe(self, followed_tasks: usize) -> String {
        let fates: Vec<Fate> = self.points().iter().filter_map(|point| self.outcome(point)).map(|outcome| outcome.fate).collect();
        let count = |own: Fate| fates.iter().filter(|fate| **fate == own).count();
        let counts = [(count(Fate::Risk) + self.added.with(Vec::len), "risk"), (count(Fate::FollowUp) + followed_tasks, "follow-up")];
        let name = |(count, noun): (usize, &str)| (count > 0).then(|| format!("{count} {noun}{}", if count == 1 { "" } else { "s" }));
        let listed: Vec<String> = counts.into_iter().filter_map(name).collect();
        if listed.is_empty() {
            return "Only the summary can be corrected later.".into();
        }
        format!("The decision will list {}. Only the summary can be corrected later.", listed.join(" and "))
    }
}
