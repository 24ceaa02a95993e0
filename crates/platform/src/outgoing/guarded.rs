//! Requests to addresses that a team has chosen. A host is looked up once, and only the addresses that pass the filter are dialled, so
//! there is no second look-up that could answer differently.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use http::{Request, Response};
use http_body_util::BodyExt;
use rustls::ClientConfig;
use tokio::net::TcpStream;
use tokio::time::{Instant, timeout, timeout_at};
use url::Url;

use super::connector::{Connector, Route};
use super::failure::Failure;
use super::filter::{Filter, Reach, Target};
use super::network::{Network, System};
use super::{Allowed, Client, Proxy};

/// For the whole request. Standard Webhooks recommends 15 to 30 seconds.
const TIMEOUT: Duration = Duration::from_secs(15);
/// Where only a proxy leads out, a look-up of a public name may never be answered.
const LOOKUP_BEHIND_PROXY: Duration = Duration::from_secs(3);
/// More than any answer that Quorum reads without an [`AnswerLimit`]. The rest is not received.
const MAX_BYTES: usize = 64 << 10;

const NOT_A_URL: &str = "Enter an address that begins with https://.";

/// By default it reaches only public addresses, over https and without a proxy. It follows no redirect.
#[derive(Debug, Default)]
pub struct Guarded {
    filter: Filter,
    proxy: Option<Proxy>,
    /// `None` trusts the system's authorities.
    tls: Option<Arc<ClientConfig>>,
}

/// An extension of a request whose answer can be long: the bytes to receive.
#[derive(Clone, Copy, Debug)]
pub struct AnswerLimit(pub usize);

impl Guarded {
    pub fn new(allow: Vec<Allowed>, proxy: Option<Proxy>) -> Self {
        Self { filter: Filter(allow), proxy, tls: None }
    }

    /// Refuses an address that can never be reached. It looks nothing up, so [`send`](Self::send) may still refuse it.
    pub fn check(&self, url: &Url) -> Result<(), String> {
        let target = Target::of(url).ok_or(NOT_A_URL)?;
        self.filter.check(&target).map_err(|failure| failure.explain(&target))
    }

    /// Returns the answer, whatever its status, with as much of its body as arrives within the limits. An error is for a team's admin.
    pub async fn send(&self, request: Request<Vec<u8>>) -> Result<Response<Vec<u8>>, String> {
        Box::pin(self.send_over(&System, request)).await
    }

    async fn send_over(&self, network: &impl Network, mut request: Request<Vec<u8>>) -> Result<Response<Vec<u8>>, String> {
        let url = Url::parse(&request.uri().to_string()).map_err(|_| NOT_A_URL)?;
        let target = Target::of(&url).ok_or(NOT_A_URL)?;
        // TLS and the proxy must get the host as it was checked, not in another spelling.
        *request.uri_mut() = url.as_str().parse().map_err(|_| NOT_A_URL)?;
        self.deliver(network, &target, request).await.map_err(|failure| failure.explain(&target))
    }

    async fn deliver(&self, network: &impl Network, target: &Target, request: Request<Vec<u8>>) -> Result<Response<Vec<u8>>, Failure> {
        let deadline = Instant::now() + TIMEOUT;
        let route = timeout_at(deadline, self.route(network, target)).await.map_err(|_| Failure::Silent)??;
        exchange(Client::new(Connector { route, tls: self.tls.clone() }), request, deadline).await
    }

    /// What the operator has listed is reached directly. A proxy looks a name up again, so it gets none with any refused address.
    async fn route(&self, network: &impl Network, target: &Target) -> Result<Route, Failure> {
        self.filter.check(target)?;
        let proxy = self.proxy.as_ref().filter(|_| !self.filter.has_name(target));
        let mut addresses = if let Some(addresses) = target.known_addresses() {
            addresses
        } else {
            let lookup = network.resolve(target.name().unwrap_or_default());
            if proxy.is_some() { timeout(LOOKUP_BEHIND_PROXY, lookup).await.unwrap_or_default() } else { lookup.await }
        };
        if let Some(Proxy(proxy)) = proxy {
            let is_listed = |address: &_| self.filter.judge(target, *address) == Ok(Reach::Allowed);
            if !addresses.iter().any(is_listed) {
                addresses.iter().try_for_each(|address| self.filter.judge(target, *address).map(drop))?;
                return Ok(Route::Through(proxy.clone()));
            }
            addresses.retain(is_listed);
        }
        let addresses = self.filter.keep(target, &addresses)?.into_iter().map(|address| SocketAddr::new(address, target.port));
        let stream = network.connect(addresses.collect()).await?;
        self.refuse_this_machine(target, &stream)?;
        Ok(Route::Connected(Arc::new(Mutex::new(Some(stream)))))
    }

    /// The machine's own public address leads past its firewall, to services that nobody outside can reach.
    fn refuse_this_machine(&self, target: &Target, stream: &TcpStream) -> Result<(), Failure> {
        let (Ok(local), Ok(remote)) = (stream.local_addr(), stream.peer_addr()) else { return Err(Failure::Broken) };
        let is_refused = local.ip() == remote.ip() && self.filter.judge(target, remote.ip()) != Ok(Reach::Allowed);
        if is_refused { Err(Failure::ThisMachine) } else { Ok(()) }
    }
}

/// The status stands once it has arrived: a body that is long, slow or cut off does not undo a delivery.
async fn exchange(client: Client, request: Request<Vec<u8>>, deadline: Instant) -> Result<Response<Vec<u8>>, Failure> {
    let max_bytes = request.extensions().get::<AnswerLimit>().map_or(MAX_BYTES, |limit| limit.0);
    let answer = timeout_at(deadline, client.start(request)).await.map_err(|_| Failure::Silent)?;
    let (head, mut body) = answer.map_err(|cause| Failure::of(&cause))?.into_parts();
    let mut bytes = Vec::new();
    while bytes.len() < max_bytes
        && let Ok(Some(Ok(frame))) = timeout_at(deadline, body.frame()).await
    {
        bytes.extend_from_slice(&frame.into_data().unwrap_or_default());
    }
    bytes.truncate(max_bytes);
    Ok(Response::from_parts(head, bytes))
}

#[cfg(test)]
mod fixture;
#[cfg(test)]
mod tests;
