//! Tests of when a thread stays attached, is reattached or is detached.

use proptest::prelude::*;

use super::*;

const TEXT: &str = "The ledger is one row per booking. A 🦀 booking is never changed. The ledger is kept for ten years.";

/// Returns the range and passage of `quote`, which occurs once in `text`.
fn passage(text: &str, quote: &str) -> (u32, u32, Passage) {
    let from = utf16_len(&text[..text.find(quote).expect("the quote is in the text")]);
    let to = from + utf16_len(quote);
    (from, to, passage_at(text, from, to))
}

#[test]
fn a_passage_stores_thirty_two_characters_on_each_side() {
    let (_, _, passage) = passage(TEXT, "🦀 booking");
    assert_eq!(passage.before, "edger is one row per booking. A ");
    assert_eq!(passage.before.chars().count(), 32);
    assert_eq!(passage.after, " is never changed. The ledger is");
    assert_eq!(passage.after.chars().count(), 32);
}

#[test]
fn a_range_that_contains_its_quote_stays_attached() {
    let (from, to, passage) = passage(TEXT, "🦀 booking");
    assert_eq!(locate(TEXT, Some((from, to)), &passage), Placement::Attached { from, to, changed: false });
}

#[test]
fn a_range_with_other_text_stays_attached_and_is_marked_as_changed() {
    let (from, to, passage) = passage(TEXT, "never");
    let now = TEXT.replace("never", "often");
    assert_eq!(locate(&now, Some((from, to)), &passage), Placement::Attached { from, to, changed: true });
}

#[test]
fn a_range_on_part_of_a_restored_passage_is_reattached_to_all_of_it() {
    let (from, to, passage) = passage(TEXT, "🦀 booking is never");
    for (held, (start, end)) in
        [("its end and more", (from + 8, to + 5)), ("its beginning", (from - 5, from + 2)), ("its middle", (from + 3, to - 3))]
    {
        assert_eq!(locate(TEXT, Some((start, end)), &passage), Placement::Reattached { from, to }, "{held}");
    }
}

#[test]
fn a_range_with_other_text_does_not_jump_to_the_quote_elsewhere() {
    let (from, to, passage) = passage(TEXT, "never");
    let now = format!("{} {TEXT}", TEXT.replace("never", "often"));
    assert_eq!(locate(&now, Some((from, to)), &passage), Placement::Attached { from, to, changed: true });
}

#[test]
fn an_empty_range_is_found_again_by_quote_and_context() {
    let (from, to, passage) = passage(TEXT, "never changed");
    let now = format!("Preface. {TEXT}");
    assert_eq!(locate(&now, Some((3, 3)), &passage), Placement::Reattached { from: from + 9, to: to + 9 });
    assert_eq!(locate(&now, None, &passage), Placement::Reattached { from: from + 9, to: to + 9 });
}

#[test]
fn one_side_of_the_context_is_enough() {
    let (_, _, passage) = passage(TEXT, "never changed");
    let now = "Nothing left before it: never changed. The ledger is kept for ten years.";
    assert_eq!(locate(now, None, &passage), Placement::Reattached { from: 24, to: 37 });
}

#[test]
fn a_short_quote_without_its_context_is_detached() {
    let (_, _, passage) = passage(TEXT, "never changed");
    assert_eq!(locate("It was never changed by us.", None, &passage), Placement::Detached);
}

#[test]
fn a_quote_that_matches_twice_is_detached() {
    let (_, _, passage) = passage(TEXT, "never changed");
    assert_eq!(locate(&format!("{TEXT} {TEXT}"), None, &passage), Placement::Detached);
    let edge = Passage { quote: "aa".into(), before: "a".into(), after: "a".into(), surroundings: None };
    assert_eq!(locate("aaaaa", None, &edge), Placement::Detached);
}

#[test]
fn an_empty_quote_is_never_searched_for() {
    assert_eq!(locate(TEXT, None, &Passage::default()), Placement::Detached);
    assert_eq!(locate("", Some((0, 0)), &Passage::default()), Placement::Detached);
}

#[test]
fn offsets_inside_a_surrogate_pair_resolve_to_nothing() {
    let (from, _, passage) = passage(TEXT, "🦀");
    assert!(matches!(locate(TEXT, Some((from + 1, from + 2)), &passage), Placement::Reattached { .. }));
    assert_eq!(passage_at(TEXT, from + 1, from + 2).quote, "🦀");
}

#[test]
fn the_whole_text_is_its_own_context() {
    let (from, to, passage) = passage("all", "all");
    assert_eq!((passage.before.as_str(), passage.after.as_str()), ("", ""));
    assert_eq!(locate("all", None, &passage), Placement::Reattached { from, to });
    assert_eq!(locate("not all of it", None, &passage), Placement::Detached);
}

#[test]
fn a_long_quote_that_stands_once_is_followed_whatever_surrounds_it() {
    let (_, _, passage) = passage(TEXT, "one row per booking. A 🦀");
    assert_eq!(locate("We keep one row per booking. A 🦀!", None, &passage), Placement::Reattached { from: 8, to: 33 });
}

#[test]
fn a_short_quote_follows_its_list_item_but_no_other_mention() {
    let (_, _, passage) = passage(
        "# Stores

1. Keys in Redis
2. Rows in tables
3. Files
",
        "Redis",
    );
    let moved = "# Stores

Redis is fast.

1. Rows in tables
2. Keys in Redis
3. Files
";
    assert_eq!(locate(moved, None, &passage), Placement::Reattached { from: 55, to: 60 });
    assert_eq!(
        locate(
            &moved.replace(
                "2. Keys in Redis
",
                ""
            ),
            None,
            &passage
        ),
        Placement::Detached
    );
}

