//! Looks up the designs that may have every word. It reads all postings of each word, so that it misses none.

use std::cmp::Reverse;
use std::collections::{BTreeSet, HashMap};

use db::ranking::{IndexPart, StemRange};
use render::search::SearchTerms;
use render::search::words::is_unspaced;

use crate::library::ranking::entry::MAX_STEMS;
use crate::library::ranking::query::is_number;
use crate::library::ranking::score::float;
use crate::library::ranking::shelf::Shelf;
use crate::library::ranking::{english, tokens};
use crate::{Result, Service};

/// A long run without spaces has many pairs of letters. Leaving some out only makes more candidates.
const MAX_TOKENS: usize = 24;

/// What a rank starts at if the query names the design, and if its title or its texts have every word. Remarks alone give 0.
const NAMED: i32 = 3 << 16;
const IN_TITLE: i32 = 2 << 16;
const IN_TEXTS: i32 = 1 << 16;

#[derive(Clone, Default)]
pub(super) struct Candidate {
    pub number: i32,
    /// It depends on no other design, so that a cursor stays right while those change.
    rank: i32,
    /// Those that may have every word, oldest first.
    pub remarks: BTreeSet<i32>,
}

impl Candidate {
    /// The higher comes first.
    pub fn position(&self) -> (i32, i32) {
        (self.rank, self.number)
    }

    pub fn is_named(&self) -> bool {
        self.rank == NAMED
    }
}

/// A title, a whole design or a remark: the part, the design's number and the remark's id.
type Place = (IndexPart, i32, i32);

impl Service {
    /// Returns those that pass the filter, best first. Within a part, a design ranks by how often it has the word that it has least.
    pub(super) async fn look_up_every_word(&self, readable: &Shelf, terms: &SearchTerms, named: Option<i32>) -> Result<Vec<Candidate>> {
        let mut common: Option<HashMap<Place, i16>> = None;
        let words: Vec<&str> = tokens::split(terms.typed()).take(MAX_TOKENS).map(|token| &terms.typed()[token]).collect();
        for word in words {
            let mut counts = self.count_word(readable, word).await?;
            if let Some(earlier) = common {
                counts = earlier.into_iter().filter_map(|(place, count)| Some((place, count.min(*counts.get(&place)?)))).collect();
            }
            common = Some(counts);
        }
        let found = common.into_iter().flatten().map(|((part, number, remark), count)| match part {
            IndexPart::Title => (number, IN_TITLE + i32::from(count), None),
            IndexPart::Design => (number, IN_TEXTS + i32::from(count), None),
            IndexPart::Remark => (number, 0, Some(remark)),
        });
        // A design with too many stems lacks some postings. Each stem adds at least 1 to the square of its norm.
        let overfull = readable.designs.iter().filter(|(_, design)| design.norm.powi(2) >= float(MAX_STEMS));
        let all = found.chain(overfull.map(|(number, _)| (*number, IN_TEXTS, None))).chain(named.map(|number| (number, NAMED, None)));

        let mut candidates: HashMap<i32, Candidate> = HashMap::new();
        for (number, rank, remark) in all.filter(|(number, ..)| readable.is_wanted(*number)) {
            let candidate = candidates.entry(number).or_insert_with(|| Candidate { number, ..Candidate::default() });
            candidate.rank = candidate.rank.max(rank);
            candidate.remarks.extend(remark);
        }
        let mut candidates: Vec<Candidate> = candidates.into_values().collect();
        candidates.sort_unstable_by_key(|candidate| Reverse(candidate.position()));
        Ok(candidates)
    }

    /// Counts the stems of the words that may begin with a folded one.
    async fn count_word(&self, readable: &Shelf, word: &str) -> Result<HashMap<Place, i16>> {
        let ranges: Vec<StemRange> =
            [IndexPart::Title, IndexPart::Design, IndexPart::Remark].into_iter().flat_map(|part| ranges(part, word)).collect();
        let mut counts: HashMap<Place, i16> = HashMap::new();
        for (range, postings) in ranges.iter().zip(self.read_postings(readable, &ranges).await?) {
            // The count is 0 for the words that a comment is on.
            for posting in postings.into_iter().filter(|posting| posting.count > 0) {
                let count = counts.entry((range.part, posting.number, posting.remark)).or_default();
                *count = count.saturating_add(posting.count);
            }
        }
        Ok(counts)
    }
}

fn ranges(part: IndexPart, word: &str) -> Vec<StemRange> {
    let range = |first: &str, last: String| StemRange { part, first: first.to_owned(), last, limit: i32::MAX };
    // Outside a title, one letter is a whole word. The signs of `C++`, `C#` and `2.1` sort before the slash.
    if part != IndexPart::Title && word.chars().nth(1).is_none() && !word.starts_with(is_unspaced) {
        return vec![range(word, format!("{word}/"))];
    }
    // The index has a number without its leading zeros, and a version without its `v`.
    if word.bytes().all(|digit| digit == b'0') {
        return vec![range("0", format!("9{}", char::MAX))];
    }
    let normal = tokens::normalise(word);
    let starts: BTreeSet<&str> = [word, &normal].into_iter().chain(word.strip_prefix('v').filter(|rest| is_number(rest))).collect();
    let longer = starts.into_iter().map(|start| range(start, format!("{start}{}", char::MAX)));
    longer.chain(english::stems_of_all_completions(&normal).iter().map(|stem| StemRange::only(part, stem, i32::MAX))).collect()
}
