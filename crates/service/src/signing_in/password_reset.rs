//! Password links, which a person gets by e-mail or from the operator. No one else can start one, because it signs its holder in.

use db::accounts::Account;
use db::password_resets::LinkMaker;
use mail::Email;
use model::ids::AccountId;
use sign_in::secrets;
use time::Duration;

use super::passwords;
use crate::change::{Change, NoRole};
use crate::input::identifiers;
use crate::notifications::outgoing_mail::{Letter, Topic};
use crate::operating::security_events::Action;
use crate::{Actor, ClientInfo, Error, Result, Service};

/// Long enough to find the e-mail, and too short to be useful to someone who finds it later.
pub(crate) const LIFETIME: Duration = Duration::hours(2);

fn invalid_link() -> Error {
    Error::missing("This link has been used or has expired. Request a new one.")
}

impl Service {
    /// The account is looked up after the response, so the timing does not reveal whether it exists.
    pub async fn request_password_reset(&self, email: &str, client: &ClientInfo) -> Result<()> {
        if !self.sends_mail() {
            return Err(Error::unavailable("This Quorum does not send e-mail. Ask its operator for a password reset link."));
        }
        self.require_mail_not_paused().await?;
        let email = identifiers::email(email)?.to_owned();
        self.limit_form("forgotten", &client.address).await?;
        self.limit_mail(&email).await?;
        let (service, actor, signed_in) = (self.clone(), client.into(), self.find_signed_in(client).await?);
        // Failures are logged where they occur, and no one waits for the result.
        self.config.tasks.spawn(async move { service.queue_reset(&email, actor, signed_in).await });
        Ok(())
    }

    /// Creates a link on the command line.
    pub async fn issue_reset_link(&self, account: AccountId) -> Result<String> {
        self.issue_operators_link(account, Actor::default()).await
    }

    /// Creates a link for the operator, and tells the account's owner.
    pub(crate) async fn issue_operators_link(&self, account: AccountId, operator: Actor) -> Result<String> {
        let account = self.find_password_account(account).await?;
        let mut change = self.change_as(operator).await?;
        let link = self.insert_reset_link(&mut change, account.id, LinkMaker::Operator(operator.account)).await?;
        let text = "The operator of this Quorum has created a link that sets a new password for your account. If you did not ask for it, tell them.";
        change.mail_notice(&account.email, "A password link was created for your Quorum account", text).await?;
        change.commit().await.map(|()| link)
    }

    async fn insert_reset_link(&self, change: &mut Change<NoRole>, account: AccountId, maker: LinkMaker) -> Result<String> {
        let secret = secrets::link();
        db::password_resets::insert(&mut change.tx, &secrets::hash(&secret), account, maker, change.at, change.at + LIFETIME).await?;
        if matches!(maker, LinkMaker::Operator(_)) {
            // The next attempt at a delayed e-mail would replace this link.
            db::outgoing_mail::delete_by_topic(&mut *change.tx, &Topic::PasswordReset(account).to_string()).await?;
        }
        change.log(Action::ResetLinkCreated, account, origin(maker));
        Ok(self.config.links.reset(&secret))
    }

    /// Sets a password with a link, and ends all sessions.
    pub(crate) async fn set_password_by_link(&self, link: &str, password: &str, revoke_tokens: bool, actor: Actor) -> Result<()> {
        let (hash, now) = (secrets::hash(link), self.clock.now());
        let account = db::password_resets::find_account(&self.db, &hash, now).await?.ok_or_else(invalid_link)?;
        let account = self.find_password_account(account).await?;
        // Checked before the link is used up, so that the person can try another password.
        passwords::check(password, passwords::MIN_ON_PAGES, &account.email, &account.name).await?;
        let password_hash = self.config.passwords.hash(password).await?;
        let mut change = self.change_as(actor).await?;
        let maker = db::password_resets::redeem(&mut change.tx, &hash, now).await?.ok_or_else(invalid_link)?;
        reset(&mut change, &account, &password_hash, maker).await?;
        if revoke_tokens {
            change.revoke_all_tokens(account.id).await?;
        }
        change.commit().await
    }

    /// Sets an account's password on the command line, and ends all its sessions.
    pub async fn set_password(&self, account: AccountId, password: &str) -> Result<()> {
        let account = self.find_password_account(account).await?;
        passwords::check(password, passwords::MIN_ON_COMMAND_LINE, &account.email, &account.name).await?;
        let password_hash = self.config.passwords.hash(password).await?;
        let mut change = self.change_without_role().await?;
        reset(&mut change, &account, &password_hash, LinkMaker::Operator(None)).await?;
        change.commit().await
    }

