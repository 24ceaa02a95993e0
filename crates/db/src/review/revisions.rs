//! Revisions, which "Send for review" writes once. Only their notes can change.

use std::collections::HashMap;

use model::account::Person;
use model::ids::{AccountId, ProposalId};
use model::picture::PictureMap;
use model::section::Section;
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::Writer;
use crate::batch::column;
use crate::decode::person;

/// The rules by which sections are found and hashed, which the first stored section names. Rules 2 added HTML headings and enclosures,
/// and rules 3 more open tags and the readings of headings.
pub const SECTION_RULES: i32 = 3;

/// A revision or a version with the sections that were stored for it.
pub struct Stored<T> {
    pub snapshot: T,
    /// The [`SECTION_RULES`] of the release that stored them.
    pub rules: i32,
}

pub struct NewRevision<'a> {
    pub proposal: ProposalId,
    /// The latest number plus one, read under the proposal's lock.
    pub number: i32,
    /// The design's title at the time of sending.
    pub title: &'a str,
    pub text: &'a str,
    /// SHA-256 over title and text.
    pub content_hash: &'a [u8],
    /// The pictures that the text names by a path, and their hash unless there are none.
    pub pictures: (&'a PictureMap, Option<&'a [u8]>),
    pub sections: &'a [Section],
    /// The Yjs state it was read from.
    pub state: &'a [u8],
    /// The log's seq for this text.
    pub seq: i64,
    /// The version that the proposal was based on.
    pub base: i32,
    /// Whether the sender declared that only the wording changed.
    pub editorial: bool,
    /// Architecture errors that are not fixed or accepted. `None` if the text has no architecture.
    pub architecture_errors: Option<&'a [String]>,
    pub by: AccountId,
    pub at: OffsetDateTime,
}

pub async fn insert(db: &mut Writer, new: NewRevision<'_>) -> sqlx::Result<()> {
    sqlx::query!(
        "
        insert into revisions (
            proposal, number, title, text, content_hash, sections, state, seq, base, editorial, architecture_errors, created_by, created_at,
            pictures, pictures_hash
        )
        values ($1, $2, $3, $4, $5, jsonb_set($6, '{0,rules}', to_jsonb($16::int)), $7, $8, $9, $10, $11, $12, $13, $14, $15)
        ",
        new.proposal.0,
        new.number,
        new.title,
        new.text,
        new.content_hash,
        Json(new.sections) as _,
        new.state,
        new.seq,
        new.base,
        new.editorial,
        new.architecture_errors as _,
        new.by.0,
        new.at,
        Json(new.pictures.0) as _,
        new.pictures.1,
        SECTION_RULES,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

pub struct RevisionRow {
    proposal: Uuid,
    pub number: i32,
    pub title: String,
    pub text: String,
    /// SHA-256 over title and text.
    pub content_hash: Vec<u8>,
    pub pictures: Json<PictureMap>,
    /// `None` if it has no pictures by path.
    pub pictures_hash: Option<Vec<u8>>,
    /// The log's seq for this text.
    pub seq: i64,
    /// The version that the proposal was based on.
    pub base: i32,
    /// Architecture errors that are not fixed or accepted. `None` if the text has no architecture.
    pub architecture_errors: Option<Vec<String>>,
    /// Whether the log has grown since. The text may still be the same.
    pub has_later_edits: bool,
}

/// Returns a proposal's latest revision, or `None` if it was never sent.
pub async fn find_latest(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Option<RevisionRow>> {
    Ok(load_latest(db, &[proposal]).await?.remove(&proposal))
}

/// Does the same for many.
pub async fn load_latest(db: impl PgExecutor<'_>, proposals: &[ProposalId]) -> sqlx::Result<HashMap<ProposalId, RevisionRow>> {
    let rows = sqlx::query_as!(
        RevisionRow,
        r#"
        select wanted.id as "proposal!", found.* from unnest((select $1::uuid[])) as wanted (id), lateral (
            select number, title, text, content_hash, pictures as "pictures: _", pictures_hash, seq, base, architecture_errors,
                coalesce((select head from logs where logs.id = wanted.id) <> seq, false) as "has_later_edits!"
            from revisions
            where proposal = wanted.id
            order by number desc
            limit 1
        ) as found
        "#,
        &column(proposals, |proposal| proposal.0),
    )
    .fetch_all(db)
    .await?;
    Ok(rows.into_iter().map(|row| (ProposalId(row.proposal), row)).collect())
}

/// A revision's text and Yjs state.
pub struct RevisionState {
    pub number: i32,
    pub text: String,
    pub state: Vec<u8>,
}

/// Finds the revision at `seq`. If two differ only in their title, returns the later revision.
pub async fn find_by_seq(db: impl PgExecutor<'_>, proposal: ProposalId, seq: i64) -> sqlx::Result<Option<RevisionState>> {
    sqlx::query_as!(
        RevisionState,
        "select number, text, state from revisions where proposal = $1 and seq = $2 order by number desc limit 1",
        proposal.0,
        seq,
    )
    .fetch_optional(db)
    .await
}

pub async fn find_by_number(db: impl PgExecutor<'_>, proposal: ProposalId, number: i32) -> sqlx::Result<Option<RevisionState>> {
    sqlx::query_as!(RevisionState, "select number, text, state from revisions where proposal = $1 and number = $2", proposal.0, number)
        .fetch_optional(db)
        .await
}

/// Lists the number of each revision and when it was sent, oldest first.
pub async fn list_times(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Vec<(i32, OffsetDateTime)>> {
    let rows =
        sqlx::query!("select number, created_at from revisions where proposal = $1 order by number", proposal.0).fetch_all(db).await?;
    Ok(rows.into_iter().map(|row| (row.number, row.created_at)).collect())
}

pub async fn exists(db: impl PgExecutor<'_>, proposal: ProposalId, number: i32) -> sqlx::Result<bool> {
    sqlx::query_scalar!(r#"select exists (select from revisions where proposal = $1 and number = $2) as "exists!""#, proposal.0, number)
        .fetch_one(db)
        .await
}

/// Returns the accepted version that a revision was written on.
pub async fn find_base(db: impl PgExecutor<'_>, proposal: ProposalId, number: i32) -> sqlx::Result<Option<i32>> {
    sqlx::query_scalar!("select base from revisions where proposal = $1 and number = $2", proposal.0, number).fetch_optional(db).await
}

/// Returns who sent a revision, and when.
pub async fn find_sender(db: impl PgExecutor<'_>, proposal: ProposalId, number: i32) -> sqlx::Result<Option<(Person, OffsetDateTime)>> {
    let row = sqlx::query!(
        r#"
        select revisions.created_at, accounts.id as "by?", accounts.name as "by_name?"
        from revisions
        left join accounts on accounts.id = revisions.created_by
        where revisions.proposal = $1 and revisions.number = $2
        "#,
        proposal.0,
        number,
    )
    .fetch_optional(db)
    .await?;
    Ok(row.map(|row| (person(row.by, row.by_name), row.created_at)))
}
