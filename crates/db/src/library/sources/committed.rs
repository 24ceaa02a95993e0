//! The hashes of the files that were committed when a design's texts were exchanged.

use model::ids::DesignId;

use crate::Writer;

/// Far more than the texts that are listed, and a hash is of no use without its text.
const MAX_FILES: i64 = 256;

/// Records that `text` has all changes of a committed file. Without a text, the accepted one has them. The design must be locked.
pub async fn insert(db: &mut Writer, design: DesignId, text: Option<&str>, file_hash: &str) -> sqlx::Result<()> {
    sqlx::query!(
        "
        with dropped as (
            delete from committed_files where nth in (select nth from committed_files where design = $1 order by nth desc offset $4)
        )
        insert into committed_files (design, text_hash, file_hash)
        select $1, encode(sha256(convert_to(text, 'UTF8')), 'hex'), $3
        from (select coalesce($2, (select text from versions where design = $1 order by number desc limit 1)) as text) as exchanged
        where text is not null
        on conflict do nothing
        ",
        design.0,
        text,
        file_hash,
        MAX_FILES,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}
