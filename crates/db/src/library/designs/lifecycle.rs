//! The lifecycle of designs: their standing, state, successor, built version and review date.

use std::collections::HashMap;

use model::design::DesignState;
use model::ids::{AccountId, DesignId};
use model::lifecycle::{ForeignDesign, Lifecycle, RelatedDesign};
use model::standing::Standing;
use sqlx::types::Json;
use sqlx::{PgConnection, PgExecutor};
use time::{Date, OffsetDateTime};
use uuid::Uuid;

use crate::Writer;
use crate::decode::{StandingColumn, parse_enum};

/// What stands for the title of a restricted design wherever others may see it.
pub const RESTRICTED_TITLE: &str = "Restricted design";

/// Finds where a design stands at `at`. Without a `viewer`, the result names no restricted successor.
pub async fn find_standing(
    db: impl PgExecutor<'_>,
    design: DesignId,
    viewer: Option<AccountId>,
    at: OffsetDateTime,
) -> sqlx::Result<Option<Standing>> {
    Ok(load_standings(db, &[design.0], viewer, at).await?.remove(&design.0))
}

/// Does the same for many.
pub async fn load_standings(
    db: impl PgExecutor<'_>,
    designs: &[Uuid],
    viewer: Option<AccountId>,
    at: OffsetDateTime,
) -> sqlx::Result<HashMap<Uuid, Standing>> {
    let query = sqlx::query!(
        r#"select id, standing_facts(designs, $2, $3) as "standing!: StandingColumn" from designs where id = any($1)"#,
        designs,
        viewer.map(|viewer| viewer.0),
        at,
    );
    Ok(query.fetch_all(db).await?.into_iter().map(|row| (row.id, row.standing.into())).collect())
}

/// Loads a design's lifecycle as of `at`.
pub async fn find_lifecycle(db: impl PgExecutor<'_>, design: DesignId, at: OffsetDateTime) -> sqlx::Result<Option<Lifecycle>> {
    let row = sqlx::query!(
        r#"
        select designs.review_by, coalesce(designs.review_by < ($2::timestamptz at time zone usable_zone(teams.time_zone))::date, false) as "overdue!",
            successors.number as "successor?", case when successors.restricted then $3 else successors.title end as "successor_title?",
            coalesce((
                select jsonb_agg(jsonb_build_object('number', replaced.number, 'title', replaced.title) order by replaced.number)
                from (
                    select number, case when restricted then $3 else title end as title from designs where successor = $1 order by number limit 50
                ) as replaced
            ), '[]') as "replaced!: Json<Vec<RelatedDesign>>",
            (
                select jsonb_build_object('team', slug, 'number', number)
                from designs as moved join teams on teams.id = moved.team
                where moved.id = designs.moved_to
            ) as "moved_to: Json<ForeignDesign>",
            (
                select jsonb_build_object('team', slug, 'number', number)
                from designs as moved join teams on teams.id = moved.team
                where moved.moved_to = designs.id
            ) as "moved_from: Json<ForeignDesign>"
        from designs
        join teams on teams.id = designs.team
        left join designs as successors on successors.id = designs.successor
        where designs.id = $1
        "#,
        design.0,
        at,
        RESTRICTED_TITLE,
    )
    .fetch_optional(db)
    .await?;
    Ok(row.map(|row| Lifecycle {
        review_by: row.review_by.map(|date| date.to_string()),
        overdue: row.overdue,
        successor: row.successor.zip(row.successor_title).map(|(number, title)| RelatedDesign { number, title }),
        replaced: row.replaced.0,
        moved_to: row.moved_to.map(|design| design.0),
        moved_from: row.moved_from.map(|design| design.0),
    }))
}

/// A locked design with its lifecycle state.
pub struct LockedDesign {
    pub id: DesignId,
    pub number: i32,
    pub title: String,
    pub state: DesignState,
    /// The latest accepted version.
    pub version: i32,
    pub archived: bool,
}

/// Locks designs in the order of their ids, but not their keys: an append that refers to a design holds its document already.
pub async fn lock(db: &mut PgConnection, designs: &[DesignId]) -> sqlx::Result<Vec<LockedDesign>> {
    let ids: Vec<_> = designs.iter().map(|design| design.0).collect();
    let rows = sqlx::query!(
        r#"
        select id, number, title, state, version, archived_at is not null as "archived!"
        from designs
        where id = any($1)
        order by id
        for no key update
        "#,
        &ids,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter()
        .map(|row| {
            let (id, state) = (DesignId(row.id), parse_enum(&row.state)?);
            Ok(LockedDesign { id, number: row.number, title: row.title, state, version: row.version, archived: row.archived })
        })
        .collect()
}

pub async fn find_state(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<DesignState> {
    parse_enum(&sqlx::query_scalar!("select state from designs where id = $1", design.0).fetch_one(db).await?)
}

/// Sets a design's state and successor. The review date is cleared unless the design is accepted or implemented.
pub async fn update_state(
    db: &mut Writer,
    design: DesignId,
    state: DesignState,
    successor: Option<DesignId>,
    at: OffsetDateTime,
) -> sqlx::Result<()> {
    sqlx::query!(
        "
        update designs
        set state = $2, successor = $3, review_by = case when $2 in ('accepted', 'implemented') then review_by end,
            changed_at = greatest(changed_at, $4)
        where id = $1
        ",
        design.0,
        state.as_str(),
        successor.map(|successor| successor.0),
        at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Records that the newest version is built, or takes that back. An earlier version that was built stays so.
pub async fn update_built(db: &mut Writer, design: DesignId, is_built: bool, at: OffsetDateTime) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        update designs
        set built_version = case when $2 then version end,
            built_at = case when not $2 then null when built_version = version then built_at else $3::timestamptz end
        where id = $1 and ($2 or built_version = version)
        ",
        design.0,
        is_built,
        at,
    );
    query.execute(&mut **db).await.map(drop)
}

/// Sets or clears the date by which the design should be reviewed again.
pub async fn update_review_by(db: &mut Writer, design: DesignId, date: Option<Date>, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!("update designs set review_by = $2, changed_at = greatest(changed_at, $3) where id = $1", design.0, date, at)
        .execute(&mut **db)
        .await?;
    Ok(())
}

/// Makes a design lead to the one that was made from it, which takes over its review date.
pub async fn update_moved(db: &mut Writer, design: DesignId, to: DesignId) -> sqlx::Result<()> {
    sqlx::query!("update designs set review_by = (select review_by from designs where id = $1) where id = $2", design.0, to.0)
        .execute(&mut **db)
        .await?;
    sqlx::query!("update designs set moved_to = $2, review_by = null where id = $1", design.0, to.0).execute(&mut **db).await?;
    Ok(())
}
