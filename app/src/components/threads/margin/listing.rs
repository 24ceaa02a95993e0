//! Which threads the rail lists, and in which order.

use model::ids::ThreadId;
use model::thread::{Anchor, PointState, Round, Thread, ThreadPlace};

use super::filter::ThreadFilter;

/// In the rail's order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Group {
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

/// Returns the threads that match and `kept`, in the order of their passages in the shown text. `places` is sorted by thread.
pub fn list(threads: &[Thread], places: &[ThreadPlace], filter: ThreadFilter, round: Round, kept: Option<ThreadId>) -> Vec<ListedThread> {
    let mut listed: Vec<(u32, ListedThread)> = Vec::new();
    // Inserting is quick for threads that come nearly in order, and spares the first load the code of a sort.
    for thread in threads.iter().filter(|thread| filter.matches(thread, round) || Some(thread.id) == kept) {
        let (group, from) = locate(thread, places);
        let at = listed.partition_point(|(other_from, other)| (other.group, *other_from) <= (group, from));
        listed.insert(at, (from, ListedThread { id: thread.id, group, state: thread.point_state(round), is_agreed: thread.is_agreed() }));
    }
    listed.into_iter().map(|(_, one)| one).collect()
}

/// Returns a thread's group and where its passage starts: in the shown text, or in the live text until that is known.
pub fn locate(thread: &Thread, places: &[ThreadPlace]) -> (Group, u32) {
    match (find_place(places, thread.id).map(|place| place.new), &thread.anchor) {
        (Some(Some((from, _))), _) | (None, &Anchor::At { from, .. }) => (Group::Passage, from),
        (None, Anchor::Whole) => (Group::Whole, 0),
        (Some(None), _) | (None, Anchor::Detached) => (Group::Detached, 0),
    }
}

pub fn find_place(places: &[ThreadPlace], thread: ThreadId) -> Option<&ThreadPlace> {
    places.binary_search_by_key(&thread, |place| place.thread).ok().map(|at| &places[at])
}
