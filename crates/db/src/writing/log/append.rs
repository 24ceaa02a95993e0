//! Appends to the log. Each committer batch, across all documents, is written in one statement.

use model::ids::{AccountId, ProposalId, TokenId};
use sqlx::{Connection, PgConnection};
use time::OffsetDateTime;
use uuid::Uuid;

use super::checksum;
use crate::checkpoints::ReplacedText;
use crate::conflicts::MergeRecord;
use crate::{checkpoints, conflicts, history, returned_edits};

/// The rows of one batch, as the column arrays that the statement takes.
#[derive(Debug, Default)]
pub struct Batch {
    /// The appending committer, if it will write plain rows after these.
    pub committer: Option<Uuid>,
    /// Each document in the batch, once.
    pub documents: Vec<Uuid>,
    /// The row's document. The fields from here to `base` have one element per row.
    pub document: Vec<Uuid>,
    /// The row's position among its document's rows, from 1.
    pub nth: Vec<i32>,
    pub bytes: Vec<Vec<u8>>,
    pub crc: Vec<i32>,
    /// The author, or `None` for the server.
    pub account: Vec<Option<Uuid>>,
    /// Whether the server made the edit, in which case a hold does not reject it.
    pub by_server: Vec<bool>,
    /// What caused the edit, such as an accepted suggestion.
    pub cause: Vec<Option<String>>,
    /// The proposal's base version after this row.
    pub base: Vec<Option<i32>>,
    /// The claim's document. The `claim_` fields have one element per Yjs client that an account claims.
    pub claim_document: Vec<Uuid>,
    pub claim_client: Vec<i64>,
    pub claim_account: Vec<Uuid>,
    /// The position of the client's first row.
    pub claim_nth: Vec<i32>,
    /// The token whose socket sent that row.
    pub claim_token: Vec<Option<Uuid>>,
    /// The tokens that the history is to name, each with its document.
    pub tokens: Vec<(Uuid, TokenId)>,
    /// Texts to save as checkpoints: the document, the row that replaces the text, and the text with its history entry.
    pub replaced_texts: Vec<(Uuid, i32, Box<ReplacedText>)>,
    /// Rows that browsers sent back after a restore: the document, the row's position and its Yjs clients.
    pub returned: Vec<(Uuid, i32, Vec<u64>)>,
    /// The conflicts and arrivals of merges, each with its document.
    pub merges: Vec<(Uuid, Box<MergeRecord>)>,
}

impl Batch {
    /// Adds a row after its document's last row.
    pub fn push_row(
        &mut self,
        document: ProposalId,
        bytes: &[u8],
        account: Option<AccountId>,
        by_server: bool,
        cause: Option<String>,
        base: Option<i32>,
    ) {
        // A document's rows are contiguous, so either the last row is this document's or it has no rows yet.
        let nth = if self.document.last() == Some(&document.0) { self.nth.last().map_or(1, |nth| nth + 1) } else { 1 };
        self.document.push(document.0);
        self.nth.push(nth);
        self.bytes.push(bytes.to_vec());
        self.crc.push(checksum(bytes));
        self.account.push(account.map(|account| account.0));
        self.by_server.push(by_server);
        self.cause.push(cause);
        self.base.push(base);
    }

    /// Claims a client for an account, starting at the last row. Claim each client at most once per document.
    pub fn push_claim(&mut self, document: ProposalId, client: u64, account: AccountId) {
        self.claim_document.push(document.0);
        self.claim_client.push(client.cast_signed());
        self.claim_account.push(account.0);
        self.claim_nth.push(self.nth.last().copied().unwrap_or(1));
        self.claim_token.push(None);
    }

    /// Says that a token's socket sent the last row, which made the last `claims` claims.
    pub fn push_token(&mut self, document: ProposalId, token: TokenId, claims: usize) {
        self.claim_token.iter_mut().rev().take(claims).for_each(|claim| *claim = Some(token.0));
        self.tokens.push((document.0, token));
    }

    /// Saves the text from before the last row as a checkpoint.
    pub fn push_replaced_text(&mut self, document: ProposalId, replaced: Box<ReplacedText>) {
        self.replaced_texts.push((document.0, self.nth.last().copied().unwrap_or(1), replaced));
    }

    /// Marks the last row as sent back after a restore, with the clients that it begins or continues.
    pub fn push_returned(&mut self, document: ProposalId, clients: Vec<u64>) {
        self.returned.push((document.0, self.nth.last().copied().unwrap_or(1), clients));
    }

    /// Returns whether anything must be written with the rows, in the same transaction.
    fn has_side_effects(&self) -> bool {
        self.cause.iter().any(Option::is_some)
            || self.base.iter().any(Option::is_some)
            || !self.replaced_texts.is_empty()
            || !self.returned.is_empty()
            || !self.merges.is_empty()
            || !self.tokens.is_empty()
    }
}

/// A batch of plain rows, each with an author and without a claim, cause or base.
#[derive(Debug, Default)]
pub struct PlainBatch {
    /// A document is only written if this is still its committer.
    committer: Uuid,
    /// Each document in the batch, once.
    documents: Vec<Uuid>,
    /// The `writer_` fields have one element per distinct pair of document and author.
    writer_document: Vec<Uuid>,
    writer_account: Vec<Uuid>,
    /// The fields from here on have one element per row.
    document: Vec<Uuid>,
    seq: Vec<i64>,
    bytes: Vec<Vec<u8>>,
    crc: Vec<i32>,
    account: Vec<Uuid>,
}

impl PlainBatch {
    pub fn new(committer: Uuid) -> Self {
        Self { committer, ..Self::default() }
    }

