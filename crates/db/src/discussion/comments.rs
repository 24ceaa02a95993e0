//! Queries for the comments in threads.

use model::account::Person;
use model::ids::{AccountId, CommentId, ProposalId, ThreadId};
use model::thread::Outcome;
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::Writer;
use crate::decode::{parse_enum, person};

mod disagreements;

pub use disagreements::{DisagreementRow, has_disagreement, list_disagreements, withdraw_disagreement};

pub struct NewComment<'a> {
    pub id: CommentId,
    pub thread: ThreadId,
    pub by: AccountId,
    /// Markdown.
    pub body: &'a str,
    pub at: OffsetDateTime,
}

pub async fn insert(db: &mut Writer, new: NewComment<'_>) -> sqlx::Result<()> {
    sqlx::query!(
        "insert into comments (id, thread, author, body, created_at) values ($1, $2, $3, $4, $5)",
        new.id.0,
        new.thread.0,
        new.by.0,
        new.body,
        new.at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Inserts a comment that holds an outcome. Its body may be empty.
pub async fn insert_with_outcome(db: &mut Writer, new: NewComment<'_>, outcome: Outcome) -> sqlx::Result<()> {
    sqlx::query!(
        "insert into comments (id, thread, author, body, created_at, outcome) values ($1, $2, $3, $4, $5, $6)",
        new.id.0,
        new.thread.0,
        new.by.0,
        new.body,
        new.at,
        outcome.as_str(),
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

#[derive(Clone)]
pub struct CommentRow {
    pub id: CommentId,
    pub thread: ThreadId,
    /// Whether this is a draft, which only its author sees and which is stored in `drafts`.
    pub draft: bool,
    pub by: Person,
    /// Markdown. Empty only with an outcome.
    pub body: String,
    pub outcome: Option<Outcome>,
    pub at: OffsetDateTime,
    pub edited: Option<OffsetDateTime>,
}

impl CommentRow {
    /// Returns its body with its outcome in words.
    pub fn words(&self) -> String {
        self.outcome.map_or_else(|| self.body.clone(), |outcome| outcome.with_body(&self.body))
    }
}

/// Lists the comments of these threads, oldest first. Their number is limited on insert.
pub async fn list_by_threads(db: impl PgExecutor<'_>, threads: &[ThreadId]) -> sqlx::Result<Vec<CommentRow>> {
    let ids: Vec<_> = threads.iter().map(|thread| thread.0).collect();
    let rows = sqlx::query!(
        r#"
        select comments.id, comments.thread, comments.body, comments.outcome, comments.created_at, comments.edited_at, comments.via,
            accounts.id as "by?", accounts.name as "by_name?"
        from comments
        left join accounts on accounts.id = comments.author
        where comments.thread = any($1)
        order by comments.created_at, comments.id
        "#,
        &ids,
    )
    .fetch_all(db)
    .await?;
    let comments = rows.into_iter().map(|row| {
        let outcome = row.outcome.as_deref().map(parse_enum).transpose()?;
        let (id, thread, by) = (CommentId(row.id), ThreadId(row.thread), person(row.by, row.by_name).via(row.via));
        Ok(CommentRow { id, thread, draft: false, by, body: row.body, outcome, at: row.created_at, edited: row.edited_at })
    });
    comments.collect()
}

/// Returns the joined bodies of the comments that an account posted in a thread at exactly `at`.
pub async fn find_bodies_at(db: impl PgExecutor<'_>, thread: ThreadId, by: AccountId, at: OffsetDateTime) -> sqlx::Result<String> {
    let query = sqlx::query_scalar!(
        r#"select coalesce(string_agg(body, E'\n\n'), '') as "words!" from comments where thread = $1 and author = $2 and created_at = $3"#,
        thread.0,
        by.0,
        at,
    );
    query.fetch_one(db).await
}

/// Returns the outcome of a comment or of a draft, whichever has this id.
pub async fn find_outcome(db: impl PgExecutor<'_>, comment: CommentId) -> sqlx::Result<Option<Outcome>> {
    let query =
        sqlx::query_scalar!("select outcome from comments where id = $1 union all select outcome from drafts where id = $1", comment.0);
    query.fetch_optional(db).await?.flatten().as_deref().map(parse_enum).transpose()
}

/// Returns a thread's participants and its number of comments.
pub async fn list_participants(db: impl PgExecutor<'_>, thread: ThreadId) -> sqlx::Result<(Vec<AccountId>, i64)> {
    let row = sqlx::query!(
        r#"
        select coalesce(array_agg(distinct author) filter (where author is not null), '{}') as "authors!", count(*) as "count!"
        from comments
        where thread = $1
        "#,
        thread.0,
    )
    .fetch_one(db)
    .await?;
    Ok((row.authors.into_iter().map(AccountId).collect(), row.count))
}

/// Returns whether a comment came by a token.
pub async fn is_by_token(db: impl PgExecutor<'_>, comment: CommentId) -> sqlx::Result<bool> {
    sqlx::query_scalar!(r#"select exists (select from comments where id = $1 and via is not null) as "found!""#, comment.0)
        .fetch_one(db)
        .await
}

/// Who has used an id, and where.
pub struct IdUse {
    pub by: Option<AccountId>,
    pub thread: ThreadId,
    pub proposal: Option<ProposalId>,
}

/// Finds the thread, comment or draft with an id. One statement reads all three, so a draft is also found while it is being published.
pub async fn find_id_use(db: impl PgExecutor<'_>, id: CommentId) -> sqlx::Result<Option<IdUse>> {
    let query = sqlx::query!(
        r#"
        select created_by as by, id as "thread!", coalesce(proposal, origin) as proposal from threads where id = $1
        union all
        select comments.author, threads.id, coalesce(threads.proposal, threads.origin)
        from comments
        join threads on threads.id = comments.thread
        where comments.id = $1
        union all
        select account, coalesce(thread, id), proposal from drafts where id = $1
        "#,
        id.0,
    );
    let row = query.fetch_optional(db).await?;
    Ok(row.map(|row| IdUse { by: row.by.map(AccountId), thread: ThreadId(row.thread), proposal: row.proposal.map(ProposalId) }))
}

/// Returns a comment's thread and author.
pub async fn find(db: impl PgExecutor<'_>, comment: CommentId) -> sqlx::Result<Option<(ThreadId, Option<AccountId>)>> {
    let row = sqlx::query!("select thread, author from comments where id = $1", comment.0).fetch_optional(db).await?;
    Ok(row.map(|row| (ThreadId(row.thread), row.author.map(AccountId))))
}
