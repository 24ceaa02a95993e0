//! The changes that answers carry.

use model::anchor::{AnchorRange, Passage};
use model::ids::{AccountId, CommentId, ProposalId, ThreadId};
use serde::{Deserialize, Serialize};
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::Writer;

/// As a revision's number, the version whose merge left out the edits that the proposal began with.
pub const LEFT_OUT_OF: i32 = 0;

/// A change between a revision and the live text, as it was when it was chosen.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ChosenChange {
    /// The revision's proposal. A thread can move to another proposal, whose revisions have the same numbers.
    pub proposal: ProposalId,
    /// [`LEFT_OUT_OF`] if the change came with its thread from a merged proposal.
    pub revision: i32,
    /// The UTF-16 range in the revision, which never changes. Empty for an addition.
    pub old: (u32, u32),
    /// The new words, stored like a thread's passage. `None` for a removal.
    pub new: Option<(AnchorRange, Passage)>,
}

/// A Done that carries changes.
pub struct AnswerRow {
    pub thread: ThreadId,
    pub at: OffsetDateTime,
    pub changes: Json<Vec<ChosenChange>>,
    /// Whether it is the viewer's own draft.
    pub is_own_draft: bool,
    /// Whether a Not yet or a Won't do was published after it.
    pub is_replaced: bool,
}

/// Sets the changes of an account's unsent Done. Returns the draft's id and whether it is shared, or `None` if there is no such draft.
pub async fn set_in_draft(
    db: &mut Writer,
    thread: ThreadId,
    account: AccountId,
    changes: &[ChosenChange],
) -> sqlx::Result<Option<(CommentId, bool)>> {
    let query = sqlx::query!(
        "update drafts set changes = nullif($3::jsonb, '[]') where thread = $1 and account = $2 and outcome = 'done' returning id, is_shared",
        thread.0,
        account.0,
        Json(changes) as _,
    );
    Ok(query.fetch_optional(&mut **db).await?.map(|row| (CommentId(row.id), row.is_shared)))
}

pub async fn set_in_comment(db: &mut Writer, comment: CommentId, changes: &[ChosenChange]) -> sqlx::Result<()> {
    let query = sqlx::query!("update comments set changes = nullif($2::jsonb, '[]') where id = $1", comment.0, Json(changes) as _);
    query.execute(&mut **db).await.map(drop)
}

pub async fn find_in_comment(db: impl PgExecutor<'_>, comment: CommentId) -> sqlx::Result<Vec<ChosenChange>> {
    let query = sqlx::query_scalar!(r#"select changes as "changes: Json<Vec<ChosenChange>>" from comments where id = $1"#, comment.0);
    Ok(query.fetch_optional(db).await?.flatten().map_or_default(|json| json.0))
}

/// Lists what each of a thread's answers carries, also everybody's unsent ones.
pub async fn list_by_answer(db: impl PgExecutor<'_>, thread: ThreadId) -> sqlx::Result<Vec<(CommentId, Vec<ChosenChange>)>> {
    let query = sqlx::query!(
        r#"
        select id as "id!", changes as "changes!: Json<Vec<ChosenChange>>" from comments where thread = $1 and changes is not null
        union all
        select id, changes from drafts where thread = $1 and changes is not null
        "#,
        thread.0,
    );
    Ok(query.fetch_all(db).await?.into_iter().map(|row| (CommentId(row.id), row.changes.0)).collect())
}

/// Replaces the changes of an answer, whether it is posted or unsent.
pub async fn replace(db: &mut Writer, answer: CommentId, changes: &[ChosenChange]) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "with drafted as (update drafts set changes = $2 where id = $1) update comments set changes = $2 where id = $1",
        answer.0,
        Json(changes) as _,
    );
    query.execute(&mut **db).await.map(drop)
}

/// Lists these threads' answers that carry changes, oldest first. A `viewer` also gets their own drafts and the shared ones that they see.
pub async fn list(db: impl PgExecutor<'_>, threads: &[ThreadId], viewer: Option<AccountId>) -> sqlx::Result<Vec<AnswerRow>> {
    let ids: Vec<Uuid> = threads.iter().map(|thread| thread.0).collect();
    let query = sqlx::query!(
        r#"
        select thread as "thread!", created_at as "at!", changes as "changes!: Json<Vec<ChosenChange>>", false as "is_own_draft!",
            exists (
                select from comments as later
                where later.thread = comments.thread and later.created_at > comments.created_at and later.outcome in ('not_yet', 'wont_do')
            ) as "is_replaced!"
        from comments
        where thread = any($1) and changes is not null
        union all
        select thread, created_at, changes, account = $2, false
        from drafts
        where thread = any($1) and changes is not null and $2::uuid is not null
            and (account = $2 or exists (select from shared_answers where id = drafts.id and sees_answer(shared_answers, $2)))
        order by 2
        "#,
        &ids,
        viewer.map(|viewer| viewer.0),
    );
    let rows = query.fetch_all(db).await?.into_iter().map(|row| AnswerRow {
        thread: ThreadId(row.thread),
        at: row.at,
        changes: row.changes,
        is_own_draft: row.is_own_draft,
        is_replaced: row.is_replaced,
    });
    Ok(rows.collect())
}
