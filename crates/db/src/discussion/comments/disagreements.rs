//! The comments that say "Disagree, but go ahead".

use model::account::Person;
use model::ids::{ProposalId, ThreadId};
use sqlx::PgExecutor;

use crate::Writer;
use crate::decode::person;

pub struct DisagreementRow {
    pub thread: ThreadId,
    pub by: Person,
    /// Markdown.
    pub body: String,
}

/// Lists a proposal's disagreements, oldest first.
pub async fn list_disagreements(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Vec<DisagreementRow>> {
    let query = sqlx::query!(
        r#"
        select comments.thread as "thread!", comments.body as "body!", comments.via as "via?", accounts.id as "by?", accounts.name as "by_name?"
        from threads
        join comments on comments.thread = threads.id and comments.outcome = 'disagree'
        left join accounts on accounts.id = comments.author
        -- a merge can move one to the accepted text as a risk
        where threads.proposal = $1 or (threads.proposal is null and threads.origin = $1)
        order by comments.created_at, comments.id
        "#,
        proposal.0,
    );
    let rows = query.fetch_all(db).await?.into_iter();
    Ok(rows
        .map(|row| DisagreementRow { thread: ThreadId(row.thread), by: person(row.by, row.by_name).via(row.via), body: row.body })
        .collect())
}

pub async fn has_disagreement(db: impl PgExecutor<'_>, thread: ThreadId) -> sqlx::Result<bool> {
    let query =
        sqlx::query_scalar!(r#"select exists (select from comments where thread = $1 and outcome = 'disagree') as "found!""#, thread.0);
    query.fetch_one(db).await
}

/// The withdrawn disagreement stays in the thread as a plain comment.
pub async fn withdraw_disagreement(db: &mut Writer, thread: ThreadId) -> sqlx::Result<()> {
    sqlx::query!("update comments set outcome = null where thread = $1 and outcome = 'disagree'", thread.0)
        .execute(&mut **db)
        .await
        .map(drop)
}
