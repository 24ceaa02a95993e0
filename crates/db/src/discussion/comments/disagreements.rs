//! The comments that say "Disagree, but go ahead".

use model::account::Person;
use model::ids::{ProposalId, ThreadId};
use sqlx::PgExecutor;

use crate::decode::person;

pub struct DisagreementRow {
    pub thread: ThreadId,
    pub by: Person,
    /// Markdown.
    pub body: String,
}

/// Lists those of a proposal, oldest first.
pub async fn list_disagreements(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Vec<DisagreementRow>> {
    let query = sqlx::query!(
        r#"
        select comments.thread as "thread!", comments.body as "body!", comments.via as "via?", accounts.id as "by?", accounts.name as "by_name?"
        from threads
        join comments on comments.thread = threads.id and comments.outcome = 'disagree'
        left join accounts on accounts.id = comments.author
        where threads.proposal = $1
        order by comments.created_at, comments.id
        "#,
        proposal.0,
    );
    let rows = query.fetch_all(db).await?.into_iter();
    Ok(rows
        .map(|row| DisagreementRow { thread: ThreadId(row.thread), by: person(row.by, row.by_name).via(row.via), body: row.body })
        .collect())
}
