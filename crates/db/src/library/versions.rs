//! Read-only queries for the texts of accepted versions and revisions. Merging and "Send for review" write them.

use model::ids::{DesignId, ProposalId};
use model::picture::PictureMap;
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;

/// The title and text of a version or revision.
pub struct VersionText {
    pub title: String,
    pub text: String,
    pub pictures: Json<PictureMap>,
}

/// Returns a design's latest accepted version, or `None` if there is none yet.
pub async fn find_latest(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Option<VersionText>> {
    sqlx::query_as!(
        VersionText,
        r#"
        select versions.title, versions.text, versions.pictures as "pictures: _"
        from designs
        join versions on versions.design = designs.id and versions.number = designs.version
        where designs.id = $1
        "#,
        design.0,
    )
    .fetch_optional(db)
    .await
}

pub async fn find_by_number(db: impl PgExecutor<'_>, design: DesignId, number: i32) -> sqlx::Result<Option<VersionText>> {
    sqlx::query_as!(
        VersionText,
        r#"select title, text, pictures as "pictures: _" from versions where design = $1 and number = $2"#,
        design.0,
        number
    )
    .fetch_optional(db)
    .await
}

/// Returns a version's Yjs state, from which proposals are forked.
pub async fn find_state(db: impl PgExecutor<'_>, design: DesignId, number: i32) -> sqlx::Result<Option<Vec<u8>>> {
    sqlx::query_scalar!("select state from versions where design = $1 and number = $2", design.0, number).fetch_optional(db).await
}

/// Returns U(n), the stored Yjs update that turns the previous version into version `number`.
pub async fn find_update(db: impl PgExecutor<'_>, design: DesignId, number: i32) -> sqlx::Result<Option<Vec<u8>>> {
    sqlx::query_scalar!("select update from versions where design = $1 and number = $2", design.0, number).fetch_optional(db).await
}

/// Returns a revision's title and text, and its seq in the log.
pub async fn find_revision(db: impl PgExecutor<'_>, proposal: ProposalId, number: i32) -> sqlx::Result<Option<(VersionText, i64)>> {
    let row = sqlx::query!(
        r#"select title, text, pictures as "pictures: Json<PictureMap>", seq from revisions where proposal = $1 and number = $2"#,
        proposal.0,
        number
    )
    .fetch_optional(db)
    .await?;
    Ok(row.map(|row| (VersionText { title: row.title, text: row.text, pictures: row.pictures }, row.seq)))
}

/// Returns the Yjs state of a proposal's base version, or `None` for the empty version 0.
pub async fn find_base_state(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Option<Vec<u8>>> {
    sqlx::query_scalar!(
        "
        select versions.state
        from proposals
        join versions on versions.design = proposals.design and versions.number = proposals.base
        where proposals.id = $1
        ",
        proposal.0,
    )
    .fetch_optional(db)
    .await
}

/// An accepted version with the time it was accepted.
pub struct DatedVersion {
    pub title: String,
    pub text: String,
    pub pictures: Json<PictureMap>,
    pub at: OffsetDateTime,
}

/// Finds a version of the design that a proposal belongs to.
pub async fn find_by_proposal(db: impl PgExecutor<'_>, proposal: ProposalId, number: i32) -> sqlx::Result<Option<DatedVersion>> {
    sqlx::query_as!(
        DatedVersion,
        r#"
        select versions.title, versions.text, versions.pictures as "pictures: _", versions.created_at as at
        from proposals
        join versions on versions.design = proposals.design and versions.number = $2
        where proposals.id = $1
        "#,
        proposal.0,
        number,
    )
    .fetch_optional(db)
    .await
}

/// Lists the numbers of a design's versions, oldest first.
pub async fn list_numbers(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Vec<i32>> {
    sqlx::query_scalar!("select number from versions where design = $1 order by number", design.0).fetch_all(db).await
}

/// Returns whether a design had an accepted text before this version.
pub async fn is_amendment(db: impl PgExecutor<'_>, design: DesignId, number: i32) -> sqlx::Result<bool> {
    sqlx::query_scalar!(r#"select previous_version($1, $2) > 0 as "is_amendment!""#, design.0, number).fetch_one(db).await
}
