//! Comments and replies that somebody keeps for their verdict. They go out with it, or one of them before.
//!
//! Nobody else hears of them, not even that something has changed: only their writer's pages are told, and the design is not marked as changed.

use app::error::{AppError, Result};
use app::model::account::Caller;
use app::model::ids::{AccountId, CommentId, ProposalId, TeamId, ThreadId};
use app::model::inbox::Detail;
use app::model::role::Act;
use app::model::thread::{Kind, NewThread};
use sqlx::PgConnection;
use time::OffsetDateTime;

use super::discuss::{answered, room_for_comment, tell_participants};
use super::mentions::tell_mentioned;
use super::settle::objected;
use super::start::{begun, room_for, written};
use crate::bus::Hint;
use crate::clock::fresh_id;
use crate::db;
use crate::db::comments::NewComment;
use crate::db::drafts::Published;
use crate::db::ground::Ground;
use crate::db::inbox::Remarks;
use crate::service::fault::Shown;
use crate::service::told::Told;
use crate::service::{Service, standing};

/// Drafts of one person in one proposal: more would be no review but another text.
const DRAFTS: i64 = 100;

impl Service {
    /// Keeps a comment for the verdict.
    pub(super) async fn keep_draft(&self, caller: &Caller, new: &NewThread) -> Result<ThreadId> {
        let located = self.locate(new.proposal, &new.place, &new.quote).await?;
        let ground = self.ground_for_draft(caller, new.proposal).await?;
        let (id, at) = (ThreadId(fresh_id()), self.clock.now());
        let thread = written(&self.db, caller, &ground, (id, new, &located), at).await.shown()?;
        db::drafts::insert(&self.db, thread, &new.body).await.shown()?;
        self.bus.tell(Hint::Drafts { account: caller.account, id: new.proposal });
        Ok(id)
    }

    /// Keeps a reply for the verdict.
    pub(super) async fn keep_comment(&self, caller: &Caller, thread: ThreadId, body: &str) -> Result<CommentId> {
        let (row, in_team) = self.in_thread(caller, thread, Act::Discuss).await?;
        let home = row.home().ok_or_else(|| AppError::not_found("thread"))?;
        let body = &self.worded(in_team.team, body).await?;
        self.ground_for_draft(caller, home).await?;
        room_for_comment(&self.db, thread).await?;
        let (id, at) = (CommentId(fresh_id()), self.clock.now());
        db::drafts::insert_reply(&self.db, home, NewComment { id, thread, by: caller.account, body, at }).await.shown()?;
        self.bus.tell(Hint::Drafts { account: caller.account, id: home });
        Ok(id)
    }

    /// An open proposal in which the caller can keep one more.
    async fn ground_for_draft(&self, caller: &Caller, proposal: ProposalId) -> Result<Ground> {
        let ground = db::ground::find(&self.db, proposal).await.shown()?.ok_or_else(|| AppError::not_found("proposal"))?;
        standing::open(&ground)?;
        if db::drafts::count(&self.db, proposal, caller.account).await.shown()? >= DRAFTS {
            return Err(AppError::conflict("too-many-drafts", "You keep 100 comments for your review. Publish them first."));
        }
        Ok(ground)
    }

    /// The proposal of a draft of the caller's, and its team, where they may still discuss; none: it is none.
    pub(super) async fn own_draft(&self, caller: &Caller, draft: ThreadId) -> Result<Option<(ProposalId, TeamId)>> {
        let Some(proposal) = db::drafts::find(&self.db, draft, caller.account).await.shown()? else { return Ok(None) };
        match self.in_proposal(caller, proposal, Act::Discuss).await {
            // Whoever has left the team has nothing there.
            Err(AppError::NotFound(_)) => Ok(None),
            allowed => allowed.map(|in_team| Some((proposal, in_team.team))),
        }
    }

    /// Throws one away.
    pub(super) async fn throw_away(&self, caller: &Caller, draft: ThreadId) -> Result<()> {
        let (id, _) = self.own_draft(caller, draft).await?.ok_or_else(no_draft)?;
        let withdrawn = db::drafts::withdraw(&self.db, draft, caller.account).await.shown()?;
        if !withdrawn && !db::drafts::remove(&self.db, draft, caller.account).await.shown()? {
            return Err(no_draft());
        }
        self.bus.tell(Hint::Drafts { account: caller.account, id });
        Ok(())
    }

    /// Publishes one before the verdict, with what else is to be told of a comment, a reply or a suggestion.
    pub(super) async fn publish_one(&self, caller: &Caller, draft: ThreadId) -> Result<()> {
        let (proposal, _) = self.own_draft(caller, draft).await?.ok_or_else(no_draft)?;
        let at = self.clock.now();
        let mut tx = crate::db::begin(&self.db).await.shown()?;
        let ground = db::ground::lock(&mut tx, proposal, at).await.shown()?.ok_or_else(no_draft)?;
        standing::open(&ground)?;
        let mut told = Told::of(ground.team, proposal).with_threads();
        let published = publish(&mut tx, caller, (proposal, Some(draft)), &[], &mut told, at).await?;
        let Published { thread, begins, suggests } = published.into_iter().next().ok_or_else(no_draft)?;
        if begins.is_some() {
            let quote = db::threads::find(&mut *tx, thread).await.shown()?.map(|row| row.passage.quote);
            let detail = Detail { quote, started: !suggests, suggested: suggests, ..Detail::default() };
            told.inboxes(begun(&mut tx, caller, &ground, (thread, &detail), &[], at).await.shown()?);
        }
        tx.commit().await.shown()?;
        self.tell(told);
        Ok(())
    }
}

fn no_draft() -> AppError {
    AppError::not_found("draft")
}

/// Publishes what somebody kept for the verdict that they give, of which `authors` are told; answers how much it was. A program gives a
/// verdict of its own: what its person is still writing stays theirs.
pub(in crate::service) async fn publish_drafts(
    tx: &mut PgConnection,
    caller: &Caller,
    proposal: ProposalId,
    authors: &[AccountId],
    told: &mut Told,
    at: OffsetDateTime,
) -> Result<Remarks> {
    if caller.token.is_some() {
        return Ok(Remarks { comments: 0, suggestions: 0 });
    }
    let published = publish(tx, caller, (proposal, None), authors, told, at).await?;
    let suggestions = published.iter().filter(|one| one.suggests).count();
    Ok(Remarks { comments: published.len() - suggestions, suggestions })
}

/// Publishes all that somebody keeps, or one of it. A reply is the turn of whoever takes part in its thread, but not of those who are `told_anyway`.
async fn publish(
    tx: &mut PgConnection,
    caller: &Caller,
    (proposal, only): (ProposalId, Option<ThreadId>),
    told_anyway: &[AccountId],
    told: &mut Told,
    at: OffsetDateTime,
) -> Result<Vec<Published>> {
    let published = db::drafts::publish(&mut *tx, proposal, caller.account, only, at).await.shown()?;
    room_for(tx, proposal, 0).await?;
    if published.iter().any(|one| one.begins == Some(Kind::Blocking)) {
        objected(tx, Some(proposal), Kind::Blocking).await.shown()?;
    }
    for Published { thread, begins, .. } in &published {
        let mentioned = tell_mentioned(tx, caller, *thread, told_anyway, at).await.shown()?;
        if begins.is_none() {
            told.inboxes(answered(tx, caller, *thread, at).await.shown()?);
            let told_anyway = [told_anyway, &mentioned].concat();
            told.inboxes(tell_participants(tx, caller, *thread, &told_anyway, at).await.shown()?);
        }
        told.inboxes(mentioned);
    }
    Ok(published)
}
