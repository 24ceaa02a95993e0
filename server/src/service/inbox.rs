//! The inbox: its lists, and what one does about their lines.

use app::backend::Inboxes;
use app::error::{AppError, Result};
use app::model::account::{Caller, Person};
use app::model::ids::{InboxId, ProposalId};
use app::model::inbox::{InboxItem, InboxList, Within, awaited};
use app::model::mailing::Mailing;
use app::model::page::Page;
use app::model::role::Act;
use app::model::token::Scope;
use async_trait::async_trait;

use super::Service;
use super::fault::Shown;
use super::keyset;
use crate::bus::Hint;
use crate::db;
use crate::db::inbox::{Awaited, Line};

/// How many lines a page has.
const PAGE: i64 = 50;

#[async_trait]
impl Inboxes for Service {
    async fn inbox(&self, caller: &Caller, list: InboxList, after: Option<String>) -> Result<Page<InboxItem>> {
        let after = after.as_deref().map(keyset::instant).transpose()?;
        let (account, team) = (caller.account, caller.token.map(|(team, _)| team));
        let listed = match list {
            InboxList::Turn => db::inbox::turns(&self.db, account, team, after, PAGE + 1).await,
            InboxList::Watching => db::inbox::watched(&self.db, account, team, after, PAGE + 1).await,
            InboxList::Done => db::inbox::dealt_with(&self.db, account, team, after, PAGE + 1).await,
            InboxList::Waiting => {
                let rows = db::inbox::waiting(&self.db, account, team, after, PAGE + 1).await.shown()?;
                let (rows, next) = keyset::cut(rows, PAGE, |last| keyset::after_instant(last.since, last.id));
                return Ok(Page { items: rows.into_iter().map(|row| waits(row, caller)).collect(), next });
            }
        };
        let (listed, next) = keyset::cut(listed.shown()?, PAGE, |last| keyset::after_instant(last.at, last.id));
        let lines = db::inbox::lines(&self.db, &listed).await.shown()?;
        Ok(Page { items: lines.into_iter().map(item).collect(), next })
    }

    async fn put_away(&self, caller: &Caller, item: InboxId) -> Result<()> {
        changes(caller)?;
        let team = caller.token.map(|(team, _)| team);
        let known = db::inbox::put_away(&self.db, caller.account, team, item, self.clock.now()).await.shown()?;
        self.moved(caller, known)
    }

    async fn bring_back(&self, caller: &Caller, item: InboxId) -> Result<()> {
        changes(caller)?;
        let team = caller.token.map(|(team, _)| team);
        let there = || AppError::conflict("there-already", "Something newer about the same is in that list already. Deal with that one.");
        let known = db::inbox::bring_back(&self.db, caller.account, team, item, there).await.shown()?;
        self.moved(caller, known)
    }

    async fn watches(&self, caller: &Caller, proposal: ProposalId) -> Result<bool> {
        self.in_proposal(caller, proposal, Act::Read).await?;
        db::inbox::watches(&self.db, caller.account, proposal).await.shown()
    }

    async fn watch(&self, caller: &Caller, proposal: ProposalId, watched: bool) -> Result<()> {
        changes(caller)?;
        self.in_proposal(caller, proposal, Act::Read).await?;
        if watched {
            db::inbox::watch(&self.db, caller.account, proposal).await.shown()?;
        } else {
            db::inbox::unwatch(&self.db, caller.account, proposal).await.shown()?;
        }
        self.moved(caller, true)
    }

    async fn mailing(&self, caller: &Caller) -> Result<Option<Mailing>> {
        let choice = db::mailing::choice(&self.db, caller.account).await.shown()?;
        Ok(self.people.mail.is_some().then_some(choice))
    }

    async fn set_mailing(&self, caller: &Caller, mailing: Mailing) -> Result<()> {
        changes(caller)?;
        db::mailing::choose(&self.db, caller.account, mailing).await.shown()
    }
}

impl Service {
    /// Tells the caller's other pages, if there was something to move.
    fn moved(&self, caller: &Caller, known: bool) -> Result<()> {
        if !known {
            return Err(AppError::NotFound("This is not in your inbox.".into()));
        }
        self.bus.tell(Hint::Inbox { account: caller.account });
        Ok(())
    }
}

/// Whether the caller may change what is their own.
fn changes(caller: &Caller) -> Result<()> {
    if caller.token.is_some_and(|(_, scope)| scope < Scope::Write) {
        return Err(AppError::Forbidden("This token may only read. Make one with the scope “write”.".into()));
    }
    Ok(())
}

/// An entry as a page shows it; links go by numbers, which no renaming changes.
pub(super) fn item(entry: Line) -> InboxItem {
    let design = format!("/teams/{}/designs/{}", entry.slug, entry.design);
    let page = match entry.detail.within {
        Some(Within::State) => format!("{design}/history"),
        Some(_) => format!("{design}/proposals/{}/review", entry.proposal),
        None => format!("{design}/proposals/{}/{}", entry.proposal, entry.reason.tab()),
    };
    let link = entry.thread.map_or_else(|| page.clone(), |thread| format!("{page}?thread={thread}"));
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

/// A proposal of the caller's that waits for others.
fn waits(row: Awaited, caller: &Caller) -> InboxItem {
    let mine = Person { id: Some(caller.account), name: caller.name.clone() };
    let people = row.people.map(|people| people.0).unwrap_or_default();
    let (who, what) = awaited(&people, &mine, row.revision);
    InboxItem {
        id: None,
        what,
        who,
        design: format!("D-{}", row.design),
        title: row.title,
        team: row.team,
        link: format!("/teams/{}/designs/{}/proposals/{}/review", row.slug, row.design, row.proposal),
        at: row.since,
    }
}
