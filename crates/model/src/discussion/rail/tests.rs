//! Tests of what the rail lists, in which order and under which heading.

use time::{Duration, OffsetDateTime};
use uuid::Uuid;

use super::*;
use crate::ids::AccountId;
use crate::thread::examples::{comment, open, resolved};

const SENT: OffsetDateTime = OffsetDateTime::UNIX_EPOCH;

fn view(filter: ThreadFilter) -> RailView {
    RailView { filter, round: Round { me: AccountId(Uuid::nil()), sent: Some(SENT), is_author: false }, kept: None }
}

fn thread(id: u128, kind: Kind, anchor: Anchor) -> Thread {
    Thread { id: ThreadId(Uuid::from_u128(id)), kind, anchor, ..open(false) }
}

fn at(from: u32) -> Anchor {
    Anchor::At { from, to: from + 1, start: String::new(), end: String::new(), changed: false }
}

fn ids(listed: &[ListedThread]) -> Vec<u128> {
    listed.iter().map(|one| one.id.0.as_u128()).collect()
}

#[test]
fn a_list_begins_with_the_blocking_comments_and_the_margin_follows_the_text() {
    let threads = [
        thread(1, Kind::Nit, Anchor::Whole),
        thread(2, Kind::Question, at(5)),
        thread(3, Kind::Blocking, at(30)),
        thread(4, Kind::Blocking, at(10)),
        thread(5, Kind::Question, at(20)),
        thread(6, Kind::Blocking, Anchor::Whole),
    ];
    assert_eq!(ids(&list(&threads, &[], view(ThreadFilter::Open), true)), [6, 4, 3, 1, 2, 5]);
    assert_eq!(ids(&list(&threads, &[], view(ThreadFilter::Open), false)), [1, 6, 2, 4, 5, 3]);
}

#[test]
fn notes_stand_apart_from_the_comments_and_an_earlier_one_stays_if_it_has_replies() {
    let note = |id, hours_before, replies| {
        let mut note = resolved(thread(id, Kind::Note, Anchor::Whole), false);
        note.comments[0].at = SENT - Duration::hours(hours_before);
        note.comments.extend(std::iter::repeat_n(comment(true), replies));
        note
    };
    let threads = [note(1, 2, 1), note(2, 1, 0), note(3, 0, 0)];
    for (filter, notes) in [
        (ThreadFilter::Open, vec![3, 1]),
        (ThreadFilter::Yours, vec![3, 1]),
        (ThreadFilter::Resolved, vec![]),
        (ThreadFilter::All, vec![3, 2, 1]),
    ] {
        assert_eq!(ids(&list_notes(&threads, view(filter))), notes, "{filter:?}");
        assert_eq!(list(&threads, &[], view(filter), true), []);
    }
    let linked = RailView { kept: Some(threads[1].id), ..view(ThreadFilter::Open) };
    assert_eq!((ids(&list_notes(&threads, linked)), list(&threads, &[], linked, true)), (vec![3, 2, 1], vec![]));
}

#[test]
fn an_agreed_point_needs_no_answer_and_a_resolved_one_nothing() {
    let point = |state, is_agreed| ListedThread { id: ThreadId(Uuid::nil()), group: Group::Passage, state, is_agreed };
    let (open, agreed, settled) =
        (point(PointState::ToAnswer, false), point(PointState::ToAnswer, true), point(PointState::Settled, false));
    assert_eq!([describe_due(&[open, agreed], 0), describe_due(&[agreed, settled], 0)], ["1 to answer", "1 settled"]);
    let heading = |listed: &[ListedThread]| ThreadFilter::Yours.heading(listed, false);
    assert_eq!([heading(&[open, settled]), heading(&[settled])], ["2 comments for you", "No comments left for you"]);
}
