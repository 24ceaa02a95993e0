//! Turns a design or a remark into what the index stores of it. Pure.

use std::collections::{BTreeMap, HashMap, HashSet};

use db::ranking::{DesignEntry, IndexedText, Term, TextPlace};
use model::sentence::truncate_quote;
use render::{Line, LineKind, plain_lines, strip_markup};

use super::{english, tokens};

/// A word of the title counts this many times.
pub(super) const TITLE_WEIGHT: i16 = 5;

/// Once a design's lines are this long, further proposals are left out, because a result's passage is found by reading them all.
const MAX_BYTES: usize = 15_000_000;

/// A long book has fewer. A text of hashes could have a million.
pub(super) const MAX_STEMS: usize = 50_000;

/// As much as a row's second line can show.
pub(super) const MAX_LINE_CHARS: usize = 240;

/// The list of decisions shows a sentence whole, but not one that runs on for a page.
const MAX_SENTENCE_CHARS: usize = 400;

/// The first sentence is within so many bytes, even after a template's long comments or an embedded picture.
const MAX_START_BYTES: usize = 500_000;

/// A shorter paragraph is more likely a date or a status than a sentence.
const MIN_OPENING_BYTES: usize = 50;

/// The first character of a stored line.
const KINDS: [(char, LineKind); 4] = [('#', LineKind::Heading), (' ', LineKind::Prose), ('|', LineKind::Detail), ('@', LineKind::Address)];

/// Counts the stems of lines.
#[derive(Default)]
pub(super) struct Counter<'a> {
    /// Stemming is slow, and most words repeat.
    places: HashMap<&'a str, Option<usize>>,
    stems: BTreeMap<String, usize>,
    terms: Vec<Term>,
}

impl<'a> Counter<'a> {
    fn add_title(&mut self, title: &'a str) {
        self.add(title, TITLE_WEIGHT);
        for term in &mut self.terms {
            term.title_count = term.count;
        }
    }

    fn add(&mut self, line: &'a str, weight: i16) {
        let mut previous: Option<usize> = None;
        for token in tokens::split(line) {
            let Some(place) = self.add_token(&line[token], weight) else { continue };
            if let Some(previous) = previous.replace(place) {
                self.terms[place].neighbours |= tokens::before(&self.terms[previous].stem);
                self.terms[previous].neighbours |= tokens::after(&self.terms[place].stem);
            }
        }
    }

    /// Returns the place of its term, unless there are too many.
    pub fn add_token(&mut self, token: &'a str, weight: i16) -> Option<usize> {
        let place = self.place_of(token)?;
        self.terms[place].count = self.terms[place].count.saturating_add(weight);
        Some(place)
    }

    fn place_of(&mut self, token: &'a str) -> Option<usize> {
        *self.places.entry(token).or_insert_with(|| {
            let stem = english::stem(&tokens::normalise(token));
            if !self.stems.contains_key(&stem) && !stem.is_empty() && self.terms.len() < MAX_STEMS {
                self.stems.insert(stem.clone(), self.terms.len());
                self.terms.push(Term { stem: stem.clone(), ..Term::default() });
            }
            self.stems.get(&stem).copied()
        })
    }

    /// In the order of the index, which makes writing them faster.
    pub fn into_terms(mut self) -> Vec<Term> {
        self.stems.into_values().map(|place| std::mem::take(&mut self.terms[place])).collect()
    }
}

/// Returns a stem's weight in the vector of a text that has it so often. It is independent of other texts, so a norm never goes stale.
pub(super) fn vector_weight(count: i16) -> f64 {
    1.0 + f64::from(count.max(1)).ln()
}

