//! Suggestions: the edits that a thread proposes, and their state.

use model::account::Person;
use model::anchor::{AnchorRange, Passage, Surroundings};
use model::ids::{AccountId, ProposalId, ThreadId};
use model::suggestion::SuggestionState;
use serde::{Deserialize, Serialize};
use sqlx::types::Json;
use sqlx::{PgConnection, PgExecutor};
use uuid::Uuid;

use crate::Writer;
use crate::decode::{parse_enum, person};

/// One replacement in a suggestion. Drafts store it as JSON.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EditRow {
    pub range: AnchorRange,
    /// The current text.
    pub passage: Passage,
    pub replacement: String,
}

/// A suggestion without its edits.
#[derive(Clone, Debug)]
pub struct SuggestionRow {
    pub thread: ThreadId,
    /// The thread's proposal, or `None` if it is on the accepted text.
    pub proposal: Option<ProposalId>,
    pub by: Person,
    pub state: SuggestionState,
    /// Incremented whenever the edits change.
    pub edition: i32,
}

impl SuggestionRow {
    /// Returns the cause of the log entry that applies this suggestion. The timeline and the feed read the thread from the stored cause.
    pub fn cause(&self) -> String {
        format!("suggestion {} {}", self.thread, self.edition)
    }
}

/// Inserts a suggestion for an existing thread. `edition` must be higher than any that a client has seen.
pub async fn insert(db: &mut Writer, thread: ThreadId, edition: i32, edits: &[EditRow]) -> sqlx::Result<()> {
    sqlx::query!("insert into suggestions (thread, edition) values ($1, $2)", thread.0, edition).execute(&mut **db).await?;
    insert_edits(db, thread, edits).await
}

/// Replaces the edits of an open suggestion.
pub async fn replace_edits(db: &mut Writer, thread: ThreadId, edits: &[EditRow]) -> sqlx::Result<()> {
    sqlx::query!("update suggestions set edition = edition + 1 where thread = $1", thread.0).execute(&mut **db).await?;
    sqlx::query!("delete from suggested_edits where thread = $1", thread.0).execute(&mut **db).await?;
    insert_edits(db, thread, edits).await
}

