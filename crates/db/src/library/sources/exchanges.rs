//! The texts that a design's files may descend from.

use model::ids::{DesignId, ProposalId};
use sqlx::PgExecutor;
use uuid::Uuid;

use crate::Writer;

/// A clone downloads the texts, so each proposal keeps only its first and this many more.
const MAX_TEXTS: i32 = 16;

/// Adds a text. One that is known keeps its position, and gains the pictures. `is_sent` says that it came by an import or a sync.
pub async fn insert(db: &mut Writer, proposal: ProposalId, text: &str, pictures: &[String], is_sent: bool) -> sqlx::Result<()> {
    sqlx::query!(
        "
        with known as (
            update exchanged_texts set pictures = array(select distinct unnest(pictures || $3) limit 2000), sent = sent or $5
            where proposal = $1 and text = $2
            returning nth
        ), dropped as (
            delete from exchanged_texts
            where nth in (select nth from exchanged_texts where proposal = $1 order by nth desc offset $4::integer - 1)
                and nth > (select min(nth) from exchanged_texts where proposal = $1) and not exists (select from known)
        )
        insert into exchanged_texts (proposal, text, pictures, sent) select $1, $2, $3, $5 where not exists (select from known)
        ",
        proposal.0,
        text,
        pictures,
        MAX_TEXTS,
        is_sent,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

pub struct ExchangeRow {
    pub text: String,
    /// The hashes of its pictures' files.
    pub pictures: Vec<String>,
    /// The hashes of the committed files that it descends from.
    pub committed: Vec<String>,
    /// `None` if the text is a version's.
    pub proposal: Option<Uuid>,
    pub number: Option<i32>,
    pub is_open: bool,
    /// Whether only a push or a pull has exchanged it.
    pub is_pushed: bool,
    /// The version that has its changes.
    pub version: Option<i32>,
}

/// Lists the latest versions and exchanged texts, oldest first. What a closed amendment had counts as new again, so it is left out.
pub async fn list(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Vec<ExchangeRow>> {
    let mut rows = sqlx::query_as!(
        ExchangeRow,
        r#"
        select text as "text!", pictures as "pictures!", proposal as "proposal?", number as "number?", is_open as "is_open!",
            version as "version?", is_pushed as "is_pushed!",
            array(
                select file_hash from committed_files
                where design = $1 and text_hash = (select encode(sha256(convert_to(texts.text, 'UTF8')), 'hex'))
            ) as "committed!"
        from (
            select own.text, own.pictures, own.proposal, proposals.number, proposals.state in ('draft', 'in_review') as is_open,
                proposals.merged_version as version, own.nth, not own.sent as is_pushed
            from exchanged_texts as own
            join proposals on proposals.id = own.proposal
            join designs on designs.id = proposals.design
            where designs.id = $1 and (proposals.state <> 'closed' or designs.version = 0)
                and (proposals.state = 'merged' or not exists (select from versions where design = $1 and text = own.text))
            union all
            select text, array(
                select hash from jsonb_each(pictures), unnest(array[value ->> 'source', substring(value ->> 'url' from '[0-9a-f]{64}')]) as hash
                where hash is not null
            ), null, null, false, number, null, false
            from versions
            where design = $1
        ) as texts
        order by version desc, nth desc
        limit 4 * $2
        "#,
        design.0,
        MAX_TEXTS,
    )
    .fetch_all(db)
    .await?;
    rows.reverse();
    Ok(rows)
}
