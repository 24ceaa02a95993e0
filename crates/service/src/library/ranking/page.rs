//! Chooses one page of the ranked candidates, and loads what its rows show.

use std::collections::{HashMap, HashSet};

use model::ids::AccountId;
use model::search::{SearchResult, TeamTotal};
use uuid::Uuid;

use super::matches::Key;
use super::query::Query;
use super::reading::{Reading, Subject};
use super::row::RowWriter;
use super::score::{Candidate, Weights, has_required};
use super::shelf::Shelf;
use super::successors::lead_with_successors;
use crate::{Result, Service};

/// The most texts that one search reads for a phrase in quotation marks that they turn out to lack. Each takes about a millisecond.
const MAX_MISSES: usize = 1_000;

/// The same for a phrase that only changes the order of the results.
const MAX_OPTIONAL_MISSES: usize = 200;

/// After those misses, so many of the worst candidates are still read. They have the words seldom, so their neighbours seldom mislead.
const MAX_LAST: usize = 100;

/// Up to so many candidates are all read, so that the number of results of a phrase is exact.
const MAX_COUNTED: usize = 40;

/// A search whose candidates are ranked.
pub(super) struct Ranking {
    pub shelves: Vec<Shelf>,
    /// The query, after its corrections.
    pub typed: String,
    pub query: Query,
    pub weights: Weights,
    pub candidates: Vec<Candidate>,
    /// The designs that the query names. They come first, whatever their words.
    pub named: Vec<Key>,
    /// Whether a design and its remarks share one row.
    pub is_by_design: bool,
    /// The place of each design by its number, if the best are not to come first.
    pub order: Option<HashMap<i32, usize>>,
    /// Whether candidates were dropped unread, although they may have a required phrase.
    pub has_unread: bool,
}

impl Ranking {
    /// Returns the rows of all pages, each as its best candidate.
    pub fn rows(&self) -> Vec<Candidate> {
        let best = self.candidates.first().map_or(0.0, |best| self.weights.score(best));
        let named = self.named.iter().map(|&key| Candidate { key, words: best + 1.0, phrases: 0 });
        let all = named.chain(self.candidates.iter().copied().filter(|candidate| !self.named.contains(&candidate.key)));
        let mut seen = HashSet::new();
        let mut rows: Vec<Candidate> =
            all.filter(|candidate| !self.is_by_design || seen.insert((candidate.key.shelf, candidate.key.number))).collect();
        if let Some(order) = &self.order {
            rows.sort_by_cached_key(|row| (order.get(&row.key.number).copied(), !row.key.is_design()));
            return rows;
        }
        let is_named = |shelf, number| self.named.contains(&Key { shelf, number, remark: 0 });
        lead_with_successors(
            rows,
            |key| (self.is_by_design || key.is_design()) && !is_named(key.shelf, key.number),
            |(shelf, number)| self.shelves[shelf].successor(number).filter(|new| !is_named(shelf, *new)).map(|new| (shelf, new)),
        )
    }

    pub fn totals(&self, rows: &[Candidate]) -> Vec<TeamTotal> {
        let mut totals: Vec<(usize, u32)> = Vec::new();
        for row in rows {
            match totals.iter_mut().find(|(shelf, _)| *shelf == row.key.shelf) {
                Some((_, total)) => *total += 1,
                None => totals.push((row.key.shelf, 1)),
            }
        }
        totals.into_iter().map(|(shelf, total)| TeamTotal { team: self.shelves[shelf].slug.clone(), total }).collect()
    }

    /// Returns a row's own candidate or, where it stands for a whole design, the design's and its best remark's, the better first.
    fn parts_of(&self, row: Key) -> Vec<Key> {
        let is_other = |key: &Key| (key.shelf, key.number) == (row.shelf, row.number) && key.is_design() != row.is_design();
        let other = self.is_by_design.then(|| self.candidates.iter().map(|candidate| candidate.key).find(is_other));
        std::iter::once(row).chain(other.flatten()).collect()
    }
}

