//! A change that also edits a live text. The room applies the edit first, and then runs the change that commits the edit with its rows.
//!
//! So no change waits for a room while it holds locks, and the edit is never stored without its rows.

use std::sync::Arc;

use async_trait::async_trait;
use db::context::ProposalContext;
use futures::future::BoxFuture;
use model::error::AppError;
use model::ids::ProposalId;
use platform::clock::fresh_id;
use rooms::{EditTransaction, PendingEdit, RoomError, ServerEdit, TextChange};

use super::{Change, request};
use crate::access::Grant;
use crate::library::history::Event;
use crate::writing::pictures::require_editable;
use crate::{Result, Service};

/// Rows that belong to an edit.
#[async_trait]
pub(crate) trait EditRows: Send + Sync {
    /// Writes the rows, after the edit has been appended. An error refuses the edit too.
    async fn write(&self, change: &mut Change, context: &ProposalContext) -> Result<()>;
}

/// An edit of a live text with its rows.
pub(crate) struct EditWithRows {
    change: TextChange,
    cause: Option<String>,
    rows: Vec<Box<dyn EditRows>>,
}

impl EditWithRows {
    pub fn new(change: TextChange) -> Self {
        Self { change, cause: None, rows: Vec::new() }
    }

    /// Returns an edit that leaves the words alone. Its row in the log still says who changed the proposal, and after which revision.
    pub fn without_words() -> Self {
        Self::new(TextChange::Update(rooms::wire::EMPTY_UPDATE.to_vec()))
    }

    /// Makes edits with the same cause apply only once.
    pub fn caused_by(self, cause: String) -> Self {
        Self { cause: Some(cause), ..self }
    }

    /// Adds rows that are only written if the edit changes something.
    pub fn followed_by(mut self, rows: impl EditRows + 'static) -> Self {
        self.rows.push(Box::new(rows));
        self
    }

    /// Adds rows that are written even if the text has the edit's words already.
    pub fn with(mut self, rows: impl EditRows + 'static) -> Self {
        self.cause.get_or_insert_with(|| format!("edit {}", fresh_id()));
        self.followed_by(rows)
    }
}

impl Service {
    /// Makes the caller's edit, and returns its seq. The caller must not hold a change.
    pub(crate) async fn edit_text(&self, grant: Grant, proposal: ProposalId, edit: EditWithRows) -> Result<i64, RoomError> {
        let EditWithRows { change, cause, rows } = edit;
        let transaction = Arc::new(EditChange { service: self.clone(), grant, proposal, rows });
        let edited = self.rooms.edit_with(proposal, ServerEdit { account: Some(grant.account), cause, change }, Some(transaction)).await;
        if matches!(edited, Ok(_) | Err(RoomError::Unconfirmed)) {
            request::note_commit();
        }
        edited
    }
}

/// The change that a room runs for a caller's edit.
struct EditChange {
    service: Service,
    grant: Grant,
    proposal: ProposalId,
    rows: Vec<Box<dyn EditRows>>,
}

impl EditTransaction for EditChange {
    fn commit<'a>(&'a self, edit: &'a PendingEdit) -> BoxFuture<'a, Result<i64, AppError>> {
        Box::pin(async { Ok(self.run(edit).await?) })
    }
}

impl EditChange {
    async fn run(&self, edit: &PendingEdit) -> Result<i64> {
        let (mut change, context) = self.service.change_text(self.grant, self.proposal).await?;
        require_editable(&context)?;
        let seq = edit.append(&mut change.tx, change.at).await??;
        if self.grant.token.is_some() && edit.changes_text() {
            name_token(&mut change, &context).await?;
        }
        for rows in &self.rows {
            rows.write(&mut change, &context).await?;
        }
        change.commit().await.map(|()| seq)
    }
}

/// Says in the history that a token changed the text, once for a run of such changes.
async fn name_token(change: &mut Change, context: &ProposalContext) -> Result<()> {
    let entry = Event::Edited.entry(context.team, context.into(), Some(change.by.account), change.at);
    if !db::history::ends_with(&mut *change.tx, context.proposal, &entry.verb, change.by.account).await? {
        change.record(context, &Event::Edited);
    }
    Ok(())
}
