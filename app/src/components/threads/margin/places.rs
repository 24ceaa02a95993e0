//! Fetches where the threads stand in the text on the screen, and what happened to the passages of the user's points.

use api::threads::{DiffPoints, PlaceThreads};
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::ids::ProposalId;
use model::rail::find_place;
use model::revision::ComparisonSide;
use model::thread::{Anchor, PointDiff, Round, Thread, ThreadPlace, points_to_compare, text_to_compare};

use super::state::{MarginState, ThreadedText};
use crate::backend;

/// More than a window shows. The other points' diffs come later, so that the text does not wait for them.
const INITIAL_DIFFS: usize = 20;

/// Loads the diffs that come with the page, so that the cards do not grow under the pointer. [`track_places`] makes up for a failure.
pub async fn load_initial_diffs(proposal: ProposalId, to: ComparisonSide, threads: &[Thread], round: Round) -> Vec<PointDiff> {
    let mut threads = points_to_compare(threads, round);
    threads.truncate(INITIAL_DIFFS);
    if threads.is_empty() {
        return Vec::new();
    }
    backend::call(DiffPoints { proposal, to, threads }).await.unwrap_or_default()
}

/// Returns the threads' places in a text, sorted by thread.
pub async fn load_places(proposal: ProposalId, ThreadedText { from, to }: ThreadedText) -> Option<Vec<ThreadPlace>> {
    backend::call(PlaceThreads { proposal, from, to }).await.ok().map(sorted)
}

/// An insertion sort, because the standard sort would make the first download larger.
fn sorted(places: Vec<ThreadPlace>) -> Vec<ThreadPlace> {
    let mut sorted: Vec<ThreadPlace> = Vec::with_capacity(places.len());
    for place in places {
        sorted.insert(sorted.partition_point(|other| other.thread < place.thread), place);
    }
    sorted
}

/// Fetches the places and diffs again when the text changes. A refresh of the threads brings its own.
pub fn track_places() {
    let margin = expect_context::<MarginState>();
    // Typing sends no hint, and only the list of threads says whether a suggestion still applies.
    let on_pause = move || {
        if margin.threads.with_untracked(|all| all.iter().any(Thread::is_open_suggestion)) {
            margin.threads.refetch();
        } else {
            fetch_places(&margin, false);
        }
    };
    Effect::watch(move || margin.paused.track(), move |(), _, _| untrack(on_pause), false);
    let texts = move || (margin.shown.get(), margin.round.get(), margin.newest_revision.get());
    Effect::watch(texts, move |_, before, _| untrack(|| fetch_places(&margin, before.is_none())), true);
}

/// Skips the first fetch if the page came with the places and diffs. After a failure the threads stay where they were.
fn fetch_places(margin: &MarginState, is_first: bool) {
    let (margin, proposal, shown) = (*margin, margin.proposal, margin.shown.get());
    let threads = margin.threads.with(|all| points_to_compare(all, margin.round.get()));
    let has_diffs = margin.diffs.with(|diffs| threads.iter().all(|id| diffs.iter().any(|diff| diff.thread == *id)));
    let is_known = is_first && has_diffs && shown.to != ComparisonSide::Live && margin.places.with(|(text, _)| *text == Some(shown));
    if is_known || (threads.is_empty() && margin.threads.with(|all| all.iter().all(|thread| thread.anchor == Anchor::Whole))) {
        return;
    }
    let (placing, to) = (margin.begin_placing(), text_to_compare(shown.to, margin.newest_revision.get()));
    spawn_local(async move {
        margin.finish_placing(placing, load_places(proposal, shown).await, None);
        if !threads.is_empty() {
            margin.finish_placing(placing, None, backend::call(DiffPoints { proposal, to, threads }).await.ok());
        }
    });
}

/// A request for places: its turn, and the text that it is about.
#[derive(Clone, Copy, PartialEq)]
pub struct Placing(u32, ThreadedText);

impl MarginState {
    pub fn begin_placing(&self) -> Placing {
        self.placings.update_value(|count| *count += 1);
        Placing(self.placings.get_value(), self.shown.get_untracked())
    }

    /// Takes the answer to the newest request, and returns whether this was that request.
    pub fn finish_placing(&self, Placing(turn, shown): Placing, places: Option<Vec<ThreadPlace>>, diffs: Option<Vec<PointDiff>>) -> bool {
        if self.placings.try_get_value() != Some(turn) || self.shown.get_untracked() != shown {
            return false;
        }
        // The answer would take away the place of a thread that is still on its way.
        if let Some(places) = places.filter(|_| !self.threads.with_untracked(|all| all.iter().any(Thread::is_provisional))) {
            self.set_places(shown, sorted(places));
        }
        if let Some(diffs) = diffs.filter(|diffs| self.diffs.with_untracked(|before| before != diffs)) {
            self.diffs.set(diffs);
        }
        true
    }

    /// For new threads whose own places were overtaken by a request that knew nothing of those threads.
    pub fn place_again(&self) {
        untrack(|| fetch_places(self, false));
    }

    fn set_places(&self, shown: ThreadedText, places: Vec<ThreadPlace>) {
        if self.places.with_untracked(|(text, before)| *text == Some(shown) && *before == places) {
            return;
        }
        // An undo can give a passage back to its own anchor, which only the list of threads has.
        let is_at_anchor = |place: &ThreadPlace| place.new.is_some() && place.positions.is_none();
        let is_back = |thread: &Thread| thread.anchor == Anchor::Detached && find_place(&places, thread.id).is_some_and(is_at_anchor);
        if shown.to == ComparisonSide::Live && self.threads.with_untracked(|all| all.iter().any(is_back)) {
            self.threads.refetch();
        }
        self.places.set((Some(shown), places));
    }
}
