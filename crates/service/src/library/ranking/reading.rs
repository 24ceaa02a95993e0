//! Reads the texts of the best candidates, for their passages and to be sure of their phrases.

use std::collections::HashMap;

use db::ranking::{IndexedDesign, IndexedRemark, TextPlace};
use render::{LineKind, strip_markup};

use super::entry::{read_lines, remark_lines};
use super::marks::{Found, Marked, Marker};
use super::matches::Key;
use super::query::Query;
use super::shelf::Shelf;
use crate::blocking::run_cpu;
use crate::{Result, Service};

/// What the words of a passage's heading count for, beside its own.
const HEADING_WEIGHT: f64 = 0.3;

pub(super) enum Source {
    Design(IndexedDesign),
    Remark(IndexedRemark),
}

impl Source {
    pub fn words(&self) -> String {
        match self {
            Self::Design(design) => design.texts.iter().fold(format!("{}\n", design.title), |words, text| words + &text.lines),
            Self::Remark(remark) => format!("{}\n{}", remark.body, remark.quote),
        }
    }

    fn len(&self) -> usize {
        match self {
            Self::Design(design) => design.texts.iter().map(|text| text.lines.len()).sum(),
            Self::Remark(remark) => remark.body.len(),
        }
    }
}

/// Returns the length of a text that takes as long to render as finding words in these does.
pub(super) fn reading_cost(sources: &[(Key, Source)]) -> usize {
    sources.iter().map(|(_, source)| source.len()).sum::<usize>() / 40
}

/// What a design or a remark has of a query.
pub(super) struct Reading {
    pub found: Found,
    pub subject: Subject,
}

pub(super) enum Subject {
    /// `accepted` is the best passage of the accepted text alone.
    Design {
        title: Marked,
        passage: Option<Passage>,
        accepted: Option<Box<Passage>>,
    },
    Remark {
        remark: IndexedRemark,
        body: Marked,
        quote: Marked,
    },
}

/// The line of a design that has most of the query.
#[derive(Clone)]
pub(super) struct Passage {
    pub place: TextPlace,
    pub kind: LineKind,
    /// The heading above it, unless that is the title.
    pub heading: Option<Marked>,
    pub line: Marked,
    /// For a heading, the start of its section.
    pub next: Option<String>,
}

impl Service {
    /// Leaves out what has been deleted meanwhile.
    pub(super) async fn load_sources(&self, shelves: &[Shelf], keys: &[Key]) -> Result<Vec<(Key, Source)>> {
        let mut sources = Vec::new();
        for (place, shelf) in shelves.iter().enumerate() {
            let numbers: Vec<i32> = keys.iter().filter(|key| key.shelf == place && key.is_design()).map(|key| key.number).collect();
            if !numbers.is_empty() {
                let designs = db::ranking::list_designs(&self.db, shelf.team, &numbers).await?.into_iter();
                sources.extend(designs.map(|design| (Key { shelf: place, number: design.number, remark: 0 }, Source::Design(design))));
            }
        }
        let remarks: Vec<i32> = keys.iter().filter(|key| !key.is_design()).map(|key| key.remark).collect();
        if !remarks.is_empty() {
            for remark in db::ranking::list_remarks(&self.db, &remarks).await? {
                sources.extend(keys.iter().find(|key| key.remark == remark.id).map(|key| (*key, Source::Remark(remark))));
            }
        }
        Ok(sources)
    }

    pub(super) async fn read_matches(
        &self,
        shelves: &[Shelf],
        keys: &[Key],
        query: &Query,
        weights: &[f64],
    ) -> Result<HashMap<Key, Reading>> {
        let (sources, query, weights) = (self.load_sources(shelves, keys).await?, query.clone(), weights.to_vec());
        let length = reading_cost(&sources);
        let read_all = move || {
            let mut marker = Marker::new(&query);
            let read = |(key, source)| match source {
                Source::Design(design) => (key, read_design(&mut marker, &design, &weights)),
                Source::Remark(remark) => (key, read_remark(&mut marker, remark)),
            };
            sources.into_iter().map(read).collect()
        };
        run_cpu(length, read_all).await
    }
}

fn read_design(marker: &mut Marker<'_>, design: &IndexedDesign, weights: &[f64]) -> Reading {
    let title = marker.mark_title(&design.title);
    let (mut found, mut best, mut passage, mut accepted) = (title.found, 0.0, None, None);
    for text in design.texts.iter() {
        let (mut heading, mut lines) = (None::<Marked>, read_lines(&text.lines).peekable());
        while let Some((kind, line)) = lines.next() {
            let is_title = kind == LineKind::Heading && line.ends_with(&design.title);
            if let Some(line) = marker.find(line, false) {
                found = found.and(line.found);
                let above = heading.as_ref().filter(|_| kind != LineKind::Heading);
                let weight = weigh(kind, line.found, above.map_or_default(|above| above.found), weights);
                // Of equals the first stays, so the accepted text comes before a proposal's.
                if weight > best && !(is_title && line.found == title.found) {
                    let next = lines.peek().filter(|(next, _)| kind == LineKind::Heading && *next == LineKind::Prose);
                    let next = next.map(|(_, words)| (*words).to_owned());
                    (best, passage) = (weight, Some(Passage { place: text.place, kind, heading: above.cloned(), line, next }));
                }
            }
            if kind == LineKind::Heading {
                heading = (!is_title).then(|| marker.mark(line));
            }
        }
        if matches!(text.place, TextPlace::Accepted) {
            accepted = passage.clone().map(Box::new);
        }
    }
    Reading { found, subject: Subject::Design { title, passage, accepted } }
}

/// A heading with all the words is the section that was sought. Else a sentence tells most, and a link's address is not seen at all.
fn weigh(kind: LineKind, own: Found, above: Found, weights: &[f64]) -> f64 {
    let factor = match kind {
        LineKind::Heading if own.words.count_ones() as usize == weights.len() => 1.1,
        LineKind::Prose => 1.0,
        LineKind::Heading | LineKind::Detail => 0.8,
        LineKind::Address => 0.1,
    };
    factor * ((1.0 - HEADING_WEIGHT) * own.weight(weights) + HEADING_WEIGHT * own.and(above).weight(weights))
}

fn read_remark(marker: &mut Marker<'_>, remark: IndexedRemark) -> Reading {
    let lines: Vec<Marked> = remark_lines(&remark.body).iter().map(|line| marker.mark(line)).collect();
    let quote = marker.mark(&strip_markup(&remark.quote));
    // A phrase counts only in the remark's own words, or each comment on it would repeat the design's row.
    let found = lines.iter().fold(Found { phrases: 0, ..quote.found }, |found, line| found.and(line.found));
    let body = lines.iter().find(|line| line.found.words != 0).or(lines.first()).cloned().unwrap_or_default();
    Reading { found, subject: Subject::Remark { remark, body, quote } }
}
