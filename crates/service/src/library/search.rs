//! The search for every word, which `?search=` promises: finds designs, each with the places that have the words.
//!
//! All words must be in one place, so the indexer of ranked search also writes `search_sections`, from the newest open proposal or else the
//! accepted text. Triggers keep the words of titles, comments and decisions.

use db::search::{RankedDesign, SearchQuery, SearchTier};
use model::account::Caller;
use model::design::{DesignFilter, DesignSummary};
use model::ids::TeamId;
use model::page::Page;
use render::search::SearchTerms;
use uuid::Uuid;

use crate::input::keyset;
use crate::{Result, Service};

mod hit;

impl Service {
    /// Returns the designs that have every word in one place, best match first. If the query is a design's number or name, that design comes first.
    pub(crate) async fn search_page(
        &self,
        caller: &Caller,
        team: TeamId,
        slug: &str,
        filter: &DesignFilter,
        terms: &SearchTerms,
        limit: i64,
    ) -> Result<Page<DesignSummary>> {
        let after = filter.after.as_deref().map(keyset::parse_rank).transpose()?;
        self.index_queued_texts(team, caller.account).await?;
        let (titles, texts, pairs, at) = (terms.for_titles(), terms.for_texts(), terms.pairs(), self.clock.now());
        let number = match terms.number() {
            None => self.find_named(team, caller, &filter.search).await?,
            number => number,
        };
        let query = SearchQuery { team, viewer: caller.account, filter, titles: &titles, texts: &texts, pairs: &pairs, number, at };
        let found = self.rank_designs(&query, after, limit + 1).await?;
        let (found, next) = keyset::page(found, limit, |last| keyset::rank_cursor(last.rank, last.design));
        if found.is_empty() {
            return Ok(Page::default());
        }

        let designs: Vec<Uuid> = found.iter().map(|found| found.design).collect();
        let mut items = db::designs::load_summaries(&self.db, &designs, caller.account, at).await?;
        let places = db::search::list_places(&self.db, &query, &designs).await?;
        for item in &mut items {
            let own = places.iter().filter(|place| place.design == item.id);
            item.hits = own.map(|place| hit::build(slug, item.number, place, terms)).collect();
        }
        Ok(Page { items, next })
    }

    /// Returns the best designs after the cursor. It reads tiers until it has `wanted` of them.
    pub(super) async fn rank_designs(&self, query: &SearchQuery<'_>, after: Option<(f32, Uuid)>, wanted: i64) -> Result<Vec<RankedDesign>> {
        let (mut found, mut seen) = (Vec::new(), Vec::new());
        for tier in SearchTier::ALL {
            let missing = wanted - i64::try_from(found.len()).unwrap_or(wanted);
            if missing <= 0 {
                break;
            }
            // A later page reads whole tiers, because a design of an earlier page must not come again in a lower tier.
            let ranked = db::search::list_ranked(&self.db, query, tier, &seen, after.is_none().then_some(missing)).await?;
            seen.extend(ranked.iter().map(|ranked| ranked.design));
            found.extend(ranked.into_iter().filter(|ranked| after.is_none_or(|after| (ranked.rank, ranked.design) < after)));
        }
        Ok(found)
    }
}
