//! Corrects a word that nothing readable has, to the commonest word that is one edit away.

use std::collections::HashSet;

use db::ranking::{IndexPart, StemRange};
use model::search::Correction;

use super::matches::{Key, Matches};
use super::query::{Query, Word};
use super::shelf::Shelf;
use super::{english, tokens};
use crate::input::fold::fold;
use crate::library::search::words::is_unspaced;
use crate::{Result, Service};

/// Each costs about a thousand lookups in each team.
const MAX_CORRECTIONS: usize = 3;
const MAX_CHARS: usize = 24;

/// In a shorter word only two letters may change places, because any other edit leads to some word.
const MIN_CHARS_FOR_ANY_EDIT: usize = 5;

/// Enough postings to tell a common word from a rare one.
const SAMPLE: i32 = 50;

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
        // Of equals, `max_by_key` takes the last.
        let best = variants.iter().zip(&holders).rev().max_by_key(|(_, holders)| holders.len());
        let Some(((stem, first), &holder)) = best.and_then(|(variant, holders)| Some((variant, holders.first()?))) else { return Ok(None) };
        // Several variants can have that stem, and not each is a word. A text that has the stem tells.
        let spellings: Vec<&String> = variants.iter().filter(|(other, _)| other == stem).map(|(_, variant)| variant).collect();
        let sources = if spellings.len() > 1 { self.load_sources(shelves, &[holder]).await? } else { Vec::new() };
        let lines: Vec<String> = sources.iter().map(|(_, source)| fold(&source.words())).collect();
        let is_written = |spelling: &&String| lines.iter().any(|text| tokens::split(text).any(|token| text[token] == **spelling));
        Ok(Some(spellings.into_iter().find(is_written).unwrap_or(first).clone()))
    }
}

fn is_correctable(word: &Word) -> bool {
    let is_spelled = word.folded.chars().all(|letter| letter.is_alphabetic() && !is_unspaced(letter));
    !word.is_quoted && is_spelled && (4..=MAX_CHARS).contains(&word.folded.chars().count())
}

/// Returns the words that are one edit away, the likeliest slips first. People seldom get the first letter wrong, so it only changes places.
fn variants(word: &str) -> Vec<String> {
    let letters: Vec<char> = word.chars().collect();
    let edit = |start: usize, end: usize, new: &[char]| letters[..start].iter().chain(new).chain(&letters[end..]).collect::<String>();
    let mut variants: Vec<String> = (1..letters.len()).map(|at| edit(at - 1, at + 1, &[letters[at], letters[at - 1]])).collect();
    if letters.len() >= MIN_CHARS_FOR_ANY_EDIT {
        let alphabet: Vec<char> =
            if word.starts_with(|first: char| ('а'..='я').contains(&first)) { ('а'..='я').collect() } else { ('a'..='z').collect() };
        variants.extend((1..letters.len()).map(|at| edit(at, at + 1, &[])));
        for removed in [0, 1] {
            for at in 1..=letters.len() - removed {
                variants.extend(alphabet.iter().map(|letter| edit(at, at + removed, &[*letter])));
            }
        }
    }
    let mut seen = HashSet::from([word.to_owned()]);
    variants.retain(|variant| seen.insert(variant.clone()));
    variants
}