impl Service {
    /// Reads the candidates that may have a phrase, until those in the first `wanted` rows are certain.
    pub(super) async fn confirm_phrases(&self, ranking: &mut Ranking, wanted: usize) -> Result<HashMap<Key, Reading>> {
        let (mut readings, mut misses) = (HashMap::<Key, Reading>::new(), 0);
        let is_required = ranking.query.phrases.iter().any(|phrase| phrase.is_required);
        while !ranking.query.phrases.is_empty() {
            let rows = ranking.rows();
            // Where many have missed, many more will, so reading ahead saves rounds.
            let rows = if rows.len() <= MAX_COUNTED { &rows[..] } else { &rows[..(wanted + misses).min(rows.len())] };
            let is_open = |row: &&Candidate| row.phrases != 0 && !readings.contains_key(&row.key);
            let mut keys: Vec<Key> = rows.iter().filter(is_open).map(|row| row.key).take(MAX_COUNTED).collect();
            if keys.is_empty() {
                break;
            }
            let is_given_up = misses >= if is_required { MAX_MISSES } else { MAX_OPTIONAL_MISSES };
            if is_given_up {
                let mut open = ranking.candidates.iter().rev().filter(is_open);
                keys = open.by_ref().map(|row| row.key).take(MAX_LAST).collect();
                ranking.has_unread |= is_required && open.next().is_some();
            }
            readings.extend(self.read_matches(&ranking.shelves, &keys, &ranking.query, &ranking.weights.words).await?);
            for candidate in ranking.candidates.iter_mut().filter(|candidate| is_given_up || keys.contains(&candidate.key)) {
                let certain = readings.get(&candidate.key).map_or(0, |reading| reading.found.phrases & candidate.phrases);
                misses += usize::from(certain != candidate.phrases);
                candidate.phrases = certain;
            }
            ranking.candidates.retain(|candidate| has_required(&ranking.query, candidate.phrases));
            ranking.weights.sort(&mut ranking.candidates);
        }
        Ok(readings)
    }

    pub(super) async fn load_rows(
        &self,
        viewer: AccountId,
        ranking: &Ranking,
        rows: &[Candidate],
        mut readings: HashMap<Key, Reading>,
    ) -> Result<Vec<SearchResult>> {
        let Ranking { shelves, typed, query, weights, .. } = ranking;
        let parts: Vec<Vec<Key>> = rows.iter().map(|row| ranking.parts_of(row.key)).collect();
        let unread: Vec<Key> = parts.iter().flatten().copied().filter(|key| !readings.contains_key(key)).collect();
        readings.extend(self.read_matches(shelves, &unread, query, &weights.words).await?);
        // A design that was asked for by name lacks no word, and opens at its top.
        for (_, reading) in readings.iter_mut().filter(|(key, _)| ranking.named.contains(key)) {
            reading.found.words = u32::MAX;
            if let Subject::Design { passage, accepted, .. } = &mut reading.subject {
                (*passage, *accepted) = (None, None);
            }
        }
        let mut lines = HashMap::new();
        for (place, shelf) in shelves.iter().enumerate() {
            let numbers: Vec<i32> = rows.iter().filter(|row| row.key.shelf == place).map(|row| row.key.number).collect();
            if !numbers.is_empty() {
                let found = db::ranking::list_decision_lines(&self.db, shelf.team, &numbers).await?;
                lines.extend(found.into_iter().map(|line| ((place, line.number), line)));
            }
        }
        let ids: Vec<Uuid> = lines.values().map(|line| line.design).collect();
        let mut designs = db::designs::load_summaries(&self.db, &ids, viewer, self.clock.now()).await?;
        self.add_statuses(&mut designs).await?;

        let writer = RowWriter { typed, query, weights: &weights.words };
        let write = |(row, parts): (&Candidate, &Vec<Key>)| {
            let (team, line) = (&shelves[row.key.shelf].slug, lines.get(&(row.key.shelf, row.key.number))?);
            let design = designs.iter().find(|design| design.id.0 == line.design)?;
            let write = |reading: &Reading| writer.write(team, design.clone(), line, reading, weights.score(row));
            let mut result = write(readings.get(&row.key)?);
            for other in parts[1..].iter().filter_map(|key| readings.get(key)).filter(|other| has_required(query, other.found.phrases)) {
                let other = write(other);
                result.missing.retain(|word| other.missing.contains(word));
                result.design.hits.extend(other.design.hits);
            }
            Some(result)
        };
        Ok(rows.iter().zip(&parts).filter_map(write).collect())
    }
}
