//! The threads that belong to reviews, above all those that hold a summary.

use std::collections::HashMap;

use model::ids::{AccountId, ProposalId, ReviewId, ThreadId};
use model::thread::ReviewPart;
use sqlx::PgExecutor;

use crate::Writer;

pub async fn update_point(db: &mut Writer, review: ReviewId, point: ThreadId) -> sqlx::Result<()> {
    sqlx::query!("update reviews set point = $2 where id = $1", review.0, point.0).execute(&mut **db).await.map(drop)
}

/// Lists the open threads that began as a summary of this reviewer's, oldest first.
pub async fn list_open_points(db: impl PgExecutor<'_>, proposal: ProposalId, reviewer: AccountId) -> sqlx::Result<Vec<ThreadId>> {
    let query = sqlx::query_scalar!(
        "
        select id from threads
        where resolved_at is null and id in (select point from reviews where proposal = $1 and account = $2)
        order by created_at
        ",
        proposal.0,
        reviewer.0,
    );
    Ok(query.fetch_all(db).await?.into_iter().map(ThreadId).collect())
}

/// Finds the threads whose starters have finished a review since.
pub async fn list_parts(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<HashMap<ThreadId, ReviewPart>> {
    let query = sqlx::query!(
        r#"
        select threads.id, bool_or(reviews.point = threads.id) is true as "is_summary!"
        from threads
        join reviews on reviews.proposal = $1 and reviews.account = threads.created_by and reviews.at >= threads.created_at
        where threads.proposal = $1
        group by threads.id
        "#,
        proposal.0,
    );
    let part = |is_summary: bool| if is_summary { ReviewPart::Summary } else { ReviewPart::Comment };
    Ok(query.fetch_all(db).await?.into_iter().map(|row| (ThreadId(row.id), part(row.is_summary))).collect())
}

/// Finds the revision on which each thread's starter last said "Not yet": that of their review, or else the newest at that time.
pub async fn list_rechecked(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<HashMap<ThreadId, i32>> {
    let query = sqlx::query!(
        "
        select distinct on (threads.id) threads.id, coalesce(
            (select max(revision) from reviews where proposal = $1 and account = comments.author and at = comments.created_at),
            (select max(number) from revisions where proposal = $1 and created_at <= comments.created_at)
        ) as revision
        from threads
        join comments on comments.thread = threads.id and comments.outcome = 'not_yet'
        where threads.proposal = $1 and exists (select from proposals where id = $1 and state = 'in_review')
        order by threads.id, comments.created_at desc
        ",
        proposal.0,
    );
    Ok(query.fetch_all(db).await?.into_iter().filter_map(|row| Some((ThreadId(row.id), row.revision?))).collect())
}
