//! The unsent answers that authors share. These are the only drafts that anybody but their writer reads.

use model::ids::{AccountId, CommentId, ProposalId, ThreadId};
use sqlx::PgExecutor;

use crate::Writer;
use crate::comments::CommentRow;
use crate::decode::{parse_enum, person};

pub async fn share(db: &mut Writer, answer: CommentId) -> sqlx::Result<()> {
    sqlx::query!("update drafts set is_shared = true where id = $1", answer.0).execute(&mut **db).await.map(drop)
}

/// Lists the shared answers that `viewer` sees, their own too, oldest first.
pub async fn list_shared(db: impl PgExecutor<'_>, proposal: ProposalId, viewer: AccountId) -> sqlx::Result<Vec<CommentRow>> {
    let query = sqlx::query!(
        r#"
        select answers.id as "id!", answers.thread as "thread!", answers.body as "body!", answers.outcome, answers.created_at as "at!",
            accounts.id as "by!", accounts.name as "by_name!"
        from shared_answers as answers
        join accounts on accounts.id = answers.account
        where answers.proposal = $1 and sees_answer(answers, $2)
        order by answers.created_at, answers.id
        "#,
        proposal.0,
        viewer.0,
    );
    let answers = query.fetch_all(db).await?.into_iter().map(|row| {
        let outcome = row.outcome.as_deref().map(parse_enum).transpose()?;
        let by = person(Some(row.by), Some(row.by_name));
        Ok(CommentRow {
            id: CommentId(row.id),
            thread: ThreadId(row.thread),
            draft: true,
            by,
            body: row.body,
            outcome,
            at: row.at,
            edited: None,
        })
    });
    answers.collect()
}

/// Lists who has shared answers in a proposal.
pub async fn list_sharers(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Vec<AccountId>> {
    let query = sqlx::query_scalar!(
        r#"select account as "account!" from shared_answers where proposal = $1 group by account order by min(created_at)"#,
        proposal.0,
    );
    Ok(query.fetch_all(db).await?.into_iter().map(AccountId).collect())
}

/// Lists who sees a draft as a shared answer. Empty for any other draft.
pub async fn list_viewers(db: impl PgExecutor<'_>, draft: ThreadId) -> sqlx::Result<Vec<AccountId>> {
    let query = sqlx::query_scalar!(
        r#"
        select authors.account as "account!"
        from shared_answers as answers, lateral (
            select unnest(array[created_by, successor]) from proposals where id = answers.proposal
            union
            select account from contributions where document = answers.proposal
        ) as authors (account)
        where answers.id = $1 and sees_answer(answers, authors.account)
        "#,
        draft.0,
    );
    Ok(query.fetch_all(db).await?.into_iter().map(AccountId).collect())
}
