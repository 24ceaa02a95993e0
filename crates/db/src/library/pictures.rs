//! A team's pictures. The bytes are stored in the row or in an object store.
//!
//! The SQL function `sees_picture` decides who sees a picture, and every query asks it. It reads `picture_holders`, which `hold_pictures`
//! writes when words are published in a design. Triggers call that, so that no way of writing can skip it. A draft comment holds no
//! picture, because a holder shows its pictures to all of its readers.

use model::ids::{AccountId, DesignId, ProposalId, TeamId};
use model::picture::{PictureFormat, PictureMap, PictureName};
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;

use crate::Writer;

pub mod inventory;
pub mod lost;
pub mod removal;

#[derive(Clone, Debug)]
pub struct NewPicture<'a> {
    pub team: TeamId,
    pub name: &'a PictureName,
    /// In bytes.
    pub size: usize,
    /// `None` if the bytes are in the object store.
    pub bytes: Option<&'a [u8]>,
    pub by: Option<AccountId>,
    pub at: OffsetDateTime,
    /// Whether the picture is for a comment that has not been sent. A picture that the team has already stays as it is.
    pub is_unsent: bool,
}

/// The location of a stored picture.
#[derive(Clone, Debug)]
pub struct PictureRow {
    pub team: TeamId,
    /// `None` if the bytes are in the object store.
    pub bytes: Option<Vec<u8>>,
    pub is_removed: bool,
    pub is_lost: bool,
}

/// Who asks for a picture.
#[derive(Clone, Copy, Debug)]
pub struct PictureViewer {
    /// For a guest, the maker of their link.
    pub account: AccountId,
    /// The only team to look in, for a token or a guest.
    pub team: Option<TeamId>,
    /// The proposal that a guest was shown. They see a restricted picture only if its design holds it.
    pub shared: Option<ProposalId>,
}

/// Inserts a picture, or replaces the bytes of the team's. Returns false if that was removed, unless this `undoes_removal`.
pub async fn save(db: &mut Writer, new: NewPicture<'_>, undoes_removal: bool) -> sqlx::Result<bool> {
    let saved = sqlx::query!(
        "
        insert into pictures (team, hash, media_type, width, height, size, bytes, brought_by, brought_at, is_unsent)
        values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $11)
        on conflict (team, hash) do update set size = excluded.size, bytes = excluded.bytes, removed = false, lost_at = null
        where $10 or not pictures.removed
        ",
        new.team.0,
        &new.name.hash[..],
        new.name.format.media_type(),
        to_dimension(new.name.width),
        to_dimension(new.name.height),
        i32::try_from(new.size).unwrap_or(i32::MAX),
        new.bytes,
        new.by.map(|by| by.0),
        new.at,
        undoes_removal,
        new.is_unsent,
    );
    Ok(saved.execute(&mut **db).await?.rows_affected() > 0)
}

/// Finds a team's picture, whoever may see it.
pub async fn find_in_team(db: impl PgExecutor<'_>, team: TeamId, name: &PictureName) -> sqlx::Result<Option<PictureRow>> {
    let row = sqlx::query!("select bytes, removed, lost_at from pictures where team = $1 and hash = $2", team.0, &name.hash[..]);
    let row = row.fetch_optional(db).await?;
    Ok(row.map(|row| PictureRow { team, bytes: row.bytes, is_removed: row.removed, is_lost: row.lost_at.is_some() }))
}

/// Returns those of the hashes that name a picture that everyone who reads the proposal may see.
pub async fn list_visible_in(db: impl PgExecutor<'_>, proposal: ProposalId, hashes: &[Vec<u8>]) -> sqlx::Result<Vec<Vec<u8>>> {
    sqlx::query_scalar!(
        "
        select pictures.hash
        from proposals
        join designs on designs.id = proposals.design
        join pictures on pictures.team = designs.team and pictures.hash = any($2)
        where proposals.id = $1 and sees_picture(pictures.team, pictures.hash, through_design => designs.id)
        ",
        proposal.0,
        hashes,
    )
    .fetch_all(db)
    .await
}

