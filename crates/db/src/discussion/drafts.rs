//! Draft comments, replies and suggestions that wait for their author's review. Outside `shared`, every query filters by author.

use model::anchor::{AnchorRange, Passage, Surroundings};
use model::ids::{AccountId, CommentId, ProposalId, ThreadId};
use model::suggestion::SuggestionState;
use model::thread::Kind;
use sqlx::PgExecutor;
use sqlx::types::Json;

use crate::decode::{parse_enum, person};
use crate::suggestions::EditRow;
use crate::{Writer, comments, suggestions, threads};

mod publish;
mod replies;
mod shared;

pub use publish::{PublishedDraft, Selection, publish};
pub use replies::{count_answers, delete_answer, has_reply, insert_reply};
pub use shared::{list_shared, list_sharers, list_viewers, share};

/// Inserts a draft comment that starts a thread.
pub async fn insert(db: &mut Writer, new: threads::NewThreadRow<'_>, body: &str) -> sqlx::Result<()> {
    sqlx::query!(
        "
        insert into drafts (
            id, proposal, account, kind, anchor_start, anchor_end, quote, quote_before, quote_after, revision, body, created_at, surroundings
        )
        values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)
        ",
        new.id.0,
        new.proposal.0,
        new.by.0,
        new.kind.as_str(),
        new.range.map(|range| range.start.as_slice()),
        new.range.map(|range| range.end.as_slice()),
        new.passage.quote,
        new.passage.before,
        new.passage.after,
        new.revision,
        body,
        new.at,
        new.passage.surroundings.as_ref().map(Json) as _,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Inserts or updates a draft suggestion. Returns false if it was withdrawn.
pub async fn upsert_suggestion(db: &mut Writer, new: threads::NewThreadRow<'_>, edition: i32, edits: &[EditRow]) -> sqlx::Result<bool> {
    let done = sqlx::query!(
        "
        insert into drafts (
            id, proposal, account, kind, anchor_start, anchor_end, quote, quote_before, quote_after, edition, edits, created_at, revision,
            surroundings
        )
        values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14)
        on conflict (id) do update
            set anchor_start = excluded.anchor_start, anchor_end = excluded.anchor_end, quote = excluded.quote,
                quote_before = excluded.quote_before, quote_after = excluded.quote_after, edits = excluded.edits,
                surroundings = excluded.surroundings
            where drafts.proposal = excluded.proposal and drafts.account = excluded.account and not drafts.withdrawn
        ",
        new.id.0,
        new.proposal.0,
        new.by.0,
        new.kind.as_str(),
        new.range.map(|range| range.start.as_slice()),
        new.range.map(|range| range.end.as_slice()),
        new.passage.quote,
        new.passage.before,
        new.passage.after,
        edition,
        Json(edits) as _,
        new.at,
        new.revision,
        new.passage.surroundings.as_ref().map(Json) as _,
    )
    .execute(&mut **db)
    .await?;
    Ok(done.rows_affected() == 1)
}

/// Lists an account's drafts in a proposal as new threads and comments (including replies). Their number is limited on insert.
pub async fn list(
    db: impl PgExecutor<'_>,
    proposal: ProposalId,
    account: AccountId,
) -> sqlx::Result<(Vec<threads::ThreadRow>, Vec<comments::CommentRow>)> {
    let rows = sqlx::query!(
        r#"
        select drafts.id, coalesce(drafts.thread, drafts.id) as "thread!", drafts.kind, drafts.anchor_start, drafts.anchor_end,
            drafts.quote, drafts.quote_before, drafts.quote_after, drafts.revision, drafts.body, drafts.created_at, drafts.withdrawn,
            drafts.outcome, accounts.name, drafts.surroundings as "surroundings: Json<Surroundings>"
        from drafts
        join accounts on accounts.id = drafts.account
        where drafts.proposal = $1 and drafts.account = $2
        order by drafts.created_at, drafts.id
        "#,
        proposal.0,
        account.0,
    )
    .fetch_all(db)
    .await?;
    let (mut thread_rows, mut comment_rows) = (Vec::new(), Vec::new());
    for row in rows {
        let (thread, by) = (ThreadId(row.thread), person(Some(account.0), Some(row.name)));
        if let Some(body) = row.body.filter(|_| !row.withdrawn) {
            let outcome = row.outcome.as_deref().map(parse_enum).transpose()?;
            let (id, by, at) = (CommentId(row.id), by.clone(), row.created_at);
            comment_rows.push(comments::CommentRow { id, thread, draft: true, by, body, outcome, at, edited: None });
        }
        let Some(kind) = row.kind else { continue };
        thread_rows.push(threads::ThreadRow {
            id: thread,
            draft: true,
            proposal: Some(proposal),
            origin: None,
            kind: parse_enum(&kind)?,
            range: row.anchor_start.zip(row.anchor_end).map(|(start, end)| AnchorRange { start, end }),
            passage: Passage {
                quote: row.quote,
                before: row.quote_before,
                after: row.quote_after,
                surroundings: row.surroundings.map(|json| json.0),
            },
            revision: row.revision,
            detached: false,
            resolved: row.withdrawn.then(|| (by.clone(), row.created_at)),
            by,
            created: row.created_at,
            dismissed: None,
            answered: None,
            assignee: None,
            due: None,
        });
    }
    Ok((thread_rows, comment_rows))
}

