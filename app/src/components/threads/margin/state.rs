//! The state that the thread margin shares with the text next to it.

use std::collections::BTreeMap;

use leptos::html::Article;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::HtmlElement;
use model::ids::{ProposalId, ThreadId};
use model::revision::ComparisonSide;
use model::role::Permission;
use model::thread::{Anchor, Kind, PointDiff, Round, Thread, ThreadPlace, ThreadTarget};
use serde::{Deserialize, Serialize};

use super::filter::ThreadFilter;
use crate::components::Refetchable;
use crate::components::ui::focus::{focus_first, focus_id};

/// A selected passage.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Selection {
    /// The anchor that a thread on it would get.
    pub place: ThreadTarget,
    pub quote: String,
    /// In whole px from the top of the text.
    pub top: i32,
}

/// A new thread that is being written. It survives switching tabs.
#[derive(Clone, Debug, PartialEq)]
pub struct ThreadDraft {
    /// The passage, or `None` for the whole proposal.
    pub on: Option<Selection>,
}

/// The text that the threads stand beside.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ThreadedText {
    /// The old text of a comparison.
    pub from: Option<ComparisonSide>,
    pub to: ComparisonSide,
}

impl ThreadedText {
    pub const LIVE: Self = Self { from: None, to: ComparisonSide::Live };
}

#[derive(Clone, Copy)]
pub struct MarginState {
    pub proposal: ProposalId,
    pub threads: Refetchable<Vec<Thread>>,
    pub may_discuss: Signal<bool>,
    pub is_editor: Signal<bool>,
    pub is_admin: Signal<bool>,
    /// Whether the user may edit the text now and, if they are a reviewer, has accepted becoming an author.
    pub may_write: Signal<bool>,
    /// Whether the proposal is in review, so that comments can be sent with a review.
    pub in_review: Signal<bool>,
    pub round: Signal<Round>,
    pub shown: RwSignal<ThreadedText>,
    /// The threads' places in that text, sorted by id. Empty until they arrive.
    pub places: RwSignal<Vec<ThreadPlace>>,
    /// What happened to the passages of the points that the user has to answer or check.
    pub diffs: RwSignal<Vec<PointDiff>>,
    /// Whether the chunk with the cards' controls has loaded, so that they appear without placeholders.
    pub has_controls: RwSignal<bool>,
    /// Fires when typing pauses and the server has the text.
    pub paused: Trigger,
    /// The number of unresolved conflicts.
    pub conflicts: Signal<u32>,
    /// Their passages, once their cards are loaded. The text and the margin place them like threads.
    pub conflict_marks: RwSignal<Vec<(ThreadId, Anchor)>>,
    /// The element that contains the text.
    pub text: NodeRef<Article>,
    /// The position of each thread's passage, in px from the top of the text.
    pub tops: RwSignal<BTreeMap<ThreadId, i32>>,
    pub selection: RwSignal<Option<Selection>>,
    pub draft: RwSignal<Option<ThreadDraft>>,
    /// The text of the new thread.
    pub draft_body: RwSignal<String>,
    /// The kind of the new thread. A suggestion has a replacement for its passage.
    pub draft_kind: RwSignal<Kind>,
    /// The thread being read.
    pub active: RwSignal<Option<ThreadId>>,
    /// The thread under the pointer.
    pub hovered: RwSignal<Option<ThreadId>>,
    /// The thread that the text should scroll to.
    pub scroll_target: RwSignal<Option<ThreadId>>,
    pub filter: RwSignal<ThreadFilter>,
    /// Whether the drawer is open, on narrow screens.
    pub drawer_open: RwSignal<bool>,
    /// Fires when a card's height changes.
    pub relayout: Trigger,
    /// Fires when the user accepts a suggestion, which makes them an author.
    pub suggestion_accepted: Trigger,
}

impl MarginState {
    pub fn new(
        proposal: ProposalId,
        threads: Refetchable<Vec<Thread>>,
        may: impl Fn(Permission) -> Signal<bool>,
        may_write: Signal<bool>,
        round: Signal<Round>,
        conflicts: Signal<u32>,
    ) -> Self {
        Self {
            proposal,
            threads,
            may_discuss: may(Permission::Discuss),
            is_editor: may(Permission::Write),
            is_admin: may(Permission::Administer),
            may_write,
            in_review: Signal::derive(move || round.get().sent.is_some()),
            round,
            shown: RwSignal::new(ThreadedText::LIVE),
            places: RwSignal::default(),
            diffs: RwSignal::default(),
            has_controls: RwSignal::new(false),
            paused: Trigger::new(),
            conflicts,
            conflict_marks: RwSignal::default(),
            text: NodeRef::new(),
            tops: RwSignal::default(),
            selection: RwSignal::default(),
            draft: RwSignal::default(),
            draft_body: RwSignal::default(),
            draft_kind: RwSignal::new(Kind::Question),
            active: RwSignal::default(),
            hovered: RwSignal::default(),
            scroll_target: RwSignal::default(),
            filter: RwSignal::default(),
            drawer_open: RwSignal::new(false),
            relayout: Trigger::new(),
            suggestion_accepted: Trigger::new(),
        }
    }

