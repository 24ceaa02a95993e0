//! Decides which of the places that have a passage's words is the passage, and which only equal it.

use std::cmp::Reverse;

use super::compact::{Compact, CompactPassage};
use super::search::MAX_CANDIDATES;
use super::surroundings::{Site, Surroundings};

/// A shorter quote, such as the letter that anchors an insertion, is often next to the same words by chance.
const MIN_LOOSE_BYTES: usize = 3;

/// A search for one passage. Offsets are those of the compact text.
pub(super) struct Lookup<'a> {
    text: &'a Compact,
    passage: &'a CompactPassage,
    known: &'a Surroundings,
    /// The places of the passage and its twins.
    copies: Vec<(usize, Site)>,
}

impl<'a> Lookup<'a> {
    pub fn new(text: &'a Compact, passage: &'a CompactPassage, known: &'a Surroundings, is_distinctive: bool) -> Self {
        let sentence = (!is_distinctive).then_some((known.sentence.0.as_str(), known.sentence.1.as_str()));
        let mut lookup = Self { text, passage, known, copies: Vec::new() };
        lookup.copies = text.copies(passage.quote(), sentence).into_iter().map(|at| (at, lookup.site(at))).collect();
        lookup
    }

    fn site(&self, at: usize) -> Site {
        self.text.site(&(at..at + self.passage.range.len()), self.known.has_title)
    }

    fn is_in_own_section(&self, at: usize) -> bool {
        self.text.section(at, self.known.has_title) == self.known.site.section
    }

    /// Returns whether the quote at an offset may be one of the passage's twins.
    pub fn is_twin(&self, at: usize) -> bool {
        let site = self.site(at);
        if site == self.known.site && self.copies.len() >= self.known.copies {
            return false;
        }
        site != self.known.site && self.known.copies > self.known.twins.len() + 1
            || self.known.twins.iter().any(|twin| self.may_be(at, site, *twin))
    }

    /// A twin is ruled out if it stands elsewhere, or else if something speaks for the passage and nothing for the twin.
    fn may_be(&self, at: usize, site: Site, twin: Site) -> bool {
        let own = self.known.site;
        let label = |site: Site| [site.section, site.sentence];
        let neighbours = |site: Site| [site.before, site.after];
        let favours = |part: fn(Site) -> [u32; 2], one: Site, other: Site| {
            (0..2).any(|index| part(site)[index] == part(one)[index] && part(site)[index] != part(other)[index])
        };
        if favours(label, twin, own) && !favours(label, own, twin) {
            return true;
        }
        let is_elsewhere = label(twin) != label(own) && (self.copies.len() >= self.known.copies || self.stands_elsewhere(at, twin));
        let is_ruled_out =
            (favours(label, own, twin) || favours(neighbours, own, twin)) && !(favours(label, twin, own) || favours(neighbours, twin, own));
        !is_elsewhere && !is_ruled_out
    }

    fn stands_elsewhere(&self, at: usize, twin: Site) -> bool {
        self.copies.iter().any(|(other, site)| *other != at && (site.section, site.sentence) == (twin.section, twin.sentence))
    }

    /// Returns whether the anchored quote at an offset has become a twin. A diff does that when it changes the headings instead.
    pub fn has_slipped(&self, at: usize) -> bool {
        let (site, own) = (self.site(at), self.known.site);
        let is_candidate = |twin: &&Site| twin.sentence == own.sentence && twin.section != own.section;
        site.section != own.section
            && self.known.twins.iter().filter(is_candidate).any(|twin| !self.stands_elsewhere(at, *twin) && self.may_be(at, site, *twin))
    }

    /// Returns whether a thread may move to the quote at an offset. One side of the context is too little once a mention is gone,
    /// because a deletion hands that side to the next mention.
    pub fn admits(&self, at: usize) -> bool {
        let is_mention_kept = || (self.known.mentions..MAX_CANDIDATES).contains(&self.text.find(self.passage.quote()).count());
        !self.is_twin(at) && (self.is_copy(at) || self.passage.matching_sides(self.text, at) == 2 || is_mention_kept())
    }

