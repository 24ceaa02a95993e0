//! One attempt to send something, and what its answer means.

use http::header::{AUTHORIZATION, RETRY_AFTER};
use http::{HeaderValue, Request, Response};
use time::format_description::well_known::Rfc2822;
use time::{Duration, OffsetDateTime};

use super::secrets::Secrets;
use crate::Service;

/// A receiver cannot make Quorum wait longer than the longest pause that it would make anyway.
const MAX_PAUSE: Duration = Duration::hours(24);

/// The pause after a sign of overload that names none. Standard Webhooks asks senders to slow down then.
const OVERLOAD_PAUSE: Duration = Duration::seconds(5);

/// How an attempt ended. The words are Quorum's own and for an admin, never the answer's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Delivered(String),
    /// There was nothing to send.
    Skipped,
    /// It is tried again, not before the pause that the other side has asked for. The whole connection waits for that.
    Failed {
        why: String,
        pause: Option<Duration>,
    },
    /// It is tried again too, but cannot succeed until somebody changes something, such as a token's permissions.
    Denied(String),
    /// Trying this delivery again cannot help, but others may work.
    Refused(String),
    /// The connection is switched off.
    Gone(String),
}

impl Outcome {
    pub fn failed(why: impl Into<String>) -> Self {
        Self::Failed { why: why.into(), pause: None }
    }

    pub fn pause(&self) -> Option<Duration> {
        if let Self::Failed { pause, .. } = self { *pause } else { None }
    }
}

impl Service {
    /// Sends a request to an address that a team has chosen. An error is a failed attempt.
    pub(crate) async fn send_out(&self, request: http::Result<Request<Vec<u8>>>) -> Result<Response<Vec<u8>>, Outcome> {
        let request = request.map_err(|_| {
            Outcome::Refused("The integration’s URL or token is not valid in an HTTP request. Enter it again under Edit.".into())
        })?;
        self.integrations.client.send(request).await.map_err(Outcome::failed)
    }

    /// Does the same with the header that an admin has given the connection. No redirect is followed, so it reaches no other address.
    pub(crate) async fn send_authorized(
        &self,
        secrets: &Secrets,
        request: http::Result<Request<Vec<u8>>>,
    ) -> Result<Response<Vec<u8>>, Outcome> {
        let authorized = request.and_then(|mut request| {
            if let Some(value) = &secrets.authorization {
                let mut value = HeaderValue::from_str(value)?;
                value.set_sensitive(true);
                request.headers_mut().insert(AUTHORIZATION, value);
            }
            Ok(request)
        });
        self.send_out(authorized).await
    }

    /// Reads an answer by its status alone: only 2xx is a success.
    pub(crate) fn judge(&self, answer: &Response<Vec<u8>>) -> Outcome {
        let code = answer.status();
        let status = code.canonical_reason().map_or_else(|| code.as_str().to_owned(), |_| code.to_string());
        let advice = match code.as_u16() {
            200..=299 => return Outcome::Delivered(format!("It answered {status}.")),
            410 => return Outcome::Gone(format!("It answered {status}, which asks Quorum to stop.")),
            300..=399 => " Quorum follows no redirect, so give it the final address.",
            401 | 403 => " Check the secret, token or Authorization header on both sides.",
            404 | 405 => " Check the address.",
            429 => " Quorum waits as long as it asks.",
            _ => "",
        };
        let pause = retry_after(answer, self.clock.now()).or(matches!(code.as_u16(), 429 | 502 | 504).then_some(OVERLOAD_PAUSE));
        Outcome::Failed { why: format!("It answered {status}.{advice}"), pause }
    }
}

/// Reads `Retry-After`, which is seconds or a date (RFC 9110, section 10.2.3).
pub(crate) fn retry_after<T>(answer: &Response<T>, now: OffsetDateTime) -> Option<Duration> {
    let value = answer.headers().get(RETRY_AFTER)?.to_str().ok()?.trim();
    let seconds = value.parse().ok().map(Duration::seconds);
    Some(seconds.or_else(|| Some(OffsetDateTime::parse(value, &Rfc2822).ok()? - now))?.clamp(Duration::ZERO, MAX_PAUSE))
}
