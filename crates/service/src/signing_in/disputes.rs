//! Addresses in dispute. A company gives a leaver's address to the next person, so a mailbox alone opens no account that a provider knows.
//!
//! Only the provider's subject names a person (OpenID Connect Core, section 5.7). If it is new, the operator decides who they are.

use api::operator::{ConfirmSamePerson, DismissDispute, ListDisputes, ReleaseAddress};
use async_trait::async_trait;
use model::account::Caller;
use model::ids::{AccountId, DisputeId};
use model::instance::AddressDispute;
use platform::clock::fresh_id;

use super::company_sign_in::Arrival;
use super::identities::link_on_operators_word;
use super::password_reset::replace_password;
use crate::access::require_operator;
use crate::change::{Change, NoRole};
use crate::operating::operations::lock_operator;
use crate::operating::security_events::Action;
use crate::people::samples::limits::require_real_person;
use crate::people::teams::set_suspension;
use crate::{ClientInfo, Error, Handle, Result, Service};

/// The operator's answer to a dispute.
#[derive(Clone, Copy, Debug)]
pub enum DisputeAnswer {
    SamePerson,
    Dismiss,
}

fn decided() -> Error {
    Error::missing("This dispute has already been decided.")
}

impl<By> Change<By> {
    /// Shows the operator that a newcomer has come with the address of the account `holder`.
    pub async fn open_dispute(&mut self, newcomer: &Arrival, holder: AccountId) -> Result<()> {
        let change = self;
        db::disputes::upsert(&mut change.tx, &newcomer.identity, holder, change.at).await?;
        change.log(Action::AddressDisputed, holder, &format!("“{}” at {}", newcomer.identity.subject, newcomer.provider_name));
        Ok(())
    }
}

#[async_trait]
impl Handle<ListDisputes> for Service {
    async fn handle(&self, caller: &Caller, _: ListDisputes) -> Result<Vec<AddressDispute>> {
        require_operator(caller)?;
        self.address_disputes(None).await
    }
}

#[async_trait]
impl Handle<ConfirmSamePerson> for Service {
    async fn handle(&self, caller: &Caller, ConfirmSamePerson { dispute }: ConfirmSamePerson) -> Result<()> {
        Self::link_newcomer(self.change_as_operator(caller).await?, dispute).await
    }
}

#[async_trait]
impl Handle<DismissDispute> for Service {
    async fn handle(&self, caller: &Caller, DismissDispute { dispute }: DismissDispute) -> Result<()> {
        dismiss(self.change_as_operator(caller).await?, dispute).await
    }
}

#[async_trait]
impl Handle<ReleaseAddress> for Service {
    async fn handle(&self, caller: &Caller, ReleaseAddress { account }: ReleaseAddress) -> Result<()> {
        let change = self.change_as_operator(caller).await?;
        if account == caller.account {
            return Err(Error::conflict("oneself", "Another operator must do this for you."));
        }
        release(change, account).await
    }
}

impl Service {
    /// Opens a dispute for a sign-in that goes no further.
    pub(crate) async fn leave_to_operator(&self, newcomer: &Arrival, holder: AccountId, client: &ClientInfo) -> Result<()> {
        let mut change = self.change_as(client).await?;
        change.open_dispute(newcomer, holder).await?;
        change.commit().await
    }

    /// Returns the account that a browser is signed in to.
    pub(crate) async fn find_signed_in(&self, client: &ClientInfo) -> Result<Option<AccountId>> {
        Ok(db::sessions::find_caller(&self.db, &client.session, self.clock.now()).await?.map(|(caller, _)| caller.account))
    }

    /// Returns whether a mailed link or code may open an account. If a provider knows it, whoever asks must be signed in to it as well.
    pub(crate) async fn is_mailbox_enough(&self, account: AccountId, signed_in: Option<AccountId>) -> Result<bool> {
        if signed_in == Some(account) {
            return Ok(!db::disputes::is_reassigned(&self.db, account).await?);
        }
        Ok(db::identities::list_providers(&self.db, account).await?.is_empty())
    }

    /// Lists all disputes, or those about one account's address.
    pub async fn address_disputes(&self, holder: Option<AccountId>) -> Result<Vec<AddressDispute>> {
        Ok(db::disputes::list(&self.db, holder).await?)
    }

    /// Answers a dispute on the command line.
    pub async fn answer_dispute(&self, dispute: DisputeId, answer: DisputeAnswer) -> Result<()> {
        let change = self.change_without_role().await?;
        match answer {
            DisputeAnswer::SamePerson => Self::link_newcomer(change, dispute).await,
            DisputeAnswer::Dismiss => dismiss(change, dispute).await,
        }
    }

    /// Releases an address on the command line.
    pub async fn free_address(&self, account: AccountId) -> Result<()> {
        release(self.change_without_role().await?, account).await
    }

    pub(crate) async fn change_as_operator(&self, caller: &Caller) -> Result<Change<NoRole>> {
        require_operator(caller)?;
        let mut change = self.change_as(caller).await?;
        lock_operator(&mut change, caller).await?;
        Ok(change)
    }

    async fn link_newcomer(mut change: Change<NoRole>, dispute: DisputeId) -> Result<()> {
        let dispute = db::disputes::take(&mut change.tx, dispute).await?.ok_or_else(decided)?;
        let account = db::accounts::find_by_id(&mut *change.tx, dispute.holder).await?.ok_or_else(decided)?;
        link_on_operators_word(&mut change, &account, (dispute.provider, &dispute.subject), &dispute.provider_name, dispute.at).await?;
        change.commit().await
    }
}

async fn dismiss(mut change: Change<NoRole>, dispute: DisputeId) -> Result<()> {
    let dispute = db::disputes::take(&mut change.tx, dispute).await?.ok_or_else(decided)?;
    change.log(Action::DisputeDismissed, dispute.holder, &format!("“{}” at {}", dispute.subject, dispute.provider_name));
    change.commit().await
}

/// Suspends an account, and gives it an address that no mail can reach (RFC 2606).
async fn release(mut change: Change<NoRole>, account: AccountId) -> Result<()> {
    let before = db::accounts::find_by_id(&mut *change.tx, account).await?.ok_or_else(|| Error::missing("There is no such account."))?;
    require_real_person(&mut *change.tx, account).await?;
    // First, while the invitations to the address are still the account's.
    set_suspension(&mut change, account, true).await?;
    replace_password(&mut change, account, None, &[]).await?;
    db::accounts::update_email(&mut change.tx, account, &format!("{}@released.invalid", fresh_id().simple()), change.at).await?;
    change.log(Action::AddressReleased, account, &before.email);
    change.commit().await
}
