//! Whether a file descends from a text, and from which of several.
//!
//! Merging from too new a base removes words that the file never had. So only exact comparisons choose a base. Resemblance only tells
//! which design or proposal a file belongs to.

use std::collections::HashSet;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::ops::Range;

use render::{changed_lines, merge_texts};

use crate::export;

/// The hash of three words in a row. Formatters, line ends and moved paragraphs leave nearly all phrases as they are.
pub type Phrase = u64;

/// From here on come the scripts of East Asia, which put no spaces between words.
const FIRST_IDEOGRAPH: char = '\u{2e80}';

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
pub fn has_most_changes(old: &str, new: &str, file: &str) -> bool {
    let [old, new, file] = [old, new, file].map(|text| phrases(text).into_iter().collect::<HashSet<_>>());
    let changed = || old.symmetric_difference(&new);
    2 * changed().filter(|phrase| file.contains(phrase) == new.contains(phrase)).count() >= changed().count()
}

/// Identifies a text, whatever it ends with, and whether or not `sync` has given its uploaded pictures relative addresses.
pub fn file_hash(text: &str) -> String {
    crate::hash(export::as_stored(text, |_| true).trim_end())
}

/// Returns the index of the base to merge a file from. `texts` start with the oldest, and the file is known to descend from the `proven`.
///
/// A later text is a closer base if the file has all of its changes. Without proof, only a text that the file has whole can be one.
pub fn find_base(texts: &[&str], proven: Option<usize>, file: &str) -> Option<usize> {
    let Some(proven) = proven else { return texts.iter().rposition(|text| !text.trim().is_empty() && only_adds(text, file)) };
    let has_all_changes = |later: &usize| {
        let (old, new) = (texts[proven], texts[*later]);
        let is_unchanged = |merged: render::MergedText| merged.conflicts.is_empty() && merged.text == file;
        keeps_new_line(old, new, file) && is_unchanged(merge_texts(old, file, new))
    };
    (proven + 1..texts.len()).rfind(has_all_changes).or(Some(proven))
}

/// Returns whether a file lacks what changed from `old` to `new`: it has none of the new lines, and has not just reworded them.
pub fn lacks_changes(old: &str, new: &str, file: &str) -> bool {
    !keeps_new_line(old, new, file) && merge_texts(old, file, new).text.trim_end() != file.trim_end()
}

fn keeps_new_line(old: &str, new: &str, file: &str) -> bool {
    let gone: Vec<Range<usize>> = changed_lines(new, file).into_iter().map(|hunk| hunk.old).collect();
    let is_gone = |byte: usize| gone.get(gone.partition_point(|range| range.end <= byte)).is_some_and(|range| range.contains(&byte));
    let mut added = changed_lines(old, new).into_iter().flat_map(|hunk| hunk.new);
    added.any(|byte| !new.as_bytes()[byte].is_ascii_whitespace() && !is_gone(byte))
}

/// Returns whether `new` has every line of `old` in order, at most with further words in it.
pub fn only_adds(old: &str, new: &str) -> bool {
    let extends = |old: &str, new: &str| {
        let mut words = new.split_whitespace();
        old.split_whitespace().all(|word| words.any(|other| other == word))
    };
    let mut lines = new.lines();
    old.lines().filter(|line| !line.trim().is_empty()).all(|line| lines.any(|other| extends(line, other)))
}

/// Returns what two texts share. From this base each of them has only added, so merging them removes nothing.
pub fn common_text(one: &str, other: &str) -> String {
    let (mut common, mut at) = (String::new(), 0);
    for hunk in changed_lines(one, other) {
        let sides = [&one[hunk.old.clone()], &other[hunk.new]];
        let shorter = [sides, [sides[1], sides[0]]].into_iter().find(|[short, long]| only_adds(short, long));
        common.push_str(&one[at..hunk.old.start]);
        match shorter {
            Some([short, _]) => common.push_str(short),
            None => common.extend(sides[0].lines().zip(sides[1].lines()).filter_map(common_words)),
        }
        at = hunk.old.end;
    }
    common + &one[at..]
}

/// Returns the words that two wordings of a line share, so that a merge reports a conflict and does not keep both.
fn common_words((one, other): (&str, &str)) -> Option<String> {
    let [one, other] = [one, other].map(|line| line.split_whitespace().collect::<Vec<_>>());
    let others: HashSet<&str> = other.iter().copied().collect();
    let shared: Vec<&str> = one.iter().copied().filter(|word| others.contains(word)).collect();
    let is_reworded = shared.len() < one.len().min(other.len()) && 2 * shared.len() > one.len().max(other.len());
    is_reworded.then(|| shared.join(" ") + "\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    const FIRST: &str = "# Ledger\n\nEvery payment is written twice.\n";
    const SECOND: &str = "# Ledger\n\nEvery payment is written twice.\n\nOne table holds the entries.\n";

    #[test]
    fn a_later_text_is_the_base_only_of_a_file_with_all_its_changes() {
        let texts = [FIRST, SECOND];
        assert_eq!(find_base(&texts, Some(0), &SECOND.replace("twice", "once")), Some(1));
        assert_eq!(find_base(&texts, Some(0), &SECOND.replace("holds", "keeps")), Some(0));
        assert_eq!(find_base(&texts, Some(1), FIRST), Some(1));
    }

    #[test]
    fn without_proof_a_base_must_be_in_the_file_whole() {
        let texts = ["", FIRST, SECOND];
        assert_eq!(find_base(&texts, None, &SECOND.replace("twice", "twice. It is signed")), Some(2));
        assert_eq!(find_base(&texts, None, &SECOND.replace("holds", "keeps")), Some(1));
        assert_eq!(find_base(&texts, None, &SECOND.replace("twice", "once")), None);
    }

    #[test]
    fn resemblance_ignores_spacing_and_shortening_is_not_deleting() {
        assert_eq!(resemblance(SECOND, &SECOND.replace(' ', "\u{a0}").replace('\n', "\r\n")), 100);
        assert!(!has_most_changes(SECOND, FIRST, &SECOND.replace(" the entries", " the")));
    }
}
