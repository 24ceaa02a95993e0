//! Which threads the rail lists, and in which order.

mod filter;

pub use filter::ThreadFilter;

use crate::ids::ThreadId;
use crate::thread::{Anchor, PointState, ReviewPart, Round, Thread, ThreadPlace};

/// In the rail's order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Group {
    /// The summaries of requests for changes.
    Summary,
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
    pub number: Option<i32>,
}

/// Returns the threads that match and `kept`, in the order of their passages in the shown text. `places` is sorted by thread.
pub fn list(threads: &[Thread], places: &[ThreadPlace], filter: ThreadFilter, round: Round, kept: Option<ThreadId>) -> Vec<ListedThread> {
    let mut listed: Vec<(u32, ListedThread)> = Vec::new();
    // Inserting is quick for threads that come nearly in order, and spares the first load the code of a sort.
    for thread in threads.iter().filter(|thread| filter.matches(thread, round) || Some(thread.id) == kept) {
        let (group, from) = locate(thread, places);
        let at = listed.partition_point(|(other_from, other)| (other.group, *other_from) <= (group, from));
        listed.insert(
            at,
            (
                from,
                ListedThread {
                    id: thread.id,
                    group,
                    state: thread.point_state(round),
                    is_agreed: thread.is_agreed(),
                    number: thread.number,
                },
            ),
        );
    }
    listed.into_iter().map(|(_, one)| one).collect()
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
mod tests {
    use super::*;

    fn point(state: PointState, is_agreed: bool) -> ListedThread {
        ListedThread { id: ThreadId(uuid::Uuid::nil()), group: Group::Passage, state, is_agreed, number: None }
    }

    #[test]
    fn an_agreed_point_needs_no_answer_and_a_resolved_one_nothing() {
        let (open, agreed, settled) =
            (point(PointState::ToAnswer, false), point(PointState::ToAnswer, true), point(PointState::Settled, false));
        assert_eq!([describe_due(&[open, agreed], 0), describe_due(&[agreed, settled], 0)], ["1 to answer", "1 settled"]);
        let heading = |listed: &[ListedThread]| ThreadFilter::Yours.heading(listed, false);
        assert_eq!([heading(&[open, settled]), heading(&[settled])], ["2 comments for you", "No comments left for you"]);
    }
}
