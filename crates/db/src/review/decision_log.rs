//! The decisions across an account's teams: the newest, and their numbers by week.

use model::decision_log::{LogEntry, Week};
use model::ids::{AccountId, ProposalId, TeamId};
use model::origin::ImportFacts;
use model::sentence::say_date;
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::decode::{StandingColumn, parse_enum, person};

mod rows;

pub use rows::{DecisionKey, KeyRange, ListedDecision, list_keys, load_rows};

/// Lists the teams of which an account is a member, or only `team` among them.
pub async fn list_teams(db: impl PgExecutor<'_>, account: AccountId, team: Option<TeamId>) -> sqlx::Result<Vec<Uuid>> {
    let teams = sqlx::query_scalar!(
        "
        select teams.id
        from members
        join teams on teams.id = members.team and teams.deleted_at is null
        where members.account = $1 and ($2::uuid is null or teams.id = $2)
        ",
        account.0,
        team.map(|team| team.0),
    );
    teams.fetch_all(db).await
}

/// Lists the decisions that an account can read in its teams (or in `team` only), newest first, after `after`.
pub async fn list(
    db: impl PgExecutor<'_>,
    account: AccountId,
    team: Option<TeamId>,
    after: Option<(OffsetDateTime, Uuid)>,
    limit: i64,
    now: OffsetDateTime,
) -> sqlx::Result<Vec<LogEntry>> {
    let (after_at, after_id) = after.unzip();
    let rows = sqlx::query!(
        r#"
        select log.proposal as "id!", log.version as "version?", log.outcome as "outcome!", log.at as "at!",
            left(coalesce(log.summary, log.why), 4000) as "summary!", proposals.number as "proposal!", proposals.title as "change!",
            designs.number as "design!", designs.title as "title!", teams.slug as "slug!", teams.name as "team!",
            accounts.id as "by?", accounts.name as "by_name?", standing_facts(designs, $1, $6) as "standing!: StandingColumn",
            case when log.is_imported then import_facts(designs) end as "imported: Json<ImportFacts>"
        from decision_log as log
        join designs on designs.id = log.design and readable(designs, $1)
        join members on members.team = designs.team and members.account = $1
        join teams on teams.id = designs.team and teams.deleted_at is null
        join proposals on proposals.id = log.proposal
        left join accounts on accounts.id = log.account
        where ($2::uuid is null or designs.team = $2) and ($3::timestamptz is null or (log.at, log.proposal) < ($3, $4::uuid))
        order by log.at desc, log.proposal desc
        limit $5
        "#,
        account.0,
        team.map(|team| team.0),
        after_at,
        after_id,
        limit,
        now,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter()
        .map(|row| {
            Ok(LogEntry {
                id: ProposalId(row.id),
                slug: row.slug,
                team: row.team,
                design: row.design,
                title: row.title,
                proposal: row.proposal,
                change: (row.version > Some(1)).then_some(row.change),
                version: row.version,
                outcome: parse_enum(&row.outcome)?,
                summary: row.summary,
                by: person(row.by, row.by_name),
                at: row.at,
                standing: row.standing.into(),
                imported: row.imported.map(|Json(facts)| facts),
            })
        })
        .collect()
}

/// Counts the decisions that were made in these teams in each of the last `weeks` weeks, oldest first, and gives the median minutes of
/// all. A week starts on Monday in the time zone of the decision's team.
pub async fn count_by_week(
    db: impl PgExecutor<'_>,
    account: AccountId,
    teams: &[Uuid],
    now: OffsetDateTime,
    weeks: i32,
) -> sqlx::Result<(Vec<Week>, Option<u32>)> {
    let rows = sqlx::query!(
        r#"
        with own as (
            select id, usable_zone(time_zone) as time_zone from teams where id = any($2)
        ), weeks as (
            select (select date_trunc('week', max($3::timestamptz at time zone time_zone))::date from own) - 7 * ago as monday
            from generate_series(0, $4::integer - 1) as ago
        ), decided as (
            select date_trunc('week', log.at at time zone own.time_zone)::date as monday, log.outcome,
                extract(epoch from log.at - revisions.created_at)::float8 as seconds
            from decision_log as log
            join designs on designs.id = log.design and readable(designs, $1)
            join own on own.id = designs.team
            left join revisions on revisions.proposal = log.proposal
                and revisions.number = (select min(number) from revisions as sent where sent.proposal = log.proposal)
            -- one week more, so that the first is whole in every zone
            where log.at > $3 - make_interval(weeks => $4 + 1) and not log.is_imported
        )
        select weeks.monday as "monday?",
            count(*) filter (where outcome = 'accepted')::integer as "accepted!",
            count(*) filter (where outcome = 'rejected')::integer as "rejected!",
            count(*) filter (where outcome = 'deferred')::integer as "deferred!",
            (percentile_cont(0.5) within group (order by seconds) / 60)::integer as "median_minutes?"
        from weeks
        left join decided on decided.monday = weeks.monday
        where weeks.monday is not null
        -- the last row is for all weeks
        group by rollup (weeks.monday)
        order by weeks.monday nulls last
        "#,
        account.0,
        teams,
        now,
        weeks,
    )
    .fetch_all(db)
    .await?;
    let count = |number: i32| u32::try_from(number).unwrap_or_default();
    let median_minutes = rows.last().and_then(|all| all.median_minutes).map(count);
    let weeks = rows.into_iter().filter_map(|row| {
        Some(Week {
            monday: say_date(row.monday?),
            accepted: count(row.accepted),
            rejected: count(row.rejected),
            deferred: count(row.deferred),
            median_minutes: row.median_minutes.map(count),
        })
    });
    Ok((weeks.collect(), median_minutes))
}
