//! Corrects a word that nothing readable has, to the commonest word there that is one edit away.

use std::cmp::Reverse;
use std::collections::HashSet;

use db::ranking::{IndexPart, StemRange};
use model::search::Correction;
use render::search::fold::fold;
use render::search::words::is_unspaced;

use super::matches::{Key, Matches};
use super::query::{Query, Word};
use super::reading::reading_cost;
use super::shelf::Shelf;
use super::{english, tokens};
use crate::blocking::run_cpu;
use crate::{Result, Service};

/// Each costs about a thousand lookups in each team.
const MAX_CORRECTIONS: usize = 3;
const MAX_CHARS: usize = 24;

/// In a shorter word only two letters may change places, because any other edit leads to some word.
const MIN_CHARS_TO_CHANGE: usize = 5;

/// Enough postings to tell a common word from a rare one.
const SAMPLE: i32 = 50;

/// The commonest stems that are tried, and the texts that are read for each. The first few nearly always have the word.
const MAX_STEMS: usize = 3;
const MAX_TEXTS: usize = 24;
const TEXTS_AT_ONCE: usize = 4;

const KEYBOARD: [&str; 3] = ["qwertyuiop", "asdfghjkl", "zxcvbnm"];

/// In a shorter word a letter is only replaced by a likely slip, or “login” would become “logic”.
const MIN_CHARS_FOR_ANY_LETTER: usize = 7;

impl Service {
    /// Returns the corrected query, and its corrections in the order typed.
    pub(super) async fn correct(
        &self,
        shelves: &[Shelf],
        typed: &str,
        query: &Query,
        matches: &[Matches],
    ) -> Result<(String, Vec<Correction>)> {
        let unknown = query.words.iter().zip(matches).filter(|(word, matches)| matches.is_empty() && is_correctable(word));
        let unknown: Vec<&Word> = unknown.map(|(word, _)| word).take(MAX_CORRECTIONS).collect();
        let (mut corrected, mut corrections) = (typed.to_owned(), Vec::new());
        // From the end, so that the places of the earlier words stay.
        for word in unknown.into_iter().rev() {
            if let Some(used) = self.find_variant(shelves, &word.folded).await? {
                corrected.replace_range(word.typed.clone(), &used);
                corrections.insert(0, Correction { typed: typed[word.typed.clone()].to_owned(), used });
            }
        }
        Ok((corrected, corrections))
    }

    async fn find_variant(&self, shelves: &[Shelf], word: &str) -> Result<Option<String>> {
        let variants: Vec<(String, String)> = variants(word).into_iter().map(|variant| (english::stem(&variant), variant)).collect();
        let both = |(stem, _): &(String, String)| [IndexPart::Design, IndexPart::Remark].map(|part| StemRange::only(part, stem, SAMPLE));
        let ranges: Vec<StemRange> = variants.iter().flat_map(both).collect();
        let mut holders: Vec<Vec<Key>> = vec![Vec::new(); variants.len()];
        for (place, shelf) in shelves.iter().enumerate() {
            for (range, postings) in self.read_postings(shelf, &ranges).await?.into_iter().enumerate() {
                holders[range / 2].extend(postings.iter().map(|posting| Key {
                    shelf: place,
                    number: posting.number,
                    remark: posting.remark,
                }));
            }
        }
        let mut found: Vec<((String, String), Vec<Key>)> =
            variants.into_iter().zip(holders).filter(|(_, holders)| !holders.is_empty()).collect();
        found.sort_by_key(|(_, holders)| Reverse(holders.len()));
        let mut stems = HashSet::new();
        let tried: Vec<_> = found.iter().filter(|((stem, _), _)| stems.insert(stem)).take(MAX_STEMS).collect();
        for ((stem, _), holders) in tried {
            let spellings: Vec<String> =
                found.iter().filter(|((other, _), _)| other == stem).map(|((_, variant), _)| variant.clone()).collect();
            if let Some(written) = self.find_written(shelves, holders, &spellings).await? {
                return Ok(Some(written));
            }
        }
        Ok(None)
    }

    /// Not every variant with a known stem is a word: “roling” has the stem of “role”. Only a text that has it tells.
    async fn find_written(&self, shelves: &[Shelf], holders: &[Key], spellings: &[String]) -> Result<Option<String>> {
        for keys in holders.chunks(TEXTS_AT_ONCE).take(MAX_TEXTS / TEXTS_AT_ONCE) {
            let (sources, spellings) = (self.load_sources(shelves, keys).await?, spellings.to_vec());
            let length = reading_cost(&sources);
            let find = move || {
                let texts: Vec<String> = sources.iter().map(|(_, source)| fold(&source.words())).collect();
                let has = |text: &String, word: &str| text.contains(word) && tokens::split(text).any(|token| text[token] == *word);
                spellings.into_iter().find(|spelling| texts.iter().any(|text| has(text, spelling)))
            };
            if let Some(written) = run_cpu(length, find).await? {
                return Ok(Some(written));
            }
        }
        Ok(None)
    }
}

fn is_correctable(word: &Word) -> bool {
    let is_spelled = word.folded.chars().all(|letter| letter.is_alphabetic() && !is_unspaced(letter));
    !word.is_quoted && is_spelled && (4..=MAX_CHARS).contains(&word.folded.chars().count())
}

/// Returns the words that are one edit away, the likeliest slips first. The first letter is seldom wrong, so it only changes places.
fn variants(word: &str) -> Vec<String> {
    let letters: Vec<char> = word.chars().collect();
    let edit = |start: usize, end: usize, new: &[char]| letters[..start].iter().chain(new).chain(&letters[end..]).collect::<String>();
    let mut variants: Vec<String> = (1..letters.len()).map(|at| edit(at - 1, at + 1, &[letters[at], letters[at - 1]])).collect();
    if letters.len() >= MIN_CHARS_TO_CHANGE {
        let alphabet: Vec<char> =
            if word.starts_with(|first: char| ('а'..='я').contains(&first)) { ('а'..='я').collect() } else { ('a'..='z').collect() };
        variants.extend((1..letters.len()).map(|at| edit(at, at + 1, &[])));
        for at in 1..=letters.len() {
            variants.extend(alphabet.iter().map(|letter| edit(at, at, &[*letter])));
        }
        for (at, typed) in letters.iter().enumerate().skip(1) {
            let meant = alphabet.iter().filter(|letter| letters.len() >= MIN_CHARS_FOR_ANY_LETTER || is_slip(*typed, **letter));
            variants.extend(meant.map(|letter| edit(at, at + 1, &[*letter])));
        }
    }
    let mut seen = HashSet::from([word.to_owned()]);
    variants.retain(|variant| seen.insert(variant.clone()));
    variants
}

/// Returns whether two letters sound alike or are near each other on the keyboard. Any letter that is not on it counts.
fn is_slip(typed: char, meant: char) -> bool {
    let place = |letter: char| KEYBOARD.iter().enumerate().find_map(|(row, keys)| Some((row, keys.find(letter)?)));
    let is_near = place(typed).zip(place(meant)).is_none_or(|(one, other)| one.0.abs_diff(other.0) <= 1 && one.1.abs_diff(other.1) <= 1);
    is_near || ["aeiouy", "cks", "sz"].iter().any(|alike| alike.contains(typed) && alike.contains(meant))
}
