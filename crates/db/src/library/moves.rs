//! What ties a moved design to its former teams: its copies, and the names in its text.

use model::ids::{AccountId, DesignId, TeamId};
use model::lifecycle::ForeignDesign;
use model::references::CarriedNames;
use sqlx::PgExecutor;

use crate::Writer;

/// Gives the new design the meaning that each key has in the old one: what came with an earlier move, or else that number in its team.
pub async fn carry_names(db: &mut Writer, old: DesignId, new: DesignId, names: Vec<(String, Option<i32>)>) -> sqlx::Result<()> {
    let (keys, numbers): (Vec<String>, Vec<Option<i32>>) = names.into_iter().unzip();
    let query = sqlx::query!(
        "
        insert into carried_names (design, key, target)
        select $2, named.key, case when earlier.key is null then designs.id else earlier.target end
        from unnest($3::text[], $4::integer[]) as named (key, number)
        left join carried_names as earlier on earlier.design = $1 and earlier.key = named.key
        left join designs on designs.team = (select team from designs where id = $1) and designs.number = named.number
        ",
        old.0,
        new.0,
        &keys,
        &numbers as _,
    );
    query.execute(&mut **db).await.map(drop)
}

/// A name leads to the design that it meant, or to its newest copy in this design's team. As in any text, a restricted one gets no link.
pub async fn load_names(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<CarriedNames> {
    let query = sqlx::query!(
        r#"
        select key as "key!", found.slug as "slug?", found.number as "number?"
        from carried_names
        left join lateral (
            select teams.slug, designs.number, designs.restricted
            from later_copies(target) as copies
            join designs on designs.id = copies.id
            join teams on teams.id = designs.team
            where moves = 0 or designs.team = (select team from designs where id = $1)
            order by moves desc
            limit 1
        ) as found on not found.restricted
        where design = $1
        "#,
        design.0,
    );
    let rows = query.fetch_all(db).await?.into_iter();
    Ok(rows.map(|row| (row.key, row.slug.zip(row.number).map(|(team, number)| ForeignDesign { team, number }))).collect())
}

/// The file at which a design's relative links start.
pub struct SourceFile {
    pub slug: String,
    pub number: i32,
    pub path: String,
    /// Whether it belongs to a copy that a move left behind.
    pub is_left_behind: bool,
}

pub async fn find_source_file(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Option<SourceFile>> {
    let query = sqlx::query_as!(
        SourceFile,
        r#"
        select teams.slug, designs.number, sources.path, designs.id <> $1 as "is_left_behind!"
        from sources
        join designs on designs.id = sources.design
        join teams on teams.id = sources.team
        where sources.design = any(array(select id from earlier_copies($1)))
        order by designs.id <> $1, designs.archived_at desc
        limit 1
        "#,
        design.0,
    );
    query.fetch_optional(db).await
}

/// What a moved design is today.
pub struct NewestCopy {
    pub id: DesignId,
    pub is_readable: bool,
    /// Whether its accepted text is no longer the one that was moved.
    pub is_amended: bool,
}

/// Without a reader, only a design that is not restricted is readable.
pub async fn find_newest(db: impl PgExecutor<'_>, design: DesignId, reader: Option<AccountId>) -> sqlx::Result<Option<NewestCopy>> {
    let query = sqlx::query!(
        r#"
        select designs.id, readable(designs, $2) as "is_readable!",
            -- Each move starts again at version 1.
            previous_version(designs.id, designs.version) > 0 or (versions.content_hash, versions.pictures) <> (
                select content_hash, pictures from versions where design = $1 order by number desc limit 1
            ) as "is_amended!"
        from designs join versions on versions.design = designs.id and versions.number = designs.version
        join teams on teams.id = designs.team and teams.deleted_at is null
        where designs.id = (select id from later_copies($1) order by moves desc limit 1)
        "#,
        design.0,
        reader.map(|reader| reader.0),
    );
    let row = query.fetch_optional(db).await?;
    Ok(row.map(|row| NewestCopy { id: DesignId(row.id), is_readable: row.is_readable, is_amended: row.is_amended }))
}

pub async fn find_previous(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Option<DesignId>> {
    Ok(sqlx::query_scalar!("select id from designs where moved_to = $1", design.0).fetch_optional(db).await?.map(DesignId))
}

/// Has the gates of the designs that were moved into a team judged again.
pub(crate) async fn queue_gates(db: &mut Writer, team: TeamId) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        insert into jobs (kind, payload, run_at)
        select 'gates', jsonb_build_object('design', id), now() from designs where moved_to in (select id from designs where team = $1)
        ",
        team.0,
    );
    query.execute(&mut **db).await.map(drop)
}

/// Before a team is removed, points whatever leads to its designs at their next copies in other teams.
pub(crate) async fn bypass_team(db: &mut Writer, team: TeamId) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        with heirs as (
            select gone.id, (
                select id from later_copies(gone.moved_to) join designs using (id) where designs.team <> $1 order by moves limit 1
            ) as heir
            from designs as gone
            where gone.team = $1
        ), names as (
            update carried_names set target = heir from heirs where target = heirs.id
        ), moved as (
            update designs set moved_to = heir from heirs where moved_to = heirs.id and team <> $1 returning designs.id
        )
        insert into jobs (kind, payload, run_at) select 'gates', jsonb_build_object('design', id), now() from moved
        ",
        team.0,
    );
    query.execute(&mut **db).await.map(drop)
}
