//! Regression tests for known yrs and Yjs bugs, by issue number at <https://github.com/y-crdt/y-crdt/issues>. Bugs in maps and lists are
//! omitted, because the scan rejects those types.

use rand::SeedableRng;
use rand::rngs::StdRng;
use rooms::scan::scan;

use crate::rooms::differential::{Room, Yjs};
use crate::rooms::hostile::{structs, text_in};

/// Encodes text between two neighbours, each given as (client, clock).
fn text(left: Option<(u8, u8)>, right: Option<(u8, u8)>, text: &str) -> Vec<u8> {
    let mut out = vec![4 | if left.is_some() { 0x80 } else { 0 } | if right.is_some() { 0x40 } else { 0 }];
    for (client, clock) in [left, right].into_iter().flatten() {
        out.extend([client, clock]);
    }
    out.push(u8::try_from(text.len()).unwrap());
    out.extend(text.as_bytes());
    out
}

/// Encodes an update that deletes one range of a client.
fn deletes(client: u8, clock: u8, length: u8) -> Vec<u8> {
    vec![0, 1, client, 1, clock, length]
}

/// Delivers the updates in each given order, resending each until it is accepted and counting the retries. Asserts the same text in yrs,
/// in Yjs and after reloading the log.
fn assert_in_every_order(updates: &[Vec<u8>], orders: &[&[usize]], waits: &[usize], expected: &str) {
    let mut yjs = Yjs::start();
    for (order, waits) in orders.iter().zip(waits) {
        let (mut room, mut left, mut waited) = (Room::new(), order.to_vec(), 0);
        while !left.is_empty() {
            let before = left.len();
            left.retain(|n| !room.apply(&updates[*n], false));
            waited += left.len();
            assert!(left.len() < before, "{order:?}: {left:?} are never taken");
        }
        assert_eq!(waited, *waits, "{order:?}");
        room.assert_text(&mut yjs, &mut StdRng::seed_from_u64(0), expected, &[]);
    }
}

/// 632: a client's structs start with a gap. Yjs waits for it for ever and shows a truncated text.
#[testkit::test(slow)]
fn structs_after_a_gap_are_refused_until_it_is_filled() {
    let updates = [
        structs(5, 0, &[&text_in("content", "1")]),
        structs(5, 0, &[&[10, 1], &text(Some((5, 0)), None, "23456789a")]),
        structs(7, 0, &[&text(Some((5, 9)), None, "bcdef")]),
    ];
    assert_in_every_order(&updates, &[&[0, 1, 2], &[1, 0, 2], &[2, 1, 0]], &[0, 2, 3], "123456789abcdef");
}

/// 582: text that is deleted before it arrives reappears.
#[testkit::test(slow)]
fn a_deletion_that_arrives_before_its_text_is_not_lost() {
    let updates = [structs(5, 0, &[&text_in("content", "foo")]), deletes(5, 0, 1)];
    assert_in_every_order(&updates, &[&[0, 1], &[1, 0], &[1, 1, 0, 1]], &[0, 1, 2], "oo");
}

/// 605: a deleted range starts in garbage-collected history, and the live text after it survives.
#[testkit::test(slow)]
fn a_deletion_that_starts_in_collected_history_deletes_the_text_after_it() {
    let updates = [structs(5, 0, &[&[0, 3], &text_in("content", "abc")]), deletes(5, 1, 4)];
    assert_in_every_order(&updates, &[&[0, 1], &[1, 0]], &[0, 1], "c");
}

/// 268: merging two clients' updates loses some of one client's content.
#[testkit::test(slow)]
fn merging_two_clients_updates_keeps_both() {
    let updates = [
        structs(1, 0, &[&text_in("content", "aaa"), &text(None, Some((1, 0)), "aaa")]),
        structs(2, 0, &[&text_in("content", "bb"), &text(Some((2, 1)), None, "b"), &text(Some((2, 1)), Some((2, 2)), "bbb")]),
    ];
    assert_in_every_order(&updates, &[&[0, 1], &[1, 0], &[1, 0, 1, 0]], &[0, 0, 0], "aaaaaabbbbbb");
}

/// 386, 399: splitting a surrogate pair leaves one half too long and the other empty, and yrs underflows.
#[testkit::test(slow)]
fn a_split_surrogate_pair_becomes_replacement_characters_everywhere() {
    let updates = [
        structs(5, 0, &[&text_in("content", "🇿")]),
        structs(6, 0, &[&text(Some((5, 0)), Some((5, 1)), "x")]),
        structs(7, 0, &[&text(Some((5, 1)), None, "y")]),
        deletes(5, 1, 1),
    ];
    assert_in_every_order(&updates, &[&[0, 1, 2, 3], &[0, 3, 2, 1], &[3, 2, 1, 0]], &[0, 0, 3], "\u{fffd}xy");
    let empty = structs(5, 0, &[&text_in("content", "")]);
    assert!(scan(&empty, |_| 0).is_err(), "a struct of no length is let through");
}

/// <https://github.com/reearth/ygo/issues/111>: text applied before its right neighbour ends up in the wrong place permanently.
#[testkit::test(slow)]
fn text_waits_for_its_missing_right_neighbour() {
    let updates = [
        structs(1, 0, &[&text_in("content", "12")]),
        structs(2, 0, &[&text(Some((1, 0)), Some((1, 1)), "b")]),
        structs(3, 0, &[&text(Some((1, 0)), Some((2, 0)), "c")]),
    ];
    assert_in_every_order(&updates, &[&[0, 1, 2], &[0, 2, 1], &[2, 1, 0]], &[0, 1, 3], "1cb2");
}

/// <https://github.com/y-crdt/ypy/issues/31>: two clients start the same text, and a later insertion's position depends on arrival order.
#[testkit::test(slow)]
fn concurrent_first_insertions_have_one_order() {
    let updates = [
        structs(9, 0, &[&text_in("content", "a")]),
        structs(8, 0, &[&text_in("content", "a")]),
        structs(8, 1, &[&text(Some((8, 0)), None, "b")]),
    ];
    assert_in_every_order(&updates, &[&[0, 1, 2], &[1, 2, 0], &[2, 1, 0], &[1, 0, 2]], &[0, 0, 1, 0], "aba");
}
