//! Threads and their comments.

use db::comments::CommentRow;
use db::threads::ThreadRow;
use model::account::Caller;
use model::ids::{AccountId, CommentId, ProposalId, ThreadId};
use model::role::Permission;
use model::token::Scope;

use crate::access::Grant;
use crate::{Error, Result, Service};

mod answers;
mod ask;
pub(crate) mod assign;
pub(crate) mod blocking;
mod chosen_ids;
mod conclude;
mod context;
pub(crate) mod disagree;
pub(crate) mod drafts;
mod edit;
pub(crate) mod endings;
mod follow_up_answers;
mod late_drafts;
pub(crate) mod list;
pub(crate) mod locate;
pub(crate) mod mentions;
pub(crate) mod notes;
mod places;
mod points;
pub(crate) mod post;
pub(crate) mod publish;
mod questions;
mod quoted;
mod quotes;
mod react;
mod recall;
pub(crate) mod repeats;
pub(crate) mod replies;
pub(crate) mod resolve;
pub(crate) mod start;
pub(crate) mod summaries;
mod unsent_answers;
mod why;
mod withdraw;

/// Per proposal. No one could read more, and an unbounded list could be used to overload a page.
pub(crate) const MAX_OPEN_THREADS: i64 = 500;

/// Per thread, for the same reason.
const MAX_COMMENTS: i64 = 500;

impl Service {
    /// Returns a proposal's threads with the caller's draft threads, and the caller's draft comments.
    async fn visible_threads(&self, caller: &Caller, proposal: ProposalId) -> Result<(Vec<ThreadRow>, Vec<CommentRow>)> {
        let mut rows = db::threads::list_by_proposal(&self.db, proposal, MAX_OPEN_THREADS).await?;
        let (mut draft_threads, draft_comments) = db::drafts::list(&self.db, proposal, caller.account).await?;
        // A thread that is published or made a draft between the two queries can appear in both.
        draft_threads.retain(|draft| rows.iter().all(|row| row.id != draft.id));
        rows.extend(draft_threads);
        Ok((rows, draft_comments))
    }

    /// A note can only be read and discussed.
    pub(crate) async fn authorize_thread(&self, caller: &Caller, thread: ThreadId, permission: Permission) -> Result<(Grant, ThreadRow)> {
        let (grant, row) = self.authorize_in_thread(caller, thread, permission, "thread").await?;
        if !matches!(permission, Permission::Read | Permission::Discuss) {
            notes::refuse_note(&row)?;
        }
        Ok((grant, row))
    }

    /// Checks that the caller may answer a thread as one of its proposal's authors.
    pub(crate) async fn authorize_answer(&self, caller: &Caller, thread: ThreadId) -> Result<Grant> {
        let (_, row) = self.authorize_thread(caller, thread, Permission::Read).await?;
        let grant = self.authorize_author(caller, row.page_proposal().ok_or_else(|| Error::not_found("thread"))?, Scope::Agent).await?;
        notes::refuse_note(&row)?;
        Ok(grant)
    }

    /// Also returns the comment's thread and author.
    async fn authorize_comment(
        &self,
        caller: &Caller,
        comment: CommentId,
        permission: Permission,
    ) -> Result<(Grant, ThreadId, Option<AccountId>)> {
        let (thread, author) = db::comments::find(&self.db, comment).await?.ok_or_else(|| Error::not_found("comment"))?;
        let (grant, _) = self.authorize_in_thread(caller, thread, permission, "comment").await?;
        Ok((grant, thread, author))
    }

    async fn authorize_in_thread(
        &self,
        caller: &Caller,
        thread: ThreadId,
        permission: Permission,
        subject: &'static str,
    ) -> Result<(Grant, ThreadRow)> {
        let not_found = || Error::not_found(subject);
        let row = db::threads::find(&self.db, thread).await?.ok_or_else(not_found)?;
        Ok((self.authorize_part(caller, row.page_proposal().ok_or_else(not_found)?, permission, subject).await?, row))
    }
}
