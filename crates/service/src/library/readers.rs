//! Restricted designs and their readers. To everyone else such a design does not exist (404).

use api::readers::{AddReader, JoinReaders, ListHiddenDesigns, ListStoredAccess, RemoveReader, SetRestricted};
use api::sharing::RestrictToParticipants;
use async_trait::async_trait;
use model::account::Caller;
use model::design::Reader;
use model::ids::{AccountId, DesignId, ReaderId};
use model::inbox::{InboxDetail, InboxReason, MentionContext};
use model::request::Party;
use model::role::Permission;
use model::stored::StoredAccess;

use super::history::Event;
use crate::access::require_session;
use crate::change::Change;
use crate::operating::security_events::Action;
use crate::review::shares;
use crate::{Error, Handle, Result, Service};

mod requests;

const MAX_READERS: usize = 100;
/// Keeps one request short. A browser that has stored more asks again.
const MAX_STORED_SUBJECTS: usize = 500;

#[async_trait]
impl Handle<SetRestricted> for Service {
    async fn handle(&self, caller: &Caller, SetRestricted { team, number, restricted }: SetRestricted) -> Result<()> {
        let (mut change, design) = self.change_readers(caller, &team, number).await?;
        if db::readers::list(&mut *change.tx, design).await?.is_some() == restricted {
            return Ok(());
        }
        let mut readers = None;
        if restricted {
            // They would become readers on joining.
            db::looks::delete_invitees(&mut change.tx, design, None).await?;
            let owner = db::designs::find(&mut *change.tx, design).await?.and_then(|design| design.owner.id);
            readers = Some(owner.into_iter().chain([caller.account]).collect());
        }
        set_readers(change, design, readers, (&team, number)).await
    }
}

#[async_trait]
impl Handle<RestrictToParticipants> for Service {
    async fn handle(&self, caller: &Caller, RestrictToParticipants { team, number }: RestrictToParticipants) -> Result<()> {
        let (mut change, design) = self.change_readers(caller, &team, number).await?;
        if db::readers::list(&mut *change.tx, design).await?.is_some() {
            return Ok(());
        }
        let others = db::participants::list(&mut *change.tx, design).await?.into_iter().filter_map(|one| one.person.id);
        let readers: Vec<AccountId> = others.filter(|account| *account != caller.account).chain([caller.account]).collect();
        if readers.len() > MAX_READERS {
            return Err(Error::conflict(
                "too-many-readers",
                "This design cannot be restricted: more than 100 people take part in it, and the limit is 100 readers.",
            ));
        }
        set_readers(change, design, Some(readers), (&team, number)).await
    }
}

#[async_trait]
impl Handle<AddReader> for Service {
    async fn handle(&self, caller: &Caller, AddReader { team, number, who }: AddReader) -> Result<()> {
        let (mut change, design) = self.change_readers(caller, &team, number).await?;
        list(&mut change, design).await?;
        let party = find_party(&mut change, who.trim()).await?;
        add_reader(&mut change, design, party, (&team, number)).await?;
        change.commit().await
    }
}

#[async_trait]
impl Handle<RemoveReader> for Service {
    async fn handle(&self, caller: &Caller, RemoveReader { team, number, reader }: RemoveReader) -> Result<()> {
        let (mut change, design) = self.change_readers(caller, &team, number).await?;
        let Reader { name, .. } = find(&mut change, design, reader).await?;
        let account = db::readers::delete(&mut change.tx, reader).await?;
        if db::access::role_in_team(&mut *change.tx, change.by.team, Some(design), caller.account).await?.is_none() {
            return Err(Error::conflict(
                "oneself",
                "This change would remove your own access to the design. Ask another reader to make it.",
            ));
        }
        log_reader(&mut change, Action::ReaderRemoved, (account, &name), (&team, number));
        change.record(design, &Event::ReaderChanged { name, account, reads: false });
        commit(change).await
    }
}

#[async_trait]
impl Handle<ListHiddenDesigns> for Service {
    async fn handle(&self, caller: &Caller, ListHiddenDesigns { team }: ListHiddenDesigns) -> Result<Vec<i32>> {
        let team = self.authorize_admin(caller, &team).await?.team;
        Ok(db::readers::list_hidden(&self.db, team, caller.account, None).await?.into_iter().map(|(_, number)| number).collect())
    }
}

#[async_trait]
impl Handle<JoinReaders> for Service {
    async fn handle(&self, caller: &Caller, JoinReaders { team, number }: JoinReaders) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        let design =
            db::access::find_design_by_number(&self.db, grant.team, number, None).await?.ok_or_else(|| Error::not_found("design"))?;
        let (mut change, ..) = self.change_designs(grant, design, None).await?;
        if db::access::role_in_team(&mut *change.tx, grant.team, Some(design), caller.account).await?.is_some() {
            return Ok(());
        }
        db::readers::insert(&mut change.tx, grant.team, design, caller.account.into()).await?;
        announce_reader(&mut change, design, &format!("D-{number} of {team}")).await?;
        change.commit().await
    }
}

#[async_trait]
impl Handle<ListStoredAccess> for Service {
    async fn handle(&self, caller: &Caller, ListStoredAccess { subjects }: ListStoredAccess) -> Result<Vec<StoredAccess>> {
        require_session(caller)?;
        if subjects.len() > MAX_STORED_SUBJECTS {
            return Err(Error::invalid("subjects", "Ask about at most 500 texts in one request."));
        }
        Ok(db::stored::list_access(&self.db, caller.account, &subjects).await?)
    }
}

