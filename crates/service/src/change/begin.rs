//! Begins a change: takes its locks in the order of [`db::locks`], then reads the caller's role and the state again.

use bus::Hint;
use db::context::ProposalContext;
use db::designs::LockedDesign;
use db::locks::TeamLock;
use model::ids::{DesignId, ProposalId, ThreadId};

use super::{Change, Effects, NoRole};
use crate::access::Grant;
use crate::people::samples::continue_as;
use crate::writing::state::{require_not_archived, require_open};
use crate::{Actor, Error, Result, Service};

impl Service {
    /// Begins a change that needs no role in a team.
    pub(crate) async fn change_without_role(&self) -> Result<Change<NoRole>> {
        self.change_as(Actor::default()).await
    }

    /// Begins such a change for a person or a browser.
    pub(crate) async fn change_as(&self, actor: impl Into<Actor>) -> Result<Change<NoRole>> {
        #[expect(clippy::disallowed_methods, reason = "this is where every change begins")]
        let (actor, tx) = (actor.into(), db::Writer::begin(&self.db).await?);
        Ok(Change { tx, at: self.clock.now(), by: NoRole, actor, service: self.clone(), effects: Effects::default() })
    }

    /// Begins a change in a team that concerns no single design, or only the caller's own data.
    pub(crate) async fn change_team(&self, grant: Grant, lock: TeamLock) -> Result<Change> {
        self.change_without_role().await?.confirm(grant, lock).await
    }

    /// Begins a change of a design that is not archived.
    pub(crate) async fn change_design(&self, grant: Grant, design: DesignId) -> Result<(Change, LockedDesign)> {
        let (change, design, _) = self.change_designs(grant, design, None).await?;
        require_not_archived(design.archived)?;
        Ok((change, design))
    }

    /// Begins a change of a design, archived or not, and locks an `other` design that the rule depends on.
    pub(crate) async fn change_designs(
        &self,
        grant: Grant,
        design: DesignId,
        other: Option<DesignId>,
    ) -> Result<(Change, LockedDesign, Option<LockedDesign>)> {
        let mut change = self.change_without_role().await?;
        let ids: Vec<DesignId> = other.into_iter().chain([design]).collect();
        let locked = db::designs::lock(&mut change.tx, &ids).await?;
        let mut change = change.confirm(grant, TeamLock::Shared).await?;
        let (mut own, mut other): (Vec<_>, Vec<_>) = locked.into_iter().partition(|locked| locked.id == design);
        let own = own.pop().ok_or_else(|| Error::not_found("design"))?;
        change.broadcast(Hint::Designs { team: grant.team });
        for (id, _) in db::proposals::list_open(&mut *change.tx, design).await? {
            change.broadcast(Hint::Proposal { team: grant.team, id });
        }
        Ok((change, own, other.pop()))
    }

    /// Begins a change of an open proposal.
    pub(crate) async fn change_proposal(&self, grant: Grant, proposal: ProposalId) -> Result<(Change, ProposalContext)> {
        let mut change = self.change_without_role().await?;
        db::locks::design_of(&mut *change.tx, proposal).await?;
        let (change, context) = change.confirm_proposal(grant, proposal).await?;
        require_open(context.state)?;
        Ok((change, context))
    }

    /// Begins a change of a proposal's state, whatever that is now. Its text cannot be edited until the change ends.
    pub(crate) async fn change_proposal_state(&self, grant: Grant, proposal: ProposalId) -> Result<(Change, ProposalContext)> {
        let (mut change, context) = self.change_text(grant, proposal).await?;
        change.document_changed(grant.team, proposal);
        Ok((change, context))
    }

    /// Begins a change under the lock of a proposal's text. Its commit does not wait for the room.
    pub(super) async fn change_text(&self, grant: Grant, proposal: ProposalId) -> Result<(Change, ProposalContext)> {
        self.change_text_in_job(proposal).await?.confirm_proposal(grant, proposal).await
    }

    /// Begins such a change for a job, which must still lock the team.
    pub(crate) async fn change_text_in_job(&self, proposal: ProposalId) -> Result<Change<NoRole>> {
        let mut change = self.change_without_role().await?;
        db::locks::design_of(&mut *change.tx, proposal).await?;
        db::locks::text(&mut change.tx, proposal).await?;
        Ok(change)
    }

