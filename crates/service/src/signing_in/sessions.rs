//! Authenticates browser sessions and tokens.

use api::accounts::EndSession;
use async_trait::async_trait;
use data_encoding::HEXLOWER;
use model::account::{BrowserSession, Caller};
use model::error::AppError;
use model::ids::AccountId;
use sha2::{Digest, Sha256};
use time::{Duration, OffsetDateTime};

use crate::access::require_session;
use crate::change::Change;
use crate::operating::security_events::Action;
use crate::{Actor, ClientInfo, Error, Handle, Result, Service};

/// A session ends after this long without use.
pub const SESSION_IDLE_TIMEOUT: Duration = Duration::days(14);
/// A session ends after this long, even if it is used.
pub const SESSION_LIFETIME: Duration = Duration::days(90);
/// A provider must confirm a company session this often.
pub const PROOF_LIFETIME: Duration = Duration::hours(12);
/// How stale "last seen" may be, so that not every request writes.
const LAST_SEEN_PRECISION: Duration = Duration::MINUTE;
/// For this long after a renewal, a socket with the old cookie is told to connect again, because the new one may still be on its way.
const RENEWAL_GRACE: Duration = Duration::MINUTE;

/// What a connection authenticated with, kept so that a long-lived connection can be checked again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Credential {
    /// SHA-256 of a session's id.
    Session(Vec<u8>),
    /// SHA-256 of a bearer token.
    Token(Vec<u8>),
}

/// Hashes a session's id for storage.
pub fn session_key(id: i128) -> Vec<u8> {
    Sha256::digest(id.to_le_bytes()).to_vec()
}

#[async_trait]
impl Handle<EndSession> for Service {
    async fn handle(&self, caller: &Caller, EndSession { key }: EndSession) -> Result<()> {
        require_session(caller)?;
        let ended = || Error::missing("This session has already ended.");
        let id = HEXLOWER.decode(key.as_bytes()).map_err(|_| ended())?;
        let mut change = self.change_as(caller).await?;
        if !db::sessions::delete_for_account(&mut change.tx, caller.account, &id).await? {
            return Err(ended());
        }
        change.log(Action::SignedOut, caller.account, "in another browser");
        change.access_changed(caller.account);
        change.commit().await
    }
}

impl Service {
    /// Returns a credential's caller. Fails as signed out if it has ended or was revoked, or the account is suspended. Conflicts:
    /// `session-renewed`, after which a browser has another cookie to connect with.
    pub async fn caller(&self, credential: &Credential) -> Result<Caller> {
        let key = match credential {
            Credential::Token(hash) => return self.caller_of_token(hash).await,
            Credential::Session(key) => key,
        };
        let now = self.clock.now();
        match db::sessions::find_caller(&self.db, key, now).await? {
            Some((caller, _)) => self.require_admitted(caller.account).await.map(|()| caller),
            None if db::sessions::was_renewed(&self.db, key, now - RENEWAL_GRACE).await? => {
                Err(Error::conflict("session-renewed", "Connect again."))
            }
            // A browser that is signed out removes its copies of texts, which may be newer than a restored database.
            None => self.require_open_server().await.and(Err(AppError::SignedOut.into())),
        }
    }

    /// Returns a session's caller, and records when and from where it was last seen.
    pub async fn touch_session(&self, key: &[u8], address: &str) -> Result<Option<Caller>> {
        let now = self.clock.now();
        let Some((caller, seen)) = db::sessions::find_caller(&self.db, key, now).await? else { return Ok(None) };
        if now - seen >= LAST_SEEN_PRECISION {
            let (idle, absolute) = (SESSION_IDLE_TIMEOUT.as_seconds_f64(), SESSION_LIFETIME.as_seconds_f64());
            db::sessions::touch(&self.db, key, address, now, idle, absolute).await?;
        }
        Ok(Some(Caller { address: address.parse().ok(), ..caller }))
    }

    /// Ends a browser's session.
    pub async fn sign_out(&self, client: &ClientInfo) -> Result<()> {
        let mut change = self.change_as(client).await?;
        if let Some(account) = db::sessions::delete(&mut *change.tx, &client.session).await? {
            change.actor = change.actor.known_as(account);
            change.log(Action::SignedOut, account, "");
            change.access_changed(account);
        }
        change.commit().await
    }

    /// Gives a session a new key, and returns when it ends at the latest.
    pub async fn renew_session(&self, old: &[u8], new: &[u8]) -> Result<OffsetDateTime> {
        let mut change = self.change_without_role().await?;
        let (account, created) = db::sessions::renew(&mut change.tx, old, new, change.at).await?.ok_or(AppError::SignedOut)?;
        change.access_changed(account);
        change.commit().await?;
        Ok(created + SESSION_LIFETIME)
    }

    pub async fn end_other_sessions(&self, caller: &Caller, client: &ClientInfo) -> Result<()> {
        require_session(caller)?;
        self.end_sessions(caller.account, &client.session, caller.into()).await
    }

    /// Ends all of an account's sessions except `keep`.
    pub(crate) async fn end_sessions(&self, account: AccountId, keep: &[u8], actor: Actor) -> Result<()> {
        let mut change = self.change_as(actor).await?;
        db::sessions::delete_others(&mut change.tx, account, keep).await?;
        change.log(Action::SignedOut, account, "everywhere");
        change.access_changed(account);
        change.commit().await
    }

    pub async fn list_sessions(&self, caller: &Caller, client: &ClientInfo) -> Result<Vec<BrowserSession>> {
        require_session(caller)?;
        let rows = db::sessions::list_by_account(&self.db, caller.account, self.clock.now()).await?;
        let sessions = rows.into_iter().map(|row| BrowserSession {
            key: HEXLOWER.encode(&row.id),
            current: row.id == client.session,
            user_agent: row.user_agent,
            address: row.address,
            since: row.created_at,
            seen: row.seen_at,
        });
        Ok(sessions.collect())
    }
}

impl<By> Change<By> {
    /// Ends the sessions that began with a password, if their accounts may no longer sign in with one.
    pub async fn end_password_sessions(&mut self, only: Option<AccountId>) -> Result<()> {
        let change = self;
        for account in db::sessions::delete_by_password_policy(&mut change.tx, only).await? {
            change.access_changed(account);
        }
        Ok(())
    }
}
