//! The request log: one line per response, with an id and never a secret.

use std::time::Duration;

use axum::extract::{MatchedPath, Request};
use axum::response::Response;
use http::HeaderValue;
use platform::clock::fresh_id;
use tower_http::request_id::{MakeRequestId, RequestId};
use tracing::{Span, debug, info, info_span};

/// Generates an id for every request. An id sent by the client is not trusted.
#[derive(Clone, Copy, Debug)]
pub struct NewRequestId;

impl MakeRequestId for NewRequestId {
    fn make_request_id<B>(&mut self, _: &http::Request<B>) -> Option<RequestId> {
        HeaderValue::from_str(&fresh_id().simple().to_string()).ok().map(RequestId::new)
    }
}

/// Creates a request's span. It records the route pattern and not the URL, which may contain a link's secret or a token.
pub fn span(request: &Request) -> Span {
    let route = request.extensions().get::<MatchedPath>().map_or("none", MatchedPath::as_str);
    let id = request.extensions().get::<RequestId>().and_then(|id| id.header_value().to_str().ok()).unwrap_or_default();
    info_span!("request", id, method = %request.method(), route)
}

/// Marks the response to a health probe. Proxies probe every few seconds, so successful probes would bury the rest of the log.
#[derive(Clone, Copy, Debug)]
pub struct Probe;

pub fn log_response(response: &Response, took: Duration, _: &Span) {
    let (status, microseconds) = (response.status().as_u16(), took.as_micros());
    if response.status().is_success() && response.extensions().get::<Probe>().is_some() {
        debug!(status, microseconds, "answered");
    } else {
        info!(status, microseconds, "answered");
    }
}
