//! The operator corrects an account's e-mail address, or vouches for it.
//!
//! The new mailbox may be the operator's own. So the account remembers who chose it, and its votes are marked once that mailbox opens it.

use api::operator::CorrectAddress;
use async_trait::async_trait;
use db::accounts::{Account, AccountKind};
use model::account::Caller;
use model::ids::AccountId;

use crate::access::require_operator;
use crate::change::{Change, NoRole};
use crate::input::identifiers;
use crate::operating::operations::lock_operator;
use crate::operating::security_events::Action;
use crate::people::samples::limits::require_real_person;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<CorrectAddress> for Service {
    async fn handle(&self, caller: &Caller, CorrectAddress { account, email, vouch }: CorrectAddress) -> Result<()> {
        require_operator(caller)?;
        if account == caller.account {
            return Err(Error::conflict("oneself", "Change your own address in Settings."));
        }
        let mut change = self.change_as(caller).await?;
        lock_operator(&mut change, caller).await?;
        Self::set_address(change, account, Some(&email), vouch).await.map(drop)
    }
}

impl Service {
    /// Corrects an address on the command line, and returns whether it has changed. Without `email` it only vouches.
    pub async fn correct_address(&self, account: AccountId, email: Option<&str>, vouch: bool) -> Result<bool> {
        Self::set_address(self.change_without_role().await?, account, email, vouch).await
    }

    async fn set_address(mut change: Change<NoRole>, account: AccountId, email: Option<&str>, vouch: bool) -> Result<bool> {
        let before = lock_correctable(&mut change, account).await?;
        let email = identifiers::email(email.unwrap_or(&before.email))?;
        let is_new = email != before.email;
        if is_new {
            replace(&mut change, &before, email).await?;
        } else if !vouch {
            return Err(Error::invalid("email", "The account has this address already."));
        }
        if vouch {
            db::accounts::confirm_email(&mut change.tx, account, email, change.at).await?;
            change.log(Action::EmailConfirmed, account, &format!("{email}, on the operator's word"));
        }
        // A released address reaches nobody.
        if is_new && !before.email.ends_with("@released.invalid") {
            let text =
                format!("The operator of this Quorum has changed your account's address to {email}. If you did not ask for it, tell them.");
            change.mail_notice(&before.email, "The address of your Quorum account has changed", &text).await?;
        }
        change.commit().await.map(|()| is_new)
    }
}

async fn lock_correctable(change: &mut Change<NoRole>, account: AccountId) -> Result<Account> {
    let missing = || Error::missing("There is no such account.");
    if db::accounts::lock_email(&mut change.tx, account).await?.ok_or_else(missing)? {
        return Err(Error::conflict("erased", "This person was erased, so the account cannot get an address."));
    }
    let account = db::accounts::find_by_id(&mut *change.tx, account).await?.ok_or_else(missing)?;
    require_real_person(&mut *change.tx, account.id).await?;
    if account.kind == AccountKind::Guest {
        return Err(Error::conflict("guest", "A guest's e-mail address cannot be changed. Share a new link with the correct address."));
    }
    Ok(account)
}

/// The old mailbox may be a stranger's, so nothing that was sent there works any longer.
async fn replace(change: &mut Change<NoRole>, before: &Account, email: &str) -> Result<()> {
    change.end_all_invitations_to(before.id).await?;
    if !db::accounts::update_email(&mut change.tx, before.id, email, change.at).await? {
        return Err(Error::invalid("email", "Another account uses this e-mail address."));
    }
    db::accounts::mark_operator_email(&mut change.tx, before.id).await?;
    db::challenges::delete_by_account(&mut change.tx, before.id).await?;
    change.log(Action::EmailChanged, before.id, &format!("from {} to {email}, by the operator", before.email));
    Ok(())
}
