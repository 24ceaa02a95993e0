//! Parses a search query into terms.

use std::ops::Range;

use super::fold::fold;
use super::words::{self, is_unspaced};

/// More terms add nothing, and each costs a database lookup.
const MAX_TERMS: usize = 10;

/// Longer terms are truncated, and still match as prefixes.
const MAX_TERM_CHARS: usize = 60;

/// One or more normalised terms, of letters and digits only.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchTerms(Vec<String>);

impl SearchTerms {
    /// Returns `None` if the query has no letters or digits.
    pub fn parse(typed: &str) -> Option<Self> {
        let folded = fold(typed);
        let words: Vec<String> =
            words::split(&folded).take(MAX_TERMS).map(|word| folded[word].chars().take(MAX_TERM_CHARS).collect()).collect();
        (!words.is_empty()).then_some(Self(words))
    }

    /// Returns what to mark in a word, in order: all of it if a term is its prefix, or the terms inside a run without spaces.
    pub fn find_in(&self, word: &str) -> Vec<Range<usize>> {
        if !word.starts_with(is_unspaced) {
            let folded = fold(word);
            return self.0.iter().any(|term| folded.starts_with(term)).then_some(0..word.len()).into_iter().collect();
        }
        let mut found: Vec<Range<usize>> =
            self.0.iter().flat_map(|term| word.match_indices(term.as_str()).map(|(at, term)| at..at + term.len())).collect();
        found.sort_by_key(|mark| mark.start);
        found.dedup_by(|next, kept| {
            let touches = next.start <= kept.end;
            if touches {
                kept.end = kept.end.max(next.end);
            }
            touches
        });
        found
    }

    /// Returns the design number if the query looks like one: `D-12`, `d12`, `12`.
    pub fn number(&self) -> Option<i32> {
        let digits = match self.0.as_slice() {
            [word] => word.strip_prefix('d').unwrap_or(word),
            [letter, digits] if letter == "d" => digits,
            _ => return None,
        };
        digits.parse().ok()
    }

    /// Builds a `to_tsquery` that requires every term as a prefix. Quoted letters and digits cannot be mistaken for operators.
    pub fn for_titles(&self) -> String {
        self.query(|_| true)
    }

    /// As [`Self::for_titles`], but a single letter must be a whole word, because as a prefix it matches nearly every section.
    pub fn for_texts(&self) -> String {
        self.query(|word| word.chars().nth(1).is_some())
    }

    fn query(&self, is_prefix: impl Fn(&str) -> bool) -> String {
        let spaced = self.0.iter().filter(|word| !word.starts_with(is_unspaced));
        let terms: Vec<String> = spaced.map(|word| format!("'{word}'{}", if is_prefix(word) { ":*" } else { "" })).collect();
        terms.join(" & ")
    }

    /// Builds a `tsquery` for the terms in scripts without spaces, which the other two leave out. It requires every pair of neighbouring
    /// letters. A single letter matches the pairs that begin with it.
    pub fn pairs(&self) -> String {
        let mut pairs = Vec::new();
        for word in self.0.iter().filter(|word| word.starts_with(is_unspaced)) {
            if word.chars().nth(1).is_none() {
                pairs.push(format!("'{word}':*"));
            }
            pairs.extend(word.chars().zip(word.chars().skip(1)).map(|(first, second)| format!("'{first}{second}'")));
        }
        pairs.join(" & ")
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn every_term_matches_as_a_prefix() {
        let words = SearchTerms::parse("Ledger-DB re").unwrap();
        assert_eq!(words.for_titles(), "'ledger':* & 'db':* & 're':*");
    }

    #[test]
    fn a_single_letter_is_a_whole_word_in_texts() {
        let words = SearchTerms::parse("plan b").unwrap();
        assert_eq!(words.for_titles(), "'plan':* & 'b':*");
        assert_eq!(words.for_texts(), "'plan':* & 'b'");
    }

    #[test]
    fn words_without_spaces_become_pairs_of_letters() {
        let words = SearchTerms::parse("消息队列Redis群").unwrap();
        assert_eq!((words.for_texts().as_str(), words.pairs().as_str()), ("'redis':*", "'消息' & '息队' & '队列' & '群':*"));
    }

    #[test]
    fn a_design_number_is_parsed_with_or_without_its_prefix() {
        let number = |typed| SearchTerms::parse(typed).and_then(|words| words.number());
        assert_eq!([number("D-12"), number("d12"), number("#12"), number(" 12 ")], [Some(12); 4]);
        assert_eq!([number("E-12"), number("12 13"), number("D"), number("99999999999")], [None; 4]);
    }

    #[test]
    fn punctuation_alone_is_not_a_query() {
        assert_eq!(SearchTerms::parse(" & | ! ( ' \\ :* "), None);
    }

    proptest! {
        #[test]
        fn nothing_typed_becomes_an_operator(typed in ".{0,200}") {
            if let Some(words) = SearchTerms::parse(&typed) {
                for term in words.for_titles().split_terminator(" & ").chain(words.pairs().split_terminator(" & ")) {
                    let inner = term.trim_end_matches(":*").strip_prefix('\'').and_then(|rest| rest.strip_suffix('\'')).unwrap();
                    prop_assert!(!inner.is_empty() && !inner.contains(['\'', '\\', '&', '|', '!', ':', '*', '(', ')', ' ', '\0']));
                }
            }
        }
    }
}
