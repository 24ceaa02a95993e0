//! The entries behind Home, one by one, for programs and pages of earlier releases. Also watching, and the preferences for e-mail and chat.

use api::inboxes::{
    GetChatting, GetInbox, GetMailing, IsWatching, MarkInboxItemDone, RestoreInboxItem, SetChatting, SetMailing, SetWatching,
};
use async_trait::async_trait;
use bus::Hint;
use db::inbox::{InboxRow, WaitingProposal};
use db::locks::TeamLock;
use model::account::{Caller, Person};
use model::error::AppError;
use model::inbox::{InboxItem, InboxList, InboxReason, MentionContext, describe_awaited};
use model::mailing::{Chatting, EmailPreference};
use model::page::Page;
use model::role::Permission;
use model::token::Scope;

use crate::access::require_scope;
use crate::input::keyset;
use crate::notifications::links::proposal_address;
use crate::{Error, Handle, Result, Service};

const PAGE_SIZE: i64 = 50;

#[async_trait]
impl Handle<GetInbox> for Service {
    async fn handle(&self, caller: &Caller, GetInbox { list, after }: GetInbox) -> Result<Page<InboxItem>> {
        let after = after.as_deref().map(keyset::parse_time).transpose()?;
        let (account, team) = (caller.account, caller.token.map(|token| token.team));
        let listed = match list {
            InboxList::Turn => db::inbox::list_turns(&self.db, account, team, after, PAGE_SIZE + 1).await,
            InboxList::Watching => db::inbox::list_watched(&self.db, account, team, after, PAGE_SIZE + 1).await,
            InboxList::Done => db::inbox::list_done(&self.db, account, team, after, PAGE_SIZE + 1).await,
            InboxList::Waiting => {
                let rows = db::inbox::list_waiting(&self.db, account, team, after, PAGE_SIZE + 1).await?;
                let (rows, next) = keyset::page(rows, PAGE_SIZE, |last| keyset::time_cursor(last.since, last.id));
                return Ok(Page { items: rows.into_iter().map(|row| waiting_item(row, caller)).collect(), next });
            }
        };
        let (listed, next) = keyset::page(listed?, PAGE_SIZE, |last| keyset::time_cursor(last.at, last.id));
        let entries = db::inbox::load_entries(&self.db, &listed).await?;
        Ok(Page { items: entries.into_iter().map(inbox_item).collect(), next })
    }
}

#[async_trait]
impl Handle<MarkInboxItemDone> for Service {
    async fn handle(&self, caller: &Caller, MarkInboxItemDone { item }: MarkInboxItemDone) -> Result<()> {
        require_scope(caller, Scope::Write)?;
        let team = caller.token.map(|token| token.team);
        let mut change = self.change_without_role().await?;
        if !db::inbox::dismiss(&mut change.tx, caller.account, team, item, change.at).await? {
            return Err(not_in_inbox());
        }
        change.broadcast(Hint::Inbox { account: caller.account });
        change.commit().await
    }
}

#[async_trait]
impl Handle<RestoreInboxItem> for Service {
    async fn handle(&self, caller: &Caller, RestoreInboxItem { item }: RestoreInboxItem) -> Result<()> {
        require_scope(caller, Scope::Write)?;
        let team = caller.token.map(|token| token.team);
        let duplicate = || AppError::conflict("there-already", "That list already has a newer item about the same thing.");
        let mut change = self.change_without_role().await?;
        if !db::inbox::restore(&mut change.tx, caller.account, team, item, duplicate).await? {
            return Err(not_in_inbox());
        }
        change.broadcast(Hint::Inbox { account: caller.account });
        change.commit().await
    }
}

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

fn not_in_inbox() -> Error {
    Error::missing("This notification is not yours, or no longer exists.")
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

/// Converts a row for display.
pub(crate) fn inbox_item(entry: InboxRow) -> InboxItem {
    let link = entry_link(&entry);
    InboxItem {
        id: Some(entry.id),
        what: entry.detail.sentence(entry.reason),
        who: entry.actor,
        design: format!("D-{}", entry.design),
        title: entry.title,
        team: entry.team,
        link,
        at: entry.at,
    }
}

/// Converts a proposal of the caller's that is waiting for reviews.
fn waiting_item(row: WaitingProposal, caller: &Caller) -> InboxItem {
    let mine = Person { id: Some(caller.account), name: caller.name.clone(), via: None };
    let people = row.people.map_or_default(|people| people.0);
    let (who, what) = describe_awaited(&people, &mine, row.revision);
    InboxItem {
        id: None,
        what,
        who,
        design: format!("D-{}", row.design),
        title: row.title,
        team: row.team,
        link: format!("{}/review", proposal_address(&format!("/teams/{}/designs/{}", row.slug, row.design), row.proposal)),
        at: row.since,
    }
}
