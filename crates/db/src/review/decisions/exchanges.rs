//! What was said in a decision's threads, as it read at the merge.

use std::collections::HashMap;

use model::decision::{CommentExcerpt, Exchange};
use model::ids::{ProposalId, ThreadId};
use model::thread::Outcome;
use sqlx::PgExecutor;
use time::{Date, OffsetDateTime};

use crate::decode::{parse_enum, person};

/// Returns the first comment and the last `replies` of each thread that had any at `at`, without later edits.
pub async fn list_exchanges(
    db: impl PgExecutor<'_>,
    threads: &[ThreadId],
    at: OffsetDateTime,
    replies: i64,
) -> sqlx::Result<Vec<Exchange>> {
    let ids: Vec<_> = threads.iter().map(|thread| thread.0).collect();
    let rows = sqlx::query!(
        r#"
        select said.thread as "thread!", said.outcome as "outcome?", said.via as "via?", greatest(said.total - 1 - $3, 0) as "omitted!",
            left(coalesce(earlier.body, said.body), 1000) as "body!", accounts.id as "by?", accounts.name as "by_name?"
        from (
            select id, thread, author, body, outcome, edited_at, via,
                row_number() over (partition by thread order by created_at, id) as place, count(*) over (partition by thread) as total
            from comments
            where thread = any($1) and created_at <= $2
        ) as said
        left join accounts on accounts.id = said.author
        left join lateral (
            select body from earlier_wordings
            where comment = said.id and said.edited_at > $2 and written_at <= $2
            order by nth desc
            limit 1
        ) as earlier on true
        where said.place = 1 or said.place > said.total - $3
        order by said.thread, said.place
        "#,
        &ids,
        at,
        replies,
    )
    .fetch_all(db)
    .await?;
    let mut exchanges: Vec<Exchange> = Vec::new();
    for row in rows {
        let outcome: Option<Outcome> = row.outcome.as_deref().map(parse_enum).transpose()?;
        let body = outcome.map_or_else(|| row.body.clone(), |outcome| outcome.with_body(&row.body));
        let (thread, comment) = (ThreadId(row.thread), CommentExcerpt { by: person(row.by, row.by_name).via(row.via), body });
        match exchanges.last_mut().filter(|exchange| exchange.thread == thread) {
            Some(exchange) => exchange.replies.push(comment),
            None => exchanges.push(Exchange { thread, first: comment, omitted: row.omitted, replies: Vec::new() }),
        }
    }
    Ok(exchanges)
}

/// Returns "Settled: …", "Risk: …" or "Parked: …" for each thread whose latest outcome at `at` was one of these, without later edits.
pub async fn list_conclusions(db: impl PgExecutor<'_>, threads: &[ThreadId], at: OffsetDateTime) -> sqlx::Result<Vec<(ThreadId, String)>> {
    let ids: Vec<_> = threads.iter().map(|thread| thread.0).collect();
    let rows = sqlx::query!(
        r#"
        select latest.thread as "thread!", latest.outcome as "outcome!", left(coalesce(earlier.body, latest.body), 1000) as "body!"
        from (
            select distinct on (thread) id, thread, body, outcome, edited_at
            from comments
            where thread = any($1) and created_at <= $2 and outcome is not null
            order by thread, created_at desc, id desc
        ) as latest
        left join lateral (
            select body from earlier_wordings
            where comment = latest.id and latest.edited_at > $2 and written_at <= $2
            order by nth desc
            limit 1
        ) as earlier on true
        where latest.outcome in ('agreed', 'risk', 'parked')
        "#,
        &ids,
        at,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter().map(|row| Ok((ThreadId(row.thread), parse_enum::<Outcome>(&row.outcome)?.with_body(&row.body)))).collect()
}

/// Finds the day, in the team's time zone, on which a meeting last concluded or parked each of a proposal's points.
pub async fn list_meeting_days(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<HashMap<ThreadId, Date>> {
    let query = sqlx::query!(
        r#"
        select threads.id, max((comments.created_at at time zone usable_zone(teams.time_zone))::date) as "day!"
        from threads
        join teams on teams.id = threads.team
        join comments on comments.thread = threads.id
        where threads.proposal = $1 and comments.outcome in ('agreed', 'risk', 'follow_up', 'parked')
        group by threads.id
        "#,
        proposal.0,
    );
    Ok(query.fetch_all(db).await?.into_iter().map(|row| (ThreadId(row.id), row.day)).collect())
}
