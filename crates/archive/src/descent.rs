//! Whether a file descends from a text, and from which of several.

use std::collections::HashSet;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

/// The hash of three words in a row. Formatters, line ends and moved paragraphs leave nearly all phrases as they are.
pub type Phrase = u64;

/// From here on come the scripts of East Asia, which put no spaces between words.
const FIRST_IDEOGRAPH: char = '\u{2e80}';
/// Two passages that meet make two new phrases. A longer run has a word of its own.
pub const SEAM: usize = 2;
/// Too new a base removes other people's words, while too old a base at worst raises a conflict.
const LOSS_WEIGHT: usize = 32;

/// Up to this many words, in whose place a file has new ones, were reworded and not lost.
const MAX_REWORDED: usize = 12;

pub fn phrases(text: &str) -> Vec<Phrase> {
    let runs = text.split(|character: char| !character.is_alphanumeric());
    let words = runs.flat_map(|run| run.split_inclusive(|character: char| character >= FIRST_IDEOGRAPH));
    // The padding puts the first and the last word into three phrases, like every other.
    let padded: Vec<&str> = ["", ""].into_iter().chain(words).chain(["", ""]).collect();
    padded.windows(3).map(|phrase| BuildHasherDefault::<DefaultHasher>::default().hash_one(phrase)).collect()
}

/// Returns the percentage of their phrases that two texts share.
pub fn resemblance(one: &str, other: &str) -> usize {
    let [one, other] = [one, other].map(|text| phrases(text).into_iter().collect::<HashSet<_>>());
    200 * one.intersection(&other).count() / (one.len() + other.len())
}

/// Returns the percentage of a part's phrases that a whole text has.
pub fn share(part: &str, whole: &str) -> usize {
    let (own, all) = (phrases(part), phrases(whole).into_iter().collect::<HashSet<_>>());
    if whole.contains(part.trim()) { 100 } else { 100 * own.iter().filter(|phrase| all.contains(phrase)).count() / own.len() }
}

/// Returns whether a file has at least half of what changed from `old` to `new`.
pub fn has_changes(old: &str, new: &str, file: &str) -> bool {
    let [old, new, file] = [old, new, file].map(|text| phrases(text).into_iter().collect::<HashSet<_>>());
    let changed = || old.symmetric_difference(&new);
    2 * changed().filter(|phrase| file.contains(phrase) == new.contains(phrase)).count() >= changed().count()
}

/// Returns the index of the text that a file was most likely changed from. `texts` start with the oldest.
pub fn nearest<'a>(texts: impl IntoIterator<Item = &'a String>, file: &str) -> Option<usize> {
    nearest_with_past(texts, file, &[])
}

/// Like [`nearest`], for a file whose earlier texts are known. The author can only have deleted or reworded words that the file once had.
pub fn nearest_with_past<'a>(texts: impl IntoIterator<Item = &'a String>, file: &str, past: &[String]) -> Option<usize> {
    let (own, lines) = (phrases(file), file.lines().collect::<HashSet<_>>());
    let seen: Vec<Phrase> = past.iter().flat_map(|text| phrases(text)).chain(own.iter().copied()).collect();
    let texts: Vec<(&String, Vec<Phrase>)> = texts.into_iter().map(|text| (text, phrases(text))).collect();
    let before_new_words: HashSet<_> =
        gaps(&own, texts.iter().flat_map(|(_, phrases)| phrases)).into_iter().map(|(before, _)| before).collect();
    let loss = |(before, words): (Option<Phrase>, usize)| {
        let is_reworded = words <= MAX_REWORDED && before_new_words.contains(&before);
        if is_reworded { words } else { LOSS_WEIGHT * words }
    };
    let distance = |index: &usize| {
        let (text, other) = &texts[*index];
        let words: usize = gaps(other, &own).into_iter().map(loss).chain(gaps(&own, other).into_iter().map(|(_, words)| words)).sum();
        let unseen_words: usize = if past.is_empty() { 0 } else { gaps(other, &seen).into_iter().map(loss).sum() };
        // The lines decide between texts that differ only in punctuation.
        (*text != file, unseen_words, words, text.lines().filter(|line| !lines.contains(line)).count())
    };
    (0..texts.len()).min_by_key(distance)
}

/// Returns, for each passage that the `others` lack, the phrase before it and the number of its words.
fn gaps<'a>(own: &[Phrase], others: impl IntoIterator<Item = &'a Phrase>) -> Vec<(Option<Phrase>, usize)> {
    let others: HashSet<&Phrase> = others.into_iter().collect();
    let before = [None].into_iter().chain(own.iter().filter(|phrase| others.contains(phrase)).copied().map(Some));
    before
        .zip(own.split(|phrase| others.contains(phrase)).map(|run| run.len().saturating_sub(SEAM)))
        .filter(|(_, words)| *words > 0)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_descends_from_the_newest_text_whose_words_it_has() {
        let first = "# Ledger\n\nEvery payment is written twice.\n".to_owned();
        let second = format!("{first}\nOne table holds the entries.\n");
        let texts = [first.clone(), second.clone(), format!("{second}\nReports are made at night.\n")];
        assert_eq!(nearest(&texts, &second), Some(1));
        assert_eq!(nearest(&texts, &second.replace("twice", "once")), Some(1));
        assert_eq!(nearest(&texts, &format!("{first}\nReports are made at night.\n")), Some(0), "it never had the table");
        assert_eq!(nearest(&texts, &second.replace("holds", "keeps")), Some(1));
        assert!(!has_changes(&second, &first, &second.replace(" the entries", " the")), "shortening is not deleting");
        assert_eq!(resemblance(&second, &second.replace(' ', "\u{a0}").replace('\n', "\r\n")), 100);
    }

    #[test]
    fn a_long_deletion_is_likelier_than_a_short_one_of_words_that_the_file_never_had() {
        let file = "# Ledger\n\nEvery payment is written twice.\n";
        let first = format!("{file}\nOne table holds the entries of all payments for ten years.\n");
        let texts = [first.clone(), format!("{file}\nBackups run daily.\n")];
        assert_eq!(nearest_with_past(&texts, file, &[first]), Some(0));
        assert_eq!(nearest_with_past(&texts, file, &texts), Some(1));
    }

    #[test]
    fn a_word_that_the_file_never_had_was_not_reworded() {
        let first = "# Ledger\n\nEvery payment is written twice.\n".to_owned();
        let file = format!("{first}\nOne table holds the entries of all payments.\n");
        let texts = [first.clone(), file.replace("holds", "keeps")];
        assert_eq!(nearest_with_past(&texts, &file, &[first]), Some(0));
        assert_eq!(nearest_with_past(&texts, &file, &texts), Some(1));
    }
}
