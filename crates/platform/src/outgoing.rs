//! Requests to providers of sign-ins and tokens: over TLS with the system's certificates, through the environment's proxy, without
//! redirects, and limited in time and size. Addresses that a team has chosen go through [`Guarded`] instead.

use std::error::Error;
use std::sync::OnceLock;
use std::time::Duration;

use bytes::Bytes;
use http::header::USER_AGENT;
use http::{HeaderMap, HeaderValue, Request, Response};
use http_body_util::{BodyExt, Full, Limited};
use hyper_rustls::{ConfigBuilderExt, HttpsConnector};
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::proxy::Tunnel;
use hyper_util::client::legacy::connect::{Connect, HttpConnector};
use hyper_util::client::proxy::matcher::Intercept;
use hyper_util::rt::TokioExecutor;
use rustls::ClientConfig;
use url::Url;

use crate::authorities::{advise, with_causes};
use crate::public_url::is_loopback;

mod allowed;
mod failure;
mod filter;
mod guarded;
mod network;
mod proxy;
mod route;

pub use allowed::Allowed;
pub use guarded::{AnswerLimit, Guarded};
pub use proxy::Proxy;
pub use route::Route;

/// Somebody waits for the answer in a browser.
const TIMEOUT: Duration = Duration::from_secs(10);
/// Far more than any configuration, keys or token.
const MAX_BYTES: usize = 1 << 20;
/// Firewalls refuse a request that has none, as the rule `NoUserAgent_HEADER` of AWS WAF does.
const AGENT: HeaderValue = HeaderValue::from_static(concat!("Quorum/", env!("CARGO_PKG_VERSION")));

type Answer = Result<Response<Vec<u8>>, Box<dyn Error + Send + Sync>>;

/// Loads the certificates at its first request.
#[derive(Debug, Default)]
pub struct Outgoing(OnceLock<Result<ClientConfig, String>>);

/// Returns whether a URL is https, or http on this machine.
pub fn is_secure(url: &Url) -> bool {
    url.scheme() == "https" || url.scheme() == "http" && is_local(url)
}

fn is_local(url: &Url) -> bool {
    url.host().is_some_and(|host| is_loopback(&host))
}

impl Outgoing {
    /// Returns the answer, whatever its status. An error names the address and the cause, for the operator.
    pub async fn send(&self, request: Request<Vec<u8>>) -> Result<Response<Vec<u8>>, String> {
        let address = request.uri().to_string();
        Url::parse(&address).ok().filter(is_secure).ok_or_else(|| format!("{address} does not use https."))?;
        let route = self.route(request.uri())?;
        exchange(&route, request).await.map_err(|error| format!("{address}{}: {}", route.describe(), advise(with_causes(&*error))))
    }

    /// Fails if this machine's certificates cannot be read.
    pub fn tls(&self) -> Result<ClientConfig, String> {
        self.0.get_or_init(load_certificates).clone()
    }
}

fn load_certificates() -> Result<ClientConfig, String> {
    let builder = crate::tls::client().with_native_roots();
    Ok(builder.map_err(|error| format!("This machine's certificates cannot be read: {error}."))?.with_no_client_auth())
}

fn direct(tls: ClientConfig) -> HttpsConnector<HttpConnector> {
    let mut tcp = HttpConnector::new();
    tcp.enforce_http(false);
    HttpsConnector::from((tcp, tls))
}

fn tunnel(proxy: &Intercept, tls: ClientConfig) -> Tunnel<HttpsConnector<HttpConnector>> {
    let tunnel = Tunnel::new(proxy.uri().clone(), direct(tls)).with_headers(HeaderMap::from_iter([(USER_AGENT, AGENT)]));
    match proxy.basic_auth() {
        Some(password) => tunnel.with_auth(password.clone()),
        None => tunnel,
    }
}

/// Requests are minutes apart, so no connection is kept until it has gone stale.
fn client<C: Connect + Clone>(connector: C) -> Client<C, Full<Bytes>> {
    Client::builder(TokioExecutor::new()).pool_max_idle_per_host(0).build(connector)
}

async fn exchange(route: &Route, request: Request<Vec<u8>>) -> Answer {
    let work = async move {
        let (head, body) = route.request(request.map(Full::from)).await?.into_parts();
        let body = Limited::new(body, MAX_BYTES).collect().await?;
        Answer::Ok(Response::from_parts(head, body.to_bytes().into()))
    };
    tokio::time::timeout(TIMEOUT, work).await?
}
