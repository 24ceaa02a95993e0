//! API tokens.

use api::tokens::{CreateToken, GetTokenInfo, ListTokens, RevokeToken, TokenInfo};
use async_trait::async_trait;
use db::locks::TeamLock;
use db::tokens::NewTokenRow;
use model::account::{Caller, Membership};
use model::error::AppError;
use model::ids::{AccountId, TeamId, TokenId};
use model::role::{Permission, Role};
use model::token::{ApiToken, Scope, UsedToken};
use platform::clock::fresh_id;
use sign_in::secrets;
use time::{Duration, OffsetDateTime};

use super::account_limits::Cost;
use crate::access::require_session;
use crate::change::Change;
use crate::input::identifiers;
use crate::operating::security_events::Action;
use crate::people::samples::limits::require_real_person;
use crate::signing_in::challenges::{Challenge, ChallengeId};
use crate::{Credential, Error, Handle, Result, Service};

/// How stale "last used" may be, so that not every request writes.
const LAST_USED_PRECISION: Duration = Duration::MINUTE;

/// Tells a socket token from an API token.
const SOCKET_PREFIX: &str = "socket_";

#[async_trait]
impl Handle<GetTokenInfo> for Service {
    async fn handle(&self, caller: &Caller, _: GetTokenInfo) -> Result<TokenInfo> {
        let UsedToken { team, scope, .. } = caller.token.ok_or(AppError::SignedOut)?;
        let teams = db::accounts::list_memberships(&self.db, caller.account).await?;
        let Membership { slug, device_copies, role, .. } = teams.into_iter().find(|one| one.team == team).ok_or(AppError::SignedOut)?;
        let (name, email) = (caller.name.clone(), caller.email.clone());
        Ok(TokenInfo {
            id: caller.account.0,
            name,
            email,
            team: slug,
            device_copies,
            role: role.as_str().into(),
            scope: scope.as_str().into(),
            restored_at: db::recovery::find_last(&self.db).await?,
        })
    }
}

#[async_trait]
impl Handle<ListTokens> for Service {
    async fn handle(&self, caller: &Caller, _: ListTokens) -> Result<Vec<ApiToken>> {
        require_session(caller)?;
        Ok(db::tokens::list_by_account(&self.db, caller.account, self.clock.now()).await?)
    }
}

#[async_trait]
impl Handle<CreateToken> for Service {
    async fn handle(&self, caller: &Caller, CreateToken { team, name, scope, days }: CreateToken) -> Result<String> {
        require_session(caller)?;
        let grant = self.authorize_team(caller, &team, Permission::Read).await?;
        let change = self.change_team(grant, TeamLock::Shared).await?;
        insert_token(change, caller.account, grant.team, &name, scope, days).await
    }
}

#[async_trait]
impl Handle<RevokeToken> for Service {
    async fn handle(&self, caller: &Caller, RevokeToken { token }: RevokeToken) -> Result<()> {
        require_session(caller)?;
        let mut change = self.change_as(caller).await?;
        let name = db::tokens::revoke(&mut change.tx, caller.account, token, change.at).await?;
        change.log(Action::TokenRevoked, caller.account, &name.ok_or_else(|| Error::missing("You have no such token."))?);
        change.access_changed(caller.account);
        change.commit().await
    }
}

impl Service {
    pub async fn token_caller(&self, secret: &str) -> Result<Caller> {
        if !secret.starts_with(secrets::TOKEN_PREFIX) {
            return Err(AppError::SignedOut.into());
        }
        self.caller_of_token(&secrets::hash(secret)).await
    }

    /// Returns whether a token would work again after its owner's next company sign-in.
    pub async fn is_token_asleep(&self, secret: &str) -> Result<bool> {
        Ok(secret.starts_with(secrets::TOKEN_PREFIX) && db::tokens::is_asleep(&self.db, &secrets::hash(secret), self.clock.now()).await?)
    }

