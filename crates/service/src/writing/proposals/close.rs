//! Closes and reopens proposals.

use api::proposals::{CloseProposal, ReopenProposal};
use async_trait::async_trait;
use db::context::ProposalContext;
use db::log::DocumentState;
use model::account::Caller;
use model::inbox::{Decided, InboxDetail, MentionContext, WatchEvent};
use model::input::text_fields;
use model::proposal::{ClosedAs, ProposalState};
use model::role::Permission;

use crate::change::Change;
use crate::jobs::Job;
use crate::library::history::Event;
use crate::writing::state::require_open;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<CloseProposal> for Service {
    async fn handle(&self, caller: &Caller, CloseProposal { proposal, reason, closed_as }: CloseProposal) -> Result<()> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        let reason = text_fields::reason(&reason)?;
        let (mut change, context) = self.change_proposal_state(grant, proposal).await?;
        require_open(context.state)?;
        if closed_as.is_some() && context.version > 0 {
            return Err(Error::invalid("closed_as", "This design has an accepted text, so it cannot be rejected or deferred."));
        }
        change.close(&context, reason, closed_as).await?;
        change.commit().await
    }
}

impl Change {
    /// Closes an open proposal, whose design and text must be locked.
    pub(crate) async fn close(&mut self, context: &ProposalContext, reason: &str, closed_as: Option<ClosedAs>) -> Result<()> {
        let proposal = context.proposal;
        let by_import = false;
        db::proposals::close(&mut self.tx, proposal, self.by.account, reason, closed_as, by_import, self.at).await?;
        db::documents::update_state(&mut self.tx, proposal, DocumentState::Closed).await?;
        self.notify_watchers(proposal, &InboxDetail { news: Some(WatchEvent::Closed), ..InboxDetail::default() }).await?;
        self.tell_authors(proposal, Decided::by_closing(closed_as), InboxDetail::default()).await?;
        self.notify_named(proposal, MentionContext::Closing, reason, &[]).await?;
        self.refresh_inboxes(&[proposal]).await?;
        // Search now covers another proposal's text, or the accepted one.
        self.queue(Job::Index { design: context.design });
        self.record(context, &Event::Closed { reason: reason.into(), closed_as });
        Ok(())
    }
}

#[async_trait]
impl Handle<ReopenProposal> for Service {
    async fn handle(&self, caller: &Caller, ReopenProposal { proposal }: ReopenProposal) -> Result<()> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        let (mut change, context) = self.change_proposal_state(grant, proposal).await?;
        if context.state != ProposalState::Closed {
            require_open(context.state)?;
            return Err(Error::conflict("not-closed", "This text is already open."));
        }
        db::proposals::reopen(&mut change.tx, proposal).await?;
        db::documents::update_state(&mut change.tx, proposal, DocumentState::Open).await?;
        change.notify_watchers(proposal, &InboxDetail { news: Some(WatchEvent::Reopened), ..InboxDetail::default() }).await?;
        change.refresh_inboxes(&[proposal]).await?;
        let design = context.design;
        change.queue(if context.base < context.version { Job::Arrive { design } } else { Job::Index { design } });
        change.record(&context, &Event::Reopened);
        change.commit().await
    }
}
