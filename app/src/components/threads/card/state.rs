//! All that decides which elements a card has. A resting card is hydrated from its state, however much the page has changed since.

use std::sync::Arc;

use leptos::prelude::*;
use model::ids::ThreadId;
use model::outgoing::Outgoing;
use model::rail::{ThreadFilter, find_place};
use model::revision::ComparisonSide;
use model::sentence::say_stored_date;
use model::suggestion::SuggestionState;
use model::thread::{Anchor, CarriedChange, Outcome, PointDiff, PointState, Round, Thread};

use crate::components::threads::margin::MarginState;

#[derive(Clone, PartialEq)]
pub struct CardState {
    /// Its anchor may be out of date.
    pub thread: Arc<Thread>,
    pub point: PointState,
    pub passage: Passage,
    /// What became of the passage, as HTML.
    pub diff: Option<String>,
    pub carried: Vec<CarriedChange>,
    /// A class and a sentence.
    pub status: Option<(&'static str, String)>,
    pub user: CardUser,
    pub failed_acts: usize,
    pub is_active: bool,
    pub is_folded: bool,
    pub is_unconfirmed: bool,
}

/// A thread's passage in the shown text.
#[derive(Clone, Copy, PartialEq)]
pub struct Passage {
    /// Whether the text can scroll to the passage, or to where the passage stood.
    pub has_place: bool,
    pub is_lost: bool,
    /// Whether the passage is lost and the user has selected another.
    pub can_move: bool,
    pub note: Option<&'static str>,
}

#[derive(Clone, Copy, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
pub struct CardUser {
    pub may_discuss: bool,
    pub may_write: bool,
    pub must_choose: bool,
    pub is_reviewer: bool,
}

pub type Card = ReadSignal<CardState>;

/// What the states of all cards are made from.
pub struct CardSource<'a> {
    margin: &'a MarginState,
    user: CardUser,
    round: Round,
    revision: i32,
    active: Option<ThreadId>,
    outbox: Vec<Outgoing>,
    is_live: bool,
    is_own_list: bool,
    has_selection: bool,
}

impl<'a> CardSource<'a> {
    /// An effect that calls this runs again whenever a state may have changed.
    pub fn read(margin: &'a MarginState) -> Self {
        margin.places.track();
        margin.diffs.track();
        margin.user.has_ended.track();
        Self {
            margin,
            user: CardUser {
                may_discuss: margin.user.may_discuss.get(),
                may_write: margin.user.may_write.get(),
                must_choose: margin.user.must_choose.get(),
                is_reviewer: margin.user.is_reviewer.get(),
            },
            round: margin.round.get(),
            revision: margin.newest_revision.get().unwrap_or_default(),
            active: margin.active.get(),
            outbox: margin.outbox.get(),
            is_live: margin.shown.get().to == ComparisonSide::Live,
            has_selection: margin.selection.with(Option::is_some),
            is_own_list: !margin.is_beside() && margin.filter.get() == ThreadFilter::Yours,
        }
    }

    pub fn state_of(&self, thread: &Thread, before: Option<&CardState>) -> CardState {
        let (point, is_active, diffs) =
            (thread.point_state(self.round), self.active == Some(thread.id), self.margin.diffs.read_untracked());
        let diff = diffs.iter().find(|diff| diff.thread == thread.id);
        // The text no longer shows a rejected suggestion, so its card shows the sentence.
        let is_rejected = thread.suggestion.as_ref().is_some_and(|suggestion| suggestion.state == SuggestionState::Rejected);
        let is_undecided = thread.suggestion.as_ref().is_some_and(|suggestion| suggestion.state == SuggestionState::Open);
        let mut acts = self.outbox.iter().filter(|act| act.thread() == thread.id);
        let same = before.map(|before| before.thread.clone()).filter(|before| before.reads_like(thread));
        CardState {
            thread: same.unwrap_or_else(|| Arc::new(thread.clone())),
            point,
            passage: self.passage_of(thread),
            diff: diff
                .filter(|diff| (diff.changed && !is_undecided || is_rejected) && point != PointState::Settled)
                .map(|diff| diff.html.clone()),
            status: self.status_of(
                thread,
                point,
                diff.filter(|_| point == PointState::ToCheck && thread.suggestion.is_none() && !thread.waits_for_reply()),
            ),
            carried: diff.filter(|_| point != PointState::Settled).map_or_default(|diff| diff.carried.clone()),
            user: self.user,
            failed_acts: acts.clone().filter(|act| act.failure.is_some()).count(),
            is_active,
            is_folded: !is_active && self.folds(thread, point),
            is_unconfirmed: acts.any(|act| act.failure.is_none()) || thread.comments.iter().any(|comment| comment.is_provisional),
        }
    }

