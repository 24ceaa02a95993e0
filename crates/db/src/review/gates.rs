//! What the gates of one or many proposals depend on besides policy, owners and reviews, in a single query.

use std::collections::HashMap;

use model::account::Person;
use model::approval::{AcceptedSnapshot, EditorialRevision, RevisionSnapshot};
use model::conflict::ConflictFacts;
use model::gate::{DismissedComment, Override, RequirementName};
use model::ids::{AccountId, ProposalId};
use model::practice::{Answer, Checklists};
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;

use self::columns::{AnswerColumns, DismissalColumns, Outline, OverrideColumns, SenderColumns, Who};
use crate::batch::column;
use crate::returned_edits::Sender;
use crate::revisions::Stored;

mod columns;

#[derive(Clone, Copy)]
pub struct Wanted {
    pub proposal: ProposalId,
    /// The number of its newest revision, or 0.
    pub revision: i32,
    /// The accepted version that it is based on.
    pub base: i32,
    /// Whether to add every revision that has an approval.
    pub with_approved: bool,
    /// Whether to load the versions that the proposal and its revisions are based on.
    pub with_bases: bool,
}

impl Wanted {
    /// Asks only for what depends on no revision.
    pub fn without_revision(proposal: ProposalId) -> Self {
        Self { proposal, revision: 0, base: 0, with_approved: false, with_bases: false }
    }
}

pub struct GateRows {
    /// When the revision was sent.
    pub sent_at: Option<OffsetDateTime>,
    /// Everyone who wrote in the text up to the revision.
    pub authors: Vec<AccountId>,
    pub conflicts: ConflictFacts,
    /// The revision and the earlier ones with its title and text, whose approvals count for it, oldest first.
    pub revisions: Vec<Stored<RevisionSnapshot>>,
    pub versions: Vec<Stored<AcceptedSnapshot>>,
    /// The editorial revisions since the last one that was not, oldest first.
    pub editorial: Vec<EditorialRevision>,
    pub overrides: Vec<(RequirementName, Override)>,
    /// The senders of the edits that have no authors yet, by name.
    pub senders: Vec<Sender>,
    /// The reviewers that it waits for, in the order requested.
    pub awaited: Vec<Person>,
    /// The number of open blocking threads per creator, by their oldest thread. It leaves out the dismissed ones.
    pub blocking: Vec<(Person, usize)>,
    pub dismissed: Vec<DismissedComment>,
    /// The team's.
    pub checklists: Checklists,
    /// With their question ids, newest first.
    pub answers: Vec<(String, Answer)>,
}

pub async fn find(db: impl PgExecutor<'_>, wanted: Wanted) -> sqlx::Result<GateRows> {
    load(db, &[wanted]).await?.remove(&wanted.proposal).ok_or(sqlx::Error::RowNotFound)
}

/// Loads the rows of each proposal that still exists.
pub async fn load(db: impl PgExecutor<'_>, wanted: &[Wanted]) -> sqlx::Result<HashMap<ProposalId, GateRows>> {
    let rows = sqlx::query_file!(
        "src/review/gates.sql",
        &column(wanted, |one| one.proposal.0),
        &column(wanted, |one| one.revision),
        &column(wanted, |one| one.base),
        &column(wanted, |one| one.with_approved),
        &column(wanted, |one| one.with_bases),
    )
    .fetch_all(db)
    .await?;
    let found = rows.into_iter().map(|row| {
        let rows = GateRows {
            sent_at: row.sent_at,
            authors: row.authors.into_iter().map(AccountId).collect(),
            conflicts: ConflictFacts { open: u32::try_from(row.conflicts).unwrap_or(u32::MAX), resolved_after: row.resolved_after },
            revisions: each(row.revisions).map(Outline::into_revision).collect(),
            versions: each(row.versions).map(Outline::into_version).collect(),
            editorial: each(row.editorial).map(|(number, previous, by)| EditorialRevision { number, previous, by: by.decode() }).collect(),
            overrides: each(row.overrides).map(OverrideColumns::decode).collect::<sqlx::Result<_>>()?,
            senders: each(row.senders).map(SenderColumns::decode).collect(),
            awaited: each(row.awaited).map(Who::decode).collect(),
            blocking: each(row.blocking).map(|(by, count)| (by.decode(), count)).collect(),
            dismissed: each(row.dismissed).map(DismissalColumns::decode).collect(),
            checklists: row.checklists.0,
            answers: each(row.answers).map(AnswerColumns::decode).collect::<sqlx::Result<_>>()?,
        };
        Ok((ProposalId(row.id), rows))
    });
    found.collect()
}

/// The aggregate of no rows is null.
fn each<T>(aggregate: Option<Json<Vec<T>>>) -> impl Iterator<Item = T> {
    aggregate.into_iter().flat_map(|list| list.0)
}
