//! Starting a thread, and putting a detached one on another passage.

use app::error::{AppError, Result};
use app::model::account::Caller;
use app::model::ids::{AccountId, CommentId, ProposalId, ThreadId};
use app::model::inbox::{Detail, Reason};
use app::model::role::Act;
use app::model::thread::{NewThread, Place};
use sqlx::{PgConnection, PgExecutor};
use time::OffsetDateTime;

use super::THREADS;
use super::locate::Located;
use super::mentions::tell_mentioned;
use super::settle::objected;
use crate::clock::fresh_id;
use crate::db;
use crate::db::comments::NewComment;
use crate::db::ground::Ground;
use crate::db::inbox::Turn;
use crate::service::fault::Shown;
use crate::service::reviews::concerned;
use crate::service::told::Told;
use crate::service::{Service, standing};

impl Service {
    /// Starts a thread, under the design's lock: a merge sees it or comes before it.
    pub(super) async fn start(&self, caller: &Caller, new: &NewThread) -> Result<ThreadId> {
        let located = self.locate(new.proposal, &new.place, &new.quote).await?;
        let (id, at) = (ThreadId(fresh_id()), self.clock.now());
        let mut tx = crate::db::begin(&self.db).await.shown()?;
        let ground = db::ground::lock(&mut tx, new.proposal, at).await.shown()?.ok_or_else(|| AppError::not_found("proposal"))?;
        standing::open(&ground)?;
        room_for(&mut tx, new.proposal, 1).await?;
        let thread = written(&mut *tx, caller, &ground, (id, new, &located), at).await.shown()?;
        db::threads::insert(&mut *tx, thread).await.shown()?;
        db::comments::insert(&mut *tx, NewComment { id: CommentId(fresh_id()), thread: id, by: caller.account, body: &new.body, at })
            .await
            .shown()?;
        objected(&mut tx, Some(new.proposal), new.kind).await.shown()?;
        let detail = Detail { quote: Some(located.passage.quote), started: true, ..Detail::default() };
        let mut told = Told::of(ground.team, new.proposal).with_threads();
        let mentioned = tell_mentioned(&mut tx, caller, id, &[], at).await.shown()?;
        told.inboxes(begun(&mut tx, caller, &ground, (id, &detail), &mentioned, at).await.shown()?);
        told.inboxes(mentioned);
        tx.commit().await.shown()?;
        self.tell(told);
        Ok(id)
    }

    /// Puts a detached thread on another passage, which becomes its quote.
    pub(super) async fn attach(&self, caller: &Caller, thread: ThreadId, place: &Place, quote: &str) -> Result<()> {
        let row = self.in_thread(caller, thread, Act::Discuss).await?.0;
        let proposal =
            row.proposal.ok_or_else(|| AppError::conflict("merged", "This thread went on to the accepted text and stays there."))?;
        let located = self.locate(proposal, place, quote).await?;
        let (mut tx, told, row) = self.discussed(thread, self.clock.now()).await?;
        if !row.detached {
            return Err(AppError::conflict("not-detached", "This thread has found its passage again. Start another one for this text."));
        }
        db::threads::attach(&mut *tx, thread, located.range.as_ref(), &located.passage).await.shown()?;
        tx.commit().await.shown()?;
        self.tell(told);
        Ok(())
    }
}

/// A discussion that begins, or changes that are suggested, are the turn of the proposal's authors, but for those who are `told_anyway`; answers
/// whose inboxes changed.
pub(in crate::service) async fn begun(
    tx: &mut PgConnection,
    caller: &Caller,
    ground: &Ground,
    (thread, detail): (ThreadId, &Detail),
    told_anyway: &[AccountId],
    at: OffsetDateTime,
) -> sqlx::Result<Vec<AccountId>> {
    let mut authors = concerned(tx, ground, i64::MAX, caller.account).await?;
    authors.retain(|account| !told_anyway.contains(account));
    let Ground { team, proposal, .. } = *ground;
    let turn = Turn { reason: Reason::Reply, team, proposal, thread: Some(thread), actor: caller.account, detail, at };
    db::inbox::put(tx, &authors, turn).await
}

/// Refuses more open threads than can be read.
pub(super) async fn room_for(tx: &mut PgConnection, proposal: ProposalId, more: i64) -> Result<()> {
    if db::threads::open(&mut *tx, proposal).await.shown()? + more > THREADS {
        return Err(AppError::conflict("too-many-threads", "500 threads are open here. Resolve some before you start another."));
    }
    Ok(())
}

/// The thread as it is stored. It was made on a revision when it was put on that one's text, or on a live text that reads as the newest.
pub(super) async fn written<'a>(
    db: impl PgExecutor<'_>,
    caller: &Caller,
    ground: &Ground,
    (id, new, located): (ThreadId, &NewThread, &'a Located),
    at: OffsetDateTime,
) -> sqlx::Result<db::threads::NewThread<'a>> {
    let newest = db::revisions::newest(db, ground.proposal).await?;
    Ok(db::threads::NewThread {
        id,
        team: ground.team,
        design: ground.design,
        proposal: ground.proposal,
        kind: new.kind,
        range: located.range.as_ref(),
        passage: &located.passage,
        revision: located.revision.or_else(|| newest.filter(|newest| newest.text == located.text).map(|newest| newest.number)),
        by: caller.account,
        at,
    })
}