    /// Adds all rows of one document, numbered from the seq after `head`. Call it once per document.
    pub fn push_rows<'a>(&mut self, document: ProposalId, head: i64, rows: impl IntoIterator<Item = (&'a [u8], AccountId)>) {
        let (first, mut seq) = (self.writer_account.len(), head);
        for (bytes, account) in rows {
            seq += 1;
            if !self.writer_account[first..].contains(&account.0) {
                self.writer_document.push(document.0);
                self.writer_account.push(account.0);
            }
            self.document.push(document.0);
            self.seq.push(seq);
            self.crc.push(checksum(bytes));
            self.bytes.push(bytes.to_vec());
            self.account.push(account.0);
        }
        self.documents.push(document.0);
    }
}

/// Returns the pseudo-client under which an account's deletions are claimed. Real Yjs client ids are below 2^53, so they never collide.
pub fn deletion_client(account: AccountId) -> u64 {
    let (high, low) = account.0.as_u64_pair();
    // Mixes in the random half of the id, so that accounts created in the same millisecond differ.
    (1 << 63) | (high ^ low)
}

/// The outcome for one document. A document without an outcome was locked elsewhere or does not exist.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AppendOutcome {
    pub document: Uuid,
    /// The latest seq, if the rows were written.
    pub head: Option<i64>,
    /// Why the rows were rejected: `closed`, `held`, `role`, `landed` or `client`.
    pub refused: Option<String>,
}

/// Appends plain rows, all or none per document, and returns the documents written. [`append`] reports why the others were not.
pub async fn append_plain(db: &mut PgConnection, plain: &PlainBatch, at: OffsetDateTime) -> sqlx::Result<Vec<ProposalId>> {
    let rows = sqlx::query_file!(
        "src/writing/log/plain.sql",
        &plain.documents,
        &plain.writer_document,
        &plain.writer_account,
        &plain.document,
        &plain.seq,
        &plain.bytes,
        &plain.crc,
        &plain.account,
        at,
        plain.committer,
    )
    .fetch_all(db)
    .await?;
    Ok(rows.into_iter().map(|row| ProposalId(row.id)).collect())
}

/// Appends a batch for all documents in one statement, and so in one transaction and one round trip.
/// A document's rows are all written or all rejected, because a later row may depend on an earlier row.
pub async fn append(db: &mut PgConnection, batch: &Batch, at: OffsetDateTime) -> sqlx::Result<Vec<AppendOutcome>> {
    if !batch.has_side_effects() {
        return append_rows(db, batch, at).await;
    }
    let mut tx = db.begin().await?;
    let appended = append_rows(&mut tx, batch, at).await?;
    write_side_effects(&mut tx, batch, &appended, at).await?;
    tx.commit().await?;
    Ok(appended)
}

/// Writes the side effects of appended rows in the same transaction.
async fn write_side_effects(db: &mut PgConnection, batch: &Batch, appended: &[AppendOutcome], at: OffsetDateTime) -> sqlx::Result<()> {
    let seq_of = |document: &Uuid, nth: i32| {
        let head = appended.iter().find(|outcome| outcome.document == *document)?.head?;
        let rows = batch.document.iter().filter(|other| *other == document).count();
        Some(head - i64::try_from(rows).ok()? + i64::from(nth))
    };
    for (index, document) in batch.document.iter().enumerate() {
        if let Some(cause) = &batch.cause[index]
            && let Some(seq) = seq_of(document, batch.nth[index])
        {
            let account = batch.account[index];
            sqlx::query!(
                "insert into landed (document, cause, seq, account, at) values ($1, $2, $3, $4, $5)",
                document,
                cause,
                seq,
                account,
                at
            )
            .execute(&mut *db)
            .await?;
        }
        if let Some(base) = batch.base[index].filter(|_| seq_of(document, 1).is_some()) {
            sqlx::query!("update proposals set base = $2 where id = $1 and base < $2", document, base).execute(&mut *db).await?;
        }
    }
    for (document, nth, replaced) in &batch.replaced_texts {
        let Some(seq) = seq_of(document, *nth) else { continue };
        checkpoints::insert_replaced(&mut *db, ProposalId(*document), seq - 1, replaced, at).await?;
    }
    for (document, nth, clients) in &batch.returned {
        let Some(seq) = seq_of(document, *nth) else { continue };
        returned_edits::insert(&mut *db, ProposalId(*document), seq, clients).await?;
    }
    for (document, token) in batch.tokens.iter().filter(|(document, _)| seq_of(document, 1).is_some()) {
        history::insert_edit_by(&mut *db, ProposalId(*document), *token, at).await?;
    }
    for (document, merge) in batch.merges.iter().filter(|(document, _)| seq_of(document, 1).is_some()) {
        if let Some(arrival) = &merge.arrival {
            conflicts::insert_arrival(&mut *db, ProposalId(*document), arrival).await?;
        }
        conflicts::insert(&mut *db, ProposalId(*document), &merge.conflicts, at).await?;
    }
    Ok(())
}

async fn append_rows(db: &mut PgConnection, batch: &Batch, at: OffsetDateTime) -> sqlx::Result<Vec<AppendOutcome>> {
    sqlx::query_file_as!(
        AppendOutcome,
        "src/writing/log/append.sql",
        &batch.document,
        &batch.nth,
        &batch.bytes,
        &batch.crc,
        &batch.account as &[Option<Uuid>],
        &batch.by_server,
        &batch.cause as &[Option<String>],
        &batch.claim_document,
        &batch.claim_client,
        &batch.claim_account,
        &batch.claim_nth,
        &batch.documents,
        at,
        batch.committer,
        &batch.claim_token as &[Option<Uuid>],
    )
    .fetch_all(db)
    .await
}