impl Service {
    /// Begins a change of who can read a design, archived or not.
    pub(super) async fn change_readers(&self, caller: &Caller, team: &str, number: i32) -> Result<(Change, DesignId)> {
        require_session(caller)?;
        let (grant, design) = self.authorize_design(caller, team, number, Permission::Write).await?;
        Ok((self.change_designs(grant, design, None).await?.0, design))
    }
}

/// Restricts a design to these members, or with `None` opens it to the team, and commits.
async fn set_readers(mut change: Change, design: DesignId, readers: Option<Vec<AccountId>>, (team, number): (&str, i32)) -> Result<()> {
    let (restricted, name) = (readers.is_some(), format!("D-{number} of {team}"));
    db::readers::update_restricted(&mut change.tx, design, restricted).await?;
    change.log(if restricted { Action::Restricted } else { Action::Unrestricted }, None, &name);
    if restricted {
        shares::revoke_public(&mut change, design).await?;
    }
    for account in readers.into_iter().flatten() {
        if db::readers::insert(&mut change.tx, change.by.team, design, account.into()).await?.is_some() {
            change.log(Action::ReaderAdded, account, &name);
        }
    }
    change.record(design, if restricted { &Event::Restricted } else { &Event::Unrestricted });
    requests::announce_granted(&mut change, design).await?;
    commit(change).await
}

/// Lets a member or a group into a restricted design, unless they are listed already.
pub(super) async fn add_reader(change: &mut Change, design: DesignId, party: Party, place: (&str, i32)) -> Result<()> {
    if list(change, design).await?.len() >= MAX_READERS {
        return Err(Error::conflict("too-many-readers", "This design has reached the limit of 100 readers. Use a group."));
    }
    let Some(id) = db::readers::insert(&mut change.tx, change.by.team, design, party).await? else { return Ok(()) };
    let Reader { name, .. } = find(change, design, id).await?;
    log_reader(change, Action::ReaderAdded, (party.person(), &name), place);
    change.record(design, &Event::ReaderChanged { name, account: party.person(), reads: true });
    requests::announce_granted(change, design).await?;
    change.team_access_changed(change.by.team).await
}

/// Restricts a design in the change that creates it. Readers who are not in the team are left out.
pub(crate) async fn restrict_new(change: &mut Change, design: DesignId, readers: &[AccountId]) -> Result<()> {
    db::readers::update_restricted(&mut change.tx, design, true).await?;
    for &account in readers {
        db::readers::insert(&mut change.tx, change.by.team, design, account.into()).await?;
    }
    change.record(design, &Event::Restricted);
    Ok(())
}

/// Tells the history, the audit log and the readers that an admin has let themselves in.
pub(crate) async fn announce_reader(change: &mut Change, design: DesignId, name: &str) -> Result<()> {
    let admin = change.by.account;
    change.record(design, &Event::ReaderJoined);
    change.log(Action::ReaderJoined, admin, name);
    change.access_changed(admin);
    let mut readers = db::readers::list_accounts(&mut *change.tx, change.by.team, design).await?;
    readers.retain(|reader| *reader != admin);
    // An inbox entry always belongs to a proposal.
    let Some(newest) = db::proposals::list(&mut *change.tx, design, None, 1).await?.pop() else { return Ok(()) };
    let detail = InboxDetail { within: Some(MentionContext::State), ..InboxDetail::default() };
    change.notify(&readers, change.notification(newest.id, InboxReason::ReaderJoined, &detail)).await
}

/// A person is the event's subject, and a group is named in its words.
fn log_reader(change: &mut Change, action: Action, (account, name): (Option<AccountId>, &str), (team, number): (&str, i32)) {
    let group = if account.is_none() { format!("{name}, ") } else { String::new() };
    change.log(action, account, &format!("{group}D-{number} of {team}"));
}

async fn commit(mut change: Change) -> Result<()> {
    change.team_access_changed(change.by.team).await?;
    change.commit().await
}

async fn list(change: &mut Change, design: DesignId) -> Result<Vec<Reader>> {
    let readers = db::readers::list(&mut *change.tx, design).await?;
    readers.ok_or_else(|| Error::conflict("not-restricted", "The whole team can read this design. Restrict it first."))
}

async fn find(change: &mut Change, design: DesignId, id: ReaderId) -> Result<Reader> {
    list(change, design).await?.into_iter().find(|reader| reader.id == id).ok_or_else(|| Error::not_found("reader"))
}

/// Finds a `@group`, or a member of any role by e-mail address.
pub(super) async fn find_party(change: &mut Change, who: &str) -> Result<Party> {
    let team = change.by.team;
    let party = if let Some(name) = who.strip_prefix('@') {
        db::groups::list_by_team(&mut *change.tx, team)
            .await?
            .into_iter()
            .find(|group| group.name == name)
            .map(|group| Party::Group(group.id))
    } else {
        let found = db::proposals::find_members_by_email(&mut *change.tx, team, &[who.to_owned()]).await?.pop();
        found.and_then(|found| found.member).map(|(account, _)| account.into())
    };
    party.ok_or_else(|| Error::invalid("who", "Enter the e-mail address of a member of this team, or one of its @groups."))
}
