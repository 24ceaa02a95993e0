//! The log of live documents: updates in seq order, snapshots and contributions.

use model::ids::{AccountId, ProposalId, TeamId};
use sqlx::{PgConnection, PgExecutor};
use time::OffsetDateTime;
use uuid::Uuid;

mod append;

pub use append::{AppendOutcome, Batch, PlainBatch, append, append_plain, deletion_client};

/// A document's team, latest seq and state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogHead {
    pub team: TeamId,
    pub seq: i64,
    pub state: DocumentState,
}

/// Who can write to a document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DocumentState {
    /// Editors can write.
    Open,
    /// Only the server's own edits are accepted.
    Held,
    /// No one can write.
    Closed,
}

pub async fn find_head(db: impl PgExecutor<'_>, document: ProposalId) -> sqlx::Result<Option<LogHead>> {
    let row = sqlx::query!(r#"select team as "team!", head as "head!", state as "state!" from logs where id = $1"#, document.0)
        .fetch_optional(db)
        .await?;
    row.map(|row| Ok(LogHead { team: TeamId(row.team), seq: row.head, state: parse_state(&row.state)? })).transpose()
}

/// Parses the `state` column. The schema allows only valid values.
fn parse_state(column: &str) -> sqlx::Result<DocumentState> {
    match column {
        "open" => Ok(DocumentState::Open),
        "held" => Ok(DocumentState::Held),
        "closed" => Ok(DocumentState::Closed),
        _ => Err(sqlx::Error::Decode(format!("“{column}” is not a valid document state").into())),
    }
}

/// A stored snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// The last seq that it includes.
    pub seq: i64,
    /// The Yjs state as a single update.
    pub state: Vec<u8>,
    /// SHA-256 of its text.
    pub text_hash: Vec<u8>,
    /// The checksum of the state. `None` in rows that predate checksums.
    crc: Option<i32>,
}

impl Snapshot {
    pub fn new(seq: i64, state: Vec<u8>, text_hash: Vec<u8>) -> Self {
        let crc = Some(checksum(&state));
        Self { seq, state, text_hash, crc }
    }

    /// Returns whether there is a checksum and it matches.
    pub fn has_valid_checksum(&self) -> bool {
        self.crc == Some(checksum(&self.state))
    }

    /// Returns whether the checksum matches or is absent.
    pub fn is_intact(&self) -> bool {
        self.crc.is_none_or(|crc| crc == checksum(&self.state))
    }
}

/// A stored update.
#[derive(Clone, Debug)]
pub struct StoredUpdate {
    pub seq: i64,
    pub bytes: Vec<u8>,
    /// The author, or `None` for the server.
    pub account: Option<AccountId>,
    /// `None` in rows that predate checksums.
    crc: Option<i32>,
}

impl StoredUpdate {
    /// Returns whether there is a checksum and it matches.
    pub fn has_valid_checksum(&self) -> bool {
        self.crc == Some(checksum(&self.bytes))
    }

    /// Returns whether the checksum matches or is absent.
    pub fn is_intact(&self) -> bool {
        self.crc.is_none_or(|crc| crc == checksum(&self.bytes))
    }
}

/// Computes CRC-32C, which CPUs calculate faster than memory can supply the data.
fn checksum(bytes: &[u8]) -> i32 {
    crc32c::crc32c(bytes).cast_signed()
}

/// Lists snapshots, newest first. There are several while the newest is unverified, or after two processes wrote one concurrently.
pub async fn list_snapshots(db: impl PgExecutor<'_>, document: ProposalId) -> sqlx::Result<Vec<Snapshot>> {
    sqlx::query_as!(Snapshot, "select seq, state, text_hash, crc from snapshots where document = $1 order by seq desc", document.0)
        .fetch_all(db)
        .await
}

/// Lists the updates with `after < seq <= to`, in order.
pub async fn list_updates(db: impl PgExecutor<'_>, document: ProposalId, after: i64, to: i64) -> sqlx::Result<Vec<StoredUpdate>> {
    let rows = sqlx::query!(
        "select seq, bytes, account, crc from updates where document = $1 and seq > $2 and seq <= $3 order by seq",
        document.0,
        after,
        to,
    )
    .fetch_all(db)
    .await?;
    Ok(rows
        .into_iter()
        .map(|row| StoredUpdate { seq: row.seq, bytes: row.bytes, account: row.account.map(AccountId), crc: row.crc })
        .collect())
}

