//! References between designs, written when a text is indexed and shown on the referenced design.

use model::design::Backlink;
use model::ids::{AccountId, DesignId, TeamId};
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::Writer;
use crate::decode::StandingColumn;

/// Replaces the references from a design's accepted text and latest open proposal. Unchanged rows are not rewritten.
pub async fn replace(db: &mut Writer, team: TeamId, design: DesignId, accepted: &[i32], proposed: &[i32]) -> sqlx::Result<()> {
    sqlx::query!(
        "
        with named as (
            select number, bool_or(accepted) as accepted
            from (
                select unnest($3::integer[]) as number, true as accepted
                union all
                select unnest($4::integer[]), false
            ) as both_texts
            group by number
        ), gone as (
            delete from backlinks where design = $1 and number not in (select number from named)
        )
        insert into backlinks (design, number, team, accepted)
        select $1, number, $2, accepted from named
        on conflict (design, number) do update
        set accepted = excluded.accepted
        where backlinks.accepted <> excluded.accepted
        ",
        design.0,
        team.0,
        accepted,
        proposed,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Lists the designs that refer to a design or to its earlier copies. Skips itself and archived designs.
///
/// They are ordered by number and by [`Backlink::team`], highest first. Those of other teams are listed only if `in_all_teams`.
pub async fn list(
    db: impl PgExecutor<'_>,
    (team, design): (TeamId, DesignId),
    reader: AccountId,
    in_all_teams: bool,
    before: Option<(i32, &str)>,
    limit: i64,
    at: OffsetDateTime,
) -> sqlx::Result<Vec<Backlink>> {
    let (number, slug) = before.unzip();
    let rows = sqlx::query!(
        r#"
        with copies as (
            select id, team, number from designs where id = any(array(select id from earlier_copies($2)))
        ), links as (
            select design, accepted
            from copies join backlinks using (team, number)
            where not exists (select from carried_names where design = backlinks.design and key = 'd-' || backlinks.number)
            union all
            select backlinks.design, accepted
            from copies
            join carried_names on target = copies.id
            join backlinks on backlinks.design = carried_names.design and key = 'd-' || backlinks.number
        )
        select other.slug as "team?", designs.number as "number!", designs.title as "title!",
            standing_facts(designs, null, $8) as "standing!: StandingColumn",
            bool_or(accepted) as "accepted!"
        from links
        join designs on designs.id = links.design
        left join teams as other on other.id = designs.team and other.id <> $1
        where designs.id <> all(array(select id from later_copies($2)))
            and designs.archived_at is null and readable(designs, $3)
            and (designs.team = $1 or $4 and exists (select from roles where team = designs.team and account = $3))
            and ($5::integer is null or (designs.number, coalesce(other.slug, '')) < ($5, $6::text))
        group by designs.id, other.slug
        order by designs.number desc, other.slug desc nulls last
        limit $7
        "#,
        team.0,
        design.0,
        reader.0,
        in_all_teams,
        number,
        slug,
        limit,
        at,
    )
    .fetch_all(db)
    .await?;
    let backlinks = rows.into_iter().map(|row| Backlink {
        team: row.team,
        number: row.number,
        title: row.title,
        accepted: row.accepted,
        standing: row.standing.into(),
    });
    Ok(backlinks.collect())
}
