//! What the rows of a team's page say beyond a design's summary.

use model::ids::{AccountId, ProposalId, TeamId};
use model::proposal::ProposalState;
use serde::Deserialize;
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::{Date, OffsetDateTime};
use uuid::Uuid;

pub struct TeamFacts {
    /// The letters before the numbers of its designs.
    pub prefix: String,
    /// In the team's time zone.
    pub today: Date,
    pub labels: Vec<String>,
    pub has_designs: bool,
}

/// Counts only the designs that `viewer` can read.
pub async fn find_team_facts(db: impl PgExecutor<'_>, team: TeamId, viewer: AccountId, at: OffsetDateTime) -> sqlx::Result<TeamFacts> {
    sqlx::query_as!(
        TeamFacts,
        r#"
        select coalesce(prefix, 'D') as "prefix!", ($3::timestamptz at time zone usable_zone(time_zone))::date as "today!",
            array(
                select distinct unnest(labels) from designs where team = $1 and labels <> '{}' and readable(designs, $2) order by 1
            ) as "labels!",
            exists (select from designs where team = $1 and readable(designs, $2)) as "has_designs!"
        from teams
        where id = $1
        "#,
        team.0,
        viewer.0,
        at,
    )
    .fetch_one(db)
    .await
}

#[derive(Debug, Deserialize)]
pub struct LineProposal {
    pub id: ProposalId,
    pub number: i32,
    pub state: ProposalState,
}

pub struct DesignLine {
    pub design: Uuid,
    pub restricted: bool,
    /// The start of its leading words or, while nothing is accepted or open, of why it was closed. Markdown.
    pub decision: Option<String>,
    /// Set if those words are an amendment's own.
    pub amended_on: Option<Date>,
    /// Plain text.
    pub first_sentence: Option<String>,
    /// Both are set if the viewer can read the design that supersedes it.
    pub successor: Option<i32>,
    pub successor_title: Option<String>,
    /// The open ones, newest first.
    pub proposals: Json<Vec<LineProposal>>,
    /// When the review of the newest of them is due.
    pub due: Option<Date>,
}

/// Loads those of the designs that `viewer` can read, in no order.
pub async fn load_lines(db: impl PgExecutor<'_>, designs: &[Uuid], viewer: AccountId) -> sqlx::Result<Vec<DesignLine>> {
    sqlx::query_as!(
        DesignLine,
        r#"
        select designs.id as "design!", designs.restricted as "restricted!", left(coalesce(today.words, decided.words, closed.reason), 1000) as "decision?", today.amended_on as "amended_on?",
            (select first_sentence from search_texts where design = designs.id) as "first_sentence?",
            successors.number as "successor?", successors.title as "successor_title?",
            coalesce(open.proposals, '[]') as "proposals!: Json<Vec<LineProposal>>", open.due as "due?"
        from designs
        left join designs as successors on successors.id = designs.successor and readable(successors, $2)
        left join lateral leading_words(designs) as today on true
        cross join lateral (
            select jsonb_agg(jsonb_build_object('id', id, 'number', number, 'state', state) order by number desc) as proposals,
                (array_agg(due order by number desc))[1] as due
            from proposals
            where design = designs.id and state in ('draft', 'in_review')
        ) as open
        left join lateral (
            select nullif(coalesce(summary, why), '') as words
            from written_decisions
            where design = designs.id and (version = 1 or version is null and open.proposals is null)
            order by version nulls last, at desc
            limit 1
        ) as decided on true
        left join lateral (
            select nullif(close_reason, '') as reason
            from proposals
            where design = designs.id and designs.version = 0 and designs.imported_at is null and open.proposals is null and closed_as is null
            order by number desc
            limit 1
        ) as closed on true
        where designs.id = any($1) and readable(designs, $2)
        "#,
        designs,
        viewer.0,
    )
    .fetch_all(db)
    .await
}
