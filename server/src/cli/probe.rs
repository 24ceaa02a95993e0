//! Requests to a running server's probes, for `quorum ready` and `quorum check`.

use bytes::Bytes;
use http::request::Builder;
use http::{Request, Response, StatusCode};
use http_body_util::{BodyExt, Limited};
use hyper::body::Incoming;
use platform::outgoing::Client;

/// A probe answers with a few words.
const MAX_BODY_BYTES: usize = 1024;

/// Sends a request without a body. The error describes why no response came.
pub async fn send(request: Builder) -> Result<Response<Incoming>, String> {
    let request = request.body(Bytes::new()).map_err(|error| error.to_string())?;
    Client::direct(None).start(request).await
}

/// Returns the status and the text of `/readyz`. A long text is not Quorum's, and is returned as empty.
pub async fn readiness(origin: &str) -> Result<(StatusCode, String), String> {
    let (head, body) = send(Request::get(format!("{origin}/readyz"))).await?.into_parts();
    let body = Limited::new(body, MAX_BODY_BYTES).collect().await.map_or_default(http_body_util::Collected::to_bytes);
    Ok((head.status, String::from_utf8_lossy(&body).into_owned()))
}
