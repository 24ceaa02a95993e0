//! What a passage remembers of the text that it was chosen in, so that it is not mistaken for an equal one later.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use super::Passage;
use super::compact::{Compact, has_same_characters};
use super::outline::hash;
use super::words::WordPosition;

/// The nearest twins that are kept. A passage with more is followed only to a site that equals its own.
const MAX_TWINS: usize = 16;

/// Characters of its sentence on each side of a quote. With white space they are about as many as its context has.
const SENTENCE_CHARS: usize = 24;

/// Bytes on each side that tell twins apart: about two sentences.
const NEIGHBOUR_BYTES: usize = 160;

/// Stored passages hold hashes of the characters between these signs, so they cannot follow `render::split_sentences`.
const SENTENCE_ENDS: [char; 4] = ['.', '!', '?', '。'];

/// A passage's site, and those of its twins: the other places of its quote, or of its sentence if the quote is short.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Surroundings {
    pub(super) site: Site,
    pub(super) twins: Vec<Site>,
    /// The number of its twins, plus one.
    pub(super) copies: usize,
    /// How often the quote stood in any sentence.
    pub(super) mentions: usize,
    /// The rest of its sentence on both sides, without white space.
    pub(super) sentence: (String, String),
    /// The hashes of the headings that it was under.
    pub(super) headings: Vec<u32>,
    /// Whether the text had a single top heading, which then tells no section from another.
    pub(super) has_title: bool,
    /// `None` if an older release stored them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) position: Option<WordPosition>,
    /// Whether they have been renewed since the passage lost its anchors.
    is_renewed: bool,
    /// The name of the box, arrow, message or diagram that the passage was in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    part: Option<String>,
}

/// The name of a passage that is in a diagram, but in none of its parts.
pub const WHOLE_DIAGRAM: &str = "Diagram";

impl Passage {
    #[must_use]
    pub fn in_part(self, part: Option<String>) -> Self {
        Self { surroundings: self.surroundings.map(|known| Surroundings { part, ..known }), ..self }
    }

    /// Returns what the passage is in a drawing. A whole fenced diagram needs no stored name.
    pub fn part(&self) -> Option<&str> {
        let is_diagram = matches!(self.quote.trim().split("```").collect::<Vec<_>>()[..], ["", code, ""] if matches!(code.split_whitespace().next(), Some("mermaid" | "architecture")));
        self.surroundings.as_ref().and_then(|known| known.part.as_deref()).or(is_diagram.then_some(WHOLE_DIAGRAM))
    }

    /// Returns the words by which people know the passage.
    pub fn subject(&self) -> &str {
        self.part().unwrap_or(&self.quote)
    }

    /// Returns whether the text had an equal passage when this one was chosen.
    pub fn has_twins(&self) -> bool {
        self.surroundings.as_ref().is_some_and(|known| !known.twins.is_empty())
    }

    /// Returns whether the quote stood several times then, in whatever sentence.
    pub fn was_repeated(&self) -> bool {
        self.surroundings.as_ref().is_some_and(|known| known.mentions > 1)
    }

    pub fn is_renewed(&self) -> bool {
        self.surroundings.as_ref().is_some_and(|known| known.is_renewed)
    }

    /// Takes over the surroundings that the passage had `last`, before it lost its anchors, which include the twins that came later.
    ///
    /// A new copy of its sentence under the same heading is no twin, because some people move text by copying and then deleting it.
    pub fn renew(&mut self, last: Option<Self>) {
        let is_alike = |one: &Site, other: &Site| (one.section, one.sentence) == (other.section, other.sentence);
        let had_none = self.surroundings.as_ref().is_some_and(|old| !old.twins.iter().any(|twin| is_alike(twin, &old.site)));
        let part = self.part().map(str::to_owned);
        let last = last.filter(|last| has_same_characters(&last.quote, &self.quote)).and_then(|last| last.surroundings);
        let Some(mut known) = last.or_else(|| self.surroundings.take()) else { return };
        let (own, count) = (known.site, known.twins.len());
        known.twins.retain(|twin| !had_none || !is_alike(twin, &own));
        let copies = known.copies.saturating_sub(count - known.twins.len());
        self.surroundings = Some(Surroundings { copies, is_renewed: true, part, ..known });
    }
}

