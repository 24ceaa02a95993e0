//! Lists pictures for those who look after them: a team's admin and the operator.

use model::ids::{AccountId, TeamId};
use model::picture::PictureName;
use sqlx::PgExecutor;
use time::OffsetDateTime;

use super::decode_name;

/// A picture that takes room.
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
pub struct InventoryRow {
    /// Stands for the picture without telling its name.
    pub key: String,
    pub name: PictureName,
    pub size: i32,
    pub by: Option<String>,
    pub at: OffsetDateTime,
    pub is_lost: bool,
    pub is_in_store: bool,
    /// Whether the viewer may see it.
    pub is_visible: bool,
    /// The numbers of the designs that hold it. For a visible picture, only those that the viewer can read.
    pub designs: Vec<i32>,
    /// Whether a template, or a file that belongs to no design, shows it.
    pub is_in_file: bool,
}

/// Which of a team's pictures to list.
#[derive(Clone, Copy, Default)]
pub struct InventoryFilter<'a> {
    /// `None` is the command line, which sees everything.
    pub viewer: Option<AccountId>,
    pub key: Option<&'a str>,
    pub hash: Option<&'a [u8]>,
    pub offset: i64,
    pub limit: Option<i64>,
}

/// Lists the largest first.
pub async fn list(db: impl PgExecutor<'_>, team: TeamId, filter: InventoryFilter<'_>) -> sqlx::Result<Vec<InventoryRow>> {
    let rows = sqlx::query!(
        r#"
        with keyed as (
            select hash, media_type, width, height, size, brought_by, brought_at, lost_at, is_unsent, bytes is null as is_in_store,
                encode(sha256(hash || timestamptz_send(brought_at)), 'hex') as key
            from pictures
            where team = $1 and not removed
        ),
        page as (
            select * from keyed
            where ($3::text is null or key = $3) and ($4::bytea is null or hash = $4)
            order by size desc, key
            offset $5 limit $6
        )
        select key as "key!", hash as "hash!", media_type as "media_type!", width as "width!", height as "height!", size as "size!",
            (select name from accounts where id = brought_by) as by, brought_at as "at!", lost_at is not null as "is_lost!",
            is_in_store as "is_in_store!", is_visible as "is_visible!",
            array(
                select number from picture_holders join designs on designs.id = picture_holders.design
                where picture_holders.team = $1 and picture_holders.hash = page.hash
                    and ($2::uuid is null or not is_visible or readable(designs, $2))
                order by number
            ) as "designs!",
            hash in (select pictures_in(pictures::text || kept_files.text) from kept_files where team = $1 and design is null)
                or hash in (select pictures_in(templates.text) from templates where team = $1) as "is_in_file!"
        from page, lateral (
            select $2::uuid is null or not is_unsent and sees_picture($1, hash, $2) and (
                -- one that no design holds yet may be in a draft on a design that they cannot read
                not exists (select from designs where team = $1 and restricted and not readable(designs, $2))
                or exists (select from picture_holders as holders where holders.team = $1 and holders.hash = page.hash)
                or exists (select from picture_uploads as uploads where uploads.team = $1 and uploads.hash = page.hash and account = $2)
            ) as is_visible
        ) as viewer
        order by size desc, key
        "#,
        team.0,
        filter.viewer.map(|viewer| viewer.0),
        filter.key,
        filter.hash,
        filter.offset,
        filter.limit,
    );
    let rows = rows.fetch_all(db).await?.into_iter().map(|row| {
        Ok(InventoryRow {
            key: row.key,
            name: decode_name(&row.hash, &row.media_type, row.width, row.height)?,
            size: row.size,
            by: row.by,
            at: row.at,
            is_lost: row.is_lost,
            is_in_store: row.is_in_store,
            is_visible: row.is_visible,
            designs: row.designs,
            is_in_file: row.is_in_file,
        })
    });
    rows.collect()
}

/// A picture that is known to be lost, or whose bytes should be in the object store.
pub struct ExpectedRow {
    pub team: TeamId,
    pub slug: String,
    pub name: PictureName,
    pub size: i32,
    pub is_lost: bool,
}

pub async fn list_expected(db: impl PgExecutor<'_>) -> sqlx::Result<Vec<ExpectedRow>> {
    let rows = sqlx::query!(
        r#"
        select team, slug, hash, media_type, width, height, size, lost_at is not null as "is_lost!"
        from pictures join teams on teams.id = team
        where not removed and (bytes is null or lost_at is not null)
        order by slug, hash
        "#,
    );
    let rows = rows.fetch_all(db).await?.into_iter().map(|row| {
        let name = decode_name(&row.hash, &row.media_type, row.width, row.height)?;
        Ok(ExpectedRow { team: TeamId(row.team), slug: row.slug, name, size: row.size, is_lost: row.is_lost })
    });
    rows.collect()
}
