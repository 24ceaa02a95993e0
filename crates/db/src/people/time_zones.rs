//! Teams' time zones. PostgreSQL's copy of the IANA database says which exist.

use model::ids::{AccountId, TeamId};
use sqlx::PgExecutor;
use time::{OffsetDateTime, UtcOffset};

use crate::Writer;
use crate::batch::column;

/// Lists the zones that a team can have, by name.
pub async fn list(db: impl PgExecutor<'_>) -> sqlx::Result<Vec<String>> {
    sqlx::query_scalar!(
        r#"
        select name as "name!" from pg_timezone_names
        -- "at time zone" reads a name such as CET as a fixed offset, without summer time
        where name = 'UTC' or name ~ '^[A-Z][A-Za-z]+/'
        order by name collate "C"
        "#,
    )
    .fetch_all(db)
    .await
}

pub async fn find(db: impl PgExecutor<'_>, team: TeamId) -> sqlx::Result<String> {
    sqlx::query_scalar!("select time_zone from teams where id = $1", team.0).fetch_one(db).await
}

/// Returns the zone of the team that an account joined first.
pub async fn find_by_member(db: impl PgExecutor<'_>, account: AccountId) -> sqlx::Result<Option<String>> {
    sqlx::query_scalar!(
        "select teams.time_zone from members join teams on teams.id = members.team where members.account = $1 order by members.joined_at limit 1",
        account.0,
    )
    .fetch_optional(db)
    .await
}

/// Returns each team's zone and its offset at that time, in the order given.
pub async fn list_offsets(db: impl PgExecutor<'_>, wanted: &[(TeamId, OffsetDateTime)]) -> sqlx::Result<Vec<(String, UtcOffset)>> {
    let rows = sqlx::query!(
        r#"
        select time_zone as "time_zone!",
            extract(epoch from (wanted.at at time zone time_zone) - (wanted.at at time zone 'UTC'))::integer as "seconds!"
        from unnest($1::uuid[], $2::timestamptz[]) with ordinality as wanted (team, at, place),
            coalesce((select time_zone from teams where id = wanted.team), 'UTC') as time_zone
        order by wanted.place
        "#,
        &column(wanted, |(team, _)| team.0),
        &column(wanted, |(_, at)| *at),
    )
    .fetch_all(db)
    .await?;
    Ok(rows.into_iter().map(|row| (row.time_zone, UtcOffset::from_whole_seconds(row.seconds).unwrap_or(UtcOffset::UTC))).collect())
}

/// Sets a team's zone, and moves the reminders that are still to come to the same hour there. The team must be locked.
pub async fn update(db: &mut Writer, team: TeamId, zone: &str) -> sqlx::Result<()> {
    sqlx::query!(
        "
        update jobs set run_at = (jobs.run_at at time zone teams.time_zone) at time zone $2
        from proposals
        join designs on designs.id = proposals.design
        join teams on teams.id = designs.team
        where jobs.kind = 'remind' and jobs.done_at is null and jobs.attempts = 0
            and jobs.payload ->> 'proposal' = proposals.id::text and teams.id = $1
        ",
        team.0,
        zone,
    )
    .execute(&mut **db)
    .await?;
    sqlx::query!("update teams set time_zone = $2 where id = $1", team.0, zone).execute(&mut **db).await?;
    Ok(())
}
