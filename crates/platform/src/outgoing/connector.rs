//! Opens a client's connections: by its route, and with TLS if the address is https.

use std::error::Error;
use std::future::ready;
use std::pin::Pin;
use std::sync::{Arc, LazyLock, Mutex};
use std::task::{Context, Poll};
use std::time::Duration;

use http::header::USER_AGENT;
use http::{HeaderMap, HeaderValue, Uri};
use hyper_rustls::{ConfigBuilderExt, HttpsConnector, MaybeHttpsStream};
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::client::legacy::connect::proxy::Tunnel;
use hyper_util::client::proxy::matcher::{Intercept, Matcher};
use hyper_util::rt::TokioIo;
use rustls::{ClientConfig, RootCertStore};
use tokio::net::TcpStream;
use tower::util::BoxService;
use tower::{Service, ServiceExt, service_fn};
use url::Url;

use super::is_local;

/// Firewalls refuse a request that has none, as the rule `NoUserAgent_HEADER` of AWS WAF does.
pub const AGENT: HeaderValue = HeaderValue::from_static(concat!("Quorum/", env!("CARGO_PKG_VERSION")));
pub const NO_CERTIFICATES: &str = "this machine's certificates cannot be read";

/// Read at the first https connection, so that plain http works on a machine without certificates.
static SYSTEM_TLS: LazyLock<Result<Arc<ClientConfig>, String>> = LazyLock::new(|| {
    let builder = crate::tls::client().with_native_roots().map_err(|error| format!("{NO_CERTIFICATES}: {error}"))?;
    Ok(Arc::new(builder.with_no_client_auth()))
});

type BoxError = Box<dyn Error + Send + Sync>;
/// A connection that leads to the host. It is encrypted only if it passes through an https proxy.
type Stream = MaybeHttpsStream<TokioIo<TcpStream>>;

#[derive(Clone, Debug)]
pub enum Route {
    Direct {
        connect_timeout: Option<Duration>,
    },
    /// Through the proxy that the environment names for an address, or else directly.
    Environment(Arc<Matcher>),
    Through(Intercept),
    /// Over one connection that is already open, whatever the address.
    Connected(Arc<Mutex<Option<TcpStream>>>),
}

impl Route {
    pub fn proxy(&self, address: &Uri) -> Option<Intercept> {
        match self {
            // A proxy would take this machine's address for its own.
            Self::Environment(_) if Url::parse(&address.to_string()).is_ok_and(|url| is_local(&url)) => None,
            Self::Environment(matcher) => matcher.intercept(address),
            Self::Through(proxy) => Some(proxy.clone()),
            Self::Direct { .. } | Self::Connected(_) => None,
        }
    }
}

pub fn is_socks(proxy: &Intercept) -> bool {
    !matches!(proxy.uri().scheme_str(), Some("http" | "https"))
}

#[derive(Clone, Debug)]
pub struct Connector {
    pub route: Route,
    /// `None` trusts the system's authorities.
    pub tls: Option<Arc<ClientConfig>>,
}

impl Connector {
    fn reach(&self, address: &Uri) -> Result<BoxService<Uri, Stream, BoxError>, BoxError> {
        let mut tcp = HttpConnector::new();
        tcp.enforce_http(false);
        match &self.route {
            Route::Connected(stream) => {
                let mut stream = stream.lock().ok().and_then(|mut stream| stream.take()).map(|stream| Stream::Http(TokioIo::new(stream)));
                return Ok(service_fn(move |_: Uri| ready(stream.take().ok_or_else(|| BoxError::from("the connection is used")))).boxed());
            }
            Route::Direct { connect_timeout } => tcp.set_connect_timeout(*connect_timeout),
            Route::Environment(_) | Route::Through(_) => {}
        }
        let Some(proxy) = self.route.proxy(address) else { return Ok(tcp.map_response(Stream::Http).map_err(BoxError::from).boxed()) };
        if is_socks(&proxy) {
            return Err("Quorum cannot use a SOCKS proxy".into());
        }
        let mut tunnel = Tunnel::new(proxy.uri().clone(), self.secure(tcp, proxy.uri())?);
        if let Some(password) = proxy.basic_auth() {
            tunnel = tunnel.with_auth(password.clone());
        }
        Ok(tunnel.with_headers(HeaderMap::from_iter([(USER_AGENT, AGENT)])).map_err(BoxError::from).boxed())
    }

    fn secure<C>(&self, plain: C, address: &Uri) -> Result<HttpsConnector<C>, BoxError> {
        let tls = match &self.tls {
            Some(tls) => Arc::clone(tls),
            None if address.scheme_str() == Some("https") => SYSTEM_TLS.clone()?,
            None => Arc::new(crate::tls::client().with_root_certificates(RootCertStore::empty()).with_no_client_auth()),
        };
        Ok(HttpsConnector::from((plain, tls)))
    }
}

impl Service<Uri> for Connector {
    type Response = MaybeHttpsStream<Stream>;
    type Error = BoxError;
    type Future = Pin<Box<dyn Future<Output = Result<Self::Response, BoxError>> + Send>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), BoxError>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, address: Uri) -> Self::Future {
        match self.reach(&address).and_then(|plain| self.secure(plain, &address)) {
            Ok(connector) => Box::pin(connector.oneshot(address)),
            Err(error) => Box::pin(ready(Err(error))),
        }
    }
}
