//! Ranked search, the search for every word (`every_word`), and the earlier decisions that resemble a proposal. All read one index.
//!
//! The table `search_postings` says how often each stem is in each design, comment and review summary. A design counts as its title (five
//! times), its accepted text, the other lines of its unmerged proposals, its decisions, and why it was ended. Triggers queue what changes.
//! A background task indexes the queue and every design without an entry, so an upgrade or a restore needs no extra step.
//!
//! 1. All frequencies, limits and corrections come only from the designs that the caller can read (`shelf`).
//! 2. A search first indexes a few of the designs that are still queued (`catch_up`).
//! 3. It drops question words, stems the rest with Snowball's English stemmer, and ranks by BM25 (`score`). Every word also matches as a
//!    prefix, at half its weight, which helps with unfinished words and other languages.
//! 4. A hash of each posting's neighbours rules out most designs that lack a phrase. The texts of the others are then read (`reading`).
//! 5. If a design still waits to be indexed, or the search stopped at a limit, its results say so (`incomplete`).
//!
//! `docs/performance.md` says how often the right design is found.

use std::collections::HashMap;

use api::search::SearchTeams;
use async_trait::async_trait;
use model::account::Caller;
use model::design::DesignFilter;
use model::error::AppError;
use model::ids::TeamId;
use model::role::Permission;
use model::search::SearchResults;

use self::catch_up::Budget;
use self::matches::Key;
use self::page::Ranking;
use self::query::Query;
use self::shelf::Shelf;
use crate::input::keyset;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

mod catch_up;
mod corrections;
mod english;
mod entry;
mod every_word;
pub(crate) mod filter;
mod incomplete;
mod indexer;
mod marks;
mod matches;
mod page;
mod query;
mod reading;
mod related;
mod row;
mod score;
mod shelf;
mod successors;
mod tokens;

/// Each row's whole text is read for its passage, so a page is shorter than a list's.
const PAGE_SIZE: usize = 20;

/// As many as the palette shows.
const PALETTE_SIZE: usize = 6;

/// Each team costs a few queries.
const MAX_TEAMS: usize = 50;

/// Nobody reads further, and a later page of a phrase reads all texts before it.
const MAX_RESULTS: usize = 1_000;

/// What to search, and how to present it.
struct Search<'a> {
    /// Each with its slug.
    teams: Vec<(TeamId, String)>,
    filter: &'a DesignFilter,
    is_exact: bool,
    is_by_design: bool,
    page_size: usize,
    selection: Option<Selection>,
}

/// The only designs of one team that a search may find.
pub(super) struct Selection {
    /// The place of each in the team's list, by its number.
    pub places: HashMap<i32, usize>,
    /// Whether the results come in that order instead of the best first.
    pub is_ordered: bool,
}

#[async_trait]
impl Handle<SearchTeams> for Service {
    async fn handle(&self, caller: &Caller, SearchTeams { teams: slugs, query, exact }: SearchTeams) -> Result<SearchResults> {
        let left_out = (slugs.len() > MAX_TEAMS).then(incomplete::too_many_teams);
        let mut teams: Vec<(TeamId, String)> = Vec::new();
        for slug in slugs.into_iter().take(MAX_TEAMS) {
            match self.authorize_team(caller, &slug, Permission::Read).await {
                Ok(grant) if teams.iter().all(|(team, _)| *team != grant.team) => teams.push((grant.team, slug)),
                Ok(_) | Err(Error(AppError::NotFound(_))) => {}
                Err(error) => return Err(error),
            }
        }
        let filter = &DesignFilter { search: query, ..DesignFilter::default() };
        let search = Search { teams, filter, is_exact: exact, is_by_design: false, page_size: PALETTE_SIZE, selection: None };
        let results = self.search(caller, search).await?;
        Ok(SearchResults { next: None, incomplete: results.incomplete.or(left_out), ..results })
    }
}

impl Service {
    /// A design and its comments share one row.
    pub(crate) async fn search_team(&self, caller: &Caller, slug: String, filter: &DesignFilter, is_exact: bool) -> Result<SearchResults> {
        let teams = vec![(self.authorize_team(caller, &slug, Permission::Read).await?.team, slug)];
        self.search(caller, Search { teams, filter, is_exact, is_by_design: true, page_size: PAGE_SIZE, selection: None }).await
    }

    /// Takes the team with its slug. The caller has checked access.
    pub(super) async fn search_selection(
        &self,
        caller: &Caller,
        team: (TeamId, String),
        filter: &DesignFilter,
        is_exact: bool,
        selection: Option<Selection>,
    ) -> Result<SearchResults> {
        self.search(caller, Search { teams: vec![team], filter, is_exact, is_by_design: false, page_size: PAGE_SIZE, selection }).await
    }

    async fn search(&self, caller: &Caller, search: Search<'_>) -> Result<SearchResults> {
        let Search { teams, filter, is_exact, is_by_design, page_size, selection } = search;
        let skipped = filter.after.as_deref().map(keyset::parse_number).transpose()?;
        let start = usize::try_from(skipped.unwrap_or_default()).unwrap_or_default().min(MAX_RESULTS);
        let end = (start + page_size).min(MAX_RESULTS);
        let (mut typed, mut query) = (filter.search.clone(), Query::parse(&filter.search));
        if query.words.is_empty() {
            return Ok(SearchResults::default());
        }
        self.charge(caller, Cost::Search)?;
        let (mut shelves, mut named, mut corrections) = (Vec::new(), Vec::new(), Vec::new());
        let mut budget = if is_by_design { Budget::PROGRAM } else { Budget::PERSON };
        for (place, (team, slug)) in teams.into_iter().enumerate() {
            let number = self.find_design_by_name(caller, team, &typed).await?;
            let mut readable = self.load_shelf(caller, team, &slug, filter, number, &mut budget).await?;
            if let Some(selection) = &selection {
                readable.designs.iter_mut().for_each(|(number, design)| design.is_wanted &= selection.places.contains_key(number));
            }
            named.extend(number.filter(|number| readable.is_wanted(*number)).map(|number| Key { shelf: place, number, remark: 0 }));
            shelves.push(readable);
        }
        let mut lookup = self.look_up(&shelves, &mut query).await?;
        // A word that the index lacks while it is being built may well be right.
        if !is_exact && shelves.iter().all(Shelf::has_every_design) {
            (typed, corrections) = self.correct(&shelves, &filter.search, &query, &lookup.matches).await?;
        }
        if !corrections.is_empty() {
            query = Query::parse(&typed);
            lookup = self.look_up(&shelves, &mut query).await?;
        }
        let (candidates, weights) = score::rank(&shelves, &query, &lookup.matches);
        let order = selection.filter(|selection| selection.is_ordered).map(|selection| selection.places);
        let mut ranking = Ranking { shelves, typed, query, weights, candidates, named, is_by_design, order, has_unread: false };
        let readings = self.confirm_phrases(&mut ranking, end).await?;
        let rows = ranking.rows();
        let items = self.load_rows(caller.account, &ranking, &rows[start.min(rows.len())..end.min(rows.len())], readings).await?;
        let (teams, next) = (ranking.totals(&rows), (end < rows.len().min(MAX_RESULTS)).then(|| end.to_string()));
        let incomplete = incomplete::of_ranking(&ranking, &lookup, next.is_none() && rows.len() > MAX_RESULTS);
        Ok(SearchResults { items, total: teams.iter().map(|team| team.total).sum(), teams, corrections, next, incomplete })
    }
}
