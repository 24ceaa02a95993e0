//! Queries for a proposal's timeline.

use model::ids::{AccountId, ProposalId};
use serde_json::Value;
use sqlx::PgExecutor;
use time::OffsetDateTime;

/// One event on the timeline.
#[derive(Clone, Debug)]
pub struct TimelineRow {
    /// For a writing session, its end.
    pub at: OffsetDateTime,
    /// Orders events with the same timestamp.
    pub key: String,
    /// The seq of the event's checkpoint.
    pub seq: Option<i64>,
    /// For a writing session, its start.
    pub began: Option<OffsetDateTime>,
    pub people: Vec<AccountId>,
    /// The history verb, `before_deletion` for the text from before a large deletion, or `None` for a writing session.
    pub verb: Option<String>,
    /// The values for the event's sentence.
    pub detail: Option<Value>,
    /// The name of the token that it came by.
    pub via: Option<String>,
}

/// Lists a proposal's events, newest first, after `after`.
pub async fn list(
    db: impl PgExecutor<'_>,
    proposal: ProposalId,
    after: Option<(OffsetDateTime, String)>,
    limit: i64,
) -> sqlx::Result<Vec<TimelineRow>> {
    fetch_rows(db, proposal, after, limit, false).await
}

/// Finds the latest event older than `after` that has a saved text.
pub async fn find_text_before(
    db: impl PgExecutor<'_>,
    proposal: ProposalId,
    after: (OffsetDateTime, String),
) -> sqlx::Result<Option<TimelineRow>> {
    Ok(fetch_rows(db, proposal, Some(after), 1, true).await?.pop())
}

async fn fetch_rows(
    db: impl PgExecutor<'_>,
    proposal: ProposalId,
    after: Option<(OffsetDateTime, String)>,
    limit: i64,
    only_steps: bool,
) -> sqlx::Result<Vec<TimelineRow>> {
    let (after_at, after_key) = after.unzip();
    let rows = sqlx::query_file!("src/writing/timeline.sql", proposal.0, after_at, after_key, limit, only_steps).fetch_all(db).await?;
    Ok(rows
        .into_iter()
        .map(|row| TimelineRow {
            at: row.at,
            key: row.key,
            seq: row.seq,
            began: row.began,
            people: row.people.into_iter().map(AccountId).collect(),
            verb: row.verb,
            detail: row.detail,
            via: row.via,
        })
        .collect())
}

/// A summary of the edits after a seq.
#[derive(Clone, Debug)]
pub struct RecentEdits {
    pub people: Vec<AccountId>,
    pub began: OffsetDateTime,
    /// The time of the latest edit.
    pub latest: OffsetDateTime,
}

/// Summarises the edits after a seq that have not been compacted, or returns `None` if there are none.
pub async fn find_edits_after(db: impl PgExecutor<'_>, document: ProposalId, after_seq: i64) -> sqlx::Result<Option<RecentEdits>> {
    let row = sqlx::query!(
        r#"
        select array_remove(array_agg(distinct account), null) as "people?", min(at) as "began?", max(at) as "latest?"
        from updates
        -- an empty update only carries other rows, which have their own entries
        where document = $1 and seq > $2 and bytes <> '\x0000'
        "#,
        document.0,
        after_seq,
    )
    .fetch_one(db)
    .await?;
    let people = row.people.unwrap_or_default().into_iter().map(AccountId).collect();
    Ok(row.began.zip(row.latest).map(|(began, latest)| RecentEdits { people, began, latest }))
}

/// A proposal's number, its creation time and the accepted version it was forked from.
pub struct ProposalOrigin {
    pub made: OffsetDateTime,
    /// 0 for the empty text.
    pub base: i32,
}

pub async fn find_origin(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Option<ProposalOrigin>> {
    sqlx::query_as!(
        ProposalOrigin,
        r#"
        select created_at as made, coalesce(
            -- what has arrived since then is remembered for good
            previous_version(
                design, (select min(split_part(cause, ' ', 2)::integer) from landed where document = proposals.id and cause like 'version %')
            ),
            base
        ) as "base!"
        from proposals
        where id = $1
        "#,
        proposal.0,
    )
    .fetch_optional(db)
    .await
}