/// Records that an account has uploaded a picture, which lets them publish it in one more design.
pub async fn insert_upload(db: &mut Writer, team: TeamId, name: &PictureName, account: AccountId) -> sqlx::Result<()> {
    sqlx::query!(
        "
        insert into picture_uploads (team, hash, account) values ($1, $2, $3)
        on conflict (team, hash, account) do update set unused = picture_uploads.unused + 1
        ",
        team.0,
        &name.hash[..],
        account.0,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Makes a picture that only unsent comments have had look as if this account had been the first to upload it.
pub async fn take_over_unsent(db: &mut Writer, team: TeamId, name: &PictureName, by: AccountId, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!(
        "update pictures set is_unsent = false, brought_by = $3, brought_at = $4 where team = $1 and hash = $2 and is_unsent",
        team.0,
        &name.hash[..],
        by.0,
        at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Returns the total size of a team's pictures in bytes.
pub async fn total_bytes(db: impl PgExecutor<'_>, team: TeamId) -> sqlx::Result<i64> {
    sqlx::query_scalar!(
        r#"
        select coalesce(sum(size), 0) as "weight!"
        from (select size from pictures where team = $1 union all select octet_length(bytes) from attachments where team = $1) as files
        "#,
        team.0
    )
    .fetch_one(db)
    .await
}

/// Finds a picture that the viewer may see, by its exact name.
pub async fn find(db: impl PgExecutor<'_>, name: &PictureName, viewer: PictureViewer) -> sqlx::Result<Option<PictureRow>> {
    let row = sqlx::query!(
        "
        select pictures.team, pictures.bytes, pictures.removed, pictures.lost_at
        from pictures
        join roles on roles.team = pictures.team
        where pictures.hash = $1 and pictures.media_type = $2 and pictures.width = $3 and pictures.height = $4
            and roles.account = $5 and ($6::uuid is null or pictures.team = $6)
            and case when $7::uuid is null then
                -- a token sees nobody else's drafts
                sees_picture(pictures.team, pictures.hash, $5, with_answers => $6 is null)
            else
                sees_picture(pictures.team, pictures.hash, through_design => (
                    select design from proposals join designs on designs.id = design and readable(designs, $5) where proposals.id = $7
                ))
            end
        order by pictures.removed, pictures.lost_at nulls first
        limit 1
        ",
        &name.hash[..],
        name.format.media_type(),
        to_dimension(name.width),
        to_dimension(name.height),
        viewer.account.0,
        viewer.team.map(|team| team.0),
        viewer.shared.map(|proposal| proposal.0),
    )
    .fetch_optional(db)
    .await?;
    Ok(row.map(|row| PictureRow { team: TeamId(row.team), bytes: row.bytes, is_removed: row.removed, is_lost: row.lost_at.is_some() }))
}

/// Makes a design a holder of the pictures in a map, as a trigger does for those in a text.
pub async fn hold(db: &mut Writer, design: DesignId, writer: AccountId, pictures: &PictureMap) -> sqlx::Result<()> {
    sqlx::query!("select from hold_pictures($1, $2, $3::jsonb::text)", design.0, writer.0, Json(pictures) as _).execute(&mut **db).await?;
    Ok(())
}

/// Adds pictures to a proposal's map. It keeps only what differs from its version, so that later versions can replace the rest.
pub async fn set_in_proposal(db: &mut Writer, proposal: ProposalId, pictures: &PictureMap) -> sqlx::Result<()> {
    sqlx::query!(
        "
        update proposals set pictures = (
            select coalesce(jsonb_object_agg(key, value), '{}')
            from accepted_pictures(proposals.design, proposals.base) as accepted, jsonb_each(proposals.pictures || $2)
            where value -> 'url' is distinct from accepted -> key -> 'url'
        )
        where id = $1
        ",
        proposal.0,
        Json(pictures) as _,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Returns the pictures that a proposal has in place of its version's.
pub async fn find_in_proposal(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<PictureMap> {
    let found = sqlx::query_scalar!(r#"select pictures as "pictures: Json<PictureMap>" from proposals where id = $1"#, proposal.0);
    Ok(found.fetch_optional(db).await?.map_or_default(|pictures| pictures.0))
}

/// Takes these paths out of a proposal's map.
pub async fn unset_in_proposal(db: &mut Writer, proposal: ProposalId, keys: &[String]) -> sqlx::Result<()> {
    sqlx::query!("update proposals set pictures = pictures - $2::text[] where id = $1", proposal.0, keys).execute(&mut **db).await?;
    Ok(())
}

/// Builds a picture's name from its columns.
pub fn decode_name(hash: &[u8], media_type: &str, width: i32, height: i32) -> sqlx::Result<PictureName> {
    let format = PictureFormat::ALL.into_iter().find(|format| format.media_type() == media_type);
    let (hash, format) = hash.try_into().ok().zip(format).ok_or_else(|| sqlx::Error::Decode("a picture has an unknown format".into()))?;
    Ok(PictureName { hash, width: width.unsigned_abs(), height: height.unsigned_abs(), format })
}

/// Converts a width or height for its column. Valid picture names always fit.
fn to_dimension(pixels: u32) -> i32 {
    i32::try_from(pixels).unwrap_or(i32::MAX)
}