    /// An earlier note is one line everywhere. A point is one in the user's own list, once they have dealt with it.
    fn folds(&self, thread: &Thread, point: PointState) -> bool {
        if thread.is_note() {
            return !thread.is_current_note(self.round);
        }
        self.is_own_list
            && (matches!(point, PointState::Settled | PointState::Drafted(_)) || (point == PointState::Waiting && thread.waits_for_reply()))
    }

    /// Goes by the live text until the place in the shown text is known.
    fn passage_of(&self, thread: &Thread) -> Passage {
        let (own, has_changed) = match thread.anchor {
            Anchor::At { from, to, changed, .. } => (Some((from, to)), changed),
            Anchor::Detached => (None, true),
            Anchor::Whole => return Passage { has_place: false, is_lost: false, can_move: false, note: None },
        };
        let range = self.margin.places.with_untracked(|(_, places)| find_place(places, thread.id).map_or(own, |place| place.new));
        let is_lost = range.is_none_or(|(from, to)| from == to);
        let note = match (is_lost, self.is_live) {
            (true, true) => Some("no longer in the text"),
            (true, false) => Some("not in this text"),
            // The anchor's "changed" speaks of the live text.
            (false, is_live) => (is_live && has_changed).then_some("text changed since"),
        };
        Passage { has_place: range.is_some(), is_lost, can_move: is_lost && self.has_selection, note }
    }

    /// Says who resolved a thread or has to answer. Whoever checks a point is told if it has no answer, and if the whole text is the same.
    fn status_of(&self, thread: &Thread, point: PointState, checked: Option<&PointDiff>) -> Option<(&'static str, String)> {
        let is_unchanged = checked.is_some_and(|diff| diff.is_same_text);
        let shows_nothing = checked.is_some_and(|diff| !diff.changed && diff.carried.is_empty());
        let done = thread.comments.iter().rfind(|comment| !comment.draft && comment.outcome.is_some());
        let done = done.filter(|answer| shows_nothing && answer.outcome == Some(Outcome::Done));
        Some(match thread {
            // Nobody has resolved a note, and the chip of a disagreement says how its comment ended.
            _ if thread.is_note() || thread.disagreement().is_some() => return None,
            Thread { resolved: Some(resolved), .. } if is_unchanged => {
                ("point-flag", format!("Resolved by {}, text unchanged", resolved.by.name))
            }
            Thread { resolved: None, answered: None, .. } if point == PointState::ToCheck => {
                ("point-flag", format!("No answer with revision {}{}", self.revision, if is_unchanged { ", text unchanged" } else { "" }))
            }
            _ if is_unchanged => ("thread-status", "Text unchanged".to_owned()),
            Thread { resolved: Some(resolved), .. } => ("thread-status", format!("Resolved by {}", resolved.by.name)),
            _ if let Some(done) = done => {
                ("thread-status", format!("This passage is unchanged, and {} named no other change.", done.by.name))
            }
            Thread { assignee: Some(to), due: Some(due), .. } => {
                let when = if self.margin.user.has_ended.get_untracked() { "paused, planned for" } else { "due" };
                ("thread-status", format!("Follow-up for {}, {when} {}", to.name, say_stored_date(due)))
            }
            Thread { assignee: Some(to), answered: None, .. } => ("thread-status", format!("Follow-up for {}", to.name)),
            _ => return None,
        })
    }
}
