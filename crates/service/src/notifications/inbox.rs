//! Watching, the preferences for e-mail and chat, and where an entry of the inbox leads.

use api::inboxes::{GetChatting, GetMailing, IsWatching, SetChatting, SetMailing, SetWatching};
use async_trait::async_trait;
use bus::Hint;
use db::inbox::InboxRow;
use db::locks::TeamLock;
use model::account::Caller;
use model::inbox::{InboxReason, MentionContext};
use model::mailing::{Chatting, EmailPreference};
use model::role::Permission;
use model::token::Scope;

use crate::access::require_scope;
use crate::notifications::links::proposal_address;
use crate::{Handle, Result, Service};

#[async_trait]
impl Handle<IsWatching> for Service {
    async fn handle(&self, caller: &Caller, IsWatching { proposal }: IsWatching) -> Result<bool> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        Ok(db::inbox::is_watching(&self.db, caller.account, proposal).await?)
    }
}

#[async_trait]
impl Handle<SetWatching> for Service {
    async fn handle(&self, caller: &Caller, SetWatching { proposal, watched }: SetWatching) -> Result<()> {
        require_scope(caller, Scope::Write)?;
        let grant = self.authorize_proposal(caller, proposal, Permission::Read).await?;
        let mut change = self.change_team(grant, TeamLock::Shared).await?;
        if watched {
            db::inbox::watch(&mut change.tx, caller.account, proposal).await?;
        } else {
            db::inbox::unwatch(&mut change.tx, caller.account, proposal).await?;
        }
        change.broadcast(Hint::Inbox { account: caller.account });
        change.commit().await
    }
}

#[async_trait]
impl Handle<GetMailing> for Service {
    async fn handle(&self, caller: &Caller, _: GetMailing) -> Result<Option<EmailPreference>> {
        let choice = db::mailing::find_preference(&self.db, caller.account).await?;
        Ok(self.config.mail.is_some().then_some(choice))
    }
}

#[async_trait]
impl Handle<SetMailing> for Service {
    async fn handle(&self, caller: &Caller, SetMailing { mailing }: SetMailing) -> Result<()> {
        require_scope(caller, Scope::Write)?;
        let mut change = self.change_without_role().await?;
        db::mailing::update_preference(&mut change.tx, caller.account, mailing).await?;
        change.commit().await
    }
}

#[async_trait]
impl Handle<GetChatting> for Service {
    async fn handle(&self, caller: &Caller, _: GetChatting) -> Result<Option<Chatting>> {
        Ok(db::direct_messages::find_preference(&self.db, caller.account).await?)
    }
}

#[async_trait]
impl Handle<SetChatting> for Service {
    async fn handle(&self, caller: &Caller, SetChatting { chat }: SetChatting) -> Result<()> {
        require_scope(caller, Scope::Write)?;
        let mut change = self.change_without_role().await?;
        db::direct_messages::update_preference(&mut change.tx, caller.account, chat).await?;
        change.commit().await
    }
}

/// Returns the in-app link of an entry. It uses numbers, so it survives a rename.
pub(super) fn entry_link(entry: &InboxRow) -> String {
    let design = format!("/teams/{}/designs/{}", entry.slug, entry.design);
    let proposal = proposal_address(&design, entry.proposal);
    let page = match entry.detail.within {
        // The design's page leads with its end.
        Some(MentionContext::State) if entry.reason == InboxReason::DesignChanged => design.clone(),
        Some(MentionContext::State) => format!("{design}/history"),
        None if entry.detail.answers.is_none() => format!("{proposal}/{}", entry.reason.tab()),
        _ => format!("{proposal}/review"),
    };
    match (entry.reason, entry.thread) {
        (InboxReason::FollowUp | InboxReason::Recheck, _) => format!("{design}#decision"),
        (InboxReason::AccessAsked | InboxReason::AccessGiven, _) => design,
        _ if entry.detail.look && entry.detail.within == Some(MentionContext::State) => design,
        _ if entry.detail.look => format!("{design}/proposals/{}", entry.proposal),
        (_, Some(thread)) if entry.detail.question.is_some() => format!("{design}#thread-{thread}"),
        (_, Some(thread)) => format!("{page}?thread={thread}"),
        (_, None) => page,
    }
}
