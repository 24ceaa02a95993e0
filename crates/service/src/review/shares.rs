//! Guest links, as the team sees them. `guests` is the other side.

use api::shares::{CreateShare, RevokeShare};
use async_trait::async_trait;
use bus::Hint;
use db::accounts::{AccountKind, NewAccount};
use db::shares::{Guest, NewShareRow, ShareFilter, ShareRow, ShareTarget};
use mail::Email;
use model::account::Caller;
use model::ids::{AccountId, DesignId, ProposalId, ShareId};
use model::mailing::Delivery;
use model::role::Permission;
use model::share::{NewShare, Share, ShareKind, Shares};
use model::team::NewLink;
use platform::clock::fresh_id;
use serde_json::json;
use sign_in::secrets;
use time::{Duration, OffsetDateTime};

use crate::access::{Grant, require_session};
use crate::change::Change;
use crate::input::identifiers;
use crate::notifications::emails;
use crate::notifications::outgoing_mail::{GuestLink, Letter, Topic};
use crate::operating::audit::AuditEvent;
use crate::operating::security_events::Action;
use crate::people::accounts::insert_account;
use crate::{Error, Handle, Result, Service};

const MAX_DAYS: u16 = 90;
const MAX_PER_PROPOSAL: usize = 200;

#[async_trait]
impl Handle<CreateShare> for Service {
    async fn handle(&self, caller: &Caller, CreateShare { share }: CreateShare) -> Result<NewLink> {
        require_session(caller)?;
        let NewShare { proposal, revision, kind, days, .. } = share;
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        if !(1..=MAX_DAYS).contains(&days) {
            return Err(Error::invalid("days", "A link lasts from 1 to 90 days."));
        }
        let (mut change, ..) = self.change_designs(grant, self.proposal_info(proposal).await?.design, None).await?;
        let target = db::shares::find_target(&mut *change.tx, proposal).await?;
        self.require_kind(&target, kind)?;
        if target.revision != Some(revision) {
            return Err(Error::conflict("not-newest", "There is a newer revision. Look at it, and share that one."));
        }
        if db::shares::list(&mut *change.tx, of_proposal(proposal), change.at).await?.len() >= MAX_PER_PROPOSAL {
            return Err(Error::conflict("too-many-shares", "This text has reached the limit of 200 guest links."));
        }
        let (id, secret, at) = (ShareId(fresh_id()), secrets::link(), change.at);
        let guest = if kind == ShareKind::Read { None } else { Some(find_or_add_guest(&mut change, &share, &secret).await?) };
        let (token_hash, expires) = (&secrets::hash(&secret), at + Duration::days(days.into()));
        let row = NewShareRow { id, token_hash, proposal, revision, kind, guest: guest.as_ref(), by: caller.account, at, expires };
        db::shares::insert(&mut change.tx, row).await?;
        let row = db::shares::find(&mut *change.tx, id, at).await?.ok_or_else(|| Error::not_found("link"))?;
        record(&mut change, &row, (Action::Shared, "shared"), caller.account);
        // The link is also shown on the page, so reaching the e-mail limit is not an error.
        let letter = Letter::GuestLink { link: GuestLink { share: id, team: row.team, proposal } };
        let mailed = match guest {
            Some(guest) => change.mail_within_limit(&guest.email, letter).await?,
            None => false,
        };
        change.commit().await.map(|()| NewLink { link: self.config.links.shared(&secret), mailed })
    }
}

#[async_trait]
impl Handle<RevokeShare> for Service {
    async fn handle(&self, caller: &Caller, RevokeShare { share }: RevokeShare) -> Result<()> {
        let share = db::shares::find(&self.db, share, self.clock.now()).await?.ok_or_else(|| Error::not_found("link"))?;
        let grant = self.authorize_part(caller, share.proposal, Permission::Write, "link").await?;
        let (mut change, ..) = self.change_designs(grant, share.design, None).await?;
        revoke(&mut change, &share, caller.account).await?;
        change.commit().await
    }
}

impl Service {
    pub(crate) async fn load_shares(&self, grant: Grant, proposal: ProposalId) -> Result<Option<Shares>> {
        let (target, now) = (db::shares::find_target(&self.db, proposal).await?, self.clock.now());
        let Some(revision) = target.revision else { return Ok(None) };
        let rows = db::shares::list(&self.db, of_proposal(proposal), now).await?;
        let may_write = grant.role.may(Permission::Write);
        let kinds: Vec<ShareKind> =
            ShareKind::ALL.into_iter().filter(|kind| may_write && self.require_kind(&target, *kind).is_ok()).collect();
        let same_guest = |one: &ShareRow, other: &ShareRow| {
            one.guest.as_ref().map(|guest| guest.account) == other.guest.as_ref().map(|guest| guest.account)
        };
        let mails = self.mail_reports(rows.iter().map(|row| Topic::Share(row.id)).collect::<Vec<_>>()).await?;
        let links = rows.iter().zip(mails).enumerate().map(|(index, (row, mail))| {
            let is_last = !rows[..index].iter().any(|newer| same_guest(newer, row));
            let may_ask_again = is_last && row.revision < revision && row.revoked_by.is_none() && kinds.contains(&row.kind);
            describe(row, may_ask_again, mail.map(|mail| mail.delivery), now)
        });
        Ok(Some(Shares { proposal, revision, links: links.collect(), kinds, may_revoke: may_write }))
    }

