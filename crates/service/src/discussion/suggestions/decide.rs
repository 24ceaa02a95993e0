//! Accepts and rejects suggestions. Accepting is one edit by the person who accepts, and needs the words of every passage to be unchanged.
//!
//! A request to accept names the edition of the suggestion that the person saw, and applies only if that edition is still current. The edit
//! and the acceptance commit together.

use crate::discussion::threads::replies::add_reply;
use api::suggestions::{AcceptAllSuggestions, AcceptSuggestion, RejectSuggestion};
use async_trait::async_trait;
use bus::Hint;
use db::context::ProposalContext;
use db::inbox::DoneFilter;
use db::suggestions::SuggestionRow;
use model::account::Caller;
use model::anchor::FittedEdit;
use model::error::AppError;
use model::ids::CommentId;
use model::ids::{ProposalId, ThreadId};
use model::inbox::ThreadHandover;
use model::role::Permission;
use model::suggestion::SuggestionState;
use model::token::Scope;
use platform::clock::fresh_id;
use rooms::{RangeReplacement, RoomError, TextChange};

use super::locate::LocatedEdit;
use crate::access::{Grant, has_scope, require_scope};
use crate::change::Change;
use crate::change::edit::{EditRows, EditWithRows};
use crate::discussion::threads::assign::pass_turn;
use crate::discussion::threads::blocking::is_locked;
use crate::discussion::threads::replies::end_turn;
use crate::discussion::threads::resolve::resolve_unless_follow_up;
use crate::review::reviews::authors;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<AcceptSuggestion> for Service {
    async fn handle(&self, caller: &Caller, AcceptSuggestion { thread, edition }: AcceptSuggestion) -> Result<()> {
        let grant = self.authorize_answer(caller, thread).await?;
        self.apply_suggestion(grant, thread, Some(edition), has_scope(caller, Scope::Write)).await
    }
}

#[async_trait]
impl Handle<AcceptAllSuggestions> for Service {
    /// Each suggestion is a separate edit, so one that overlaps an earlier one is outdated and skipped.
    async fn handle(&self, caller: &Caller, AcceptAllSuggestions { proposal }: AcceptAllSuggestions) -> Result<u32> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        let mut accepted = 0;
        for thread in db::suggestions::list_open(&self.db, proposal).await? {
            match self.apply_suggestion(grant, thread, None, true).await {
                Ok(()) => accepted += 1,
                Err(Error(AppError::Conflict { code, .. })) if code == "outdated" || code == "decided" => {}
                Err(error) => return Err(error),
            }
        }
        Ok(accepted)
    }
}

#[async_trait]
impl Handle<RejectSuggestion> for Service {
    async fn handle(&self, caller: &Caller, RejectSuggestion { thread, edition, reason }: RejectSuggestion) -> Result<()> {
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Discuss).await?;
        let reason = if reason.trim().is_empty() { None } else { Some(self.prepare_reply(caller, grant.team, &reason).await?) };
        let (mut change, context, thread_row) = self.change_thread(grant, thread).await?;
        let own = thread_row.by.id == Some(caller.account);
        if !own && !change.by.role.may(Permission::Write) {
            return Err(Error::forbidden("Only an editor can reject someone else's suggestion. Reply to say why you disagree."));
        }
        let row = db::suggestions::lock(&mut change.tx, thread).await?;
        // Rejecting resolves the thread, so a lesser token can only take back what a token of its account suggested.
        if !own || row.as_ref().is_some_and(|row| row.by.via.is_none()) {
            require_scope(caller, Scope::Write)?;
        }
        let row = row.ok_or_else(no_suggestion)?;
        if row.state != SuggestionState::Open {
            return Err(already_decided(row.state));
        }
        if !own {
            require_edition(&row, edition)?;
        }
        if let Some(reason) = &reason {
            add_reply(&mut change, &context, thread, (CommentId(fresh_id()), reason)).await?;
        }
        db::suggestions::update_state(&mut change.tx, thread, if own { SuggestionState::Withdrawn } else { SuggestionState::Rejected })
            .await?;
        if is_locked(&thread_row, caller.account) {
            hand_back(&mut change, &context, thread).await?;
        } else {
            resolve_unless_follow_up(&mut change, thread).await?;
        }
        end_turn(&mut change, thread).await?;
        change.commit().await
    }
}

