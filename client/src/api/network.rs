//! Requests over HTTP. It follows no redirect, so a token goes only to the server that it was given for.

use std::sync::Once;
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use http::header::RETRY_AFTER;
use http::{Request, Response, StatusCode, Uri};
use platform::outgoing::{Client, Limits};
use tokio::time::{sleep, timeout};

use super::Transport;
use crate::io::warn;

/// Longer than the feed waits for us.
const TIMEOUT: Duration = Duration::from_secs(90);
/// After this long, the user is told that the command is still at work.
const PATIENCE: Duration = Duration::from_secs(3);
/// Several times the longest text, so anything larger is not from Quorum.
const MAX_RESPONSE_BYTES: usize = 64 << 20;
/// A limit that asks for a longer pause, or more often, is reported instead.
const MAX_PAUSE_SECONDS: u64 = 60;
const MAX_PAUSES: usize = 3;

pub(crate) struct Network {
    proxied: Client,
    direct: Client,
    socks_warning: Once,
}

impl Network {
    pub fn new() -> Self {
        Self { proxied: Client::from_env(), direct: Client::direct(None), socks_warning: Once::new() }
    }

    /// Many laptops name a SOCKS proxy for other programs, and reach the server without it.
    fn client(&self, address: &Uri) -> &Client {
        if !self.proxied.is_behind_socks(address) {
            return &self.proxied;
        }
        self.socks_warning.call_once(|| warn("Quorum cannot use a SOCKS proxy. Connecting directly."));
        &self.direct
    }

    async fn send_once(&self, request: Request<Bytes>) -> Result<Response<Bytes>, String> {
        let is_feed = request.uri().path().ends_with("/events");
        let mut work = std::pin::pin!(self.client(request.uri()).send(request, Limits { time: TIMEOUT, bytes: MAX_RESPONSE_BYTES }));
        if let Ok(response) = timeout(PATIENCE, &mut work).await {
            return response;
        }
        if !is_feed {
            warn("Waiting for the server…");
        }
        work.await
    }
}

#[async_trait]
impl Transport for Network {
    /// A request that a rate limit refused has changed nothing, so it is sent again after the pause that the server asks for.
    async fn send(&self, request: Request<Bytes>) -> Result<Response<Bytes>, String> {
        for _ in 0..MAX_PAUSES {
            let response = self.send_once(request.clone()).await?;
            let Some(seconds) = pause(&response) else { return Ok(response) };
            warn(&format!("Too many requests. Trying again in {seconds} s."));
            sleep(Duration::from_secs(seconds)).await;
        }
        self.send_once(request).await
    }
}

fn pause(response: &Response<Bytes>) -> Option<u64> {
    let seconds = response.headers().get(RETRY_AFTER)?.to_str().ok()?.parse().ok()?;
    (response.status() == StatusCode::TOO_MANY_REQUESTS && seconds <= MAX_PAUSE_SECONDS).then_some(seconds)
}