    pub(crate) async fn caller_of_token(&self, hash: &[u8]) -> Result<Caller> {
        self.require_open_server().await?;
        let now = self.clock.now();
        let (caller, used) = db::tokens::find_caller(&self.db, hash, now).await?.ok_or(AppError::SignedOut)?;
        if used.is_none_or(|used| now - used >= LAST_USED_PRECISION) {
            db::tokens::touch(&self.db, hash, now).await?;
        }
        Ok(caller)
    }

    /// Creates a stand-in for an API token that opens sockets for a few minutes, and returns it with its end. Proxies log addresses, and
    /// browsers can pass a token to a socket in no other way.
    pub async fn create_socket_token(&self, api_token: &str) -> Result<(String, OffsetDateTime)> {
        self.charge(&self.token_caller(api_token).await?, Cost::Search)?;
        let (secret, challenge) =
            (format!("{SOCKET_PREFIX}{}", secrets::link()), Challenge::SocketToken { token_hash: secrets::hash(api_token) });
        let end = self.clock.now() + challenge.lifetime();
        self.store_challenge(&ChallengeId::new("socket", &secret), &challenge).await?;
        Ok((secret, end))
    }

    /// Returns the credential behind an API token or a socket token. An open socket lasts as long as the API token does.
    pub async fn socket_credential(&self, secret: &str) -> Result<Credential> {
        if !secret.starts_with(SOCKET_PREFIX) {
            return Ok(Credential::Token(secrets::hash(secret)));
        }
        match self.find_challenge(&ChallengeId::new("socket", secret)).await? {
            Some(Challenge::SocketToken { token_hash }) => Ok(Credential::Token(token_hash)),
            _ => Err(AppError::SignedOut.into()),
        }
    }

    /// Creates a token without checking the membership, and returns its secret.
    pub async fn issue_token(&self, account: AccountId, team: TeamId, name: &str, scope: Scope, days: Option<u16>) -> Result<String> {
        insert_token(self.change_without_role().await?, account, team, name, scope, days).await
    }
}

/// Stores a new token, commits, and returns its secret.
pub(crate) async fn insert_token<By>(
    mut change: Change<By>,
    account: AccountId,
    team: TeamId,
    name: &str,
    scope: Scope,
    days: Option<u16>,
) -> Result<String> {
    require_real_person(&mut *change.tx, account).await?;
    let name = identifiers::name("name", name)?;
    if days == Some(0) {
        return Err(Error::invalid("days", "Enter at least one day, or leave this empty for a token that never expires."));
    }
    if scope == Scope::Admin && db::teams::find_role(&mut *change.tx, team, account).await? != Some(Role::Admin) {
        return Err(Error::invalid("scope", "Only an admin of the team can have a token with the “admin” scope."));
    }
    let (secret, now) = (secrets::token(), change.at);
    let row = NewTokenRow {
        id: TokenId(fresh_id()),
        account,
        team,
        name,
        token_hash: &secrets::hash(&secret),
        hint: &secrets::hint(&secret),
        scope,
        created_at: now,
        expires_at: days.map(|days| now + Duration::days(days.into())),
    };
    if !db::tokens::insert(&mut change.tx, row).await? {
        return Err(Error::conflict("too-many-tokens", "You have reached the limit of 100 tokens. Revoke one first."));
    }
    change.log(Action::TokenCreated, account, &format!("{name} ({})", scope.as_str()));
    change.commit().await?;
    Ok(secret)
}

impl<By> Change<By> {
    /// Revokes an account's tokens in all teams.
    pub async fn revoke_all_tokens(&mut self, account: AccountId) -> Result<()> {
        let change = self;
        let count = db::tokens::revoke_all(&mut change.tx, None, account, change.at).await?;
        if count > 0 {
            change.log(Action::TokenRevoked, account, &format!("all ({count})"));
            change.access_changed(account);
        }
        Ok(())
    }
}