    /// Returns the listed threads whose anchor in the shown text matches.
    pub fn listed(self, matches_anchor: impl Fn(&Anchor) -> bool) -> Vec<Thread> {
        let (filter, round) = (self.filter.get(), self.round.get());
        self.threads.with(|all| {
            let listed = all.iter().filter(|thread| filter.matches(thread, round)).map(|thread| self.placed(thread));
            listed.filter(|thread| matches_anchor(&thread.anchor)).collect()
        })
    }

    /// Returns a thread's place in the shown text, once it is known.
    pub fn place_of(self, thread: ThreadId) -> Option<ThreadPlace> {
        self.places.with(|places| places.binary_search_by_key(&thread, |place| place.thread).ok().map(|at| places[at].clone()))
    }

    /// Returns the thread with its anchor in the shown text, or in the live text until that is known.
    pub fn placed(self, thread: &Thread) -> Thread {
        let mut thread = thread.clone();
        if let Some(place) = self.place_of(thread.id) {
            thread.anchor = place.into_anchor(thread.anchor);
        }
        thread
    }

    /// Clears the selection and positions when the text unmounts. It does not notify subscribers, which may briefly outlive the signals
    /// they read when the whole page is left.
    pub fn clear_text_state(self) {
        self.selection.try_update_untracked(Option::take);
        self.tops.try_update_untracked(BTreeMap::clear);
    }

    /// Shows a thread's card and scrolls to its passage.
    pub fn go_to_thread(self, thread: ThreadId) {
        self.active.set(Some(thread));
        self.scroll_target.set(Some(thread));
        self.drawer_open.set(true);
    }

    /// Closes the drawer and returns the focus to its button.
    pub fn close_drawer(self) {
        self.drawer_open.set(false);
        focus_first("button[aria-controls=threads]");
    }

    /// Shows a thread's card, changing the filter if that hides it.
    pub fn show_card(self, thread: ThreadId) {
        self.active.set(Some(thread));
        self.drawer_open.set(true);
        let (filter, round) = (self.filter.get_untracked(), self.round.get_untracked());
        if self.threads.with_untracked(|all| all.iter().any(|one| one.id == thread && !filter.matches(one, round))) {
            self.filter.set(ThreadFilter::All);
        }
        show_in_drawer(thread);
    }

    /// Moves to the next or previous thread.
    pub fn step(self, forward: bool) {
        let listed: Vec<ThreadId> = untrack(|| self.listed(|_| true)).into_iter().map(|thread| thread.id).collect();
        let current = self.active.get_untracked().and_then(|active| listed.iter().position(|id| *id == active));
        let next = match (current, forward) {
            (None, true) => listed.first(),
            (None, false) => listed.last(),
            (Some(at), true) => listed.get(at + 1),
            (Some(at), false) => at.checked_sub(1).and_then(|at| listed.get(at)),
        };
        if let Some(next) = next {
            self.go_to_thread(*next);
            focus_id(format!("thread-{next}"));
        }
    }

    /// Starts a new thread on a selection, or on the whole proposal.
    pub fn compose(self, on: Option<Selection>, suggests: bool) {
        if suggests || self.draft_kind.get_untracked() == Kind::Suggestion {
            self.draft_kind.set(if suggests && on.is_some() { Kind::Suggestion } else { Kind::Question });
        }
        self.draft.set(Some(ThreadDraft { on }));
        self.active.set(None);
        self.drawer_open.set(true);
    }
}

/// Scrolls to the card in the drawer. In the margin it is already next to its passage.
fn show_in_drawer(thread: ThreadId) {
    request_animation_frame(move || {
        let narrow = document().query_selector("button[aria-controls=threads]").ok().flatten();
        let narrow = narrow.and_then(|button| button.dyn_into::<HtmlElement>().ok()).is_some_and(|button| button.offset_height() > 0);
        if let Some(card) = document().get_element_by_id(&format!("thread-{thread}")).filter(|_| narrow) {
            card.scroll_into_view();
        }
    });
}