/// Lists an account's draft suggestions in a proposal, with their edits.
pub async fn list_suggestions(
    db: impl PgExecutor<'_>,
    proposal: ProposalId,
    account: AccountId,
) -> sqlx::Result<Vec<(suggestions::SuggestionRow, Vec<EditRow>)>> {
    let rows = sqlx::query!(
        r#"
        select drafts.id, drafts.edition, drafts.withdrawn, drafts.edits as "edits!: Json<Vec<EditRow>>", accounts.name
        from drafts
        join accounts on accounts.id = drafts.account
        where drafts.proposal = $1 and drafts.account = $2 and drafts.edits is not null
        order by drafts.created_at, drafts.id
        "#,
        proposal.0,
        account.0,
    )
    .fetch_all(db)
    .await?;
    let suggestions = rows.into_iter().map(|row| {
        let (thread, by) = (ThreadId(row.id), person(Some(account.0), Some(row.name)));
        let state = if row.withdrawn { SuggestionState::Withdrawn } else { SuggestionState::Open };
        (suggestions::SuggestionRow { thread, proposal: Some(proposal), by, state, edition: row.edition }, row.edits.0)
    });
    Ok(suggestions.collect())
}

/// Counts the drafts that the account's next review of a proposal would publish.
pub async fn count(db: impl PgExecutor<'_>, proposal: ProposalId, account: AccountId) -> sqlx::Result<i64> {
    sqlx::query_scalar!(
        r#"select count(*) as "count!" from drafts where proposal = $1 and account = $2 and not withdrawn"#,
        proposal.0,
        account.0,
    )
    .fetch_one(db)
    .await
}

/// Counts those of them that have a comment, which a typed suggestion has not.
pub async fn count_comments(db: impl PgExecutor<'_>, proposal: ProposalId, account: AccountId) -> sqlx::Result<i64> {
    let query = sqlx::query_scalar!(
        r#"select count(body) as "count!" from drafts where proposal = $1 and account = $2 and not withdrawn"#,
        proposal.0,
        account.0,
    );
    query.fetch_one(db).await
}

/// Returns the proposal of one of the account's drafts.
pub async fn find_proposal(db: impl PgExecutor<'_>, draft: ThreadId, account: AccountId) -> sqlx::Result<Option<ProposalId>> {
    let proposal = sqlx::query_scalar!("select proposal from drafts where id = $1 and account = $2", draft.0, account.0);
    Ok(proposal.fetch_optional(db).await?.map(ProposalId))
}

/// Updates a draft's body. Returns false if the draft does not exist.
pub async fn update_body(db: &mut Writer, draft: ThreadId, account: AccountId, body: &str) -> sqlx::Result<bool> {
    let done =
        sqlx::query!("update drafts set body = $3 where id = $1 and account = $2", draft.0, account.0, body).execute(&mut **db).await?;
    Ok(done.rows_affected() == 1)
}

/// Updates a draft thread's kind. Returns false if the draft does not exist or is a reply.
pub async fn update_kind(db: &mut Writer, draft: ThreadId, account: AccountId, kind: Kind) -> sqlx::Result<bool> {
    let change =
        sqlx::query!("update drafts set kind = $3 where id = $1 and account = $2 and thread is null", draft.0, account.0, kind.as_str());
    Ok(change.execute(&mut **db).await?.rows_affected() == 1)
}

/// Withdraws a draft suggestion. Returns false if it does not exist.
pub async fn withdraw(db: &mut Writer, draft: ThreadId, account: AccountId) -> sqlx::Result<bool> {
    let change =
        sqlx::query!("update drafts set withdrawn = true where id = $1 and account = $2 and edits is not null", draft.0, account.0);
    Ok(change.execute(&mut **db).await?.rows_affected() == 1)
}

/// Deletes a draft. Returns false if it does not exist.
pub async fn delete(db: &mut Writer, draft: ThreadId, account: AccountId) -> sqlx::Result<bool> {
    let done = sqlx::query!("delete from drafts where id = $1 and account = $2", draft.0, account.0).execute(&mut **db).await?;
    Ok(done.rows_affected() == 1)
}

/// Counts each person's drafts in a proposal, without authors' answers, which a merge makes pointless. Only its writer may learn a count.
pub async fn count_unsent(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Vec<(AccountId, usize)>> {
    let rows = sqlx::query!(
        r#"
        select account, count(*) as "count!" from drafts
        where proposal = $1 and not withdrawn and (outcome is null or outcome = 'not_yet')
        group by account
        "#,
        proposal.0,
    );
    let rows = rows.fetch_all(db).await?;
    Ok(rows.into_iter().map(|row| (AccountId(row.account), usize::try_from(row.count).unwrap_or_default())).collect())
}