async fn insert_edits(db: &mut Writer, thread: ThreadId, edits: &[EditRow]) -> sqlx::Result<()> {
    let column = |value: fn(&EditRow) -> &str| -> Vec<String> { edits.iter().map(|edit| value(edit).to_owned()).collect() };
    let bytes = |value: fn(&EditRow) -> &[u8]| -> Vec<Vec<u8>> { edits.iter().map(|edit| value(edit).to_vec()).collect() };
    let surroundings: Vec<_> = edits.iter().map(|edit| edit.passage.surroundings.as_ref().map(Json)).collect();
    sqlx::query!(
        "
        insert into suggested_edits (
            thread, nth, anchor_start, anchor_end, original, original_before, original_after, replacement, surroundings
        )
        select $1, rows.*
        from rows from (
            generate_series(1, cardinality($2::bytea[])),
            unnest($2::bytea[]), unnest($3::bytea[]), unnest($4::text[]), unnest($5::text[]), unnest($6::text[]), unnest($7::text[]),
            unnest($8::jsonb[])
        ) as rows
        ",
        thread.0,
        &bytes(|edit| &edit.range.start),
        &bytes(|edit| &edit.range.end),
        &column(|edit| &edit.passage.quote),
        &column(|edit| &edit.passage.before),
        &column(|edit| &edit.passage.after),
        &column(|edit| &edit.replacement),
        &surroundings as _,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Stores the range and the surroundings of the edit that had the range `old`, unless the suggestion no longer has that edit.
pub async fn update_place(db: impl PgExecutor<'_>, thread: ThreadId, old: &AnchorRange, edit: &EditRow) -> sqlx::Result<()> {
    sqlx::query!(
        "
        update suggested_edits
        set anchor_start = $4, anchor_end = $5, surroundings = $6
        where thread = $1 and anchor_start = $2 and anchor_end = $3
        ",
        thread.0,
        old.start,
        old.end,
        edit.range.start,
        edit.range.end,
        edit.passage.surroundings.as_ref().map(Json) as _,
    )
    .execute(db)
    .await?;
    Ok(())
}

/// Loads a suggestion and locks it until the transaction ends, so that no one else can decide or change it.
pub async fn lock(db: &mut PgConnection, thread: ThreadId) -> sqlx::Result<Option<SuggestionRow>> {
    sqlx::query!("select thread from suggestions where thread = $1 for update", thread.0).fetch_optional(&mut *db).await?;
    Ok(list_by_threads(db, &[thread]).await?.pop())
}

/// Lists the suggestions among these threads.
pub async fn list_by_threads(db: impl PgExecutor<'_>, threads: &[ThreadId]) -> sqlx::Result<Vec<SuggestionRow>> {
    let ids: Vec<Uuid> = threads.iter().map(|thread| thread.0).collect();
    let rows = sqlx::query!(
        r#"
        select suggestions.thread, suggestions.state, suggestions.edition, threads.proposal, threads.via,
            accounts.id as "by?", accounts.name as "by_name?"
        from suggestions
        join threads on threads.id = suggestions.thread
        left join accounts on accounts.id = threads.created_by
        where suggestions.thread = any($1)
        "#,
        &ids,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter()
        .map(|row| {
            Ok(SuggestionRow {
                thread: ThreadId(row.thread),
                proposal: row.proposal.map(ProposalId),
                by: person(row.by, row.by_name).via(row.via),
                state: parse_enum(&row.state)?,
                edition: row.edition,
            })
        })
        .collect()
}

/// Lists the edits of these suggestions in text order.
pub async fn list_edits(db: impl PgExecutor<'_>, threads: &[ThreadId]) -> sqlx::Result<Vec<(ThreadId, EditRow)>> {
    let ids: Vec<Uuid> = threads.iter().map(|thread| thread.0).collect();
    let rows = sqlx::query!(
        r#"
        select thread, anchor_start, anchor_end, original, original_before, original_after, replacement,
            surroundings as "surroundings: Json<Surroundings>"
        from suggested_edits
        where thread = any($1)
        order by thread, nth
        "#,
        &ids,
    )
    .fetch_all(db)
    .await?;
    Ok(rows
        .into_iter()
        .map(|row| {
            let surroundings = row.surroundings.map(|json| json.0);
            let passage = Passage { quote: row.original, before: row.original_before, after: row.original_after, surroundings };
            let range = AnchorRange { start: row.anchor_start, end: row.anchor_end };
            (ThreadId(row.thread), EditRow { range, passage, replacement: row.replacement })
        })
        .collect())
}

/// Lists whose suggestions were accepted in a proposal, ordered by name. Includes threads that have moved to the accepted text.
pub async fn list_credited(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Vec<Person>> {
    let rows = sqlx::query!(
        "
        select accounts.id, accounts.name
        from accounts
        where exists (
            select from threads
            join suggestions on suggestions.thread = threads.id
            where (threads.proposal = $1 or threads.origin = $1) and threads.created_by = accounts.id and suggestions.state = 'accepted'
        )
        order by lower(accounts.name), accounts.id
        ",
        proposal.0,
    )
    .fetch_all(db)
    .await?;
    Ok(rows.into_iter().map(|row| Person { id: Some(AccountId(row.id)), name: row.name, via: None }).collect())
}

/// Lists a proposal's open suggestions, oldest first. The limit on threads bounds their number.
pub async fn list_open(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Vec<ThreadId>> {
    let ids = sqlx::query_scalar!(
        "
        select threads.id
        from threads join suggestions on suggestions.thread = threads.id
        where threads.proposal = $1 and suggestions.state = 'open'
        order by threads.created_at, threads.id
        ",
        proposal.0,
    )
    .fetch_all(db)
    .await?;
    Ok(ids.into_iter().map(ThreadId).collect())
}

/// Counts an account's open suggestions in a proposal.
pub async fn count_open_by_account(db: impl PgExecutor<'_>, proposal: ProposalId, account: AccountId) -> sqlx::Result<i64> {
    sqlx::query_scalar!(
        r#"
        select count(*) as "count!"
        from threads join suggestions on suggestions.thread = threads.id
        where threads.proposal = $1 and threads.created_by = $2 and suggestions.state = 'open'
        "#,
        proposal.0,
        account.0,
    )
    .fetch_one(db)
    .await
}

/// Sets a suggestion's state.
pub async fn update_state(db: &mut Writer, thread: ThreadId, state: SuggestionState) -> sqlx::Result<()> {
    sqlx::query!("update suggestions set state = $2 where thread = $1", thread.0, state.as_str()).execute(&mut **db).await?;
    Ok(())
}
