//! Which threads the rail lists, and in which order.

mod filter;

pub use filter::ThreadFilter;

use crate::ids::ThreadId;
use crate::thread::{Anchor, Kind, PointState, ReviewPart, Round, Thread, ThreadPlace};

/// In the rail's order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Group {
    /// The notes to reviewers.
    Note,
    /// The summaries of requests for changes.
    Summary,
    /// Only a list has this group. In the margin, a blocking comment stands beside its passage.
    Blocking,
    Detached,
    Whole,
    Passage,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ListedThread {
    pub id: ThreadId,
    pub group: Group,
    pub state: PointState,
    pub is_agreed: bool,
}

/// What the rail is asked to show.
#[derive(Clone, Copy)]
pub struct RailView {
    pub filter: ThreadFilter,
    pub round: Round,
    /// A thread that stays although the filter does not match it.
    pub kept: Option<ThreadId>,
}

/// Returns the comments in the order of their passages in the shown text, and in a list the blocking ones first. `places` is sorted by thread.
pub fn list(threads: &[Thread], places: &[ThreadPlace], RailView { filter, round, kept }: RailView, is_list: bool) -> Vec<ListedThread> {
    let mut listed: Vec<((Group, u32), ListedThread)> = Vec::new();
    // Inserting is quick for threads that come nearly in order, and spares the first load the code of a sort.
    for thread in threads.iter().filter(|thread| filter.matches(thread, round) || (Some(thread.id) == kept && !thread.is_note())) {
        let place = locate(thread, places);
        let comes_first = is_list && thread.kind == Kind::Blocking && place.0 != Group::Summary;
        let group = if comes_first { Group::Blocking } else { place.0 };
        let at = listed.partition_point(|(other_place, other)| (other.group, *other_place) <= (group, place));
        listed.insert(at, (place, ListedThread { id: thread.id, group, state: thread.point_state(round), is_agreed: thread.is_agreed() }));
    }
    listed.into_iter().map(|(_, one)| one).collect()
}

/// Returns the notes that stand above the comments, newest first. An earlier note that nobody has replied to is only among all threads.
pub fn list_notes(threads: &[Thread], RailView { filter, round, kept }: RailView) -> Vec<ListedThread> {
    let is_shown = |note: &&Thread| match filter {
        _ if Some(note.id) == kept => true,
        ThreadFilter::Open | ThreadFilter::Yours => note.is_current_note(round) || note.comments.len() > 1,
        ThreadFilter::Resolved => false,
        ThreadFilter::All => true,
    };
    let notes = threads.iter().rev().filter(|thread| thread.is_note()).filter(is_shown);
    notes.map(|note| ListedThread { id: note.id, group: Group::Note, state: PointState::Settled, is_agreed: false }).collect()
}

/// Returns a thread's group and where its passage starts: in the shown text, or in the live text until that is known.
pub fn locate(thread: &Thread, places: &[ThreadPlace]) -> (Group, u32) {
    match (find_place(places, thread.id).map(|place| place.new), &thread.anchor) {
        (Some(Some((from, _))), _) | (None, &Anchor::At { from, .. }) => (Group::Passage, from),
        (None, Anchor::Whole) if thread.in_review == Some(ReviewPart::Summary) => (Group::Summary, 0),
        (None, Anchor::Whole) => (Group::Whole, 0),
        (Some(None), _) | (None, Anchor::Detached) => (Group::Detached, 0),
    }
}

pub fn find_place(places: &[ThreadPlace], thread: ThreadId) -> Option<&ThreadPlace> {
    places.binary_search_by_key(&thread, |place| place.thread).ok().map(|at| &places[at])
}

/// Returns "3 to check" or "4 to answer", or else "2 settled". Unseen changes are to be checked too.
pub fn describe_due(listed: &[ListedThread], unseen: usize) -> String {
    let count = |state| listed.iter().filter(|one| one.state == state).count();
    let agreed = listed.iter().filter(|one| one.state == PointState::ToAnswer && one.is_agreed).count();
    match (count(PointState::ToAnswer) - agreed, count(PointState::ToCheck) + unseen) {
        (0, 0) if agreed > 0 => format!("{agreed} settled"),
        (0, 0) => String::new(),
        (answers, 0) => format!("{answers} to answer"),
        (0, checks) => format!("{checks} to check"),
        (answers, checks) => format!("{} to do", answers + checks),
    }
}

#[cfg(test)]
mod tests;
