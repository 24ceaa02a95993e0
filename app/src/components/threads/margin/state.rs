//! The state that the rail shares with the text next to it.

use leptos::ev::MouseEvent;
use leptos::prelude::*;
use model::ids::{ProposalId, ThreadId};
use model::outgoing::Outgoing;
use model::rail::{Group, ListedThread, RailView, ThreadFilter, describe_due, list, list_notes, locate};
use model::revision::ComparisonSide;
use model::selection::{Selection, ShownTexts};
use model::thread::{Anchor, Kind, PointDiff, Round, Thread, ThreadPlace};
use send_wrapper::SendWrapper;
use web_sys::HtmlElement;

use super::offers::Offers;
use super::replacement::Replacement;
use super::shape::RailShape;
use super::unseen::Changes;
use crate::components::ui::focus::focus_first;
use crate::components::{ReadingPosition, Refetchable, reveal_first};
use crate::editor;
use crate::editor::margin::Visit;

/// A new thread that is being written. It survives a switch of the text.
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

/// What is being read, as the reader and the editor each know it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReadingAt {
    /// The `id` of a heading.
    Heading(String),
    Offset(u32),
}

/// A list of points that has just opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Opening {
    pub point: ThreadId,
    /// Whether the user asked for the list, so that the text may move from anywhere.
    pub is_asked: bool,
}

/// What the user may do with threads.
#[derive(Clone, Copy)]
pub struct Permissions {
    pub may_discuss: Signal<bool>,
    pub is_editor: Signal<bool>,
    pub is_admin: Signal<bool>,
    /// Whether the user may edit the text now.
    pub may_write: Signal<bool>,
    /// Whether an edit would make the user an author, and they have not agreed to that.
    pub must_choose: Signal<bool>,
    /// The button whose click waits for that choice.
    pub held_button: RwSignal<Option<SendWrapper<HtmlElement>>>,
    /// Whether the proposal is in review and the user is no author, so that their comments wait for their review.
    pub is_reviewer: Signal<bool>,
    /// Whether the user's verdict is awaited.
    pub is_awaited: Signal<bool>,
    /// Whether the proposal has more than one author.
    pub has_co_authors: Signal<bool>,
    /// Whether the design has ended, so that nobody is asked for their follow-up.
    pub has_ended: Signal<bool>,
}

impl Permissions {
    /// Returns whether a click may edit the text. If not, the user is asked, and the click is repeated once they agree.
    pub fn agrees_to_write(&self, event: &MouseEvent) -> bool {
        let must_choose = self.must_choose.get_untracked();
        if must_choose {
            event.prevent_default();
            self.held_button.set(Some(SendWrapper::new(event_target(event))));
        }
        !must_choose
    }
}

/// The form for a new thread.
#[derive(Clone, Copy)]
pub struct ComposerState {
    /// `None` while the form is closed.
    pub draft: RwSignal<Option<ThreadDraft>>,
    pub body: RwSignal<String>,
    pub(super) kind: RwSignal<Kind>,
    /// Only a suggestion has one.
    pub(super) replacement: RwSignal<Option<Replacement>>,
}

#[derive(Clone, Copy)]
pub struct MarginState {
    pub proposal: ProposalId,
    pub user: Permissions,
    pub round: Signal<Round>,
    pub newest_revision: Signal<Option<i32>>,
    /// The number of unresolved conflicts.
    pub conflicts: Signal<u32>,
    /// Their passages, once their cards are loaded. The text and the margin place them like threads.
    pub conflict_marks: RwSignal<Vec<(ThreadId, Anchor)>>,
    pub threads: Refetchable<Vec<Thread>>,
    pub filter: RwSignal<ThreadFilter>,
    /// The thread being read.
    pub active: RwSignal<Option<ThreadId>>,
    pub composer: ComposerState,
    pub shape: RailShape,
    pub shown: RwSignal<ThreadedText>,
    pub changes: Changes,
    pub position: ReadingPosition,
    pub reading_at: RwSignal<ReadingAt>,
    /// Fires when the live text has changed: typing has paused and the server has it, or the reader has fetched it again.
    pub paused: Trigger,
    /// Fires when more than the threads may have changed.
    pub design_changed: Trigger,
    /// Fires when the user accepts a suggestion, which makes them an author.
    pub suggestion_accepted: Trigger,

