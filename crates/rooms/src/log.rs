//! Loading and creating logs. A document is loaded from its latest trusted snapshot and the updates after it.

use db::log::{AppendOutcome, Batch, LogHead, Snapshot, StoredUpdate};
use model::ids::{AccountId, ProposalId, TeamId};
use sha2::{Digest, Sha256};
use sqlx::PgConnection;
use time::OffsetDateTime;

use super::document::{Damaged, Document};
use super::lineage;
use super::merge::merge;

/// Why a log could not be read or created.
#[derive(Debug, thiserror::Error)]
pub enum LogError {
    #[error("the document does not exist")]
    Missing,
    /// The stored bytes do not form a document. Nothing was overwritten.
    #[error("the stored document is damaged")]
    Damaged,
    /// The initial text was rejected because its author may not write in that team.
    #[error("the account may not write in that team")]
    Refused,
    #[error(transparent)]
    Sql(#[from] sqlx::Error),
}

impl From<Damaged> for LogError {
    fn from(_: Damaged) -> Self {
        Self::Damaged
    }
}

/// A document loaded from its log.
pub struct LoadedDocument {
    pub document: Document,
    pub head: LogHead,
    /// The number of updates after the snapshot.
    pub tail: u64,
    /// The number of snapshots and updates skipped because they, or something they depend on, are damaged or missing.
    pub damaged: u64,
}

/// How often to read a log that has missing rows. Another process may have compacted them between two statements.
const MAX_READ_ATTEMPTS: usize = 3;

/// Returns the SHA-256 of a text, as snapshots store it.
pub fn text_hash(text: &str) -> Vec<u8> {
    Sha256::digest(text).to_vec()
}

/// Loads the document at its head. Concurrent appends are left out, unless the caller prevents them by locking the document's row.
pub async fn load(db: &mut PgConnection, document: ProposalId) -> Result<LoadedDocument, LogError> {
    let mut head = db::log::find_head(&mut *db, document).await?.ok_or(LogError::Missing)?;
    for _ in 1..MAX_READ_ATTEMPTS {
        let contents = read(db, document, head).await?;
        if contents.missing == 0 {
            return build_document(document, head, contents);
        }
        // The snapshot that replaced these rows may be newer than the head, so read the head again.
        head = db::log::find_head(&mut *db, document).await?.ok_or(LogError::Missing)?;
    }
    load_at(db, document, head).await
}

/// Loads the document at the seq of `head`.
async fn load_at(db: &mut PgConnection, document: ProposalId, head: LogHead) -> Result<LoadedDocument, LogError> {
    let mut contents = read(db, document, head).await?;
    for _ in 1..MAX_READ_ATTEMPTS {
        if contents.missing == 0 {
            break;
        }
        contents = read(db, document, head).await?;
    }
    build_document(document, head, contents)
}

/// Builds the document from a log's contents, recovering what it can if they are damaged.
fn build_document(document: ProposalId, head: LogHead, mut contents: LogContents) -> Result<LoadedDocument, LogError> {
    let tail = contents.rows.len() as u64 + contents.missing;
    if contents.missing == 0 && contents.rows.iter().all(StoredUpdate::is_intact) && contents.apply_updates().is_ok() {
        return Ok(LoadedDocument { document: contents.opened, head, tail, damaged: contents.damaged });
    }
    let damaged = contents.damaged + contents.missing;
    let (recovered, lost) = recover(contents)?;
    tracing::error!(%document, seqs = ?lost, "skipping updates that are damaged or depend on damaged updates; they stay in the log");
    Ok(LoadedDocument { document: recovered, head, tail, damaged: damaged + lost.len() as u64 })
}

/// The contents of a log.
struct LogContents {
    /// The document of the latest trusted snapshot, or an empty document if there is none.
    opened: Document,
    snapshot: Option<Snapshot>,
    /// The updates after the snapshot.
    rows: Vec<StoredUpdate>,
    /// How many of those updates are missing.
    missing: u64,
    /// How many newer snapshots are damaged.
    damaged: u64,
}

impl LogContents {
    /// Applies the updates. If they continue the snapshot exactly, they are merged with it without decoding, so that opening a long text
    /// takes only as long as reading it.
    fn apply_updates(&mut self) -> Result<(), Damaged> {
        if self.rows.is_empty() {
            return Ok(());
        }
        if self.rows.iter().all(StoredUpdate::has_valid_checksum) {
            let snapshot = self.snapshot.iter().map(|snapshot| snapshot.state.as_slice());
            let parts: Vec<&[u8]> = snapshot.chain(self.rows.iter().map(|row| row.bytes.as_slice())).collect();
            if let Some(Ok(whole)) = merge(&parts).map(Document::dormant) {
                self.opened = whole;
                return Ok(());
            }
        }
        self.opened.apply_all(self.rows.iter().map(|row| row.bytes.as_slice()))
    }
}

/// Reads a log up to `head`.
async fn read(db: &mut PgConnection, document: ProposalId, head: LogHead) -> Result<LogContents, LogError> {
    let (mut opened, mut newest, mut damaged) = (Document::open([])?, None, 0);
    for snapshot in db::log::list_snapshots(&mut *db, document).await?.into_iter().filter(|snapshot| snapshot.seq <= head.seq) {
        if let Ok(document) = open_snapshot(&snapshot) {
            (opened, newest) = (document, Some(snapshot));
            break;
        }
        // The previous snapshot is kept until the next is verified, so it may still lead to the same text.
        tracing::error!(%document, seq = snapshot.seq, "skipping a damaged snapshot; it stays in the database");
        damaged += 1;
        // A fork's initial state exists only in this snapshot.
        if snapshot.seq == 0 {
            return Err(LogError::Damaged);
        }
    }
    let from = newest.as_ref().map_or(0, |snapshot| snapshot.seq);
    let rows = db::log::list_updates(&mut *db, document, from, head.seq).await?;
    let missing = (head.seq - from).cast_unsigned().saturating_sub(rows.len() as u64);
    Ok(LogContents { opened, snapshot: newest, rows, missing, damaged })
}

/// Builds a document from the intact part of a log and returns it with the seqs it skipped.
/// It takes several passes, because a peer may have resent a lost update later in the log.
fn recover(contents: LogContents) -> Result<(Document, Vec<i64>), Damaged> {
    // Without the start of the log, the rest would form a state that never existed.
    if contents.snapshot.is_none() && contents.rows.first().is_none_or(|first| first.seq != 1 || !first.is_intact()) {
        return Err(Damaged);
    }
    let mut document = match &contents.snapshot {
        Some(snapshot) => open_verified(snapshot)?,
        None => Document::open([])?,
    };
    let (mut left, damaged): (Vec<StoredUpdate>, Vec<StoredUpdate>) = contents.rows.into_iter().partition(StoredUpdate::is_intact);
    loop {
        let before = left.len();
        let mut later = Vec::new();
        for row in left {
            if !document.try_apply(&row.bytes)? {
                later.push(row);
            }
        }
        left = later;
        if left.len() == before || left.is_empty() {
            return Ok((document, damaged.iter().chain(&left).map(|row| row.seq).collect()));
        }
    }
}

/// Opens a snapshot, trusting a valid checksum and otherwise verifying its text.
fn open_snapshot(snapshot: &Snapshot) -> Result<Document, Damaged> {
    if snapshot.has_valid_checksum() {
        Document::dormant(snapshot.state.clone()).or_else(|_| open_verified(snapshot))
    } else {
        open_verified(snapshot)
    }
}

/// Decodes a snapshot and verifies its checksum and text hash.
pub fn open_verified(snapshot: &Snapshot) -> Result<Document, Damaged> {
    if !snapshot.is_intact() {
        return Err(Damaged);
    }
    let mut document = Document::open([snapshot.state.as_slice()])?;
    if text_hash(&document.text()?) == snapshot.text_hash { Ok(document) } else { Err(Damaged) }
}

/// Returns the committed text and its seq. A merge calls this in its transaction, after locking the document's row.
pub async fn text_at_head(db: &mut PgConnection, document: ProposalId) -> Result<(String, i64), LogError> {
    let mut loaded = load(db, document).await?;
    Ok((loaded.document.text()?, loaded.head.seq))
}

/// Loads the document as it was at `seq`, or `None` if the rows it needs have been compacted.
pub async fn document_at(db: &mut PgConnection, document: ProposalId, seq: i64) -> Result<Option<Document>, LogError> {
    let head = db::log::find_head(&mut *db, document).await?.ok_or(LogError::Missing)?;
    match load_at(db, document, LogHead { seq, ..head }).await {
        Ok(loaded) if seq <= head.seq => Ok(Some(loaded.document)),
        Ok(_) | Err(LogError::Damaged) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Loads the document as it was at `seq`, and fails if any row or snapshot is missing or damaged.
pub async fn intact_document_at(db: &mut PgConnection, document: ProposalId, seq: i64) -> Result<Document, LogError> {
    let head = db::log::find_head(&mut *db, document).await?.ok_or(LogError::Missing)?;
    let loaded = load_at(db, document, LogHead { seq, ..head }).await?;
    if loaded.damaged == 0 { Ok(loaded.document) } else { Err(LogError::Damaged) }
}

/// The initial content of a new document.
#[derive(Clone, Copy, Debug)]
pub enum InitialContent<'a> {
    Empty,
    /// The Yjs state of an accepted version. It has no author, because forking is not writing.
    Fork(&'a [u8]),
    /// The Yjs state of an import or template, and the account that becomes its author.
    Written(&'a [u8], AccountId),
    /// The state of an accepted version plus a first change, whose account becomes an author.
    Changed {
        state: &'a [u8],
        update: &'a [u8],
        /// The Yjs client that wrote the update.
        client: u64,
        account: AccountId,
    },
    /// The same for a change that was written in another proposal. Its `writer` need not be allowed to write any more.
    Moved {
        state: &'a [u8],
        update: &'a [u8],
        client: u64,
        /// `None` unless one person is known to have written all of the change.
        writer: Option<AccountId>,
    },
}

/// Creates the log of a new proposal in the caller's transaction. The proposal's row must exist.
pub async fn create(
    db: &mut PgConnection,
    document: ProposalId,
    team: TeamId,
    start: InitialContent<'_>,
    at: OffsetDateTime,
) -> Result<(), LogError> {
    db::log::insert_document(&mut *db, document, team).await?;
    match start {
        InitialContent::Empty | InitialContent::Fork([]) => Ok(()),
        InitialContent::Fork(state) => fork(db, document, state, at).await,
        InitialContent::Written(state, account) => attribute(db, document, state, account, at).await,
        InitialContent::Changed { state, update, client, account } => {
            fork(db, document, state, at).await?;
            append_first_row(db, document, update, Some(account), &[(client, account)], at).await
        }
        InitialContent::Moved { state, update, client, writer } => {
            fork(db, document, state, at).await?;
            append_first_row(db, document, update, None, writer.map(|writer| (client, writer)).as_slice(), at).await
        }
    }
}

/// Makes `account` the author of a state, in an open log that has no rows yet. The log may be a fork of that state.
pub async fn attribute(
    db: &mut PgConnection,
    document: ProposalId,
    state: &[u8],
    account: AccountId,
    at: OffsetDateTime,
) -> Result<(), LogError> {
    let claims: Vec<_> = lineage::clients(state)?.into_iter().map(|client| (client, account)).collect();
    append_first_row(db, document, state, Some(account), &claims, at).await
}

/// Stores the initial state as a snapshot rather than a row, so that it has no author.
async fn fork(db: &mut PgConnection, document: ProposalId, state: &[u8], at: OffsetDateTime) -> Result<(), LogError> {
    let snapshot = Snapshot::new(0, state.to_vec(), text_hash(&lineage::text(state)?));
    Ok(db::log::insert_snapshot(db, document, &snapshot, at).await?)
}

/// Appends a document's first update, if `account` may write, and gives Yjs clients their owners.
async fn append_first_row(
    db: &mut PgConnection,
    document: ProposalId,
    update: &[u8],
    account: Option<AccountId>,
    claims: &[(u64, AccountId)],
    at: OffsetDateTime,
) -> Result<(), LogError> {
    let mut batch = Batch::default();
    batch.documents.push(document.0);
    batch.push_row(document, update, account, true, None, None);
    for (client, owner) in claims {
        batch.push_claim(document, *client, *owner);
    }
    match db::log::append(db, &batch, at).await?.as_slice() {
        [AppendOutcome { head: Some(1), .. }] => Ok(()),
        _ => Err(LogError::Refused),
    }
}
