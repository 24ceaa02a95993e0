//! The note that a revision is sent with. The revision keeps its newest note for messages, and each note is a thread too.

use model::account::Person;
use model::ids::{AccountId, CommentId, ProposalId};
use sqlx::PgExecutor;

use crate::Writer;
use crate::comments::NewComment;
use crate::decode::person;

pub struct NoteRow {
    pub revision: i32,
    /// Who wrote the note or, without one, sent the revision.
    pub by: Person,
    /// Markdown; empty if there is none.
    pub note: String,
}

/// Sets a revision's note, and returns whether that changed it.
pub async fn update(db: &mut Writer, proposal: ProposalId, revision: i32, note: &str, by: AccountId) -> sqlx::Result<bool> {
    let done = sqlx::query!(
        "update revisions set note = $3, note_by = $4, note_via = current_via() where proposal = $1 and number = $2 and note is distinct from $3",
        proposal.0,
        revision,
        note,
        by.0,
    );
    Ok(done.execute(&mut **db).await?.rows_affected() == 1)
}

/// Inserts a note's thread, which is resolved from the start, with the note as its first comment.
pub async fn insert_thread(db: &mut Writer, proposal: ProposalId, revision: i32, note: NewComment<'_>) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        insert into threads (id, team, design, proposal, origin, kind, revision, created_by, created_at, resolved_by, resolved_at)
        select $1, designs.team, designs.id, proposals.id, proposals.id, 'note', $3, $4, $5, $4, $5
        from proposals
        join designs on designs.id = proposals.design
        where proposals.id = $2
        ",
        note.thread.0,
        proposal.0,
        revision,
        note.by.0,
        note.at,
    );
    query.execute(&mut **db).await?;
    crate::comments::insert(db, note).await
}

/// Copies an edited comment to its revision, if it is the newest note of that revision.
pub async fn follow_edit(db: &mut Writer, comment: CommentId, body: &str) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        update revisions set note = $2
        from threads
        where threads.id = $1 and threads.kind = 'note' and revisions.proposal = threads.proposal and revisions.number = threads.revision
            and not exists (
                select from threads as later
                where later.proposal = threads.proposal and later.revision = threads.revision and later.kind = 'note'
                    and later.created_at > threads.created_at
            )
        ",
        comment.0,
        body,
    );
    query.execute(&mut **db).await.map(drop)
}

/// Returns the newest revision's note, or `None` if the proposal was never sent.
pub async fn find_latest(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Option<NoteRow>> {
    let row = sqlx::query!(
        r#"
        select revisions.number, revisions.note, accounts.id as "by?", accounts.name as "by_name?",
            case when revisions.note is null then revisions.via else revisions.note_via end as via
        from revisions
        left join accounts on accounts.id = case when revisions.note is null then revisions.created_by else revisions.note_by end
        where revisions.proposal = $1
        order by revisions.number desc
        limit 1
        "#,
        proposal.0,
    )
    .fetch_optional(db)
    .await?;
    Ok(row.map(|row| NoteRow { revision: row.number, by: person(row.by, row.by_name).via(row.via), note: row.note.unwrap_or_default() }))
}
