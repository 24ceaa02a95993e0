//! Edits whose authors an admin must name: those that browsers sent back after a restore from a backup, and those from files.

use model::account::Person;
use model::ids::{AccountId, ProposalId};
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::Writer;
use crate::decode::person;
use crate::gates::{self, Wanted};
use crate::log::deletion_client;

/// A document that was restored from a backup.
#[derive(Clone, Debug)]
pub struct RestoredDocument {
    pub at: OffsetDateTime,
    /// The Yjs clients of its returned edits.
    pub clients: Vec<u64>,
}

/// Returns `None` if the database was never restored, or the document is newer than the restore.
pub async fn find_restored(db: impl PgExecutor<'_>, document: ProposalId) -> sqlx::Result<Option<RestoredDocument>> {
    let row = sqlx::query!(
        r#"
        select instance.restored_at as "at!", array(select distinct unnest(clients) from returned_edits where document = $1) as "clients!"
        from instance
        join proposals on proposals.id = $1 and proposals.created_at <= instance.restored_at
        "#,
        document.0,
    )
    .fetch_optional(db)
    .await?;
    Ok(row.map(|row| RestoredDocument { at: row.at, clients: row.clients.into_iter().map(i64::cast_unsigned).collect() }))
}

/// Marks the update at `seq` as returned, in the transaction that has appended it.
pub async fn insert(db: impl PgExecutor<'_>, document: ProposalId, seq: i64, clients: &[u64]) -> sqlx::Result<()> {
    let clients: Vec<i64> = clients.iter().map(|client| client.cast_signed()).collect();
    sqlx::query!(
        "
        insert into returned_edits (document, seq, account, clients)
        values ($1, $2, (select account from updates where document = $1 and seq = $2), $3)
        ",
        document.0,
        seq,
        &clients,
    )
    .execute(db)
    .await?;
    Ok(())
}

/// Marks the document's head as coming from a file by these people, who match no member. No name means that nobody is known.
pub async fn insert_outsiders(db: &mut Writer, document: ProposalId, names: &[String]) -> sqlx::Result<()> {
    sqlx::query!(
        "
        insert into returned_edits as known (document, seq, clients, outsiders) select $1, head, '{}', $2 from logs where id = $1
        on conflict (document, seq) do update
        set named = false, outsiders = array(select distinct unnest(case when not known.named then known.outsiders end || excluded.outsiders))
        ",
        document.0,
        names,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// What is known of edits that have no authors yet: who sent them back, or who wrote their file.
pub struct UnnamedEdits {
    account: Option<Uuid>,
    outsiders: Option<Vec<String>>,
}

/// Removes the marks of the edits after `seq` that have no authors yet, and returns them.
pub async fn take_unnamed(db: &mut Writer, document: ProposalId, seq: i64) -> sqlx::Result<Vec<UnnamedEdits>> {
    let query = sqlx::query_as!(
        UnnamedEdits,
        "
        with taken as (delete from returned_edits where document = $1 and seq > $2 and not named returning account, outsiders)
        select distinct account, outsiders from taken
        ",
        document.0,
        seq,
    );
    query.fetch_all(&mut **db).await
}

/// Gives these marks to a document's first edit. Each mark needs a seq of its own, so the marks count down from that edit's.
pub async fn insert_unnamed(db: &mut Writer, document: ProposalId, marks: &[UnnamedEdits]) -> sqlx::Result<()> {
    for (seq, UnnamedEdits { account, outsiders }) in (i64::MIN..=1).rev().zip(marks) {
        sqlx::query!(
            "insert into returned_edits (document, seq, account, clients, outsiders) values ($1, $2, $3, '{}', $4)",
            document.0,
            seq,
            *account,
            outsiders.as_deref(),
        )
        .execute(&mut **db)
        .await?;
    }
    Ok(())
}

/// Someone whose browser sent back edits that have no authors yet, or the people who wrote a file.
#[derive(Clone, Debug)]
pub struct Sender {
    pub person: Person,
    /// `None` if the account was deleted.
    pub email: Option<String>,
    /// The seq of the last of those edits.
    pub last_seq: i64,
    /// Set instead of the person if the edits came from a file.
    pub outsiders: Option<Vec<String>>,
}

/// Lists the senders of the edits that have no authors yet, ordered by name.
pub async fn list_senders(db: impl PgExecutor<'_>, document: ProposalId) -> sqlx::Result<Vec<Sender>> {
    Ok(gates::find(db, Wanted::without_revision(document)).await?.senders)
}

/// Makes these distinct accounts authors from the first edit without authors on, and marks those edits as named up to `seq`.
/// Returns the accounts ordered by name, or none if there is no such edit. Call it under the document's lock.
pub async fn name_authors(
    db: &mut Writer,
    document: ProposalId,
    seq: i64,
    authors: &[AccountId],
    at: OffsetDateTime,
) -> sqlx::Result<Vec<Person>> {
    let (accounts, clients): (Vec<_>, Vec<_>) = authors.iter().map(|author| (author.0, deletion_client(*author).cast_signed())).unzip();
    let rows = sqlx::query!(
        "
        with named as (
            update returned_edits set named = true where document = $1 and seq <= $2 and not named returning seq
        ),
        contributed as (
            insert into contributions as known (document, client, account, first_seq, last_seq, first_at)
            select $1, authors.client, authors.account, (select min(seq) from named), (select max(seq) from named), $5
            from unnest($3::uuid[], $4::bigint[]) as authors (account, client)
            where exists (select from named)
            on conflict (document, client) do update
            set first_seq = least(known.first_seq, excluded.first_seq), last_seq = greatest(known.first_seq, known.last_seq, excluded.last_seq)
            returning account
        )
        select accounts.id, accounts.name
        from accounts
        where accounts.id in (select account from contributed)
        order by lower(accounts.name), accounts.id
        ",
        document.0,
        seq,
        &accounts,
        &clients,
        at,
    )
    .fetch_all(&mut **db)
    .await?;
    Ok(rows.into_iter().map(|row| person(Some(row.id), Some(row.name))).collect())
}
