//! Asks people to take a look: the design is on their Home until they have opened it.

use api::sharing::{AskToLook, MarkLooked, RemoveInvitee};
use async_trait::async_trait;
use bus::Hint;
use db::inbox::Notification;
use db::locks::TeamLock;
use db::looks::{NewLook, Subject, WaitingLook};
use model::account::Caller;
use model::ids::{AccountId, DesignId, ProposalId, TeamId};
use model::inbox::{InboxDetail, InboxReason, MentionContext};
use model::proposal::FIRST_PROPOSAL;
use model::role::Permission;
use model::sentence::list_names;
use time::Duration;

use crate::change::Change;
use crate::library::history::Event;
use crate::library::readers::{add_reader, find_party};
use crate::operating::security_events::Action;
use crate::people::account_limits::Cost;
use crate::{Actor, Error, Handle, Result, Service};

/// Whoever dismisses a request is left in peace for this long.
const PAUSE: Duration = Duration::days(1);

#[async_trait]
impl Handle<AskToLook> for Service {
    async fn handle(&self, caller: &Caller, AskToLook { team, number, proposal, who }: AskToLook) -> Result<String> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Discuss).await?;
        self.charge(caller, Cost::Comment)?;
        let (mut change, _) = self.change_design(grant, design).await?;
        let subject = db::looks::find_subject(&mut *change.tx, design, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        let party = find_party(&mut change, who.trim()).await?;
        let mut people = db::participants::expand(&mut *change.tx, design, party).await?;
        people.retain(|(person, _)| person.id != Some(caller.account));
        if people.is_empty() {
            return Err(Error::invalid("who", "Choose somebody other than yourself."));
        }
        let lets_in = caller.token.is_none() && change.by.role.may(Permission::Write) && people.iter().any(|(_, has_access)| !has_access);
        if lets_in {
            add_reader(&mut change, design, party, (&team, number)).await?;
        }
        people.retain(|(_, has_access)| lets_in || *has_access);
        if people.is_empty() {
            return Err(Error::invalid("who", "They cannot see this restricted design. An editor can let them in under Share."));
        }
        let look = NewLook { team: grant.team, proposal: ProposalId(subject.proposal), by: caller.account, at: change.at };
        let mut is_news = lets_in;
        for account in people.iter().filter_map(|(person, _)| person.id) {
            is_news |= ask(&mut change, look, subject, account).await?;
        }
        change.commit().await?;
        let names = list_names(people.iter().map(|(person, _)| person));
        Ok(if is_news { format!("{names} will find it on Home.") } else { format!("Already asked: {names}.") })
    }
}

#[async_trait]
impl Handle<MarkLooked> for Service {
    async fn handle(&self, caller: &Caller, MarkLooked { proposal }: MarkLooked) -> Result<()> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Read).await?;
        let mut change = self.change_team(grant, TeamLock::Shared).await?;
        db::looks::mark_looked(&mut change.tx, proposal, caller.account, change.at).await?;
        change.broadcast(Hint::Inbox { account: caller.account });
        change.broadcast(Hint::Proposal { team: grant.team, id: proposal });
        change.commit().await
    }
}

#[async_trait]
impl Handle<RemoveInvitee> for Service {
    async fn handle(&self, caller: &Caller, RemoveInvitee { team, number, invitation }: RemoveInvitee) -> Result<()> {
        let (mut change, design) = self.change_readers(caller, &team, number).await?;
        db::looks::delete_invitees(&mut change.tx, design, Some(invitation)).await?;
        change.commit().await
    }
}

/// Asks a new member for the looks and reviews that waited for them.
pub(crate) async fn welcome<By>(change: &mut Change<By>, team: TeamId, account: AccountId) -> Result<()> {
    for waiting in db::looks::take_waiting(&mut change.tx, team, account, change.at).await? {
        let design = DesignId(waiting.design);
        let Some(subject) = db::looks::find_subject(&mut *change.tx, design, Some(waiting.number)).await? else { continue };
        let (proposal, by, at) = (ProposalId(subject.proposal), AccountId(waiting.asked_by), change.at);
        let (look, can_read) = (NewLook { team, proposal, by, at }, !waiting.restricted || let_in(change, team, account, &waiting).await?);
        let mut asked = Vec::new();
        if waiting.is_review {
            db::review_requests::insert_missing(&mut change.tx, proposal, &[account], by, at).await?;
            // Joining holds the team's lock, so no review or merge runs beside this.
            asked = db::inbox::sync_review_requests(&mut change.tx, proposal, None, at).await?;
            change.broadcast(Hint::Proposal { team, id: proposal });
        }
        if !can_read {
            tell_asker(change, look, design, account).await?;
        } else if !asked.contains(&account) {
            ask(change, look, subject, account).await?;
        }
        change.broadcast(Hint::Designs { team });
    }
    Ok(())
}

/// Nothing proves that the newcomer is the person who was meant, so whoever asked decides, as about a request for access.
async fn tell_asker<By>(
    change: &mut Change<By>,
    NewLook { team, by, at, .. }: NewLook,
    design: DesignId,
    newcomer: AccountId,
) -> Result<()> {
    let Some(proposal) = db::proposals::find_by_number(&mut *change.tx, design, FIRST_PROPOSAL).await? else { return Ok(()) };
    if db::access_requests::list_deciders(&mut *change.tx, team, design).await?.contains(&by) {
        db::access_requests::insert(&mut change.tx, team, design, newcomer, at).await?;
        let detail = &InboxDetail { joined: true, within: Some(MentionContext::State), ..InboxDetail::default() };
        change
            .notify(&[by], Notification { reason: InboxReason::AccessAsked, team, proposal, thread: None, actor: newcomer, detail, at })
            .await?;
    }
    Ok(())
}

/// Makes a new member a reader in the asker's name. Returns false if that is not allowed.
async fn let_in<By>(change: &mut Change<By>, team: TeamId, account: AccountId, waiting: &WaitingLook) -> Result<bool> {
    let design = DesignId(waiting.design);
    if waiting.may_enter && db::readers::insert(&mut change.tx, team, design, account.into()).await?.is_some() {
        let actor = std::mem::replace(&mut change.actor, Actor { account: Some(AccountId(waiting.asked_by)), address: None });
        change.log(Action::ReaderAdded, account, &format!("D-{} of {}", waiting.design_number, waiting.slug));
        change.record_in(team, design.into(), &Event::ReaderChanged { name: waiting.name.clone(), account: Some(account), reads: true });
        change.actor = actor;
    }
    Ok(waiting.may_enter)
}

/// Returns false, and notifies nobody, if the proposal is on the member's Home already.
async fn ask<By>(change: &mut Change<By>, look: NewLook, subject: Subject, account: AccountId) -> Result<bool> {
    let NewLook { team, proposal, by: actor, at } = look;
    db::looks::upsert(&mut change.tx, look, account).await?;
    if db::looks::is_on_home(&mut *change.tx, proposal, account, at - PAUSE).await? {
        return Ok(false);
    }
    // `State` gives the entry the design's title and address, and Home hides other entries of a closed proposal unless they say `Closing`.
    let within = match subject {
        Subject { is_main: true, is_merged: true, .. } => Some(MentionContext::State),
        Subject { is_closed, .. } => is_closed.then_some(MentionContext::Closing),
    };
    let detail = InboxDetail { look: true, within, ..InboxDetail::default() };
    change
        .notify(&[account], Notification { reason: InboxReason::Mentioned, team, proposal, thread: None, actor, detail: &detail, at })
        .await?;
    Ok(true)
}
