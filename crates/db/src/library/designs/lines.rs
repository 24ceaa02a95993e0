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
    /// Plain text.
    pub first_sentence: Option<String>,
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
        select designs.id as "design!", designs.restricted as "restricted!",
            (select first_sentence from search_texts where design = designs.id) as "first_sentence?",
            coalesce(open.proposals, '[]') as "proposals!: Json<Vec<LineProposal>>", open.due as "due?"
        from designs
        cross join lateral (
            select jsonb_agg(jsonb_build_object('id', id, 'number', number, 'state', state) order by number desc) as proposals,
                (array_agg(due order by number desc))[1] as due
            from proposals
            where design = designs.id and state in ('draft', 'in_review')
        ) as open
        where designs.id = any($1) and readable(designs, $2)
        "#,
        designs,
        viewer.0,
    )
    .fetch_all(db)
    .await
}
