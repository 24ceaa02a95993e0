//! Threads and their comments.

use db::threads::ThreadRow;
use model::account::Caller;
use model::ids::{AccountId, CommentId, ThreadId};
use model::role::Permission;

use crate::access::Grant;
use crate::{Error, Result, Service};

mod assign;
pub(crate) mod drafts;
mod edit;
pub(crate) mod list;
pub(crate) mod locate;
mod mentions;
mod react;
pub(crate) mod replies;
mod resolve;
pub(crate) mod start;

/// Per proposal. No one could read more, and an unbounded list could be used to overload a page.
pub(crate) const MAX_OPEN_THREADS: i64 = 500;

/// Per thread, for the same reason.
const MAX_COMMENTS: i64 = 500;

impl Service {
    pub(crate) async fn authorize_thread(&self, caller: &Caller, thread: ThreadId, permission: Permission) -> Result<(Grant, ThreadRow)> {
        self.authorize_in_thread(caller, thread, permission, "thread").await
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
