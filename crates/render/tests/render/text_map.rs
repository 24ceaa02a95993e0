//! Ranges carried from one version of a text to another.

use proptest::prelude::*;
use proptest::sample::Index;
use render::TextMap;

use super::{edited_text, length, range_of, seeded, text, utf16};

fn slice(text: &str, (start, end): (u32, u32)) -> String {
    String::from_utf16(&utf16(text)[start as usize..end as usize]).expect("no surrogate pair is cut")
}

#[track_caller]
fn assert_lands(old: &str, new: &str, passage: &str, expected: &str) {
    let carried = TextMap::between(old, new).carry(range_of(old, passage));
    assert_eq!((slice(new, carried).as_str(), carried), (expected, range_of(new, expected)));
}

#[test]
fn unchanged_words_shift_and_changed_ones_widen() {
    let (old, new) = ("Keys are kept in Redis for 24 hours.", "🦀 Keys are kept in the ledger for 24 hours.");
    assert_lands(old, new, "24 hours", "24 hours");
    assert_lands(old, new, "edi", "the ledger");
    assert_lands(old, new, "kept in Red", "kept in the ledger");
    assert_eq!(TextMap::between(old, new).carry_back(range_of(new, "ledger")), range_of(old, "Redis"));
}

#[test]
fn text_inserted_at_an_edge_stays_outside() {
    assert_lands("We keep the keys today.", "We keep all of the keys and more today.", "the keys", "the keys");
    assert_lands("One is here. Two is here.", "One is here. Before it. Two is here. After it.", "Two is here.", "Two is here.");
}

#[test]
fn a_rewritten_sentence_lands_on_all_of_its_replacement() {
    let sentence = "The cache is slow when a zone fails.";
    for replacement in [
        "Under load nothing answers, and a client gives up.",
        "After a failover, which is rare, it takes a minute!",
        "Nobody waits. The ledger takes over.",
        "Reads **stall** for\na minute.",
    ] {
        for frame in [
            "X",
            "We measured it. X The rest is fine.",
            "# A\n\nX\n\nThe end.\n",
            "- one item\n- X\n- another\n",
            "|a|b|\n|-|-|\n| id | X |\n",
        ] {
            if !(frame.contains('|') && replacement.contains('\n')) {
                assert_lands(&frame.replace('X', sentence), &frame.replace('X', replacement), sentence, replacement);
            }
        }
    }
}

#[test]
fn after_a_paste_over_everything_each_sentence_has_its_own_replacement() {
    let old = "# Keys\n\nThe cache is slow. It loses a key at times.\n\nWe page the owner.\n";
    let new = "# Idempotency\n\nA ledger holds them all. Nothing is dropped in a failover.\n\nAlerts go to the team on call.\n";
    assert_lands(old, new, "It loses a key at times.", "Nothing is dropped in a failover.");
    assert_lands(old, new, "We page the owner.", "Alerts go to the team on call.");
}

#[test]
fn deleted_text_gives_an_empty_range_at_its_spot() {
    for (old, new, passage, spot) in [
        ("The cache is slow. The ledger is fast.", "The ledger is quick.", "The cache is slow.", 0..=0),
        ("It is very slow.", "It is slow.", "very", 5..=6),
        ("One.\n\nNot needed.\n\nTwo.\n", "One.\n\nTwo.\n", "Not needed.", 4..=6),
        ("- one\n- not needed\n- two\n", "- one\n- two\n", "not needed", 5..=6),
        ("All of it.", "", "All", 0..=0),
    ] {
        let (start, end) = TextMap::between(old, new).carry(range_of(old, passage));
        assert!(start == end && spot.contains(&start), "{old:?}: {start} to {end}");
    }
}