    fn is_copy(&self, at: usize) -> bool {
        self.copies.iter().any(|(other, _)| *other == at)
    }

    /// Returns the one place where the passage has surely gone.
    pub fn find(&self) -> Option<usize> {
        let mut places: Vec<usize> = self.copies.iter().map(|(at, _)| *at).chain(self.passage.beside_context(self.text)).collect();
        places.sort_unstable();
        places.dedup();
        let (may_have_left, is_loose) = (self.may_have_left_its_section(), self.passage.range.len() >= MIN_LOOSE_BYTES);
        let rank = |at: usize| {
            let (is_home, sides) = (self.is_in_own_section(at), self.passage.matching_sides(self.text, at));
            let may_be_here = is_home || may_have_left && !self.repeats_context(at);
            let is_likely = may_be_here && (self.is_copy(at) || sides == 2 || is_home && is_loose);
            (is_likely && self.admits(at)).then_some((Reverse((is_home, sides)), at))
        };
        let mut ranked: Vec<_> = places.into_iter().filter_map(rank).collect();
        ranked.sort_unstable();
        let (best, at) = *ranked.first()?;
        ranked.get(1).is_none_or(|(second, _)| *second != best).then_some(at)
    }

    /// Returns whether the quote at an offset has a side of the context that the passage's section has kept, which a move would not leave behind.
    fn repeats_context(&self, at: usize) -> bool {
        let (text, before, after) = (self.text, self.passage.before(), self.passage.after());
        let is_kept = |side: &str, offset: usize| !side.is_empty() && text.find(side).any(|start| self.is_in_own_section(start + offset));
        text.text[..at].ends_with(before) && is_kept(before, before.len().saturating_sub(1))
            || text.text[at + self.passage.range.len()..].starts_with(after) && is_kept(after, 0)
    }

    /// A quote in another section is a later copy, and no move, if the passage went with its heading or was changed where it stood.
    fn may_have_left_its_section(&self) -> bool {
        let (text, (head, tail)) = (self.text, &self.known.sentence);
        let (before, quote, after) = (self.passage.before(), self.passage.quote().as_bytes(), self.passage.after());
        let exists = |heading: &u32| text.outline.sections.iter().any(|section| section.path.iter().any(|(_, other)| other == heading));
        let half = quote.len().div_ceil(2);
        let start_remains = |at: usize| !head.is_empty() || text.text.as_bytes()[at..].starts_with(&quote[..half]);
        let end_remains = |at: usize| !tail.is_empty() || text.text.as_bytes()[..at].ends_with(&quote[quote.len() - half..]);
        self.known.headings.iter().all(exists)
            && !text.find(before).map(|at| at + before.len()).any(|at| self.is_in_own_section(at) && start_remains(at))
            && !text.find(after).any(|at| self.is_in_own_section(at.saturating_sub(1)) && end_remains(at))
    }
}

impl CompactPassage {
    /// Returns the places of the quote with one side of its context or both. A place can come twice.
    pub fn beside_context(&self, text: &Compact) -> Vec<usize> {
        let (whole, start) = (&self.compact.text, self.range.start);
        let places = text.find(&whole[..self.range.end]).map(|at| at + start).chain(text.find(&whole[start..]));
        places.filter(|at| self.matching_sides(text, *at) > 0).collect()
    }

    /// Counts the sides of the context that the quote at an offset has. An empty side was the edge of the text.
    pub fn matching_sides(&self, text: &Compact, at: usize) -> usize {
        let (head, tail) = (&text.text[..at], &text.text[at + self.range.len()..]);
        usize::from(if self.before().is_empty() { head.is_empty() } else { head.ends_with(self.before()) })
            + usize::from(if self.after().is_empty() { tail.is_empty() } else { tail.starts_with(self.after()) })
    }
}
