//! Finds a query's words and phrases in a line of text. Pure.

use std::collections::HashMap;
use std::ops::Range;

use render::search::snippet::Excerpt;

use super::query::{Phrase, Prefix, Query};
use super::score::{PREFIX_WEIGHT, sum_of_bits};
use super::{english, tokens};

/// What a row shows after the match at which its excerpt begins, in a narrow window.
const VISIBLE_BYTES: usize = 80;

/// More marks cannot be shown, and comparing them takes quadratic time.
const MAX_COMPARED_MARKS: usize = 200;

/// A bit for each word or phrase of the query that something has.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Found {
    /// As a whole or as a prefix.
    pub words: u32,
    pub whole_words: u32,
    pub phrases: u32,
}

impl Found {
    #[must_use]
    pub fn and(self, other: Self) -> Self {
        Self { words: self.words | other.words, whole_words: self.whole_words | other.whole_words, phrases: self.phrases | other.phrases }
    }

    /// A phrase weighs more than all words together.
    pub fn weight(self, words: &[f64]) -> f64 {
        let phrases = f64::from(self.phrases.count_ones()) * words.iter().sum::<f64>();
        phrases + sum_of_bits(words, self.whole_words) + PREFIX_WEIGHT * sum_of_bits(words, self.words & !self.whole_words)
    }
}

/// A line with its matches.
#[derive(Clone, Default)]
pub(super) struct Marked {
    pub text: String,
    /// In the order of their starts. They may overlap.
    marks: Vec<(Range<usize>, Found)>,
    pub found: Found,
}

impl Marked {
    /// Begins shortly before the best group of matches.
    pub fn excerpt(&self, weights: &[f64]) -> Excerpt<'_> {
        let marks = &self.marks[..self.marks.len().min(MAX_COMPARED_MARKS)];
        let weight_from = |first: usize| {
            let visible = marks[first..].iter().take_while(|(mark, _)| mark.start <= marks[first].0.start + VISIBLE_BYTES);
            visible.fold(Found::default(), |all, (_, found)| all.and(*found)).weight(weights)
        };
        // Of equals, `max_by` takes the last.
        let best = (0..marks.len()).rev().max_by(|one, other| weight_from(*one).total_cmp(&weight_from(*other)));
        Excerpt::near(&self.text, self.ranges(), best.map_or(0, |best| marks[best].0.start))
    }

    pub fn to_html(&self) -> String {
        Excerpt::whole(&self.text, self.ranges()).to_html()
    }

    fn ranges(&self) -> Vec<Range<usize>> {
        let mut ranges: Vec<Range<usize>> = self.marks.iter().map(|(mark, _)| mark.clone()).collect();
        ranges.dedup_by(|next, kept| {
            let touches = next.start <= kept.end;
            if touches {
                kept.end = kept.end.max(next.end);
            }
            touches
        });
        ranges
    }
}

pub(super) struct Marker<'a> {
    query: &'a Query,
    /// What each token has turned out to be, because stemming is slow.
    known: HashMap<String, Found>,
}

impl<'a> Marker<'a> {
    pub fn new(query: &'a Query) -> Self {
        Self { query, known: HashMap::new() }
    }

    pub fn mark(&mut self, line: &str) -> Marked {
        self.find(line, false).unwrap_or_else(|| Marked { text: line.to_owned(), ..Marked::default() })
    }

    pub fn mark_title(&mut self, title: &str) -> Marked {
        self.find(title, true).unwrap_or_else(|| Marked { text: title.to_owned(), ..Marked::default() })
    }

    /// Returns `None` if the line has none of the words.
    pub fn find(&mut self, line: &str, is_title: bool) -> Option<Marked> {
        let words = self.query.words.iter().enumerate();
        let unwanted = words.filter(|(_, word)| word.prefix == Prefix::InTitles && !is_title).fold(0, |bits, (place, _)| bits | 1 << place);
        let (mut marks, mut all) = (Vec::new(), Found::default());
        for token in tokens::split(line) {
            let mut found = self.identify(&line[token.clone()]);
            found.words &= !unwanted | found.whole_words;
            if found.words != 0 {
                all = all.and(found);
                marks.push((token, found));
            }
        }
        if marks.is_empty() {
            return None;
        }
        for (place, phrase) in self.query.phrases.iter().enumerate() {
            if phrase.members.iter().all(|(word, _)| all.whole_words >> word & 1 == 1)
                && let Some(range) = find_phrase(line, phrase)
            {
                all.phrases |= 1 << place;
                marks.push((range, Found { phrases: 1 << place, ..Found::default() }));
            }
        }
        // A word in quotation marks is a match only in its phrase.
        let quoted = self.query.words.iter().enumerate().filter(|(_, word)| word.is_quoted).fold(0, |bits, (place, _)| bits | 1 << place);
        marks.retain(|(_, found)| found.phrases != 0 || found.words & !quoted != 0);
        marks.sort_by_key(|(mark, _)| mark.start);
        Some(Marked { text: line.to_owned(), marks, found: all })
    }

    fn identify(&mut self, token: &str) -> Found {
        if !self.query.words.iter().any(|word| may_match(token, &word.folded)) {
            return Found::default();
        }
        if let Some(found) = self.known.get(token) {
            return *found;
        }
        let (stem, mut found) = (english::stem(&tokens::normalise(token)), Found::default());
        for (place, word) in self.query.words.iter().enumerate() {
            let is_longer = word.prefix != Prefix::Never && (stem.starts_with(&word.folded) || word.completions.contains(&stem));
            found.whole_words |= u32::from(stem == word.stem) << place;
            found.words |= u32::from(stem == word.stem || is_longer) << place;
        }
        self.known.insert(token.to_owned(), found);
        found
    }
}

/// Rules out most tokens by their first two letters, which a stem keeps.
fn may_match(token: &str, word: &str) -> bool {
    match (token.as_bytes(), word.as_bytes()) {
        ([a, b, ..], [x, y, ..]) if a.is_ascii_alphabetic() && b.is_ascii_alphabetic() => {
            a.to_ascii_lowercase() == *x && b.to_ascii_lowercase() == *y
        }
        _ => true,
    }
}

fn find_phrase(line: &str, phrase: &Phrase) -> Option<Range<usize>> {
    let parts: Vec<Range<usize>> = tokens::split_for_phrases(line).collect();
    let is_same =
        |(part, word): (&Range<usize>, &String)| may_match(&line[part.clone()], word) && tokens::normalise(&line[part.clone()]) == *word;
    let found = parts.windows(phrase.folded.len().max(1)).find(|window| window.iter().zip(&phrase.folded).all(is_same))?;
    Some(found.first()?.start..found.last()?.end)
}
