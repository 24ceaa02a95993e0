//! Closes and reopens proposals.

use api::proposals::{CloseProposal, ReopenProposal};
use async_trait::async_trait;
use db::log::DocumentState;
use model::account::Caller;
use model::inbox::{InboxDetail, MentionContext, WatchEvent};
use model::proposal::ProposalState;
use model::role::Permission;

use crate::input::text_fields;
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
        db::proposals::close(&mut change.tx, proposal, caller.account, reason, closed_as, change.at).await?;
        db::documents::update_state(&mut change.tx, proposal, DocumentState::Closed).await?;
        change.notify_watchers(proposal, &InboxDetail { news: Some(WatchEvent::Closed), ..InboxDetail::default() }).await?;
        change.notify_named(proposal, MentionContext::Closing, reason, &[]).await?;
        change.refresh_inboxes(&[proposal]).await?;
        // Search now covers another proposal's text, or the accepted one.
        change.queue(Job::Index { design: context.design });
        change.record(&context, &Event::Closed { reason: reason.into(), closed_as });
        change.commit().await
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
