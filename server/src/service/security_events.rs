//! The record of sign-ins and changes of access. Each event is a row, and a line in the log with the target `security`.

use std::net::IpAddr;

use app::backend::ClientInfo;
use app::model::account::Caller;
use app::model::ids::AccountId;
use app::model::page::Page;
use app::model::sign_in::SecurityEvent;
use time::Duration;

use super::change::Change;
use super::{Result, Service, keyset};
use crate::db;
use crate::db::security_events::NewSecurityEvent;

pub(super) const RETENTION: Duration = Duration::days(400);
const PAGE_SIZE: i64 = 50;
/// A provider or a mail server chooses some of the words.
const MAX_DETAIL_CHARS: usize = 500;

/// Who causes a change, and from where. The default is the command line or a job.
#[derive(Clone, Copy, Debug, Default)]
pub struct Actor {
    pub account: Option<AccountId>,
    pub address: Option<IpAddr>,
}

impl From<&Caller> for Actor {
    fn from(caller: &Caller) -> Self {
        Self { account: Some(caller.account), address: caller.address }
    }
}

impl From<&ClientInfo> for Actor {
    fn from(client: &ClientInfo) -> Self {
        Self { account: None, address: client.address.parse().ok() }
    }
}

impl Actor {
    /// Returns the same client, now known to be this account.
    pub(super) fn known_as(self, account: AccountId) -> Self {
        Self { account: Some(account), ..self }
    }
}

/// Declares each action with its stored name, which never changes, and its words.
macro_rules! actions {
    ($($action:ident $name:literal $text:literal,)+) => {
        #[derive(Clone, Copy, Debug)]
        pub(super) enum Action { $($action),+ }

        const ACTIONS: &[(&str, &str)] = &[$(($name, $text)),+];
    };
}

actions! {
    SignedIn "signed_in" "Signed in",
    SignInRefused "sign_in_refused" "Sign-in refused",
    SignedOut "signed_out" "Signed out",
    ProofExtended "proof_extended" "Session extended while the provider was away",
    AccountCreated "account_created" "Account created",
    Suspended "suspended" "Account suspended",
    Reactivated "reactivated" "Account reactivated",
    OperatorAdded "operator_added" "Made an operator",
    OperatorRemoved "operator_removed" "No longer an operator",
    PasswordRefused "password_refused" "Wrong password",
    PasswordChanged "password_changed" "Password changed",
    ResetLinkCreated "reset_link_created" "Password link created",
    CodeRefused "code_refused" "Wrong or expired code",
    EmailConfirmed "email_confirmed" "E-mail address confirmed",
    EmailChanged "email_changed" "E-mail address changed",
    PasskeyAdded "passkey_added" "Passkey added",
    PasskeyRemoved "passkey_removed" "Passkey removed",
    IdentityLinked "identity_linked" "Company sign-in linked",
    TokenCreated "token_created" "Token created",
    TokenRevoked "token_revoked" "Token revoked",
    Joined "joined" "Joined a team",
    RoleChanged "role_changed" "Role changed",
    Left "left" "Left a team",
    TeamCreated "team_created" "Team created",
    TeamAccessChanged "team_access_changed" "Access to a team changed",
    ReaderJoined "reader_joined" "Became a reader of a restricted design",
    Shared "shared" "Guest link created",
    ShareRevoked "share_revoked" "Guest link revoked",
    GuestEntered "guest_entered" "Guest confirmed their address",
    GuestAnswered "guest_answered" "Guest answered",
    ProviderSaved "provider_saved" "Provider saved",
    ProviderRemoved "provider_removed" "Provider removed",
    PasswordPolicyChanged "password_policy_changed" "Who may use a password changed",
    TestMailSent "test_mail_sent" "Test e-mail sent",
    MailAllowed "mail_allowed" "E-mail allowed in a restored copy",
}

impl<By> Change<By> {
    /// Records a security event of this change's actor, about the account `subject`.
    pub fn log(&mut self, action: Action, subject: impl Into<Option<AccountId>>, detail: &str) {
        let Actor { account: actor, address } = self.actor;
        let detail = detail.chars().filter(|character| !character.is_control()).take(MAX_DETAIL_CHARS).collect();
        self.security_event(NewSecurityEvent { action: ACTIONS[action as usize].0, actor, subject: subject.into(), address, detail });
    }
}

/// Writes an event's line, once it is committed.
pub(super) fn write_line(NewSecurityEvent { action, actor, subject, address, detail }: &NewSecurityEvent) {
    let (actor, subject) = (actor.map(tracing::field::display), subject.map(tracing::field::display));
    tracing::info!(target: "security", action, actor, subject, address = address.map(tracing::field::display), detail = detail.as_str());
}

impl Service {
    /// Records an event that changes nothing else, such as a refusal.
    pub(super) async fn log_event(&self, actor: Actor, action: Action, subject: Option<AccountId>, detail: &str) -> Result<()> {
        let mut change = self.change_as(actor).await?;
        change.log(action, subject, detail);
        change.commit().await
    }

    /// Lists all events, or those of one account.
    pub(super) async fn list_events(&self, account: Option<AccountId>, after: Option<String>) -> Result<Page<SecurityEvent>> {
        let after = after.as_deref().map(keyset::parse_time).transpose()?;
        let rows = db::security_events::list(&self.db, account, after, PAGE_SIZE + 1).await?;
        let (rows, next) = keyset::page(rows, PAGE_SIZE, |last| keyset::time_cursor(last.at, last.id));
        let events = rows.into_iter().map(|row| {
            let words = ACTIONS.iter().find(|(name, _)| *name == row.action).map_or(row.action.as_str(), |(_, text)| text);
            let text = if row.detail.is_empty() { words.to_owned() } else { format!("{words}: {}", row.detail) };
            SecurityEvent { action: row.action, text, actor: row.actor, subject: row.subject, address: row.address, at: row.at }
        });
        Ok(Page { items: events.collect(), next })
    }
}