    fn require_kind(&self, target: &ShareTarget, kind: ShareKind) -> Result<()> {
        if !target.allows_guests {
            return Err(Error::conflict("no-guests", "This team does not allow guests. An admin can change that in the team's settings."));
        }
        if !target.is_current {
            return Err(Error::conflict(
                "not-newest",
                "Only a revision that is in review or was merged can be shared, and not after its design has ended.",
            ));
        }
        match kind {
            ShareKind::Read if target.restricted => {
                Err(Error::invalid("kind", "A restricted design can be shared only with a named guest."))
            }
            ShareKind::Comment | ShareKind::SignOff if !self.sends_mail() => {
                Err(Error::invalid("kind", "A link for a named guest needs e-mail, which is not set up. Ask the operator of this Quorum."))
            }
            _ => Ok(()),
        }
    }

    /// Writes the e-mail with a named link, if that still works.
    pub(crate) async fn write_request_mail(&self, share: ShareId) -> Result<Option<Email>> {
        let share = db::shares::find(&self.db, share, self.clock.now()).await?.filter(|share| share.works);
        Ok(share.and_then(|share| Some(emails::guests::request(&share, self.config.links.shared(&share.guest.as_ref()?.token)))))
    }
}

pub(crate) fn of_proposal(proposal: ProposalId) -> ShareFilter<'static> {
    ShareFilter { proposal: Some(proposal), ..ShareFilter::default() }
}

pub(crate) async fn revoke<By>(change: &mut Change<By>, share: &ShareRow, by: AccountId) -> Result<()> {
    if db::shares::revoke(&mut change.tx, share.id, by, change.at).await? {
        record(change, share, (Action::ShareRevoked, "share_revoked"), by);
    }
    Ok(())
}

/// Revokes a design's links that anybody can use, so that they stay dead when its restriction is lifted.
pub(crate) async fn revoke_public(change: &mut Change, design: DesignId) -> Result<()> {
    let by = change.by.account;
    for id in db::shares::list_public(&mut *change.tx, design, change.at).await? {
        let share = db::shares::find(&mut *change.tx, id, change.at).await?.ok_or_else(|| Error::not_found("link"))?;
        revoke(change, &share, by).await?;
    }
    Ok(())
}

/// Adds what happened to a link to the team's audit log and to the security events, and refreshes the proposal's pages.
pub(crate) fn record<By>(change: &mut Change<By>, share: &ShareRow, (action, verb): (Action, &str), by: AccountId) {
    let ShareRow { id, team, slug, design, design_number, proposal, revision, kind, guest, answer, .. } = share;
    let details = json!({
        "share": id, "design": design, "proposal": proposal, "revision": revision, "kind": kind,
        "guest": guest.as_ref().map(|guest| json!({ "id": guest.account })),
        "answer": answer.as_ref().map(|(approved, words)| json!({ "approved": approved, "words": words })),
    });
    change.audit_event(AuditEvent { team: *team, by: Some(by), action: verb.into(), details });
    let link = format!("{} D-{design_number} of {slug}, shared by {} until {}", kind.verb(), share.by_name, share.expires.date());
    change.log(action, guest.as_ref().map(|guest| guest.account), &link);
    change.broadcast(Hint::Proposal { team: *team, id: *proposal });
}

/// Whoever has an account under the address is the guest. Otherwise they get one that can do nothing else.
async fn find_or_add_guest(change: &mut Change, share: &NewShare, secret: &str) -> Result<Guest> {
    let (name, email) = (identifiers::name("name", &share.name)?, identifiers::email(&share.email)?);
    let account = if let Some(account) = db::accounts::find_by_email(&mut *change.tx, email).await? {
        if account.suspended {
            return Err(Error::invalid("email", format!("{email} belongs to a suspended account, so the link would not work.")));
        }
        account.id
    } else {
        let name = &format!("{} (guest)", name.chars().take(90).collect::<String>());
        let new = NewAccount {
            email,
            name,
            kind: AccountKind::Guest,
            password_hash: None,
            operator: false,
            confirmed: false,
            replaces_guest: false,
        };
        insert_account(change, new).await?
    };
    Ok(Guest { account, name: name.into(), email: email.into(), token: secret.into() })
}

fn describe(row: &ShareRow, may_ask_again: bool, mail: Option<Delivery>, now: OffsetDateTime) -> Share {
    let what = match (&row.answer, row.works) {
        (Some((true, _)), _) => "approved".into(),
        (Some((false, _)), _) => "requested changes on".into(),
        (None, true) if row.is_current || row.kind == ShareKind::Read => format!("can {}", row.kind.verb()),
        (None, false) if row.kind == ShareKind::Read => "could read".into(),
        (None, _) => format!("was asked to {}", row.kind.verb()),
    };
    let who = row.guest.as_ref().map_or_else(|| "Anyone with the link".into(), |guest| format!("Guest {}, {},", guest.name, guest.email));
    let end = match &row.revoked_by {
        Some(name) => format!(" · revoked by {name}"),
        None if row.expires <= now => " · expired".into(),
        None if !row.works => " · no longer works".into(),
        None => String::new(),
    };
    let mail = mail.filter(|_| row.works);
    let state = mail.filter(|mail| mail.problem().is_none()).map_or_default(|mail| format!(" · {}", mail.label()));
    let problem = mail.and_then(Delivery::problem).map_or_default(|problem| format!(". {problem}"));
    Share {
        id: row.id,
        summary: format!("{who} {what} revision {}{problem}", row.revision),
        status: format!("Shared by {}{state}{end}", row.by_name),
        is_answered: row.answer.is_some(),
        answer: row.answer.as_ref().map_or_default(|(_, words)| words.clone()),
        expires: row.works.then_some(row.expires),
        again: row.guest.as_ref().filter(|_| may_ask_again).map(|guest| (row.kind, guest.name.clone(), guest.email.clone())),
    }
}
