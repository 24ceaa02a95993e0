//! Suggested edits in random texts whose white space changes.

use model::anchor::{IndexedText, passage_at};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select};

const WORDS: [&str; 12] = ["a", "entry", "twice.", "é🦀", "語。", "#", "-", "1.", "|", "```", "---", "`x"];
const GAPS: [&str; 9] = [" ", " ", " ", "  ", "\u{a0}", "\n", "\n\n", "\n    ", "\n> "];

fn words(text: &str) -> String {
    text.chars().filter(|letter| !letter.is_whitespace() && *letter != '>').collect()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 2_000, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn an_edit_that_applies_changes_the_same_words_in_the_same_place(
        parts in vec((select(&WORDS[..]), select(&GAPS[..]), prop::option::weighted(0.2, select(&GAPS[..]))), 1..25),
        (start, length) in (any::<Index>(), 1..30_u32),
        (kept, added) in (any::<(Index, Index)>(), vec((select(&GAPS[..]), select(&WORDS[..])), 0..3)),
    ) {
        let old: String = parts.iter().flat_map(|(word, gap, _)| [*word, *gap]).collect();
        let new: String = parts.iter().flat_map(|(word, gap, other)| [*word, other.unwrap_or(*gap)]).collect();
        let from = u32::try_from(start.index(old.encode_utf16().count())).unwrap();
        let passage = passage_at(&old, from, from + length);
        let (quote, head) = (&passage.quote, &old[..IndexedText::new(&old).byte_offset(from)]);
        let [one, other] = [kept.0, kept.1].map(|at| quote.floor_char_boundary(at.index(quote.len() + 1)));
        let (cut, insert) = (one.min(other)..one.max(other), added.iter().flat_map(|(gap, word)| [*gap, *word]).collect::<String>());
        let replacement = [&quote[..cut.start], insert.as_str(), &quote[cut.end..]].concat();

        let text = IndexedText::new(&new);
        text.locate(None, &passage);
        if let Some(fitted) = text.fit_edit(None, &passage, &replacement, || vec![(cut, insert)]) {
            prop_assert_eq!([words(&fitted.original), words(&fitted.replacement)], [words(quote), words(&replacement)]);
            prop_assert_eq!(words(&new[..text.byte_offset(fitted.range.0)]), words(head));
        }
    }
}
