//! The operator's view of who people are at the providers, and links that rest on the operator's word alone.

use api::identities::{LinkIdentity, ListDependants, ListIdentities};
use async_trait::async_trait;
use db::accounts::{Account, AccountKind};
use db::identities::NEVER_PROVED;
use model::account::Caller;
use model::ids::{AccountId, ProviderId};
use model::provider::{LinkedIdentity, Provider};
use model::sign_in::ProviderLink;
use time::OffsetDateTime;

use super::company_sign_in::remove_ways_in;
use crate::access::require_operator;
use crate::change::{Change, NoRole};
use crate::operating::security_events::Action;
use crate::{Error, Handle, Result, Service};

/// OpenID Connect Core 1.0, section 2.
const MAX_SUBJECT_CHARS: usize = 255;

#[async_trait]
impl Handle<ListIdentities> for Service {
    async fn handle(
        &self,
        caller: &Caller,
        ListIdentities { account }: ListIdentities,
    ) -> Result<(Vec<LinkedIdentity>, Vec<ProviderLink>)> {
        require_operator(caller)?;
        Ok((self.identities_of(account).await?, self.provider_links().await?))
    }
}

#[async_trait]
impl Handle<LinkIdentity> for Service {
    async fn handle(&self, caller: &Caller, LinkIdentity { account, provider, subject }: LinkIdentity) -> Result<()> {
        require_operator(caller)?;
        if account == caller.account {
            return Err(Error::conflict("oneself", "Link your own sign-in in your settings, or ask another operator."));
        }
        let provider = self.find_provider(&provider).await?;
        self.link_all(self.change_as_operator(caller).await?, &provider, &[(account, subject)], true).await.map(drop)
    }
}

#[async_trait]
impl Handle<ListDependants> for Service {
    async fn handle(&self, caller: &Caller, ListDependants { slug }: ListDependants) -> Result<Vec<String>> {
        require_operator(caller)?;
        self.dependants_of(&slug).await
    }
}

impl Service {
    pub async fn identities_of(&self, account: AccountId) -> Result<Vec<LinkedIdentity>> {
        Ok(db::identities::list(&self.db, account).await?)
    }

    /// Lists the people whom the removal of a provider would leave without a way in.
    pub async fn dependants_of(&self, slug: &str) -> Result<Vec<String>> {
        Ok(db::identities::list_dependants(&self.db, self.find_provider(slug).await?.id).await?)
    }

    /// Links all subjects or none, on the command line, and returns a line for each new link. Unless `for_good`, it only tries.
    pub async fn link_identities(&self, slug: &str, links: &[(AccountId, String)], for_good: bool) -> Result<Vec<String>> {
        let provider = self.find_provider(slug).await?;
        self.link_all(self.change_without_role().await?, &provider, links, for_good).await
    }

    async fn link_all(
        &self,
        mut change: Change<NoRole>,
        provider: &Provider,
        links: &[(AccountId, String)],
        for_good: bool,
    ) -> Result<Vec<String>> {
        let mut report = Vec::new();
        for (account, subject) in links {
            let (account, subject) = (find_person(&mut change, *account).await?, validate_subject(subject)?);
            match db::identities::find_by_subject(&mut *change.tx, (provider.id, subject)).await? {
                Some(holder) if holder == account.id => continue,
                Some(holder) => take_from(&mut change, holder, (provider.id, subject)).await?,
                None => {}
            }
            link_on_operators_word(&mut change, &account, (provider.id, subject), &provider.name, NEVER_PROVED).await?;
            let loss =
                if account.confirmed { "" } else { "\taddress never confirmed: its password, passkeys, tokens and other sign-ins end" };
            report.push(format!("{}\t{}\tsubject {subject:?}{loss}", account.email, account.name));
        }
        if for_good {
            change.commit().await?;
        }
        Ok(report)
    }
}

/// An operator could take an account this way, as with a password link, so its later votes are marked, and its owner is told.
pub(super) async fn link_on_operators_word(
    change: &mut Change<NoRole>,
    account: &Account,
    (provider, subject): (ProviderId, &str),
    provider_name: &str,
    proved_at: OffsetDateTime,
) -> Result<()> {
    if !account.confirmed {
        // Whoever gave the account this address may not have been its owner.
        remove_ways_in(change, account.id).await?;
    }
    if !db::identities::replace(&mut change.tx, (provider, subject), account.id, proved_at).await? {
        return Err(Error::conflict("has-account", "This person has an account of their own. Release the address, or dismiss this."));
    }
    db::disputes::delete_by_newcomer(&mut change.tx, (provider, subject)).await?;
    db::accounts::mark_operator_link(&mut change.tx, account.id, change.at).await?;
    db::sessions::delete_others(&mut change.tx, account.id, &[]).await?;
    db::password_resets::delete_mailed(&mut change.tx, account.id).await?;
    change.log(Action::SamePerson, account.id, &format!("“{subject}” at {provider_name}"));
    change.access_changed(account.id);
    let text = format!(
        "The operator of this Quorum has linked a new sign-in at {provider_name} to your account. If you did not ask for it, tell them."
    );
    change.mail_notice(&account.email, "A new sign-in opens your Quorum account", &text).await
}

async fn find_person(change: &mut Change<NoRole>, account: AccountId) -> Result<Account> {
    let account = db::accounts::find_by_id(&mut *change.tx, account).await?.ok_or_else(|| Error::missing("There is no such account."))?;
    if account.kind != AccountKind::Person {
        return Err(Error::invalid("account", format!("{} is a guest or a machine, and cannot use company sign-in.", account.email)));
    }
    Ok(account)
}

fn validate_subject(text: &str) -> Result<&str> {
    let subject = text.trim();
    if subject.is_empty() || subject.chars().count() > MAX_SUBJECT_CHARS || subject.contains(char::is_control) {
        return Err(Error::invalid(
            "subject",
            "Enter the person's id as the provider sends it in the claim “sub”, in at most 255 characters.",
        ));
    }
    Ok(subject)
}

/// Someone who signed in too early, with another address, has a second account. Only a suspended account gives up its subject.
async fn take_from(change: &mut Change<NoRole>, holder: AccountId, (provider, subject): (ProviderId, &str)) -> Result<()> {
    let holder = find_person(change, holder).await?;
    if !holder.suspended {
        let message =
            format!("“{subject}” is already linked to the account of {}. If that is a mistake, suspend that account first.", holder.email);
        return Err(Error::conflict("has-account", message));
    }
    Ok(db::identities::delete(&mut change.tx, (provider, subject)).await?)
}