/// The hashes of what stands around a quote. None reaches beyond its section, so all move with that.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Site {
    pub section: u32,
    pub sentence: u32,
    pub before: u32,
    pub after: u32,
}

impl Compact {
    pub fn surroundings(&self, range: &Range<usize>, is_distinctive: bool, position: WordPosition) -> Surroundings {
        let has_title = self.outline.has_title();
        let (quote, sentence) = (&self.text[range.clone()], self.sentence(range));
        let mut twins = self.copies(quote, (!is_distinctive).then_some(sentence));
        let copies = twins.len();
        twins.retain(|at| *at != range.start);
        twins.sort_by_key(|at| at.abs_diff(range.start));
        Surroundings {
            site: self.site(range, has_title),
            twins: twins.into_iter().take(MAX_TWINS).map(|at| self.site(&(at..at + quote.len()), has_title)).collect(),
            copies,
            mentions: self.find(quote).count(),
            sentence: (sentence.0.to_owned(), sentence.1.to_owned()),
            headings: self.headings(range.start, has_title).collect(),
            has_title,
            position: Some(position),
            is_renewed: false,
            part: None,
        }
    }

    /// Returns the places of a quote, or those that have this rest of a sentence.
    pub fn copies(&self, quote: &str, sentence: Option<(&str, &str)>) -> Vec<usize> {
        let (head, tail) = sentence.unwrap_or_default();
        let needle = [head, quote, tail].concat();
        let places = self.find(&needle).map(|at| at + head.len());
        places.filter(|at| sentence.is_none_or(|sentence| self.sentence(&(*at..at + quote.len())) == sentence)).collect()
    }

    pub fn site(&self, range: &Range<usize>, has_title: bool) -> Site {
        let (section, next) = self.outline.section_at(range.start);
        let start = section.map_or(0, |section| section.heading.end).max(range.start.saturating_sub(NEIGHBOUR_BYTES)).min(range.start);
        let end = next.unwrap_or(self.text.len()).min(range.end + NEIGHBOUR_BYTES).max(range.end);
        let of_bytes = |bytes: Range<usize>| hash(self.text.as_bytes()[bytes].iter().copied().map(u32::from));
        let (head, tail) = self.sentence(range);
        Site {
            section: self.section(range.start, has_title),
            sentence: hash(head.bytes().chain([0]).chain(tail.bytes()).map(u32::from)),
            before: of_bytes(start..range.start),
            after: of_bytes(range.end..end),
        }
    }

    /// Returns the hash of the section that an offset is in.
    pub fn section(&self, at: usize, has_title: bool) -> u32 {
        hash(self.headings(at, has_title))
    }

    fn headings(&self, at: usize, has_title: bool) -> impl Iterator<Item = u32> {
        let path = self.outline.section_at(at).0.map_or(&[][..], |section| section.path.as_slice());
        path.iter().skip(usize::from(has_title && matches!(path, [(1, _), _, ..]))).map(|(_, heading)| *heading)
    }

    /// Returns the rest of a range's sentence on both sides.
    fn sentence(&self, range: &Range<usize>) -> (&str, &str) {
        let length = |letters: &mut dyn Iterator<Item = char>| -> usize {
            letters.take(SENTENCE_CHARS).take_while(|letter| !SENTENCE_ENDS.contains(letter)).map(char::len_utf8).sum()
        };
        let before = &self.text[self.outline.break_before(range.start)..range.start];
        let is_whole = self.text[range.clone()].ends_with(SENTENCE_ENDS);
        let end = if is_whole { range.end } else { self.outline.break_after(range.end.max(range.start + 1)).unwrap_or(self.text.len()) };
        let after = &self.text[range.end..end];
        (&before[before.len() - length(&mut before.chars().rev())..], &after[..length(&mut after.chars())])
    }
}