    /// Begins a correction of a design's import, archived or not. They take turns in a team, so that successors form no circle.
    pub(crate) async fn change_import(&self, grant: Grant, design: DesignId, first: ProposalId) -> Result<(Change, LockedDesign)> {
        let mut change = self.change_without_role().await?;
        let locked = db::designs::lock(&mut change.tx, &[design]).await?.pop().ok_or_else(|| Error::not_found("design"))?;
        db::locks::text(&mut change.tx, first).await?;
        let mut change = change.confirm(grant, TeamLock::Members).await?;
        change.document_changed(grant.team, first);
        change.broadcast(Hint::Designs { team: grant.team });
        Ok((change, locked))
    }

    /// Begins a change of a thread on an open proposal or on an accepted text.
    pub(crate) async fn change_thread(&self, grant: Grant, thread: ThreadId) -> Result<(Change, ProposalContext, db::threads::ThreadRow)> {
        let (change, context, row) = self.change_thread_in_any_state(grant, thread).await?;
        if row.proposal.is_some() {
            require_open(context.state)?;
        }
        Ok((change, context, row))
    }

    /// Begins a change of a thread, whatever its proposal's state is.
    pub(crate) async fn change_thread_in_any_state(
        &self,
        grant: Grant,
        thread: ThreadId,
    ) -> Result<(Change, ProposalContext, db::threads::ThreadRow)> {
        let not_found = || Error::not_found("thread");
        let mut change = self.change_without_role().await?;
        let proposal = db::threads::find(&mut *change.tx, thread).await?.and_then(|row| row.page_proposal()).ok_or_else(not_found)?;
        db::locks::design_of(&mut *change.tx, proposal).await?;
        let (mut change, context) = change.confirm_proposal(grant, proposal).await?;
        // A merge may have moved the thread to the accepted text while this waited for the lock.
        let row = db::threads::find(&mut *change.tx, thread).await?.ok_or_else(not_found)?;
        change.broadcast(Hint::Threads { team: grant.team, id: proposal });
        Ok((change, context, row))
    }

    /// Begins a job's change of a design.
    pub(crate) async fn change_design_in_job(&self, design: DesignId) -> Result<Change<NoRole>> {
        let mut change = self.change_without_role().await?;
        db::designs::lock(&mut change.tx, &[design]).await?;
        Ok(change)
    }

    /// Begins a job's or a guest's change of a proposal. Returns `None` if the proposal was deleted.
    pub(crate) async fn change_proposal_in_job(&self, proposal: ProposalId) -> Result<Option<(Change<NoRole>, ProposalContext)>> {
        let mut change = self.change_without_role().await?;
        db::locks::design_of(&mut *change.tx, proposal).await?;
        let Some(context) = db::context::find(&mut *change.tx, proposal).await? else { return Ok(None) };
        db::locks::team(&mut *change.tx, context.team, TeamLock::Shared).await?;
        change.at = self.clock.now();
        change.broadcast(Hint::Proposal { team: context.team, id: proposal });
        Ok(Some((change, context)))
    }
}

impl<By> Change<By> {
    /// Locks the team and the caller's membership, and checks their role again. A change can go on in another team this way.
    pub async fn confirm(self, grant: Grant, lock: TeamLock) -> Result<Change> {
        let Self { mut tx, service, mut effects, .. } = self;
        db::locks::team(&mut *tx, grant.team, lock).await?;
        db::locks::own_membership(&mut *tx, grant.team, grant.account).await?;
        // A statement of its own, because only a new one sees what was committed while the last one waited.
        let by = grant.recheck(&mut *tx).await?;
        if let Some(token) = by.token {
            db::tokens::sign_rows(&mut tx, token).await?;
        }
        if let Some(player) = by.played_by {
            continue_as::confirm(&mut tx, by.team, player, by.account).await?;
            effects.played_by = Some(player);
        }
        Ok(Change { tx, at: service.clock.now(), by, actor: by.actor(), service, effects })
    }

    async fn confirm_proposal(self, grant: Grant, proposal: ProposalId) -> Result<(Change, ProposalContext)> {
        let mut change = self.confirm(grant, TeamLock::Shared).await?;
        let context = db::context::find(&mut *change.tx, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        require_not_archived(context.archived)?;
        change.effects.touched = Some(context.design);
        change.broadcast(Hint::Proposal { team: grant.team, id: proposal });
        change.broadcast(Hint::Designs { team: grant.team });
        Ok((change, context))
    }
}
