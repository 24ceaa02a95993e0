//! Full-text search. Designs are ranked in tiers, so a page that titles fill reads no text, and one that texts fill ranks no comment.
//!
//! Very common words (`the`, or a two-letter prefix) would make the database rank everything. If more than [`MAX_RANKED_ROWS`] sections or
//! passages match, that tier lists those of the [`RECENT_DESIGNS`] most recently changed designs that match, newest first.

use model::design::{DesignFilter, DesignState};
use model::ids::{AccountId, DesignId, TeamId, ThreadId};
use model::proposal::ProposalState;
use model::search::HitKind;
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::decode::parse_enum;

/// The most rows to rank in a tier, which takes 20 ms on the reference machine.
const MAX_RANKED_ROWS: i64 = 4_000;

/// How many designs are searched instead.
const RECENT_DESIGNS: i64 = 300;

pub struct SearchQuery<'a> {
    pub team: TeamId,
    pub viewer: AccountId,
    pub filter: &'a DesignFilter,
    /// The `to_tsquery` input for titles. Every word matches as a prefix.
    pub titles: &'a str,
    /// The `to_tsquery` input for everything else. One-letter words must match exactly.
    pub texts: &'a str,
    /// A `tsquery` of the letter pairs of words in scripts without spaces. Either this or the two above may be empty.
    pub pairs: &'a str,
    /// The design number, if the input looks like one.
    pub number: Option<i32>,
    pub at: OffsetDateTime,
}

/// A part of the index. Every match in a tier ranks above all those in later tiers.
#[derive(Clone, Copy)]
pub enum SearchTier {
    /// Titles, after the design that has the number.
    Titles,
    Texts,
    /// Texts in scripts without spaces, decisions and comments.
    Passages,
}

impl SearchTier {
    /// Every tier, best first.
    pub const ALL: [Self; 3] = [Self::Titles, Self::Texts, Self::Passages];
}

pub struct RankedDesign {
    pub design: Uuid,
    pub rank: f32,
}

/// Lists the designs that match the query and its filter in a tier, best first, except those in `skipped`.
pub async fn list_ranked(
    db: impl PgExecutor<'_>,
    query: &SearchQuery<'_>,
    tier: SearchTier,
    skipped: &[Uuid],
    limit: Option<i64>,
) -> sqlx::Result<Vec<RankedDesign>> {
    // A match adds less than 1 to its tier's lowest rank.
    let (name, words, lowest_rank) = match tier {
        SearchTier::Titles => ("titles", query.titles, 2.0_f32),
        SearchTier::Texts => ("texts", query.texts, 1.0),
        SearchTier::Passages => ("passages", query.texts, 0.0),
    };
    sqlx::query_file_as!(
        RankedDesign,
        "src/library/search/ranked.sql",
        query.team.0,
        name,
        words,
        query.pairs,
        query.viewer.0,
        skipped,
        query.filter.archived,
        query.filter.state.map(DesignState::as_str),
        query.filter.mine.then_some(query.viewer.0),
        query.filter.overdue,
        query.at,
        query.filter.label.as_deref(),
        query.filter.proposal.map(ProposalState::as_str),
        MAX_RANKED_ROWS,
        RECENT_DESIGNS,
        lowest_rank,
        query.number,
        limit,
    )
    .fetch_all(db)
    .await
}

/// A place in a design that has the words.
pub struct SearchPlace {
    pub design: DesignId,
    pub kind: HitKind,
    /// The whole title, section, decision or comment.
    pub body: String,
    /// The number of the proposal that has it, unless it is on the design's own page.
    pub proposal: Option<i32>,
    /// The version that a decision created.
    pub version: Option<i32>,
    pub thread: Option<ThreadId>,
}

/// Lists the best place of each kind in designs that [`list_ranked`] returned. Only these places are read in full.
pub async fn list_places(db: impl PgExecutor<'_>, query: &SearchQuery<'_>, designs: &[Uuid]) -> sqlx::Result<Vec<SearchPlace>> {
    let rows = sqlx::query_file!("src/library/search/places.sql", designs, query.titles, query.texts, query.pairs, query.number)
        .fetch_all(db)
        .await?;
    rows.into_iter()
        .map(|row| {
            Ok(SearchPlace {
                design: DesignId(row.design),
                kind: parse_enum(&row.kind)?,
                body: row.body,
                proposal: row.proposal,
                version: row.version,
                thread: row.thread.map(ThreadId),
            })
        })
        .collect()
}
