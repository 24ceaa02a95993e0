//! Requests to other servers. They all go through [`Client`]. Addresses that a team has chosen pass the filter of [`Guarded`] first.

use std::time::Duration;

use http::{Request, Response};
use url::Url;

use crate::public_url::is_loopback;

mod allowed;
mod client;
mod connector;
mod failure;
mod filter;
mod guarded;
mod network;
mod proxy;

pub use allowed::Allowed;
pub use client::{Client, Limits};
pub use guarded::{AnswerLimit, Guarded};
pub use proxy::Proxy;

/// Somebody waits for the answer in a browser, and no configuration, keys or token come near this size.
const PROVIDER_LIMITS: Limits = Limits { time: Duration::from_secs(10), bytes: 1 << 20 };

/// Returns whether a URL is https, or http on this machine.
pub fn is_secure(url: &Url) -> bool {
    url.scheme() == "https" || url.scheme() == "http" && is_local(url)
}

fn is_local(url: &Url) -> bool {
    url.host().is_some_and(|host| is_loopback(&host))
}

/// Asks a provider of sign-ins or tokens, and returns its answer, whatever the status. An error names the address and the cause.
pub async fn ask_provider(request: Request<Vec<u8>>) -> Result<Response<Vec<u8>>, String> {
    let address = request.uri().to_string();
    Url::parse(&address).ok().filter(is_secure).ok_or_else(|| format!("{address} does not use https."))?;
    // Requests are minutes apart, so each has its own client, and no connection is kept until it has gone stale.
    let answer = Client::from_env().send(request, PROVIDER_LIMITS).await;
    answer.map(|answer| answer.map(Vec::from)).map_err(|cause| format!("{address}: {cause}"))
}