    async fn find_password_account(&self, account: AccountId) -> Result<Account> {
        let account = db::accounts::find_by_id(&self.db, account).await?.ok_or_else(|| Error::missing("There is no such account."))?;
        self.may_use_password(&account).await?;
        Ok(account)
    }

    /// Returns the account of an address, if it has a password to reset.
    async fn find_resettable(&self, email: &str) -> Result<Option<Account>> {
        let Some(account) = db::accounts::find_by_email(&self.db, email).await? else { return Ok(None) };
        match self.may_use_password(&account).await {
            Err(error) if error.0.status() < 500 => return Ok(None),
            checked => checked?,
        }
        // A password would let someone stay after their company has shut them out.
        let is_company_only = account.password_hash.is_none() && !db::identities::list_providers(&self.db, account.id).await?.is_empty();
        Ok((!account.suspended && !is_company_only).then_some(account))
    }

    async fn queue_reset(&self, email: &str, actor: Actor, signed_in: Option<AccountId>) -> Result<()> {
        let Some(account) = self.find_resettable(email).await? else { return Ok(()) };
        self.queue_mail(&account.email, Letter::PasswordReset { account: account.id, address: actor.address, signed_in }).await.map(drop)
    }

    /// Creates a link in place of the last one, and writes the e-mail with it. The address must still be the account's.
    pub(crate) async fn write_reset_mail(
        &self,
        id: AccountId,
        to: &str,
        actor: Actor,
        signed_in: Option<AccountId>,
    ) -> Result<Option<Email>> {
        let Some(account) = self.find_resettable(to).await?.filter(|account| account.id == id) else { return Ok(None) };
        if !self.is_mailbox_enough(id, signed_in).await? {
            let text = format!(
                "Someone asked for a password link for this address. Its account has a company sign-in, so the mailbox alone cannot open it. \
                 Use the company sign-in, and then ask again in the same browser:\n\n{}\n\nIf you cannot, ask the operator of this Quorum.",
                self.config.links.page("/forgotten")
            );
            return Ok(Some(Email::plain("Use your company sign-in for Quorum", &text)));
        }
        let mut change = self.change_as(actor).await?;
        let link = self.insert_reset_link(&mut change, id, LinkMaker::Owner).await?;
        change.commit().await?;
        Ok(Some(Email::password_reset(&account.name, &link)))
    }
}

fn origin(maker: LinkMaker) -> &'static str {
    match maker {
        LinkMaker::Owner => "by e-mail",
        LinkMaker::Operator(_) => "by the operator",
    }
}

/// The operator's reset is the way back from a lost passkey. One by e-mail is not, or a mailbox alone would open the account.
async fn reset<By>(change: &mut Change<By>, account: &Account, password_hash: &str, maker: LinkMaker) -> Result<()> {
    replace_password(change, account.id, Some(password_hash), &[]).await?;
    change.log(Action::PasswordChanged, account.id, &format!("reset {}", origin(maker)));
    match maker {
        LinkMaker::Owner => {
            db::accounts::confirm_email(&mut change.tx, account.id, &account.email, change.at).await?;
            db::accounts::unmark_operator_reset(&mut change.tx, account.id).await?;
        }
        LinkMaker::Operator(_) => {
            db::accounts::mark_operator_reset(&mut change.tx, account.id, change.at).await?;
            change.remove_passkeys(account.id, None).await?;
        }
    }
    announce_password(change, &account.email).await
}

/// Tells an account's owner of its new password, because somebody else may have set it.
pub(crate) async fn announce_password<By>(change: &mut Change<By>, email: &str) -> Result<()> {
    let text = "Your Quorum account has a new password. If you did not set it or ask for it, tell the operator of your Quorum at once.";
    change.mail_notice(email, "The password of your Quorum account has changed", text).await
}

/// Sets or removes a password, and ends everything that the old one had opened except the session `keep`.
pub(crate) async fn replace_password<By>(
    change: &mut Change<By>,
    account: AccountId,
    password_hash: Option<&str>,
    keep: &[u8],
) -> Result<()> {
    db::accounts::update_password(&mut change.tx, account, password_hash).await?;
    db::challenges::delete_by_account(&mut change.tx, account).await?;
    db::outgoing_mail::delete_by_topic(&mut *change.tx, &Topic::PasswordReset(account).to_string()).await?;
    db::sessions::delete_others(&mut change.tx, account, keep).await?;
    change.access_changed(account);
    Ok(())
}
