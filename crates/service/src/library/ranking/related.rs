//! Finds the decided designs that resemble a proposal, by the cosine between its start and their whole texts.
//!
//! Pages show the result as "Decided before". The start is the draft's title and first 300 words, without headings and the sentences of
//! templates. A stem weighs `(1 + ln count) * idf` in the draft, and `1 + ln count` in a design. `min_score` is the lowest score shown.

use std::collections::{HashMap, HashSet};

use api::search::ListRelatedDesigns;
use async_trait::async_trait;
use db::ranking::{DecisionLine, IndexPart, Posting, StemRange, Term};
use model::account::Caller;
use model::design::DesignFilter;
use model::role::Permission;
use model::search::{EarlierDecision, Incomplete, RelatedDesigns};
use render::{LineKind, plain_lines};

use super::catch_up::Budget;
use super::entry::{Counter, TITLE_WEIGHT, vector_weight};
use super::matches::MAX_POSTINGS;
use super::query::is_number;
use super::row::{decided_at, decision_words, design_address, words_of_today};
use super::score::{float, rarity};
use super::shelf::Shelf;
use super::{english, tokens};
use crate::blocking::run_cpu;
use crate::library::templates;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

/// A design says at its start what it is about. The whole text finds a little more, but needs many times the postings.
const WORDS: usize = 300;

/// Those words are within so many bytes, even after a template's long comments.
const MAX_BYTES: usize = 40_000;

/// Only the weightiest stems are looked up in full.
const MAX_STEMS: usize = 50;

/// How common a stem is shows in how far back its newest postings reach, so the rest need no counting.
const SAMPLE: u16 = 100;

/// So many of the best are checked for a decision at once.
const BATCH_SIZE: usize = 50;

const MAX_SHOWN: usize = 5;

#[async_trait]
impl Handle<ListRelatedDesigns> for Service {
    async fn handle(&self, caller: &Caller, ListRelatedDesigns { proposal }: ListRelatedDesigns) -> Result<RelatedDesigns> {
        let team = self.authorize_proposal(caller, proposal, Permission::Read).await?.team;
        self.charge(caller, Cost::Search)?;
        let own = db::ranking::find_draft(&self.db, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        let mut text = self.rooms.read(proposal).await?.text;
        text.truncate(text.floor_char_boundary(MAX_BYTES));
        let templates: Vec<String> = templates::list(&mut *self.db.acquire().await?, team).await?.into_iter().map(|one| one.text).collect();
        let length = text.len() + templates.iter().map(String::len).sum::<usize>();
        let terms = run_cpu(length, move || count_subject(&own.title, &text, &templates)).await?;

        let mut budget = Budget::PERSON.without(own.number);
        let mut readable = self.load_shelf(caller, team, &own.slug, &DesignFilter::default(), None, &mut budget).await?;
        readable.hide(own.number);
        let best = self.find_alike(&readable, &terms).await?;
        let lines = self.list_decided(&readable, &best).await?;
        let ids: Vec<_> = lines.iter().map(|line| line.design).collect();
        let mut standings = db::designs::load_standings(&self.db, &ids, Some(caller.account), self.clock.now()).await?;
        let describe = |(number, score): (i32, f64)| {
            let line = lines.iter().find(|line| line.number == number)?;
            let standing = standings.remove(&line.design)?;
            let (today, decision) = (words_of_today(&standing), decision_words(line).unwrap_or_else(|| line.opening.clone()));
            Some(EarlierDecision {
                at: decided_at(line)?,
                is_undated: line.is_undated,
                number,
                title: line.title.clone(),
                state: standing.state,
                closed_as: standing.closed_as,
                line: standing.line_with(today.as_ref().unwrap_or(&decision)),
                today,
                decision,
                standing,
                link: design_address(&readable.slug, number),
                score,
            })
        };
        let items = best.into_iter().filter_map(describe).take(MAX_SHOWN).collect();
        Ok(RelatedDesigns { items, incomplete: Incomplete::indexing(readable.behind.len()) })
    }
}

impl Service {
    /// Returns enough of the best designs that have a decision, however many undecided ones come before them.
    async fn list_decided(&self, readable: &Shelf, best: &[(i32, f64)]) -> Result<Vec<DecisionLine>> {
        let mut decided = Vec::new();
        for batch in best.chunks(BATCH_SIZE) {
            let numbers: Vec<i32> = batch.iter().map(|(number, _)| *number).collect();
            let lines = db::ranking::list_decision_lines(&self.db, readable.team, &numbers).await?;
            decided.extend(lines.into_iter().filter(|line| line.decided.is_some()));
            if decided.len() >= MAX_SHOWN {
                break;
            }
        }
        Ok(decided)
    }