    /// The text whose reader or editor is mounted.
    pub(in crate::components) mounted: RwSignal<Option<(ThreadedText, ShownTexts)>>,
    pub(in crate::components) selection: RwSignal<Option<Selection>>,
    /// The threads' places, sorted by id, and the text that they are in. The cards keep their order until those in a new text arrive.
    pub(in crate::components) places: RwSignal<(Option<ThreadedText>, Vec<ThreadPlace>)>,
    /// What happened to the passages of the points that the user has to answer or check.
    pub(in crate::components) diffs: RwSignal<Vec<PointDiff>>,
    pub(in crate::components) offers: Offers,
    /// The passages of the shown text that have a history, which are placed like threads.
    pub(in crate::components) history_marks: RwSignal<Vec<(ThreadId, Anchor)>>,

    pub(in crate::components::threads) listed: Memo<Vec<ListedThread>>,
    /// The notes to reviewers, which stand above the listed comments and count as none of them.
    pub(in crate::components::threads) notes: Memo<Vec<ListedThread>>,
    /// What the user did that the server has not confirmed. `threads` includes it unless it has failed.
    pub(in crate::components::threads) outbox: RwSignal<Vec<Outgoing>>,
    pub(in crate::components::threads) my_name: StoredValue<String>,
    /// The points that the user has just dealt with, which the server may not have confirmed yet.
    pub(in crate::components::threads) dealt_with: StoredValue<Vec<ThreadId>>,
    /// The thread whose form has the focus. The card stays, with its form, even if somebody else resolves the thread meanwhile.
    pub(in crate::components::threads) writing_in: RwSignal<Option<ThreadId>>,
    /// The disagreement that was last typed in. Its card and the review's form both have a field for it, and must show the same words.
    pub(in crate::components::threads) typed_disagreement: RwSignal<Option<(ThreadId, String)>>,

    /// Counts the requests for places.
    pub(super) placings: StoredValue<u32>,
    /// The thread that the text should scroll to.
    pub(super) scroll_target: RwSignal<Option<(ThreadId, Visit)>>,
    /// The point that the list opened with, until the points' order in the shown text is known.
    pub(super) opening: RwSignal<Option<Opening>>,
}

impl MarginState {
    pub fn new(
        proposal: ProposalId,
        threads: Refetchable<Vec<Thread>>,
        user: Permissions,
        round: Signal<Round>,
        newest_revision: Signal<Option<i32>>,
        conflicts: Signal<u32>,
    ) -> Self {
        let (places, filter, writing_in) = (RwSignal::new((None, Vec::new())), RwSignal::default(), RwSignal::default());
        let (shape, active) = (RailShape::default(), RwSignal::default());
        let view = move |kept| RailView { filter: filter.get(), round: round.get(), kept };
        let listed =
            Memo::new(move |_| threads.with(|all| places.with(|(_, places)| list(all, places, view(writing_in.get()), shape.is_list()))));
        let notes = Memo::new(move |_| threads.with(|all| list_notes(all, view(active.get()))));
        let (draft, body, replacement) = Default::default();
        Self {
            proposal,
            user,
            round,
            newest_revision,
            conflicts,
            conflict_marks: RwSignal::default(),
            threads,
            filter,
            active,
            composer: ComposerState { draft, body, kind: RwSignal::new(Kind::Question), replacement },
            shape,
            shown: RwSignal::new(ThreadedText::LIVE),
            changes: Changes::default(),
            position: ReadingPosition::new(proposal),
            reading_at: RwSignal::new(ReadingAt::Offset(0)),
            paused: Trigger::new(),
            design_changed: Trigger::new(),
            suggestion_accepted: Trigger::new(),
            mounted: RwSignal::default(),
            selection: RwSignal::default(),
            places,
            diffs: RwSignal::default(),
            offers: Offers::default(),
            history_marks: RwSignal::default(),
            listed,
            notes,
            outbox: RwSignal::default(),
            my_name: StoredValue::default(),
            dealt_with: StoredValue::default(),
            writing_in,
            typed_disagreement: RwSignal::default(),
            placings: StoredValue::default(),
            scroll_target: RwSignal::default(),
            opening: RwSignal::default(),
        }
    }

    /// Takes what came with the page.
    pub fn start(&self, my_name: String, shown: ThreadedText, places: Option<Vec<ThreadPlace>>, diffs: Vec<PointDiff>) {
        self.my_name.set_value(my_name);
        self.shown.set(shown);
        self.places.set((places.is_some().then_some(shown), places.unwrap_or_default()));
        self.diffs.set(diffs);
    }

    /// Returns whether each card stands next to its passage.
    pub fn is_beside(&self) -> bool {
        !self.shape.is_list()
    }

