//! What a deletion has removed from a text, and how much of that has come back elsewhere. Passages are ascending byte ranges.

use std::collections::HashMap;
use std::ops::Range;

use model::sentence::truncate_quote;
use model::timeline::DeletedText;
use unicode_segmentation::UnicodeSegmentation;

use super::diff::trimmed;
use crate::{sections, strip_markup};

/// So many words and signs in a row rarely come back by chance.
const PHRASE_LENGTH: usize = 3;
/// About a line in the timeline.
const OPENING_CHARS: usize = 60;
/// Enough source for that line, even after a heading and a long link.
const OPENING_BYTES: usize = 1_000;

/// Returns the parts of the deleted passages that `after` lacks, wherever they may stand there and however their lines are wrapped.
///
/// A word is still there if it belongs to a phrase that `after` has at least as often as `before`.
pub fn still_missing(before: &str, deleted: &[Range<usize>], after: &str) -> Vec<Range<usize>> {
    let (places, old): (Vec<Range<usize>>, Vec<&str>) = tokens(before).unzip();
    let new: Vec<&str> = tokens(after).map(|(_, token)| token).collect();
    let is_there = find_in_phrases(&old, &new);
    let mut missing: Vec<Range<usize>> = Vec::new();
    for passage in deleted {
        let first = places.partition_point(|place| place.end <= passage.start);
        let end = places.partition_point(|place| place.start < passage.end);
        for at in (first..end).filter(|at| !is_there[*at]) {
            let place = places[at].start.max(passage.start)..places[at].end.min(passage.end);
            match missing.last_mut() {
                Some(last) if at > first && !is_there[at - 1] => last.end = place.end,
                _ => missing.push(place),
            }
        }
    }
    missing
}

/// Returns the words and signs of a text, with their places.
fn tokens(text: &str) -> impl Iterator<Item = (Range<usize>, &str)> {
    text.split_word_bound_indices().filter(|(_, token)| !token.trim().is_empty()).map(|(at, token)| (at..at + token.len(), token))
}

/// Returns for each old token whether it is in a phrase that has not become rarer.
fn find_in_phrases<'a>(old: &'a [&'a str], new: &'a [&'a str]) -> Vec<bool> {
    let length = old.len().clamp(1, PHRASE_LENGTH);
    let mut shortfall: HashMap<&[&str], usize> = HashMap::new();
    for phrase in old.windows(length) {
        *shortfall.entry(phrase).or_default() += 1;
    }
    for phrase in new.windows(length) {
        shortfall.entry(phrase).and_modify(|count| *count = count.saturating_sub(1));
    }
    let mut is_there = vec![false; old.len()];
    for (at, phrase) in old.windows(length).enumerate() {
        if shortfall[phrase] == 0 {
            is_there[at..at + length].fill(true);
        }
    }
    is_there
}

/// Counts what the passages hold, and says where the longest of them begins.
pub fn describe(text: &str, passages: &[Range<usize>]) -> DeletedText {
    let sections = sections(text);
    let mut ends = Vec::with_capacity(sections.len());
    for section in &sections {
        ends.push(ends.last().copied().unwrap_or(0) + section.text.len());
    }
    let section_at = |byte: usize| ends.partition_point(|end| *end <= byte).min(ends.len() - 1);
    let filled: Vec<Range<usize>> = passages.iter().map(|passage| trimmed(text, passage)).filter(|passage| !passage.is_empty()).collect();
    let mut touched: Vec<usize> = filled.iter().flat_map(|passage| section_at(passage.start)..=section_at(passage.end - 1)).collect();
    touched.dedup();
    let longest = filled.iter().rev().max_by_key(|passage| passage.len());
    let heading = longest.map_or("", |passage| sections[section_at(passage.start)].heading.as_str());
    DeletedText {
        words: passages.iter().map(|passage| text[passage.clone()].unicode_words().count()).sum(),
        characters: passages.iter().map(|passage| text[passage.clone()].chars().count()).sum(),
        section: truncate_quote(heading, OPENING_CHARS),
        other_sections: touched.len().saturating_sub(1),
        opening: longest.map_or_default(|passage| opening(&text[passage.clone()], heading)),
    }
}

/// Returns the first words of a passage, after its section's heading if it begins with that.
fn opening(passage: &str, heading: &str) -> String {
    let words = strip_markup(&passage[..passage.floor_char_boundary(OPENING_BYTES)]);
    let body = words.strip_prefix(heading).and_then(|rest| rest.strip_prefix('\n'));
    truncate_quote(body.unwrap_or(&words), OPENING_CHARS)
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str =
        "# Ledger\n\nWe write twice.\n\n## Refunds\n\nRefunds are **entries** too.\n\n## Rates\n\n汇率每天更新。我们保留旧的汇率。\n";

    fn places(passages: &[&str]) -> Vec<Range<usize>> {
        passages.iter().map(|passage| TEXT.find(passage).map(|at| at..at + passage.len()).unwrap()).collect()
    }

    #[test]
    fn a_deletion_is_described_by_its_size_section_and_first_words() {
        for (passages, said) in [
            (&["Refunds are **entries** too."][..], "4 words from “Refunds”: “Refunds are entries too.”"),
            (&["\n\n## Refunds\n\nRefunds are **entries** too.\n\n"], "5 words from “Refunds”: “Refunds are entries too.”"),
            (&["twice", "are **entries** too"], "4 words from “Refunds” and one other section: “are entries too”"),
            (&["汇率每天更新。"], "6 words from “Rates”: “汇率每天更新。”"),
            (&["\n\n"], "2 characters"),
            (&[TEXT], "24 words from “Ledger” and 2 other sections: “We write twice. Refunds Refunds are entries too. Rates 汇率每天更…”"),
        ] {
            assert_eq!(describe(TEXT, &places(passages)).to_string(), said);
        }
    }

    #[test]
    fn only_what_has_not_come_back_is_missing() {
        let (refunds, rates) = ("Refunds are **entries** too.", "汇率每天更新。");
        let rest = TEXT.replace(refunds, "").replace(rates, "");
        for (added, missing) in [
            (String::new(), &[refunds, rates][..]),
            (format!("{rates}{refunds}"), &[]),
            ("> Refunds are **entries**\ntoo.".into(), &[rates]),
            ("Too many entries are Refunds.".into(), &[refunds, rates]),
        ] {
            assert_eq!(still_missing(TEXT, &places(&[refunds, rates]), &format!("{rest}{added}")), places(missing), "{added}");
        }
    }

    #[test]
    fn a_copy_that_was_there_before_does_not_count_as_a_paste() {
        let (before, deleted) = ("a b c d, a b c d", [Range { start: 9, end: 16 }]);
        assert_eq!(still_missing(before, &deleted, "a b c d, "), deleted);
    }
}