    /// Returns the numbers and scores of the designs that are alike enough, archived ones too, best first.
    async fn find_alike(&self, readable: &Shelf, terms: &[Term]) -> Result<Vec<(i32, f64)>> {
        let range = |term: &Term, limit| StemRange::only(IndexPart::Design, &term.stem, limit);
        let ranges: Vec<StemRange> = terms.iter().map(|term| range(term, SAMPLE.into())).collect();
        let mut numbers: Vec<i32> = readable.designs.keys().copied().collect();
        numbers.sort_unstable();
        let weigh = |(term, sample): (&Term, Vec<Posting>)| {
            (vector_weight(term.count) * rarity(estimate_designs(&numbers, &sample), float(numbers.len())), sample)
        };
        let mut stems: Vec<_> = terms.iter().zip(self.read_postings(readable, &ranges).await?).map(weigh).zip(terms).collect();
        let norm = stems.iter().map(|((weight, _), _)| weight * weight).sum::<f64>().sqrt();
        stems.retain(|((_, sample), _)| !sample.is_empty());
        stems.sort_by(|((one, _), _), ((other, _), _)| other.total_cmp(one));
        stems.truncate(MAX_STEMS);

        let ranges: Vec<StemRange> = stems.iter().map(|(_, term)| range(term, MAX_POSTINGS)).collect();
        let mut products: HashMap<i32, f64> = HashMap::new();
        for (((weight, _), _), postings) in stems.iter().zip(self.read_postings(readable, &ranges).await?) {
            for posting in postings {
                *products.entry(posting.number).or_default() += weight * vector_weight(posting.count);
            }
        }
        let cosine = |(number, product): (i32, f64)| {
            let design = readable.designs.get(&number)?;
            Some((number, product / (norm * design.norm))).filter(|(_, score)| *score >= min_score(numbers.len()))
        };
        let mut best: Vec<(i32, f64)> = products.into_iter().filter_map(cosine).collect();
        best.sort_by(|one, other| other.1.total_cmp(&one.1).then(other.0.cmp(&one.0)));
        Ok(best)
    }
}

/// Below this, a design is more likely unrelated. The more designs there are, the more alike one is by chance: the figures are for teams
/// of up to 40 designs and of 640.
fn min_score(designs: usize) -> f64 {
    (0.09 + 0.0075 * (float(designs.max(1)) / 40.0).log2()).clamp(0.09, 0.12)
}

/// Returns how many of the designs with these sorted numbers have a stem, from its postings with the highest numbers.
fn estimate_designs(numbers: &[i32], sample: &[Posting]) -> f64 {
    match sample.iter().map(|posting| posting.number).min() {
        Some(oldest) if sample.len() == usize::from(SAMPLE) => {
            float(sample.len()) * float(numbers.len()) / float(numbers.len() - numbers.partition_point(|number| *number < oldest))
        }
        _ => float(sample.len()),
    }
}

/// Counts the stems that say what a draft is about. Headings and a template's own sentences are the same in unrelated designs.
fn count_subject(title: &str, text: &str, templates: &[String]) -> Vec<Term> {
    let given: HashSet<String> = templates.iter().flat_map(|template| plain_lines(template)).map(|line| line.text).collect();
    let lines = plain_lines(text);
    let prose = lines.iter().filter(|line| line.kind == LineKind::Prose && !given.contains(&line.text));
    let words = prose.flat_map(|line| tokens::split(&line.text).map(|token| &line.text[token])).take(WORDS);
    let all = tokens::split(title).map(|token| (&title[token], TITLE_WEIGHT)).chain(words.map(|word| (word, 1)));
    let mut counter = Counter::default();
    for (word, weight) in all.filter(|(word, _)| !is_number(word) && !english::is_question_word(&tokens::normalise(word))) {
        counter.add_token(word, weight);
    }
    counter.into_terms()
}
