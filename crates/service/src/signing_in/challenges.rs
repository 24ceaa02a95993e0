//! Challenges: steps that someone has begun and must finish soon, such as typing a mailed code or touching a passkey.

use mail::Email;
use model::ids::AccountId;
use model::mailing::Delivery;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use sign_in::passkeys::{PasskeyAuthentication, PasskeyRegistration};
use sign_in::secrets;
use subtle::ConstantTimeEq;
use time::Duration;

use super::company_sign_in::Arrival;
use crate::change::Change;
use crate::notifications::outgoing_mail::{Letter, Topic};
use crate::operating::security_events::Action;
use crate::{Actor, Error, Result, Service};

const MAX_TRIES: i32 = 5;

pub(crate) const CODE_LIFETIME: Duration = Duration::minutes(10);

/// The serde names are stored. A new password ends every challenge with a field `account`.
#[derive(Debug, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub(crate) enum Challenge {
    /// The address of an account, or the one that it changes to.
    Email {
        account: AccountId,
        email: String,
    },
    /// The address that someone signs up with.
    SignUp,
    /// A provider's word for an address that the person must still prove.
    Identity {
        arrival: Arrival,
    },
    /// A session whose owner has typed their password in order to link an identity.
    Link {
        account: AccountId,
    },
    NewPasskey {
        account: AccountId,
        name: String,
        state: PasskeyRegistration,
    },
    /// A correct password. With an `arrival`, the passkey also links that identity.
    Passkey {
        account: AccountId,
        state: PasskeyAuthentication,
        arrival: Option<Arrival>,
    },
    /// The address of a guest.
    Guest {
        guest: AccountId,
    },
    /// A browser in which a guest has typed their code.
    GuestPass {
        guest: AccountId,
    },
    /// A stand-in for the API token with this hash, for the address of a socket.
    SocketToken {
        token_hash: Vec<u8>,
    },
}

impl Challenge {
    pub fn lifetime(&self) -> Duration {
        match self {
            Self::GuestPass { .. } => Duration::days(7),
            Self::SocketToken { .. } => Duration::minutes(5),
            _ => CODE_LIFETIME,
        }
    }
}

/// Identifies a challenge.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct ChallengeId(Vec<u8>);

impl std::fmt::Display for ChallengeId {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(&data_encoding::HEXLOWER.encode(&self.0))
    }
}

impl ChallengeId {
    /// The purpose keeps a secret that a browser sends from naming a challenge of another kind.
    pub fn new(purpose: &str, secret: impl std::fmt::Display) -> Self {
        Self(secrets::hash(&format!("{purpose} {secret}")))
    }

    fn code_hash(&self, code: &str) -> Vec<u8> {
        secrets::hash(&format!("{self} {code}"))
    }
}

pub(crate) fn expired() -> Error {
    Error::missing("This step has expired after ten minutes, or is already done. Start again.")
}

impl<By> Change<By> {
    pub async fn put_challenge(&mut self, id: &ChallengeId, challenge: &Challenge) -> Result<()> {
        put(self, id, challenge, None).await
    }

    /// Uses a challenge up, and fails if it no longer exists.
    pub async fn take_challenge(&mut self, id: &ChallengeId) -> Result<Challenge> {
        take(self, id).await
    }
}

async fn put<By>(change: &mut Change<By>, id: &ChallengeId, challenge: &Challenge, code: Option<&str>) -> Result<()> {
    let (data, code_hash) = (serde_json::to_value(challenge)?, code.map(|code| id.code_hash(code)));
    Ok(db::challenges::upsert(&mut change.tx, &id.0, &data, code_hash.as_deref(), change.at + challenge.lifetime()).await?)
}

async fn take<By>(change: &mut Change<By>, id: &ChallengeId) -> Result<Challenge> {
    Ok(serde_json::from_value(db::challenges::take(&mut change.tx, &id.0, change.at).await?.ok_or_else(expired)?)?)
}

impl Service {
    pub(crate) async fn store_challenge(&self, id: &ChallengeId, challenge: &Challenge) -> Result<()> {
        let mut change = self.change_without_role().await?;
        change.put_challenge(id, challenge).await?;
        change.commit().await
    }

    pub(crate) async fn find_challenge(&self, id: &ChallengeId) -> Result<Option<Challenge>> {
        Ok(db::challenges::find(&self.db, &id.0, self.clock.now()).await?.map(serde_json::from_value).transpose()?)
    }

    /// Stores a challenge and queues the e-mail with its code. `purpose` completes "Enter this code to".
    pub(crate) async fn mail_code(&self, id: &ChallengeId, challenge: &Challenge, to: &str, purpose: &str) -> Result<()> {
        if !self.sends_mail() {
            return Err(Error::unavailable("This Quorum does not send e-mail, so it cannot send you a code. Ask its operator."));
        }
        self.require_mail_not_paused().await?;
        self.limit_codes(to).await?;
        let mut change = self.change_without_role().await?;
        // No code is right until the e-mail has been written.
        put(&mut change, id, challenge, Some(&secrets::link())).await?;
        let letter = Letter::Code { challenge: id.clone(), data: serde_json::to_value(challenge)?, purpose: purpose.into() };
        change.mail(to, letter).await?;
        change.commit().await
    }

    /// Gives a challenge a new code in place of its last one, and writes the e-mail with it.
    pub(crate) async fn write_code_mail(&self, id: &ChallengeId, data: &Value, purpose: &str) -> Result<Option<Email>> {
        let (code, mut change) = (secrets::code(), self.change_without_role().await?);
        let is_open = db::challenges::update_code(&mut change.tx, &id.0, data, &id.code_hash(&code), change.at).await?;
        change.commit().await?;
        Ok(is_open.then(|| Email::code(&code, purpose)))
    }

    /// Says why a challenge's last code has not arrived, if that is known.
    pub(crate) async fn find_code_problem(&self, id: &ChallengeId) -> Result<Option<&'static str>> {
        Ok(self.find_delivery(Topic::Code(id.clone())).await?.and_then(Delivery::problem))
    }

    /// Counts a try, and returns the challenge if the code is right. The caller uses it up in its own change.
    pub(crate) async fn check_code(&self, id: &ChallengeId, code: &str, actor: Actor) -> Result<Challenge> {
        let typed = id.code_hash(&code.chars().filter(|character| !character.is_whitespace() && *character != '-').collect::<String>());
        let mut change = self.change_as(actor).await?;
        let tried = db::challenges::count_try(&mut change.tx, &id.0, MAX_TRIES, change.at).await?;
        let Some((data, expected)) = tried else {
            return Err(Error::invalid("code", "This code has expired, or was tried too often. Ask for a new one."));
        };
        let is_correct = bool::from(expected.ct_eq(&typed));
        if !is_correct {
            change.log(Action::CodeRefused, actor.account, "");
        }
        change.commit().await?;
        if is_correct {
            return Ok(serde_json::from_value(data)?);
        }
        Err(Error::invalid("code", self.find_code_problem(id).await?.unwrap_or("This code is incorrect.")))
    }
}
