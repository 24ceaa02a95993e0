//! The threads of a design's merged proposals, which explain its accepted text.

use model::debate::DebateStatus;
use model::ids::{DesignId, ProposalId, ThreadId};
use sqlx::PgExecutor;
use time::OffsetDateTime;

pub(crate) use self::late::QUESTION_MARK;
pub use self::late::{LateComment, list_late};

mod late;

/// A thread with its relation to the merge.
pub struct DebateRow {
    pub thread: ThreadId,
    /// The merged proposal that it belongs to.
    pub proposal: ProposalId,
    /// That proposal's number and title.
    pub number: i32,
    pub title: String,
    /// The version that the proposal became, and when.
    pub version: i32,
    pub merged: OffsetDateTime,
    pub status: DebateStatus,
    /// Whether it was resolved before the merge or by the merge.
    pub is_settled: bool,
    /// The start of its first comment. Empty for a suggestion without one.
    pub words: String,
}

/// Finds a thread of a merged proposal, whether the accepted text marks it or not.
pub async fn find(db: impl PgExecutor<'_>, design: DesignId, thread: ThreadId) -> sqlx::Result<Option<DebateRow>> {
    Ok(select(db, design, Some(thread), 1).await?.pop())
}

/// Lists the threads that the accepted text marks, newest first: its debates, what meetings settled, and what merges left open. Retired
/// risks are left out.
pub async fn list(db: impl PgExecutor<'_>, design: DesignId, limit: i64) -> sqlx::Result<Vec<DebateRow>> {
    select(db, design, None, limit).await
}

async fn select(db: impl PgExecutor<'_>, design: DesignId, only: Option<ThreadId>, limit: i64) -> sqlx::Result<Vec<DebateRow>> {
    let rows = sqlx::query!(
        r#"
        select threads.id, proposals.id as proposal, proposals.number, proposals.title, versions.number as version, versions.created_at,
            threads.proposal is not null as "settled!", threads.created_at > versions.created_at as "asked!",
            coalesce(threads.resolved_at <= versions.created_at, false) as "resolved_by_merge!",
            coalesce((select left(body, 500) from comments where thread = threads.id order by created_at, id limit 1), '') as "words!"
        from threads
        join proposals on proposals.id = coalesce(threads.proposal, threads.origin)
        join versions on versions.design = proposals.design and versions.number = proposals.merged_version
        where threads.design = $1 and case
            when $2::uuid is not null then threads.id = $2
            when exists (select from comments where thread = threads.id and outcome = 'disagree') then true
            when threads.kind <> 'praise' and threads.proposal is null and threads.created_at <= versions.created_at
                and coalesce(threads.resolved_at > versions.created_at, true)
                then not exists (select from retired_risks where design = $1 and risk = threads.id)
            when exists (select from comments where thread = threads.id and changes is not null) then true
            when threads.kind in ('nit', 'praise', 'note') then false
            when exists (select from comments where thread = threads.id and outcome = 'agreed') then true
            when threads.resolved_at is null then threads.created_at > versions.created_at
            else threads.kind = 'blocking'
                or exists (select from comments where thread = threads.id and author is distinct from threads.created_by)
        end
        order by threads.created_at desc, threads.id desc
        limit $3
        "#,
        design.0,
        only.map(|thread| thread.0),
        limit,
    )
    .fetch_all(db)
    .await?;
    let debates = rows.into_iter().map(|row| DebateRow {
        thread: ThreadId(row.id),
        proposal: ProposalId(row.proposal),
        number: row.number,
        title: row.title,
        version: row.version,
        merged: row.created_at,
        status: match (row.settled, row.asked) {
            (true, _) => DebateStatus::Settled,
            (false, true) => DebateStatus::Asked,
            (false, false) => DebateStatus::LeftOpen,
        },
        is_settled: row.settled || row.resolved_by_merge,
        words: row.words,
    });
    Ok(debates.collect())
}

/// Returns the proposal that became a version.
pub async fn find_merged(db: impl PgExecutor<'_>, design: DesignId, version: i32) -> sqlx::Result<Option<ProposalId>> {
    let id = sqlx::query_scalar!("select id from proposals where design = $1 and merged_version = $2", design.0, version)
        .fetch_optional(db)
        .await?;
    Ok(id.map(ProposalId))
}

/// Counts the open threads that a merged proposal has on the accepted text.
pub async fn count_open(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<i64> {
    sqlx::query_scalar!(
        r#"select count(*) as "count!" from threads where origin = $1 and proposal is null and resolved_at is null"#,
        proposal.0
    )
    .fetch_one(db)
    .await
}