#[test]
fn a_moved_block_is_followed_even_if_it_was_edited() {
    let (moved, edited) = ("Keys expire after one day in the store.", "Keys expire after three days in the store.");
    for (old, new) in [
        ("# A\n\nX\n\nFirst stays.\n\n# B\n\nSecond stays.\n", "# A\n\nFirst stays.\n\n# B\n\nSecond stays.\n\nX\n"),
        ("- First stays.\n- Second stays.\n- X\n", "- X\n- First stays.\n- Second stays.\n"),
        ("- First stays.\n- X\n- Second stays.", "- X\n- First stays.\n- Second stays."),
        ("- X\n- First stays.\n\n# B\n\n- Second stays.\n", "- First stays.\n\n# B\n\n- Second stays.\n- X\n"),
        ("|a|\n|-|\n|X|\n|First stays.|\n|Second stays.|\n", "|a|\n|-|\n|First stays.|\n|Second stays.|\n|X|\n"),
    ] {
        for now in [moved, edited] {
            let (old, new) = (old.replace('X', moved), new.replace('X', now));
            for (passage, expected) in [(moved, now), ("the store", "the store"), ("First stays.", "First stays."), ("Second", "Second")] {
                assert_lands(&old, &new, passage, expected);
            }
            assert_eq!(TextMap::between(&old, &new).carry_back(range_of(&new, now)), range_of(&old, moved));
        }
    }
}

#[test]
fn a_sentence_is_followed_into_another_paragraph() {
    let (old, new) = (
        "We keep all keys. They expire. It is cheap.\n\nAlerts page us.",
        "We keep all keys. It is cheap.\n\nAlerts page us. They expire.",
    );
    assert_lands(old, new, "expire", "expire");
}

#[test]
fn a_range_over_several_blocks_follows_most_of_them() {
    let rest = "One.\n\nTwo.\n\nThree.\n\nFour.\n\n";
    let section = "# Moved\n\nAll of this goes.";
    let (old, new) = (format!("{section}\n\n{rest}"), format!("{rest}{section}\n"));
    assert_lands(&old, &new, section, section);
    assert_lands(&old, &new, "All of this goes.\n\nOne", "All of this goes.\n");
    assert_lands("- a b\n- c d\n- e f\n", "- c d\n- e f\n- a b\n", "- a b\n- c d\n- e f\n", "- c d\n- e f\n- a b\n");
}

#[test]
fn the_weight_grows_with_the_changes_and_not_with_the_text() {
    let text = "A sentence stays.\n\n".repeat(500);
    let weight = |new: &str| TextMap::between(&text, new).weight();
    assert!(weight(&text) < 200 && weight(&text.replace("stays", "goes")) > 10_000);
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn any_range_lands_between_characters_of_the_other_text(
        (old, new) in prop_oneof![(text(), text()), edited_text()],
        ranges in prop::collection::vec((0..400_u32, 0..60_u32), 40),
    ) {
        let map = TextMap::between(&old, &new);
        for (start, length) in ranges {
            for (text, carried) in [(&new, map.carry((start, start + length))), (&old, map.carry_back((start, start + length)))] {
                slice(text, carried);
                prop_assert!(length > 0 || carried.0 == carried.1, "a position stays one");
            }
        }
    }

    #[test]
    fn in_an_unchanged_text_every_range_stays(text in text(), ends in any::<[Index; 2]>()) {
        let bounds: Vec<usize> = text.char_indices().map(|(at, _)| at).chain([text.len()]).collect();
        let [one, other] = ends.map(|end| length(&text[..*end.get(&bounds)]));
        let range = (one.min(other), one.max(other));
        prop_assert_eq!(TextMap::between(&text, &text).carry(range), range);
    }

    #[test]
    fn untouched_sentences_map_to_themselves(
        sentences in prop::collection::vec((prop::sample::select(vec![" ", "\n", "\n\n", "\n- ", "\n\n> "]), 0..8_u8), 1..20),
    ) {
        let sentence = |n: usize| format!("The w{n} of 🦀{n} is x{n} and y{n}.");
        let (mut old, mut new) = (String::new(), String::new());
        for (n, &(before, fate)) in sentences.iter().enumerate() {
            old.extend([before, &sentence(n)]);
            let edited = match fate {
                0 => String::new(),
                1 => format!("{before}{}", sentence(n + 100)),
                2 => format!("{before}{}", sentence(n).replace("is", "was never")),
                _ => format!("{before}{}", sentence(n)),
            };
            new += &edited;
        }
        let map = TextMap::between(&old, &new);
        for untouched in (0..sentences.len()).filter(|&n| sentences[n].1 > 2).map(sentence) {
            prop_assert_eq!(slice(&new, map.carry(range_of(&old, &untouched))), untouched.as_str(), "{:?} to {:?}", old, new);
            prop_assert_eq!(slice(&old, map.carry_back(range_of(&new, &untouched))), untouched.as_str(), "{:?} from {:?}", old, new);
        }
    }
}