/// Returns the latest seq of each document.
pub async fn list_heads(db: impl PgExecutor<'_>, documents: &[Uuid]) -> sqlx::Result<Vec<(ProposalId, i64)>> {
    let rows = sqlx::query!(r#"select id as "id!", head as "head!" from logs where id = any($1)"#, documents).fetch_all(db).await?;
    Ok(rows.into_iter().map(|row| (ProposalId(row.id), row.head)).collect())
}

/// Returns the account that owns each Yjs client.
pub async fn list_client_owners(db: impl PgExecutor<'_>, document: ProposalId) -> sqlx::Result<Vec<(u64, AccountId)>> {
    let rows = sqlx::query!("select client, account from contributions where document = $1", document.0).fetch_all(db).await?;
    Ok(rows.into_iter().map(|row| (row.client.cast_unsigned(), AccountId(row.account))).collect())
}

/// Counts the edits whose cause begins with `prefix`, and returns when the last of them was appended.
pub async fn count_causes(db: impl PgExecutor<'_>, document: ProposalId, prefix: &str) -> sqlx::Result<(i64, Option<OffsetDateTime>)> {
    let query = sqlx::query!(
        r#"select count(*) as "count!", max(at) as last from landed where document = $1 and starts_with(cause, $2)"#,
        document.0,
        prefix,
    );
    query.fetch_one(db).await.map(|row| (row.count, row.last))
}

/// The revision that a proposal was merged with.
pub struct MergedRevision {
    pub text: String,
    pub state: Vec<u8>,
    pub seq: i64,
}

/// Returns the merged revision of a document whose log goes on after that revision.
pub async fn find_merged_before_head(db: impl PgExecutor<'_>, document: ProposalId) -> sqlx::Result<Option<MergedRevision>> {
    let query = sqlx::query_as!(
        MergedRevision,
        "
        select revisions.text, revisions.state, revisions.seq
        from decisions
        join revisions on revisions.proposal = decisions.proposal and revisions.number = decisions.revision
        where decisions.proposal = $1 and revisions.seq < head($1)
        ",
        document.0,
    );
    query.fetch_optional(db).await
}

/// Returns the seq at which the edit with this cause was appended.
pub async fn find_seq_by_cause(db: impl PgExecutor<'_>, document: ProposalId, cause: &str) -> sqlx::Result<Option<i64>> {
    sqlx::query_scalar!("select seq from landed where document = $1 and cause = $2", document.0, cause).fetch_optional(db).await
}

/// Returns the account's role for each document, omitting those that it cannot read.
pub async fn list_roles(
    db: impl PgExecutor<'_>,
    account: AccountId,
    documents: &[Uuid],
) -> sqlx::Result<Vec<(ProposalId, model::role::Role)>> {
    let rows = sqlx::query!(
        r#"
        select proposals.id, roles.role as "role!"
        from proposals
        join designs on designs.id = proposals.design and readable(designs, $1)
        join roles on roles.team = designs.team and roles.account = $1
        where proposals.id = any($2)
        "#,
        account.0,
        documents,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter().map(|row| Ok((ProposalId(row.id), crate::access::parse_role(&row.role)?))).collect()
}

/// Inserts a snapshot unless one exists at the same seq.
pub async fn insert_snapshot(db: impl PgExecutor<'_>, document: ProposalId, snapshot: &Snapshot, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!(
        "insert into snapshots (document, seq, state, text_hash, crc, created_at) values ($1, $2, $3, $4, $5, $6) on conflict do nothing",
        document.0,
        snapshot.seq,
        snapshot.state,
        snapshot.text_hash,
        snapshot.crc,
        at,
    )
    .execute(db)
    .await?;
    Ok(())
}

/// Deletes the updates and older snapshots that a verified snapshot covers. Applied causes remain, and so do contributions, which take
/// over when each account last wrote.
pub async fn delete_compacted(db: &mut PgConnection, document: ProposalId, seq: i64) -> sqlx::Result<()> {
    sqlx::query!(
        "
        with deleted as (delete from updates where document = $1 and seq <= $2 returning account, seq)
        update contributions set last_seq = greatest(last_seq, written.seq)
        from (
            select account, max(seq) as seq from deleted
            -- whoever sent an edit back after a restore need not have written the edit
            where seq not in (select seq from returned_edits where document = $1 and outsiders is null)
            group by account
        ) as written
        where document = $1 and client = (select max(client) from contributions where document = $1 and account = written.account)
        ",
        document.0,
        seq,
    )
    .execute(&mut *db)
    .await?;
    sqlx::query!("delete from snapshots where document = $1 and seq < $2", document.0, seq).execute(&mut *db).await?;
    Ok(())
}

/// Inserts a new document. Its proposal's row must exist.
pub async fn insert_document(db: impl PgExecutor<'_>, document: ProposalId, team: TeamId) -> sqlx::Result<()> {
    sqlx::query!("insert into documents (id, team) values ($1, $2)", document.0, team.0).execute(db).await?;
    Ok(())
}
