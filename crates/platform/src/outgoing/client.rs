//! The HTTP client. It speaks HTTP/1.1, trusts the system's certificates and follows no redirect.

use std::error::Error;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use http::header::USER_AGENT;
use http::{Request, Response, Uri};
use http_body_util::{BodyExt, Full, Limited};
use hyper::body::Incoming;
use hyper_util::client::legacy;
use hyper_util::client::proxy::matcher::Matcher;
use hyper_util::rt::TokioExecutor;
use tokio::time::timeout;

use super::connector::{AGENT, Connector, Route, is_socks};
use crate::authorities::{advise, with_causes};

/// How long a whole exchange may take, and how large the answer's body may be.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    pub time: Duration,
    pub bytes: usize,
}

/// It keeps its connections until its last clone is dropped.
#[derive(Clone, Debug)]
pub struct Client {
    http: legacy::Client<Connector, Full<Bytes>>,
    route: Route,
}

impl Client {
    /// Returns a client that uses no proxy.
    pub fn direct(connect_timeout: Option<Duration>) -> Self {
        Self::new(Connector { route: Route::Direct { connect_timeout }, tls: None })
    }

    /// Returns a client that follows `HTTPS_PROXY`, `ALL_PROXY` and `NO_PROXY`.
    pub fn from_env() -> Self {
        Self::new(Connector { route: Route::Environment(Arc::new(Matcher::from_env())), tls: None })
    }

    pub(super) fn new(connector: Connector) -> Self {
        Self { route: connector.route.clone(), http: legacy::Client::builder(TokioExecutor::new()).build(connector) }
    }

    /// Returns whether requests to an address fail because its proxy speaks SOCKS.
    pub fn is_behind_socks(&self, address: &Uri) -> bool {
        self.route.proxy(address).is_some_and(|proxy| is_socks(&proxy))
    }

    /// Returns the whole answer, whatever its status. An error names the cause and any proxy, but not the address.
    pub async fn send(&self, request: Request<impl Into<Bytes>>, limits: Limits) -> Result<Response<Bytes>, String> {
        let address = request.uri().clone();
        let exchange = async {
            let (head, body) = self.start(request).await?.into_parts();
            let body = Limited::new(body, limits.bytes).collect().await.map_err(|error| with_causes(&*error))?;
            Ok::<_, String>(Response::from_parts(head, body.to_bytes()))
        };
        let answer =
            timeout(limits.time, exchange).await.unwrap_or_else(|_| Err(format!("no response within {} s", limits.time.as_secs())));
        answer.map_err(|cause| match self.route.proxy(&address) {
            // The matcher has taken the password out of the proxy's address.
            Some(proxy) => advise(format!("{cause}, through the proxy {} (NO_PROXY lists the hosts that need none)", proxy.uri())),
            None => advise(cause),
        })
    }

    /// Returns the answer as soon as its head has arrived. The caller limits the time, and reads the body or upgrades the connection.
    pub async fn start(&self, request: Request<impl Into<Bytes>>) -> Result<Response<Incoming>, String> {
        let mut request = request.map(|body| Full::new(body.into()));
        request.headers_mut().insert(USER_AGENT, AGENT);
        // The outermost error only says "client error".
        self.http.request(request).await.map_err(|error| with_causes(error.source().unwrap_or(&error)))
    }
}