impl Service {
    /// Applies a suggestion to the text. With an `edition`, only if it has not changed since then.
    ///
    /// Unless it `resolves` the thread, that goes back to the person who suggested it.
    async fn apply_suggestion(&self, grant: Grant, thread: ThreadId, edition: Option<i32>, resolves: bool) -> Result<()> {
        let row = db::suggestions::list_by_threads(&self.db, &[thread]).await?.pop().ok_or_else(no_suggestion)?;
        let proposal = require_acceptable(&row, edition)?;
        if row.state == SuggestionState::Accepted {
            return Ok(());
        }
        self.require_editable(proposal).await?;
        let edits = db::suggestions::list_edits(&self.db, &[thread]).await?;
        let (_, places) = self.locate_edits(proposal, edits, &[thread]).await?;
        let swaps: Option<Vec<RangeReplacement>> = places.into_iter().map(replacement).collect();
        let edit = EditWithRows::new(TextChange::Replace(swaps.ok_or(RoomError::Outdated)?)).caused_by(row.cause());
        self.edit_text(grant, proposal, edit.with(Acceptance { thread, edition: row.edition, resolves })).await?;
        Ok(())
    }
}

/// The acceptance of a suggestion, and whose turn it is in its thread afterwards.
struct Acceptance {
    thread: ThreadId,
    edition: i32,
    resolves: bool,
}

#[async_trait]
impl EditRows for Acceptance {
    async fn write(&self, change: &mut Change, context: &ProposalContext) -> Result<()> {
        let (thread, me) = (self.thread, change.by.account);
        let row = db::suggestions::lock(&mut change.tx, thread).await?.ok_or(RoomError::Outdated)?;
        if row.state != SuggestionState::Open {
            return Err(already_decided(row.state));
        }
        if row.edition != self.edition {
            return Err(RoomError::Outdated.into());
        }
        db::suggestions::update_state(&mut change.tx, thread, SuggestionState::Accepted).await?;
        change.broadcast(Hint::Threads { team: context.team, id: context.proposal });
        if !self.resolves || db::threads::find(&mut *change.tx, thread).await?.is_some_and(|point| is_locked(&point, me)) {
            return hand_back(change, context, thread).await;
        }
        // Without the mark, an earlier reply's author would seem to have accepted a suggestion that its own writer resolves.
        if row.by.id == Some(me) {
            db::threads::mark_answered(&mut change.tx, thread, me, change.at).await?;
        }
        resolve_unless_follow_up(change, thread).await?;
        change.clear_notifications(DoneFilter { account: Some(me), thread: Some(thread), ..DoneFilter::default() }).await
    }
}

/// Leaves the thread of a decided suggestion open, for the person who suggested it to check.
async fn hand_back(change: &mut Change, context: &ProposalContext, thread: ThreadId) -> Result<()> {
    db::threads::mark_answered(&mut change.tx, thread, change.by.account, change.at).await?;
    let authors = authors(&mut *change.tx, context, i64::MAX).await?;
    pass_turn(change, context.proposal, thread, &authors, ThreadHandover::Answered).await
}

/// Checks that a suggestion can be accepted, and returns its proposal. Accepting it twice changes nothing.
fn require_acceptable(row: &SuggestionRow, edition: Option<i32>) -> Result<ProposalId> {
    let proposal = row
        .proposal
        .ok_or_else(|| Error::conflict("merged", "The text was merged without this suggestion. Propose it as a change instead."))?;
    match row.state {
        SuggestionState::Rejected | SuggestionState::Withdrawn => Err(already_decided(row.state)),
        SuggestionState::Open | SuggestionState::Accepted => {
            edition.map_or(Ok(()), |edition| require_edition(row, edition)).map(|()| proposal)
        }
    }
}

/// Refuses a decision on an edition that the caller has not seen.
fn require_edition(row: &SuggestionRow, edition: i32) -> Result<()> {
    if edition == row.edition {
        return Ok(());
    }
    Err(Error::conflict("edition", "This suggestion has changed since you last saw it. Read it again."))
}

pub(super) fn no_suggestion() -> Error {
    Error::conflict("no-suggestion", "This comment has no suggestion. Reply to it or resolve it.")
}

pub(super) fn already_decided(state: SuggestionState) -> Error {
    let message = match state {
        SuggestionState::Accepted => "This suggestion has already been accepted.",
        SuggestionState::Rejected => "This suggestion was rejected. Reopen it first.",
        SuggestionState::Withdrawn | SuggestionState::Open => "This suggestion was withdrawn by its author.",
    };
    Error::conflict("decided", message)
}

/// Returns the replacement for the room to apply, or `None` if the passage has changed.
fn replacement(located: LocatedEdit) -> Option<RangeReplacement> {
    let FittedEdit { original, replacement, .. } = located.fitted?;
    Some(RangeReplacement { range: located.edit.range, original, replacement })
}
