//! Scores designs and remarks by BM25 (Robertson and Zaragoza, “The Probabilistic Relevance Framework”, 2009). Pure.

use std::collections::HashMap;

use super::matches::{Key, Matches, Occurrences};
use super::query::{Phrase, Prefix, Query, Word};
use super::shelf::Shelf;

/// How slowly repeating a word stops adding to the score, and how much a long text is held against it. These are the usual values.
const K1: f64 = 1.2;
const B: f64 = 0.75;

/// What a longer word counts for beside the word itself.
pub(super) const PREFIX_WEIGHT: f64 = 0.5;

/// What a word counts for in the text that a comment is on, and not in the comment.
const QUOTE_COUNT: f64 = 0.4;

/// Each further remark on a design counts for this much of the one before, so that one debate cannot fill the page.
const REMARK_DECAY: f64 = 0.7;

#[derive(Clone, Copy)]
pub(super) struct Candidate {
    pub key: Key,
    /// Its score without phrases.
    pub words: f64,
    /// A bit for each phrase that it may have. Only its text can tell for certain.
    pub phrases: u32,
}

/// The weight of each word and phrase of a query.
#[derive(Clone)]
pub(super) struct Weights {
    pub words: Vec<f64>,
    phrases: Vec<f64>,
}

impl Weights {
    pub fn score(&self, candidate: &Candidate) -> f64 {
        candidate.words + sum_of_bits(&self.phrases, candidate.phrases)
    }

    /// Sorts best first. Of equals, a design comes before a remark, and a later one before an earlier.
    pub fn sort(&self, candidates: &mut [Candidate]) {
        // The bits of positive numbers have their order.
        candidates.sort_by_cached_key(|one| {
            let Key { shelf, number, remark } = one.key;
            (std::cmp::Reverse(self.score(one).to_bits()), remark != 0, shelf, -number, -remark)
        });
    }
}

pub(super) fn sum_of_bits(weights: &[f64], bits: u32) -> f64 {
    weights.iter().enumerate().filter(|(place, _)| bits >> place & 1 == 1).map(|(_, weight)| weight).sum()
}

/// Returns how much a word tells that `having` of `all` designs have.
pub(super) fn rarity(having: f64, all: f64) -> f64 {
    (1.0 + (all - having + 0.5) / (having + 0.5)).ln()
}

pub(super) fn float(count: usize) -> f64 {
    f64::from(u32::try_from(count).unwrap_or(u32::MAX))
}

/// Returns what passes the filter and has any word, best first.
pub(super) fn rank(shelves: &[Shelf], query: &Query, matches: &[Matches]) -> (Vec<Candidate>, Weights) {
    let all = float(shelves.iter().map(|shelf| shelf.designs.len()).sum());
    // A sum of whole numbers is exact in any order.
    let mean_length = shelves.iter().flat_map(|shelf| shelf.designs.values()).map(|design| f64::from(design.length)).sum::<f64>() / all;
    let (mut scores, mut words): (HashMap<Key, (f64, bool)>, _) = (HashMap::new(), Vec::new());
    for (word, matches) in query.words.iter().zip(matches) {
        let of_word = WordScorer::new(word, matches, all);
        words.push(of_word.whole.unwrap_or(of_word.any));
        scores.reserve(matches.len().saturating_sub(scores.len()));
        for (key, found) in matches {
            let Some(design) = shelves[key.shelf].designs.get(&key.number).filter(|design| design.is_wanted) else { continue };
            let length = if key.is_design() { f64::from(design.length) / mean_length.max(1.0) } else { 1.0 };
            let (score, is_own) = scores.entry(*key).or_default();
            *score += of_word.score(*found, length);
            *is_own |= found.longer > 0 || found.whole.is_some_and(|(count, _)| count > 0);
        }
    }
    let weights = Weights { phrases: query.phrases.iter().map(|phrase| phrase_weight(phrase, &words)).collect(), words };
    let candidate = |(key, (words, _))| Candidate { key, words, phrases: possible_phrases(key, query, matches) };
    let mut candidates: Vec<Candidate> = scores.into_iter().filter(|(_, (_, is_own))| *is_own).map(candidate).collect();
    candidates.retain(|candidate| has_required(query, candidate.phrases));
    weights.sort(&mut candidates);
    let mut factors: HashMap<(usize, i32), f64> = HashMap::new();
    for remark in candidates.iter_mut().filter(|candidate| !candidate.key.is_design()) {
        remark.words *= *factors.entry((remark.key.shelf, remark.key.number)).and_modify(|factor| *factor *= REMARK_DECAY).or_insert(1.0);
    }
    weights.sort(&mut candidates);
    (candidates, weights)
}

/// The rarity of a word itself, if it is to count by itself, and that of all the words that begin with it.
struct WordScorer {
    whole: Option<f64>,
    any: f64,
    has_prefix: bool,
}

impl WordScorer {
    fn new(word: &Word, matches: &Matches, all: f64) -> Self {
        let designs = || matches.iter().filter(|(key, _)| key.is_design());
        let is_word = !matches!(word.prefix, Prefix::Unfinished | Prefix::InTitles) && matches.values().any(|found| found.whole.is_some());
        let whole = is_word.then(|| rarity(float(designs().filter(|(_, found)| found.whole.is_some()).count()), all));
        Self { whole, any: rarity(float(designs().count()), all), has_prefix: word.prefix != Prefix::Never }
    }

    /// Takes the length relative to the mean.
    fn score(&self, found: Occurrences, length: f64) -> f64 {
        let saturate = |count: f64| count * (K1 + 1.0) / (count + K1 * (1.0 - B + B * length));
        let count = found.whole.map_or(0.0, |(count, _)| f64::from(count).max(QUOTE_COUNT));
        let any = if self.has_prefix { self.any * saturate(count + f64::from(found.longer)) } else { 0.0 };
        self.whole.map_or(any, |whole| (whole * saturate(count)).max(PREFIX_WEIGHT * any))
    }
}

/// A phrase that is the whole query outweighs all that its words can score apart. Among other words it only helps.
fn phrase_weight(phrase: &Phrase, words: &[f64]) -> f64 {
    let factor = if phrase.members.len() >= words.len() { K1 + 1.0 } else { 0.5 };
    factor * phrase.members.iter().map(|(word, _)| words[*word]).sum::<f64>()
}

fn possible_phrases(key: Key, query: &Query, matches: &[Matches]) -> u32 {
    let has = |&(word, wanted): &(usize, i32)| {
        matches[word].get(&key).and_then(|found| found.whole).is_some_and(|(_, has)| has & wanted == wanted)
    };
    query.phrases.iter().enumerate().filter(|(_, phrase)| phrase.members.iter().all(has)).fold(0, |bits, (place, _)| bits | 1 << place)
}

pub(super) fn has_required(query: &Query, phrases: u32) -> bool {
    query.phrases.iter().enumerate().all(|(place, phrase)| !phrase.is_required || phrases >> place & 1 == 1)
}