#[test]
fn without_an_earlier_text_a_replacement_is_found_only_by_context() {
    let text = "Keys are kept for the following reasons:

- they are small
- they are needed when a client retries
";
    let (from, _, passage) = passage(text, "they are small");
    let replacement = |now: &str, resolved| {
        let now = IndexedText::new(now);
        now.find_replacement(resolved, &passage).map(|(from, to)| now.slice(from, to).unwrap().to_owned())
    };
    assert_eq!(replacement(&text.replace("they are small", "each takes 64 bytes"), None).unwrap(), "each takes 64 bytes");
    assert_eq!(
        replacement(
            &text.replace(
                "- they are small
",
                ""
            ),
            None
        )
        .unwrap(),
        ""
    );
    let rewritten = text.replace("reasons", "causes!").replace("they are small", "tiny");
    assert_eq!(replacement(&rewritten, Some((from, from))).unwrap(), "");
    assert_eq!(replacement(&rewritten, Some((0, 0))), None);
}

/// A slow reference implementation: returns the UTF-16 offset of every match of the quote, with how well its context matches.
fn places(text: &str, passage: &Passage) -> Vec<(u32, [bool; 2])> {
    let starts = text.char_indices().map(|(at, _)| at).filter(|at| !passage.quote.is_empty() && text[*at..].starts_with(&passage.quote));
    let place = |at: usize| {
        let (head, tail) = (&text[..at], &text[at + passage.quote.len()..]);
        let begins = if passage.before.is_empty() { head.is_empty() } else { head.ends_with(&passage.before) };
        let ends = if passage.after.is_empty() { tail.is_empty() } else { tail.starts_with(&passage.after) };
        (utf16_len(head), [begins && ends, begins || ends])
    };
    starts.map(place).collect()
}

proptest! {
    #[test]
    fn the_index_agrees_with_counting_from_the_start(text in "[aé語🦀]{0,700}", offset in 0u32..1_000) {
        let index = IndexedText::new(&text);
        let mut boundaries = text.char_indices().map(|(at, _)| at).chain([text.len()]);
        let byte = boundaries.rfind(|at| utf16_len(&text[..*at]) <= offset).unwrap();
        prop_assert_eq!((index.byte_offset(offset), index.offset_of(byte)), (byte, utf16_len(&text[..byte])));
    }

    #[test]
    fn a_lost_passage_is_reattached_only_if_it_matches_once(
        text in "[ab🦀]{0,14}", quote in "[ab🦀]{0,2}", before in "[ab🦀]{0,2}", after in "[ab🦀]{0,2}", empty in prop::option::of(0u32..16),
    ) {
        let passage = Passage { quote, before, after, surroundings: None };
        let best = |tier: usize| {
            let fitting: Vec<u32> = places(&text, &passage).into_iter().filter(|(_, fits)| fits[tier]).map(|(at, _)| at).collect();
            (fitting.len() == 1).then(|| fitting[0])
        };
        let expected = best(0).or_else(|| best(1));
        let expected = expected.map_or(Placement::Detached, |from| Placement::Reattached { from, to: from + utf16_len(&passage.quote) });
        prop_assert_eq!(locate(&text, empty.map(|at| (at, at)), &passage), expected);
    }

    #[test]
    fn a_new_passage_is_found_in_its_own_text_unless_it_occurs_twice(text in "[ab🦀 ]{1,40}", from in 0u32..40, length in 1u32..8) {
        let passage = passage_at(&text, from, from + length);
        prop_assert!(passage.before.chars().count() <= CONTEXT_CHARS && passage.after.chars().count() <= CONTEXT_CHARS);
        let whole = [passage.before.as_str(), passage.quote.as_str(), passage.after.as_str()].concat();
        prop_assert!(passage.quote.is_empty() || text.contains(&whole));
        match locate(&text, None, &passage) {
            Placement::Reattached { from: found, .. } => prop_assert_eq!(passage_at(&text, 0, found).quote, passage_at(&text, 0, from).quote),
            other => {
                prop_assert_eq!(other, Placement::Detached);
                prop_assert!(passage.quote.is_empty() || places(&text, &passage).len() > 1);
            }
        }
    }

    #[test]
    fn an_attached_or_reattached_range_is_inside_the_text(
        text in "[ab🦀\n]{0,40}", from in 0u32..50, to in 0u32..50, quote in "[ab🦀]{0,3}", before in "[ab]{0,2}", after in "[ab]{0,2}",
    ) {
        let passage = Passage { quote, before, after, surroundings: None };
        match locate(&text, Some((from, to)), &passage) {
            Placement::Attached { from, to, changed } => {
                let held = slice(&text, from, to).expect("a range of whole characters");
                prop_assert!(!held.is_empty());
                prop_assert_eq!(changed, held != passage.quote);
            }
            Placement::Reattached { from, to } => prop_assert_eq!(slice(&text, from, to), Some(passage.quote.as_str())),
            Placement::Detached => {}
        }
    }

    #[test]
    fn a_passage_that_moved_as_a_whole_is_found(head in "[a-c ]{0,60}", tail in "[a-c ]{0,60}", more in "[a-c ]{0,60}") {
        let text = format!("{head}the ünique 🦀 words{tail}");
        let (_, _, passage) = passage(&text, "the ünique 🦀 words");
        let now = format!("{more}{text}");
        let moved = utf16_len(&more) + utf16_len(&head);
        // A passage at the very start of the text loses the context before it, so the context after it must match.
        prop_assert_eq!(locate(&now, None, &passage), Placement::Reattached { from: moved, to: moved + 19 });
    }
}
