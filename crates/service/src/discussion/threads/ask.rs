//! "Ask": starts a thread on the accepted text. It belongs to the proposal that became that version.

use api::debates::AskAboutPassage;
use async_trait::async_trait;
use bus::Hint;
use db::comments::NewComment;
use db::context::ProposalContext;
use db::inbox::Notification;
use model::account::Caller;
use model::ids::{AccountId, CommentId, DesignId, ProposalId, ThreadId};
use model::inbox::{InboxDetail, InboxReason};
use model::revision::ComparisonSide;
use model::role::Permission;
use model::thread::{Kind, ThreadTarget};
use platform::clock::fresh_id;
use sqlx::PgExecutor;

use super::MAX_OPEN_THREADS;
use super::locate::LocatedPassage;
use super::mentions::notify_new_mentions;
use super::start::new_row;
use crate::change::Change;
use crate::people::account_limits::Cost;
use crate::review::reviews::authors;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<AskAboutPassage> for Service {
    async fn handle(
        &self,
        caller: &Caller,
        AskAboutPassage { team, number, version, from, to, body }: AskAboutPassage,
    ) -> Result<ThreadId> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Discuss).await?;
        let not_accepted = || Error::conflict("not-accepted-yet", "This text is not accepted yet. Comment on its draft instead.");
        let proposal = db::debates::find_merged(&self.db, design, version).await?.ok_or_else(not_accepted)?;
        self.charge(caller, Cost::Comment)?;
        let body = &self.prepare_comment(grant.team, &body).await?;
        let located = self.locate_accepted(proposal, version, Some((from, to)).filter(|range| *range != (0, 0))).await?;
        let (mut change, _) = self.change_design(grant, design).await?;
        let context = db::context::find(&mut *change.tx, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        let id = ask(&mut change, &context, located, body).await?;
        change.commit().await?;
        Ok(id)
    }
}

impl Service {
    /// Locates a range of a version, or without one its whole text.
    pub(super) async fn locate_accepted(&self, proposal: ProposalId, version: i32, range: Option<(u32, u32)>) -> Result<LocatedPassage> {
        let side = ComparisonSide::Version(version);
        self.locate(proposal, &range.map_or(ThreadTarget::Whole, |(from, to)| ThreadTarget::Frozen { side, from, to }), "").await
    }
}

/// Starts the caller's question in a merged proposal, and notifies its authors and the design's owner.
pub(super) async fn ask(change: &mut Change, context: &ProposalContext, located: LocatedPassage, body: &str) -> Result<ThreadId> {
    let (proposal, by) = (context.proposal, change.by.account);
    if db::debates::count_open(&mut *change.tx, proposal).await? >= MAX_OPEN_THREADS {
        return Err(Error::conflict("too-many-threads", "This text has reached the limit of 500 open comments. Resolve some first."));
    }
    let id = ThreadId(fresh_id());
    let row = new_row(change, context, id, Kind::Question, &located).await?;
    db::threads::insert(&mut change.tx, row).await?;
    db::threads::move_to_accepted(&mut change.tx, id, located.range.as_ref(), false).await?;
    let comment = NewComment { id: CommentId(fresh_id()), thread: id, by, body, at: change.at };
    db::comments::insert(&mut change.tx, comment).await?;
    let mentioned = notify_new_mentions(change, proposal, id, &[]).await?;
    let mut people = authors(&mut *change.tx, context, i64::MAX).await?;
    people.extend(find_owner(&mut *change.tx, context.design).await?);
    people.retain(|account| *account != by && !mentioned.contains(account));
    let detail = InboxDetail { quote: Some(render::strip_markup(located.passage.subject())), started: true, ..InboxDetail::default() };
    change.notify(&people, Notification { thread: Some(id), ..change.notification(proposal, InboxReason::Reply, &detail) }).await?;
    change.broadcast(Hint::Threads { team: context.team, id: proposal });
    Ok(id)
}

/// Returns the design's owner, who hears of questions about the accepted text because its authors may have moved on.
pub(super) async fn find_owner(db: impl PgExecutor<'_>, design: DesignId) -> Result<Option<AccountId>> {
    Ok(db::designs::find(db, design).await?.and_then(|design| design.owner.id))
}