/// Takes each text and decision as Markdown. A proposal repeats most of the accepted text, so only its other lines count.
pub(super) fn of_design(title: &str, sources: &[(TextPlace, String)]) -> DesignEntry {
    let (mut texts, mut seen, mut room, mut opening) = (Vec::<IndexedText>::new(), HashSet::new(), MAX_BYTES, None);
    for (place, markdown) in sources {
        if room == 0 && matches!(place, TextPlace::Proposal(_) | TextPlace::ClosedProposal(_)) {
            continue;
        }
        let mut lines = plain_lines(markdown);
        let stored = store(&lines, &seen);
        room = room.saturating_sub(stored.len());
        let is_amendment = matches!((&texts[..], place), ([IndexedText { place: TextPlace::Accepted, .. }], TextPlace::Proposal(_)));
        let all_lines = is_amendment.then(|| store(&lines, &HashSet::new()));
        if !place.is_decision() {
            opening = opening.or_else(|| find_opening(&lines));
            seen.extend(lines.drain(..).map(|line| line.text));
        }
        texts.push(IndexedText { place: *place, lines: stored, all_lines });
    }
    let mut counter = Counter::default();
    counter.add_title(title);
    for (_, line) in texts.iter().flat_map(|text| read_lines(&text.lines)) {
        counter.add(line, 1);
    }
    let terms = counter.into_terms();
    let length = terms.iter().map(|term| i32::from(term.count)).sum();
    let norm = terms.iter().map(|term| vector_weight(term.count).powi(2)).sum::<f64>().sqrt();
    DesignEntry { length, norm, opening: opening.unwrap_or_default(), first_sentence: first_sentence(sources), texts, terms }
}

/// Reads the accepted text or, without one, the first of the proposals.
fn first_sentence(sources: &[(TextPlace, String)]) -> String {
    let text = sources.iter().find(|(place, _)| !place.is_decision());
    let sentence = text.and_then(|(_, text)| render::first_sentence(&text[..text.floor_char_boundary(MAX_START_BYTES)]));
    truncate_quote(&sentence.unwrap_or_default(), MAX_SENTENCE_CHARS)
}

/// Keeps the lines that are new, each under its heading.
fn store(lines: &[Line], seen: &HashSet<String>) -> String {
    let (mut stored, mut skipped_heading) = (String::new(), None);
    for line in lines {
        let is_new = !seen.contains(&line.text);
        if line.kind == LineKind::Heading {
            skipped_heading = (!is_new).then_some(line);
        }
        if is_new {
            for Line { kind, text } in skipped_heading.take().into_iter().chain([line]) {
                stored.extend(KINDS.iter().filter(|(_, known)| known == kind).map(|(sign, _)| sign));
                stored.extend([text.as_str(), "\n"]);
            }
        }
    }
    stored
}

/// Reads [`IndexedText::lines`].
pub(super) fn read_lines(stored: &str) -> impl Iterator<Item = (LineKind, &str)> {
    stored.lines().filter_map(|line| KINDS.iter().find_map(|(sign, kind)| Some((*kind, line.strip_prefix(*sign)?))))
}

/// Returns the start of the section that states the decision or sums the design up, or else the first sentences.
fn find_opening(lines: &[Line]) -> Option<String> {
    let under = |names: &[&str]| {
        let start = lines.iter().position(|line| line.kind == LineKind::Heading && names.contains(&line.text.to_lowercase().as_str()))?;
        // The words may follow a subheading.
        let section = lines[start + 1..].iter().skip_while(|line| line.kind != LineKind::Prose);
        let section = section.take_while(|line| line.kind != LineKind::Heading);
        // Several lines, because the first often only introduces a list.
        let prose: Vec<&str> = section.filter(|line| line.kind == LineKind::Prose).take(4).map(|line| line.text.as_str()).collect();
        (!prose.is_empty()).then(|| prose.join(" "))
    };
    let first =
        |bytes: usize| lines.iter().find(|line| line.kind == LineKind::Prose && line.text.len() >= bytes).map(|line| line.text.clone());
    let opening = under(&["decision", "decision outcome"]).or_else(|| under(&["summary", "abstract"]));
    opening.or_else(|| first(MIN_OPENING_BYTES)).or_else(|| first(0)).map(|words| truncate_quote(&words, MAX_LINE_CHARS))
}

/// The words that a comment is on get the count 0: they add to a match, but make none.
pub(super) fn of_remark(body: &str, quote: &str) -> Vec<Term> {
    let (lines, quote) = (remark_lines(body), strip_markup(quote));
    let mut counter = Counter::default();
    for line in &lines {
        counter.add(line, 1);
    }
    counter.add(&quote, 0);
    counter.into_terms()
}

/// Returns a comment's words on one line, and then where its links lead.
pub(super) fn remark_lines(body: &str) -> Vec<String> {
    let addresses = plain_lines(body).into_iter().filter(|line| line.kind == LineKind::Address).map(|line| line.text);
    std::iter::once(strip_markup(body)).chain(addresses).collect()
}