    /// Returns "2 to check" or "3 to answer", if any comment waits for the user.
    pub fn due(&self) -> Option<String> {
        self.listed.with(|listed| listed.iter().any(|one| one.state.is_pending()).then(|| describe_due(listed, 0)))
    }

    pub fn newest_note(&self) -> Option<ThreadId> {
        self.threads.with_untracked(|all| all.iter().rfind(|thread| thread.is_note()).map(|note| note.id))
    }

    /// Returns a thread's place in the list, from 1.
    pub fn number_of(&self, thread: ThreadId) -> Option<usize> {
        self.listed.with(|listed| listed.iter().position(|one| one.id == thread)).map(|index| index + 1)
    }

    /// Returns where a thread's passage starts in the text.
    pub fn start_of(&self, thread: &Thread) -> Option<u32> {
        let (group, from) = self.places.with(|(_, places)| locate(thread, places));
        (group == Group::Passage).then_some(from)
    }

    /// Clears the selection when the text unmounts. It does not notify subscribers, which may briefly outlive the signals
    /// they read when the whole page is left.
    pub fn clear_text_state(&self) {
        self.selection.try_update_untracked(Option::take);
        self.offers.has_unsaved_edits.try_set_value(false);
        self.mounted.try_update_untracked(Option::take);
    }

    /// Lists the user's points, with the first that waits for them open.
    pub fn list_points(&self, is_asked: bool) {
        self.shape.as_list.set(true);
        self.dealt_with.set_value(Vec::new());
        self.filter.set(ThreadFilter::Yours);
        self.active.set(self.first_pending());
        self.opening.set(self.first_pending().map(|point| Opening { point, is_asked }));
    }

    pub fn first_pending(&self) -> Option<ThreadId> {
        self.listed.with_untracked(|listed| listed.iter().find(|one| one.state.is_pending()).map(|one| one.id))
    }

    /// Shows a thread's card and scrolls to its passage.
    pub fn go_to_thread(&self, thread: ThreadId) {
        self.active.set(Some(thread));
        self.show_passage(thread);
        self.shape.drawer_open.set(true);
    }

    pub fn show_passage(&self, thread: ThreadId) {
        self.scroll_target.set(Some((thread, Visit::Asked)));
    }

    /// Closes the drawer and returns the focus to its button.
    pub fn close_drawer(&self) {
        self.shape.drawer_open.set(false);
        self.shape.sheet_expanded.set(false);
        focus_first("button[aria-controls=threads]");
    }

    /// Shows a thread's card without moving the text, and changes the filter if that hides it.
    pub fn show_card(&self, thread: ThreadId) {
        self.active.set(Some(thread));
        self.shape.drawer_open.set(true);
        let round = self.round.get_untracked();
        let shows = |filter: &ThreadFilter| {
            self.threads.with_untracked(|all| all.iter().all(|one| one.id != thread || one.is_note() || filter.matches(one, round)))
        };
        if !self.filter.with_untracked(shows) {
            self.filter.set(Some(ThreadFilter::Open).filter(shows).unwrap_or(ThreadFilter::All));
        }
    }

    /// Moves to the next or previous thread.
    pub fn step(&self, forward: bool) {
        let listed = [self.notes.get_untracked(), self.listed.get_untracked()].concat();
        let current = self.active.get_untracked().and_then(|active| listed.iter().position(|one| one.id == active));
        let next = match (current, forward) {
            (None, true) => listed.first(),
            (None, false) => listed.last(),
            (Some(at), true) => listed.get(at + 1),
            (Some(at), false) => at.checked_sub(1).and_then(|at| listed.get(at)),
        };
        if let Some(next) = next {
            self.go_to_thread(next.id);
            editor::focus_in_place(&format!("thread-{}", next.id));
        }
    }

    pub fn has_typed_replacement(&self) -> bool {
        self.composer.replacement.with(|typed| typed.as_ref().is_some_and(|(shown, typed, _)| shown != typed))
    }

    /// Starts a new thread on a selection, or on the whole proposal.
    pub fn compose(&self, on: Option<Selection>, suggests: bool) {
        self.shape.drawer_open.set(true);
        // A comment's words move to the new passage, but a replacement fits only its own.
        if untrack(|| self.has_typed_replacement()) {
            reveal_first("#new-thread textarea".into());
            return;
        }
        if suggests || self.composer.kind.get_untracked() == Kind::Suggestion {
            self.composer.kind.set(if suggests && on.is_some() { Kind::Suggestion } else { Kind::Question });
        }
        self.composer.draft.set(Some(ThreadDraft { on }));
        self.active.set(None);
    }
}
