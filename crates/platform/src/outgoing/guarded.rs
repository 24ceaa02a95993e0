//! Requests to addresses that a team has chosen. A host is looked up once, and only the addresses that pass the filter are dialled, so
//! there is no second look-up that could answer differently.

use std::future::ready;
use std::io;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use http::header::USER_AGENT;
use http::{Request, Response, Uri};
use http_body_util::{BodyExt, Full};
use hyper_rustls::HttpsConnector;
use hyper_util::client::legacy::connect::Connect;
use hyper_util::rt::TokioIo;
use tokio::net::TcpStream;
use tokio::time::{Instant, timeout, timeout_at};
use tower::service_fn;
use url::Url;

use super::failure::Failure;
use super::filter::{Filter, Reach, Target};
use super::network::{Network, System};
use super::{AGENT, Allowed, Outgoing, Proxy, client, tunnel};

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
    certificates: Outgoing,
}

/// An extension of a request whose answer can be long: the bytes to receive.
#[derive(Clone, Copy, Debug)]
pub struct AnswerLimit(pub usize);

enum Route<'a> {
    Direct(Vec<SocketAddr>),
    Through(&'a Proxy),
}

impl Guarded {
    pub fn new(allow: Vec<Allowed>, proxy: Option<Proxy>) -> Self {
        Self { filter: Filter(allow), proxy, certificates: Outgoing::default() }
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
        request.headers_mut().insert(USER_AGENT, AGENT);
        self.deliver(network, &target, request).await.map_err(|failure| failure.explain(&target))
    }

    async fn deliver(&self, network: &impl Network, target: &Target, request: Request<Vec<u8>>) -> Result<Response<Vec<u8>>, Failure> {
        let deadline = Instant::now() + TIMEOUT;
        let route = within(deadline, self.route(network, target)).await?;
        let tls = self.certificates.tls().map_err(|_| Failure::NoAuthorities)?;
        match route {
            Route::Through(Proxy(proxy)) => exchange(HttpsConnector::from((tunnel(proxy, tls.clone()), tls)), request, deadline).await,
            Route::Direct(addresses) => {
                let stream = within(deadline, network.connect(addresses)).await?;
                self.refuse_this_machine(target, &stream)?;
                // The client asks for a connection once, and gets this one.
                let stream = Arc::new(Mutex::new(Some(TokioIo::new(stream))));
                let used = || io::Error::from(io::ErrorKind::NotConnected);
                let once = service_fn(move |_: Uri| ready(stream.lock().ok().and_then(|mut stream| stream.take()).ok_or_else(used)));
                exchange(HttpsConnector::from((once, tls)), request, deadline).await
            }
        }
    }

    /// What the operator has listed is reached directly. A proxy looks a name up again, so it gets none with any refused address.
    async fn route(&self, network: &impl Network, target: &Target) -> Result<Route<'_>, Failure> {
        self.filter.check(target)?;
        let proxy = self.proxy.as_ref().filter(|_| !self.filter.has_name(target));
        let mut addresses = if let Some(addresses) = target.known_addresses() {
            addresses
        } else {
            let lookup = network.resolve(target.name().unwrap_or_default());
            if proxy.is_some() { timeout(LOOKUP_BEHIND_PROXY, lookup).await.unwrap_or_default() } else { lookup.await }
        };
        if let Some(proxy) = proxy {
            let is_listed = |address: &_| self.filter.judge(target, *address) == Ok(Reach::Allowed);
            if !addresses.iter().any(is_listed) {
                addresses.iter().try_for_each(|address| self.filter.judge(target, *address).map(drop))?;
                return Ok(Route::Through(proxy));
            }
            addresses.retain(is_listed);
        }
        Ok(Route::Direct(self.filter.keep(target, &addresses)?.into_iter().map(|address| (address, target.port).into()).collect()))
    }

    /// The machine's own public address leads past its firewall, to services that nobody outside can reach.
    fn refuse_this_machine(&self, target: &Target, stream: &TcpStream) -> Result<(), Failure> {
        let (Ok(local), Ok(remote)) = (stream.local_addr(), stream.peer_addr()) else { return Err(Failure::Broken) };
        let is_refused = local.ip() == remote.ip() && self.filter.judge(target, remote.ip()) != Ok(Reach::Allowed);
        if is_refused { Err(Failure::ThisMachine) } else { Ok(()) }
    }
}

async fn within<T>(deadline: Instant, work: impl Future<Output = Result<T, Failure>>) -> Result<T, Failure> {
    timeout_at(deadline, work).await.unwrap_or(Err(Failure::Silent))
}

/// The status stands once it has arrived: a body that is long, slow or cut off does not undo a delivery.
async fn exchange(
    connector: impl Connect + Clone + Send + Sync + 'static,
    request: Request<Vec<u8>>,
    deadline: Instant,
) -> Result<Response<Vec<u8>>, Failure> {
    let max_bytes = request.extensions().get::<AnswerLimit>().map_or(MAX_BYTES, |limit| limit.0);
    let answer = timeout_at(deadline, client(connector).request(request.map(Full::from))).await.map_err(|_| Failure::Silent)?;
    let (head, mut body) = answer.map_err(|error| Failure::of(&error))?.into_parts();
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
