//! The search for every word, which is `?search=` in REST. All words must be in one title, section, decision or comment.
//!
//! The postings know neither a word's spelling nor its section, so they only give the `candidates`. These are read in order until the page
//! is full, and those that have `hits` are its designs.

use std::collections::HashMap;

use api::designs::answers::DesignListing;
use model::account::Caller;
use model::design::DesignFilter;
use model::ids::TeamId;
use model::page::Page;
use model::search::{Incomplete, SearchHit};
use render::search::SearchTerms;
use uuid::Uuid;

use self::candidates::Candidate;
use super::catch_up::Budget;
use super::incomplete;
use super::row::design_address;
use super::shelf::Shelf;
use crate::blocking::run_cpu;
use crate::input::keyset;
use crate::{Result, Service};

mod candidates;
mod hits;

const PAGE_SIZE: usize = 50;

/// One design more than a page tells whether there is a next page.
const BATCH_SIZE: usize = PAGE_SIZE + 1;

/// One request reads about a thousand designs at most. The next page goes on from there.
const MAX_BATCHES: usize = 20;

/// A design that has the words.
struct Match {
    id: Uuid,
    /// See [`Candidate::position`].
    position: (i32, i32),
    hits: Vec<SearchHit>,
}

impl Service {
    /// If the words are a design's number or name, that design comes first. The caller has checked access.
    pub(crate) async fn find_every_word(&self, caller: &Caller, team: TeamId, slug: &str, filter: &DesignFilter) -> Result<DesignListing> {
        let after = filter.after.as_deref().map(keyset::parse_rank).transpose()?;
        let Some(terms) = SearchTerms::parse(&filter.search) else {
            // The search has only punctuation, which matches nothing.
            return Ok(DesignListing::Matched(Page::default(), None));
        };
        let named = match terms.number() {
            None => self.find_named(team, caller, &filter.search).await?,
            number => number,
        };
        let mut budget = Budget::PROGRAM;
        let readable = self.load_shelf(caller, team, slug, filter, named, &mut budget).await?;
        let mut candidates = self.look_up_every_word(&readable, &terms, named).await?;
        candidates.retain(|candidate| after.is_none_or(|after| candidate.position() < after));

        let mut matches = Vec::new();
        for batch in candidates.chunks(BATCH_SIZE).take(MAX_BATCHES) {
            matches.extend(self.read_candidates(&readable, batch, &terms).await?);
            if matches.len() > PAGE_SIZE {
                break;
            }
        }
        let mut incomplete = Incomplete::indexing(readable.behind.len());
        let last = if matches.len() > PAGE_SIZE {
            matches.truncate(PAGE_SIZE);
            matches.last().map(|last| last.position)
        } else if candidates.len() > BATCH_SIZE * MAX_BATCHES {
            incomplete = Some(incomplete::short_page());
            Some(candidates[BATCH_SIZE * MAX_BATCHES - 1].position())
        } else {
            None
        };

        let ids: Vec<Uuid> = matches.iter().map(|found| found.id).collect();
        let mut hits: HashMap<Uuid, Vec<SearchHit>> = matches.into_iter().map(|found| (found.id, found.hits)).collect();
        let mut items = db::designs::load_summaries(&self.db, &ids, caller.account, self.clock.now()).await?;
        for item in &mut items {
            item.hits = hits.remove(&item.id.0).unwrap_or_default();
        }
        Ok(DesignListing::Matched(Page { items, next: last.map(keyset::rank_cursor) }, incomplete))
    }

    /// Returns those that have the words, in the same order.
    async fn read_candidates(&self, readable: &Shelf, candidates: &[Candidate], terms: &SearchTerms) -> Result<Vec<Match>> {
        let numbers: Vec<i32> = candidates.iter().map(|candidate| candidate.number).collect();
        let designs = db::ranking::list_designs(&self.db, readable.team, &numbers).await?;
        let remarks: Vec<i32> = candidates.iter().flat_map(|candidate| &candidate.remarks).copied().collect();
        let remarks = db::ranking::list_remarks(&self.db, &remarks).await?;
        let text_bytes: usize = designs.iter().flat_map(|design| design.texts.iter()).map(|text| text.lines.len()).sum();
        let remark_bytes: usize = remarks.iter().map(|remark| remark.body.len()).sum();
        let (candidates, terms, slug) = (candidates.to_vec(), terms.clone(), readable.slug.clone());
        // Finding words takes about a fortieth of the time of rendering.
        run_cpu((text_bytes + remark_bytes) / 40, move || {
            let remarks: HashMap<i32, _> = remarks.iter().map(|remark| (remark.id, remark)).collect();
            let read = |candidate: &Candidate| {
                let design = designs.iter().find(|design| design.number == candidate.number)?;
                let own = candidate.remarks.iter().filter_map(|id| remarks.get(id).copied());
                let hits = hits::find(&design_address(&slug, design.number), design, candidate.is_named(), own, &terms);
                (!hits.is_empty()).then(|| Match { id: design.id, position: candidate.position(), hits })
            };
            candidates.iter().filter_map(read).collect()
        })
        .await
    }
}
