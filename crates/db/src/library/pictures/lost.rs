//! Which pictures were last found missing or damaged. This is bookkeeping: any read may correct it.

use model::ids::TeamId;
use model::instance::{LostPicture, LostPictures};
use model::picture::PictureName;
use sqlx::PgExecutor;
use time::OffsetDateTime;

use super::decode_name;

/// A store that is gone loses thousands at once.
const MAX_LISTED: i64 = 10;

/// `None` says that the picture is intact.
pub async fn update(db: impl PgExecutor<'_>, team: TeamId, name: &PictureName, at: Option<OffsetDateTime>) -> sqlx::Result<()> {
    sqlx::query!("update pictures set lost_at = $3 where team = $1 and hash = $2 and not removed", team.0, &name.hash[..], at)
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the hashes of a team's lost pictures.
pub async fn list_hashes(db: impl PgExecutor<'_>, team: TeamId) -> sqlx::Result<Vec<Vec<u8>>> {
    sqlx::query_scalar!("select hash from pictures where team = $1 and lost_at is not null", team.0).fetch_all(db).await
}

/// Counts the lost pictures of all teams, and returns the first of them.
pub async fn list(db: impl PgExecutor<'_>) -> sqlx::Result<LostPictures> {
    let rows = sqlx::query!(
        r#"
        select slug, hash, media_type, width, height, count(*) over () as "count!", not sees_picture(team, hash) as "is_restricted!",
            array(
                select number from picture_holders join designs on designs.id = picture_holders.design
                where picture_holders.team = pictures.team and picture_holders.hash = pictures.hash
                    -- That a restricted design shows a picture of the whole team's is part of its text.
                    and not (restricted and sees_picture(pictures.team, pictures.hash))
                order by number
            ) as "designs!"
        from pictures join teams on teams.id = team
        where lost_at is not null
        order by slug, hash
        limit $1
        "#,
        MAX_LISTED,
    )
    .fetch_all(db)
    .await?;
    let mut lost = LostPictures::default();
    for row in rows {
        let name = decode_name(&row.hash, &row.media_type, row.width, row.height)?;
        lost.count = row.count;
        lost.first.push(LostPicture { team: row.slug, name: (!row.is_restricted).then(|| name.to_string()), designs: row.designs });
    }
    Ok(lost)
}
