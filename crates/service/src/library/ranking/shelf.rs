//! A team's designs as one person may read them. Every figure of a ranking comes from here, so none can give a restricted design away.

use std::collections::{HashMap, HashSet};

use db::ranking::{Posting, StemRange, TeamIndex};
use model::account::Caller;
use model::design::DesignFilter;
use model::ids::TeamId;
use render::search::SearchTerms;

use super::catch_up::Budget;
use crate::{Result, Service};

pub(super) struct Shelf {
    pub team: TeamId,
    pub slug: String,
    /// The readable designs in the index, by number.
    pub designs: HashMap<i32, Shelved>,
    hidden: Vec<i32>,
    /// The number of each superseded design's successor.
    successors: HashMap<i32, i32>,
    /// The readable designs that have changed since they were indexed, or never were.
    pub behind: Vec<i32>,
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
        let queued: HashSet<i32> = index.queued.into_iter().collect();
        let behind = index.readable.into_iter().filter(|number| queued.contains(number) || !designs.contains_key(number)).collect();
        let successors = index.superseded.into_iter().zip(index.successors).collect();
        Self { team, slug: slug.to_owned(), designs, hidden: index.hidden, successors, behind }
    }

    /// Returns whether every readable design has been indexed at least once.
    pub fn has_every_design(&self) -> bool {
        self.behind.iter().all(|number| self.designs.contains_key(number))
    }

    /// Returns whether a design is readable, is in the index and passes the filter.
    pub fn is_wanted(&self, number: i32) -> bool {
        self.designs.get(&number).is_some_and(|design| design.is_wanted)
    }

    /// Returns the design that replaced this one, if it is readable and passes the filter.
    pub fn successor(&self, number: i32) -> Option<i32> {
        self.successors.get(&number).copied().filter(|successor| self.is_wanted(*successor))
    }

    /// Leaves a design out of all results and figures.
    pub fn hide(&mut self, number: i32) {
        self.designs.remove(&number);
        self.behind.retain(|other| *other != number);
        self.hidden.push(number);
    }
}

impl Service {
    /// Takes the words of the search from `filter.search`, and the number of the design that they name.
    pub(super) async fn load_shelf(
        &self,
        caller: &Caller,
        team: TeamId,
        slug: &str,
        filter: &DesignFilter,
        named: Option<i32>,
        budget: &mut Budget,
    ) -> Result<Shelf> {
        let load = || db::ranking::find_team_index(&self.db, team, caller.account, filter, self.clock.now());
        let readable = Shelf::new(team, slug, load().await?);
        let has_changed = Box::pin(self.index_within(&readable, &filter.search, named, budget)).await?;
        Ok(if has_changed { Shelf::new(team, slug, load().await?) } else { readable })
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
