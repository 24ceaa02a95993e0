//! Revisions, which "Send for review" writes once. Only their notes can change.

use model::account::Person;
use model::approval::{EditorialRevision, RevisionSnapshot};
use model::ids::{AccountId, ProposalId};
use model::picture::PictureMap;
use model::section::Section;
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;

use crate::Writer;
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
}

/// Returns a proposal's latest revision, or `None` if it was never sent.
pub async fn find_latest(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Option<RevisionRow>> {
    sqlx::query_as!(
        RevisionRow,
        r#"
        select number, title, text, content_hash, pictures as "pictures: _", pictures_hash, seq, base, architecture_errors
        from revisions
        where proposal = $1
        order by number desc
        limit 1
        "#,
        proposal.0,
    )
    .fetch_optional(db)
    .await
}

/// Lists the revisions whose approvals could count for the latest revision, oldest first: those with the same title and text, plus, if
/// `approved` is set, those that have an approval.
pub async fn list_for_approvals(
    db: impl PgExecutor<'_>,
    proposal: ProposalId,
    approved: bool,
) -> sqlx::Result<Vec<Stored<RevisionSnapshot>>> {
    let rows = sqlx::query!(
        r#"
        select number, base, title, encode(content_hash, 'hex') as "content_hash!", sections as "sections: Json<Vec<Section>>",
            coalesce((sections -> 0 -> 'rules')::int, 1) as "rules!"
        from revisions
        where proposal = $1
            and (
                content_hash = (select content_hash from revisions where proposal = $1 order by number desc limit 1)
                or $2 and number in (select revision from reviews where proposal = $1 and verdict = 'approve')
            )
        order by number
        "#,
        proposal.0,
        approved,
    )
    .fetch_all(db)
    .await?;
    Ok(rows
        .into_iter()
        .map(|row| Stored {
            snapshot: RevisionSnapshot {
                number: row.number,
                base: row.base,
                title: row.title,
                content_hash: row.content_hash,
                sections: row.sections.0,
            },
            rules: row.rules,
        })
        .collect())
}

/// Lists the editorial revisions since the last non-editorial revision, oldest first. One on a newer accepted version than the revision
/// before it is never editorial: the same words may now undo that version.
pub async fn list_editorial(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Vec<EditorialRevision>> {
    let rows = sqlx::query!(
        r#"
        select revisions.number, accounts.id as "by?", accounts.name as "by_name?"
        from revisions
        left join accounts on accounts.id = revisions.created_by
        where revisions.proposal = $1
            and revisions.number > (select max(number) from revisions where proposal = $1 and not editorial)
            and revisions.number > (
                select min(number) from revisions where proposal = $1 and base = (select max(base) from revisions where proposal = $1)
            )
        order by revisions.number
        "#,
        proposal.0,
    )
    .fetch_all(db)
    .await?;
    Ok(rows.into_iter().map(|row| EditorialRevision { number: row.number, by: person(row.by, row.by_name) }).collect())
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
