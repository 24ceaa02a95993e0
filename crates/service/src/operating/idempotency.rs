//! Lets a program repeat a request whose answer it did not get, without creating anything twice.

use model::ids::TokenId;
use time::Duration;

use crate::{Error, Result, Service};

/// Longer than any client goes on retrying.
pub(crate) const RETENTION: Duration = Duration::DAY;

/// Far longer than a UUID or a hash.
const MAX_KEY_BYTES: usize = 255;

/// What to do with a request that has a key.
pub enum Claim {
    /// Run it, then call [`Service::settle_key`].
    First,
    /// Answer as before.
    Repeated(Vec<u8>),
}

impl Service {
    /// Takes a key for the request with this hash.
    pub async fn claim_key(&self, token: TokenId, key: &str, request: &[u8]) -> Result<Claim> {
        if !(1..=MAX_KEY_BYTES).contains(&key.len()) {
            return Err(Error::invalid("Idempotency-Key", "Use 1 to 255 ASCII characters, such as a UUID."));
        }
        if db::idempotency_keys::insert(&self.db, token, key, request, self.clock.now()).await? {
            return Ok(Claim::First);
        }
        match db::idempotency_keys::find(&self.db, token, key).await? {
            Some((earlier, _)) if earlier != request => {
                Err(Error::invalid("Idempotency-Key", "This idempotency key was used for another request. Use a new key for each request."))
            }
            Some((_, Some(answer))) => Ok(Claim::Repeated(answer)),
            _ => Err(Error::conflict(
                "key-in-use",
                "The first request with this key is still running, or was cut off. Try again. \
                 If this error persists, check whether the change was saved.",
            )),
        }
    }

    /// Keeps the answer of a request that created something, or frees the key of one that did not.
    pub async fn settle_key(&self, token: TokenId, key: &str, answer: Option<&[u8]>) -> Result<()> {
        match answer {
            Some(answer) => Ok(db::idempotency_keys::save_answer(&self.db, token, key, answer).await?),
            None => Ok(db::idempotency_keys::delete(&self.db, token, key).await?),
        }
    }
}
