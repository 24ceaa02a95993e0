//! A team's designs as one person may read them. Every figure of a ranking comes from here, so none can give a restricted design away.

use std::collections::HashMap;

use db::ranking::{Posting, StemRange, TeamIndex};
use db::search::SearchQuery;
use model::account::Caller;
use model::design::DesignFilter;
use model::ids::TeamId;
use render::search::fold::fold;
use render::search::{SearchTerms, words};
use uuid::Uuid;

use super::catch_up::Budget;
use super::english;
use crate::{Result, Service};

/// Of so many changed designs, and as many that it needs, a search indexes what its budget allows.
const MAX_CAUGHT_UP: i64 = 20;

pub(super) struct Shelf {
    pub team: TeamId,
    pub slug: String,
    /// The readable designs in the index, by number.
    pub designs: HashMap<i32, Shelved>,
    hidden: Vec<i32>,
    /// The number of each superseded design's successor.
    successors: HashMap<i32, i32>,
    /// False while some readable design has never been indexed.
    pub is_complete: bool,
}

#[derive(Clone, Copy)]
pub(super) struct Shelved {
    pub length: i32,
    pub norm: f64,
    /// Whether it passes the filter.
    pub is_wanted: bool,
}

impl Shelf {
    fn new(team: TeamId, slug: &str, index: TeamIndex) -> Self {
        let facts = index.lengths.into_iter().zip(index.norms).map(|(length, norm)| Shelved { length, norm, is_wanted: true });
        let mut designs: HashMap<i32, Shelved> = index.indexed.into_iter().zip(facts).collect();
        for number in &index.hidden {
            designs.remove(number);
        }
        for number in index.unwanted {
            designs.entry(number).and_modify(|design| design.is_wanted = false);
        }
        let is_complete = i64::try_from(designs.len() + index.hidden.len()) == Ok(index.count);
        let successors = index.superseded.into_iter().zip(index.successors).collect();
        Self { team, slug: slug.to_owned(), designs, hidden: index.hidden, successors, is_complete }
    }

    /// Returns the design that replaced this one, if it is readable and passes the filter.
    pub fn successor(&self, number: i32) -> Option<i32> {
        self.successors.get(&number).copied().filter(|successor| self.designs.get(successor).is_some_and(|design| design.is_wanted))
    }

    /// Leaves a design out of all results and figures.
    pub fn hide(&mut self, number: i32) {
        self.designs.remove(&number);
        self.hidden.push(number);
    }
}

impl Service {
    /// Takes the words of the search from `filter.search`.
    pub(super) async fn load_shelf(
        &self,
        caller: &Caller,
        team: TeamId,
        slug: &str,
        filter: &DesignFilter,
        budget: &mut Budget,
    ) -> Result<Shelf> {
        let load = || db::ranking::find_team_index(&self.db, team, caller.account, filter, MAX_CAUGHT_UP, self.clock.now());
        let mut index = load().await?;
        let mut queued = std::mem::take(&mut index.queued);
        let readable = Shelf::new(team, slug, index);
        let mut due = if readable.is_complete { Vec::new() } else { self.find_needed(caller, team, filter).await? };
        queued.retain(|design| !due.contains(design));
        due.extend(queued);
        Ok(if self.rank_within(&due, budget).await? { Shelf::new(team, slug, load().await?) } else { readable })
    }

    /// While the index is being built, the search for every word tells which designs are needed now.
    async fn find_needed(&self, caller: &Caller, team: TeamId, filter: &DesignFilter) -> Result<Vec<Uuid>> {
        let typed = fold(&filter.search);
        let subject: Vec<&str> = words::split(&typed).map(|word| &typed[word]).filter(|word| !english::is_question_word(word)).collect();
        let Some(terms) = SearchTerms::parse(&subject.join(" ")).or_else(|| SearchTerms::parse(&typed)) else { return Ok(Vec::new()) };
        let (titles, texts, pairs, at) = (terms.for_titles(), terms.for_texts(), terms.pairs(), self.clock.now());
        let number = self.find_design_by_name(caller, team, &filter.search).await?;
        let query = SearchQuery { team, viewer: caller.account, filter, titles: &titles, texts: &texts, pairs: &pairs, number, at };
        Ok(self.rank_designs(&query, None, MAX_CAUGHT_UP).await?.iter().map(|found| found.design).collect())
    }

    /// Returns the number of the design that a query names, as `D-12` anywhere in it, or as `12` or `RFC 2394` alone.
    pub(super) async fn find_design_by_name(&self, caller: &Caller, team: TeamId, typed: &str) -> Result<Option<i32>> {
        let referenced = model::references::design_references(&typed.to_uppercase()).next().map(|(_, number)| number);
        match referenced.or_else(|| SearchTerms::parse(typed)?.number()) {
            None => self.find_named(team, caller, typed.trim()).await,
            number => Ok(number),
        }
    }

    pub(super) async fn read_postings(&self, readable: &Shelf, ranges: &[StemRange]) -> Result<Vec<Vec<Posting>>> {
        let mut lists = db::ranking::list_postings(&self.db, readable.team, &readable.hidden, ranges).await?;
        for postings in &mut lists {
            // A design that was created since the shelf was loaded may be restricted.
            postings.retain(|posting| readable.designs.contains_key(&posting.number));
        }
        Ok(lists)
    }
}
