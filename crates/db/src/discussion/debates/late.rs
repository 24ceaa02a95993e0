//! What was written in threads after their proposal's merge.

use model::account::Person;
use model::ids::ThreadId;
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::decode::person;

/// A regular expression for a question mark that is not part of an address.
pub(crate) const QUESTION_MARK: &str = "[?？؟](?![A-Za-z0-9])";

pub struct LateComment {
    pub thread: ThreadId,
    pub by: Person,
    pub at: OffsetDateTime,
    /// The start of its Markdown if it asks something, which is if it has a question mark or starts its thread.
    pub question: Option<String>,
}

/// Lists them oldest first.
pub async fn list_late(db: impl PgExecutor<'_>, threads: &[ThreadId]) -> sqlx::Result<Vec<LateComment>> {
    let ids: Vec<_> = threads.iter().map(|thread| thread.0).collect();
    let rows = sqlx::query!(
        r#"
        select comments.thread as "thread!", comments.created_at as "at!", comments.via as "via?",
            accounts.id as "by?", accounts.name as "by_name?",
            case when comments.created_at <= threads.created_at or comments.body ~ $2 then left(comments.body, 500) end as "question?"
        from threads
        join proposals on proposals.id = coalesce(threads.proposal, threads.origin)
        join versions on versions.design = proposals.design and versions.number = proposals.merged_version
        join comments on comments.thread = threads.id and comments.created_at > versions.created_at
        left join accounts on accounts.id = comments.author
        where threads.id = any($1)
        order by comments.created_at, comments.id
        "#,
        &ids,
        QUESTION_MARK,
    )
    .fetch_all(db)
    .await?;
    let comments = rows.into_iter().map(|row| LateComment {
        thread: ThreadId(row.thread),
        by: person(row.by, row.by_name).via(row.via),
        at: row.at,
        question: row.question,
    });
    Ok(comments.collect())
}
