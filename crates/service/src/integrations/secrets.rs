//! A connection's secrets, which the database has only sealed.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use db::connections::ConnectionRow;
use model::ids::ConnectionId;
pub(crate) use model::integration::WRONG_KEY;
use serde::{Deserialize, Serialize};
use time::{Duration, OffsetDateTime};

use crate::{Error, Result, Service};

/// How long the earlier signing secret works beside a new one, so that the other side can change over.
const OVERLAP: Duration = Duration::hours(24);

pub(crate) const NO_KEY: &str = "This server has no key to encrypt secrets with. Its operator must set QUORUM_SECRETS_KEY.";

/// What a caller is told in place of [`WRONG_KEY`], whose words are stored and so cannot change.
pub(crate) const CANNOT_DECRYPT: &str = "This integration’s secrets were encrypted with a key that this server does not have. \
    Put that key into QUORUM_SECRETS_KEY, or add the integration again.";

/// The serde names are stored.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct Secrets {
    /// Where requests go, or the address below which they do.
    pub url: String,
    pub token: String,
    /// The value of a webhook's or a channel's `Authorization` header.
    #[serde(default)]
    pub authorization: Option<String>,
    /// What signs a webhook, in either direction.
    pub signing: Option<String>,
    /// The one before, and until when it works, in seconds since 1970.
    earlier: Option<(String, i64)>,
}

/// A connection with its secrets.
#[derive(Clone)]
pub(crate) struct Opened {
    pub row: ConnectionRow,
    pub secrets: Secrets,
}

impl Secrets {
    pub fn new(url: String, token: String) -> Self {
        Self { url, token, ..Self::default() }
    }

    /// Makes a signing secret as Standard Webhooks writes them.
    pub fn renew(&mut self, now: OffsetDateTime) {
        let new = format!("whsec_{}", BASE64_STANDARD.encode(sign_in::secrets::random::<32>()));
        self.earlier = self.signing.replace(new).map(|old| (old, (now + OVERLAP).unix_timestamp()));
    }

    /// Returns the signing secrets that work now, the newest first.
    pub fn signing_at(&self, now: OffsetDateTime) -> impl Iterator<Item = &str> {
        let earlier = self.earlier.iter().filter(move |(_, until)| now.unix_timestamp() < *until).map(|(secret, _)| secret);
        self.signing.iter().chain(earlier).map(String::as_str)
    }
}

impl Service {
    pub(crate) fn seal(&self, id: ConnectionId, secrets: &Secrets) -> Result<Vec<u8>> {
        self.integrations.keys.seal(id.0.as_bytes(), &serde_json::to_vec(secrets)?).ok_or_else(|| Error::conflict("no-key", NO_KEY))
    }

    /// Returns `None` if none of this server's keys fits.
    pub(crate) fn open(&self, row: ConnectionRow) -> Option<Opened> {
        let plain = self.integrations.keys.open(row.id.0.as_bytes(), &row.secrets)?;
        Some(Opened { secrets: serde_json::from_slice(&plain).ok()?, row })
    }
}
