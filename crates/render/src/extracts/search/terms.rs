//! The terms of the search for every word, and the lines that have them.

use std::ops::Range;

use super::fold::fold;
use super::words::{self, is_unspaced};

/// More terms add nothing, and each costs a database lookup.
const MAX_TERMS: usize = 10;

/// Longer terms are truncated, and still match as prefixes.
const MAX_TERM_CHARS: usize = 60;

/// One or more normalised terms, of letters and digits only.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchTerms {
    terms: Vec<String>,
    /// The folded query, up to its last term.
    typed: String,
}

impl SearchTerms {
    /// Returns `None` if the query has no letters or digits.
    pub fn parse(typed: &str) -> Option<Self> {
        let folded = fold(typed);
        let shorten = |word: Range<usize>| {
            let length: usize = folded[word.clone()].chars().take(MAX_TERM_CHARS).map(char::len_utf8).sum();
            word.start..word.start + length
        };
        let used: Vec<Range<usize>> = words::split(&folded).take(MAX_TERMS).map(shorten).collect();
        let end = used.last()?.end;
        Some(Self { terms: used.into_iter().map(|term| folded[term].to_owned()).collect(), typed: folded[..end].to_owned() })
    }

    pub fn typed(&self) -> &str {
        &self.typed
    }

    /// Returns whether every term begins a word of a title.
    pub fn are_in_title(&self, title: &str) -> bool {
        let title = fold(title);
        self.terms.iter().all(|term| has_term(&title, term, false))
    }

    /// The same for lines, but a single letter must be a whole word, because as a prefix it matches nearly every section.
    pub fn are_in<'a>(&self, lines: impl IntoIterator<Item = &'a str>) -> bool {
        let mut missing: Vec<&String> = self.terms.iter().collect();
        lines.into_iter().any(|line| {
            let line = fold(line);
            missing.retain(|term| !has_term(&line, term, term.chars().nth(1).is_none()));
            missing.is_empty()
        })
    }

    /// Returns what to mark in a word, in order: all of it if a term is its prefix, or the terms inside a run without spaces.
    pub fn find_in(&self, word: &str) -> Vec<Range<usize>> {
        if !word.starts_with(is_unspaced) {
            let folded = fold(word);
            return self.terms.iter().any(|term| folded.starts_with(term)).then_some(0..word.len()).into_iter().collect();
        }
        let mut found: Vec<Range<usize>> =
            self.terms.iter().flat_map(|term| word.match_indices(term.as_str()).map(|(at, term)| at..at + term.len())).collect();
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
        let digits = match self.terms.as_slice() {
            [word] => word.strip_prefix('d').unwrap_or(word),
            [letter, digits] if letter == "d" => digits,
            _ => return None,
        };
        digits.parse().ok()
    }
}

/// A term in a script without spaces can begin anywhere.
fn has_term(folded: &str, term: &str, is_whole: bool) -> bool {
    if term.starts_with(is_unspaced) {
        return folded.contains(term);
    }
    let is_letter = |char: char| char.is_alphanumeric() && !is_unspaced(char);
    let goes_on = |at: usize| folded[at + term.len()..].starts_with(is_letter);
    folded.match_indices(term).any(|(at, _)| !(folded[..at].ends_with(is_letter) || (is_whole && goes_on(at))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_term_matches_as_a_prefix() {
        let terms = SearchTerms::parse("Ledger-DB re").unwrap();
        assert!(terms.are_in(["Ledgers", "The db retries."]));
        assert!(!terms.are_in(["Ledgers", "The db is sure."]));
    }

    #[test]
    fn a_single_letter_is_a_whole_word_in_texts() {
        let terms = SearchTerms::parse("plan b").unwrap();
        assert!(terms.are_in_title("Plan for backups"));
        assert!(!terms.are_in(["Plan for backups"]));
        assert!(terms.are_in(["Backups are plan B."]));
    }

    #[test]
    fn words_without_spaces_are_found_inside_their_run() {
        let terms = SearchTerms::parse("消息队列Redis群").unwrap();
        assert!(terms.are_in(["使用消息队列保存", "使用Redis集群"]));
        assert!(!terms.are_in(["消息很多，队列很长，息队", "使用Redis集群"]));
    }

    #[test]
    fn only_the_first_ten_words_count() {
        let terms = SearchTerms::parse("1 2 3 4 5 6 7 8 9 Ten, eleven").unwrap();
        assert_eq!(terms.typed(), "1 2 3 4 5 6 7 8 9 ten");
        assert!(terms.are_in(["ten 9 8 7 6 5 4 3 2 1"]));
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
}
