//! Keeps each citation with the footnote or link that its writer meant.
//!
//! If a label means something else in the two sides, its definition and its citations are conflicts in one group, which is resolved alike.

use std::collections::{BTreeSet, HashMap, HashSet};

use model::conflict::ConflictKind;

use super::clashes::Passage;
use super::labels::{self, Labels};
use super::rows::{self, Row};
use super::words::Words;
use super::{BASE, MINE, THEIRS, Texts, rewrites};

/// The labels that mean something else in the two sides.
pub struct Disputes(Vec<Dispute>);

struct Dispute {
    /// The rows of the label's definitions.
    definitions: Vec<usize>,
    /// Whether both sides changed the definition.
    has_rivals: bool,
    /// Readers see a footnote even if nothing cites it, so a new one comes and goes with its citations.
    is_new_note: bool,
    citations: Vec<Citation>,
}

/// A row where one side cites a label and the other does not.
struct Citation {
    row: usize,
    /// Whether the merged text has it even without a conflict.
    is_written: bool,
    /// Whether it means the definition of the base, which the other side has taken away.
    is_outdated: bool,
}

struct Finder<'a> {
    texts: Texts<'a>,
    labels: &'a [Labels; 3],
    rows: &'a [Row],
    row_of: [Vec<usize>; 3],
    /// For each text, what it defines under another label than the base does.
    new_values: [HashSet<&'a str>; 3],
    /// What stands in square brackets, by text and row.
    brackets: HashMap<(usize, usize), HashSet<String>>,
}

impl Disputes {
    pub fn find<'a>(texts: Texts<'a>, labels: &'a [Labels; 3], rows: &'a [Row]) -> Self {
        let new_values = labels.each_ref().map(|own| {
            own.definitions.keys().filter_map(|label| own.value(label).filter(|value| labels[BASE].value(label) != Some(value))).collect()
        });
        let row_of = [BASE, MINE, THEIRS].map(|text| rows::index(texts, rows, text));
        let mut finder = Finder { texts, labels, rows, row_of, new_values, brackets: HashMap::new() };
        let all: BTreeSet<&String> = labels[MINE].definitions.keys().chain(labels[THEIRS].definitions.keys()).collect();
        Self(all.into_iter().filter_map(|label| finder.dispute(label)).collect())
    }

    /// Marks the rows that must be conflicts too, and returns whether there are any. Groups the passages that there are.
    pub fn judge(&self, rows: &mut [Row], passages: &mut [Passage]) -> bool {
        let mut passage_of = vec![None; rows.len()];
        for (index, passage) in passages.iter().enumerate() {
            passage_of[passage.rows.clone()].fill(Some(index));
        }
        let (mut leaders, mut has_marked): (Vec<usize>, _) = ((0..passages.len()).collect(), false);
        for Dispute { definitions, has_rivals, is_new_note, citations } in &self.0 {
            let possible = || citations.iter().filter(|citation| citation.is_written || passage_of[citation.row].is_some());
            let may_be_uncited = !citations.is_empty() && citations.iter().all(|citation| passage_of[citation.row].is_some());
            let needs_choice = *has_rivals
                || (*is_new_note && may_be_uncited)
                || definitions.iter().any(|row| passage_of[*row].is_some())
                || possible().any(|citation| citation.is_outdated);
            if !needs_choice {
                continue;
            }
            let mut group = None;
            for row in definitions.iter().copied().chain(possible().map(|citation| citation.row)) {
                if let Some(passage) = passage_of[row] {
                    let leader = find_leader(&mut leaders, passage);
                    leaders[leader] = *group.get_or_insert(leader);
                } else {
                    (rows[row].clash, has_marked) = (Some(ConflictKind::Definition), true);
                }
            }
        }
        for index in 0..passages.len() {
            let leader = find_leader(&mut leaders, index);
            if leader != index {
                (passages[index].group, passages[leader].group) = (Some(leader), Some(leader));
            }
        }
        has_marked
    }
}

/// Returns the passage that stands for a group, as in a disjoint-set forest with path halving.
fn find_leader(leaders: &mut [usize], mut passage: usize) -> usize {
    while leaders[passage] != passage {
        leaders[passage] = leaders[leaders[passage]];
        passage = leaders[passage];
    }
    passage
}

impl Finder<'_> {
    fn dispute(&mut self, label: &str) -> Option<Dispute> {
        let labels = self.labels;
        let values = labels.each_ref().map(|labels| labels.value(label));
        if values[MINE] == values[THEIRS] {
            return None;
        }
        let defining = |side: usize| labels[side].definitions.get(label).map_or(&[][..], |own| &self.row_of[side][own.units.clone()]);
        let has_rivals = values[MINE] != values[BASE] && values[THEIRS] != values[BASE];
        let are_apart = has_rivals && defining(MINE).first() != defining(THEIRS).first();
        // A corrected address or note is still what all its citations mean.
        if !values.contains(&None) && !are_apart && !self.is_reused(label, MINE) && !self.is_reused(label, THEIRS) {
            return None;
        }
        let (definitions, mut citations) = ([defining(MINE), defining(THEIRS)].concat(), Vec::new());
        for (side, other) in [(MINE, THEIRS), (THEIRS, MINE)] {
            for unit in labels[side].citing(label) {
                let row = self.row_of[side][unit];
                let [mine, theirs] = [MINE, THEIRS].map(|text| self.rows[row].unit(self.texts, text).map(|unit| &unit.key));
                if mine != theirs && !(self.mentions(other, row, label) && self.mentions(BASE, row, label)) {
                    let is_written = self.rows[row].survives() && self.rows[row].is_changed_by(self.texts, side);
                    citations.push(Citation { row, is_written, is_outdated: values[side] == values[BASE] });
                }
            }
        }
        Some(Dispute { definitions, has_rivals, is_new_note: values[BASE].is_none() && label.starts_with('^'), citations })
    }

    /// Returns whether a side gave a label to something else: the old definition has another label, all its citations are new, or the
    /// footnote was rewritten.
    fn is_reused(&self, label: &str, side: usize) -> bool {
        let Some(old) = self.labels[BASE].value(label).filter(|old| self.labels[side].value(label) != Some(old)) else { return false };
        let citing = |text: usize| self.labels[text].citing(label).map(|unit| self.row_of[text][unit]).collect::<HashSet<usize>>();
        let words = |text: usize| {
            Words::of(self.labels[text].definitions.get(label).into_iter().flat_map(|own| &self.texts[text][own.units.clone()]))
        };
        self.new_values[side].contains(old)
            || (self.labels[side].citations.contains_key(label) && citing(BASE).is_disjoint(&citing(side)))
            || (label.starts_with('^') && words(BASE).similarity(&words(side)) < rewrites::SIMILAR)
    }

    fn mentions(&mut self, text: usize, row: usize, label: &str) -> bool {
        let body = self.rows[row].unit(self.texts, text).map_or("", |unit| unit.body);
        self.brackets.entry((text, row)).or_insert_with(|| labels::in_brackets(body)).contains(label)
    }
}
