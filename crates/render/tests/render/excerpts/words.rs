//! Several passages in one sentence, table row or line of code.

use render::{RangePair, Targets, TextMap};

use super::{excerpt, followed, range_of};

const SENTENCE: &str = "We retry five times, and every request times out after 30 seconds.";

/// The same two passages in each kind of text.
const TEXTS: [&str; 6] = [
    SENTENCE,
    "- We retry **five** times, and every request times out after `30` seconds.\n- We log it.",
    "> We retry five times,\n> and every request times out after 30 seconds.",
    "| Call | Retries | Timeout |\n|-|-|-|\n| Each request | five times | 30 seconds |\n",
    "```rust\nlet policy = Policy::new(five, 30, seconds);\nrun(policy);\n```\n",
    "1. Run:\n\n   ```sh\n   curl --retry five --max-time 30 $URL\n   ```\n",
];

/// Returns the marked words: `-five +eight`.
fn marks(html: &str) -> String {
    let marked = html.split_inclusive("</del>").flat_map(|part| part.split_inclusive("</ins>")).filter_map(|part| {
        let (sign, words) =
            part.split_once("<del>").map(|(_, words)| ('-', words)).or(part.split_once("<ins>").map(|(_, words)| ('+', words)))?;
        Some(format!(
            "{sign}{}",
            words.split('<').map(|piece| piece.split_once('>').map_or(piece, |(_, text)| text)).collect::<String>().trim()
        ))
    });
    marked.collect::<Vec<_>>().join(" ")
}

/// Returns the marks of each change, with the indexes of the passages that have it.
fn listed(old: &str, new: &str, passages: &[&str], apart: &[Vec<RangePair>]) -> Vec<String> {
    let map = TextMap::between(old, new);
    let ranges: Vec<RangePair> = passages.iter().map(|passage| range_of(old, passage)).map(|range| (range, map.carry(range))).collect();
    let changes = render::list_changes(old, new, &ranges, apart, &Targets::default());
    changes.iter().map(|change| format!("{} {:?}", marks(&change.html), change.passages)).collect()
}

#[test]
fn each_passage_marks_only_its_own_words_and_its_block_is_then_not_shown_whole() {
    for old in TEXTS {
        let first = old.replace("five", "eight");
        let (fixed, other) = (excerpt(old, &first, "five"), excerpt(old, &first, "30"));
        assert_eq!((marks(&fixed.html), fixed.shown.new.len()), ("-five +eight".into(), 1), "{old}");
        assert!(!other.changed && marks(&other.html).is_empty() && other.shown.new.is_empty(), "{other:?}");

        let both = first.replace("30", "10");
        for (passage, own, context) in [("five", "-five +eight", "10"), ("30", "-30 +10", "eight")] {
            let found = excerpt(old, &both, passage);
            assert!(found.changed && marks(&found.html) == own && found.html.contains(context) && found.shown.new.is_empty(), "{found:?}");
        }
        assert_eq!(listed(old, &both, &["five", "30"], &[]), ["-five +eight [0]", "-30 +10 [1]"], "{old}");
        assert_eq!(listed(old, &both, &[], &[]), ["-five +eight -30 +10 []"], "{old}");
    }
}

#[test]
fn words_at_a_passages_edge_are_its_own_only_if_they_were_in_it_or_it_is_the_whole_sentence() {
    let passages = ["five times", "and every request", SENTENCE.trim_end_matches('.')];
    for (from, to, expected) in [
        ("five times", "at most five times", "+at most [2]"),
        ("five times", "five times with jitter", "+with jitter [2]"),
        ("five times", "five more times", "+more [0, 2]"),
        ("five times", "five", "-times [0, 2]"),
        ("retry five", "five", "-retry [2]"),
        (" and every", " every", "-and [1, 2]"),
        ("seconds", "seconds at most", "+at most [2]"),
    ] {
        let new = SENTENCE.replace(from, to);
        assert_eq!(listed(SENTENCE, &new, &passages, &[]), [expected], "{new}");
        for (index, passage) in passages.iter().enumerate() {
            assert_eq!(excerpt(SENTENCE, &new, passage).changed, expected.contains(&index.to_string()), "{passage} in {new}");
        }
    }
}

#[test]
fn a_passage_is_unchanged_if_its_sentence_is_split_or_rewritten_around_it_and_changed_if_its_word_grows() {
    for new in ["We retry five times. Each request times out after 30 seconds.", "Backoff spreads those five times over one whole hour."] {
        assert!(!followed(SENTENCE, new, "five times").changed, "{new}");
        let ranges = [(range_of(SENTENCE, "five times"), range_of(new, "five times"))];
        let changes = render::list_changes(SENTENCE, new, &ranges, &[], &Targets::default());
        assert!(!changes.is_empty() && changes.iter().all(|change| change.passages.is_empty()), "{changes:?}");
    }
    let table = |rule: &str| format!("| Rule | Timeout |\n|-|-|\n| {rule} | 30 |\n| Never log keys | 5 |\n");
    assert!(!followed(&table("We retry five times"), &table("Back off for an hour"), "30").changed);
    assert_eq!(marks(&followed(SENTENCE, &SENTENCE.replace("30", "300"), "30").html), "-30 +300");
}

#[test]
fn formatting_and_addresses_stay_with_their_words() {
    let (old, new) = ("Read the [guide](/a) before the first start.", "Read the [guide](/b) before the **first** start.");
    let (link, bold) = (excerpt(old, new, "guide").html, excerpt(old, new, "first").html);
    assert!(link.contains("<ins>/b</ins>") && !link.contains("now bold"), "{link}");
    assert!(bold.contains("now bold") && !bold.contains("<ins>"), "{bold}");
    assert!(!excerpt(old, new, "before").changed);
}

#[test]
fn a_passage_between_changed_words_or_a_set_of_ranges_divides_a_sentences_change() {
    let new = SENTENCE.replace("five", "eight").replace("30", "10");
    let divided = ["-five +eight []", "-30 +10 []"];
    assert_eq!(listed(SENTENCE, &new, &["every request"], &[]), divided);
    assert_eq!(listed(SENTENCE, &new, &[], &[vec![((0, 0), range_of(&new, "10"))]]), divided);
    assert_eq!(listed(SENTENCE, &new, &["We"], &[]), ["-five +eight -30 +10 []"]);
}
