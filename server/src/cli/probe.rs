//! Requests to a running server's probes, for `quorum ready` and `quorum check`.

use std::error::Error;

use bytes::Bytes;
use http::request::Builder;
use http::{Request, Response, StatusCode};
use http_body_util::{BodyExt, Empty, Limited};
use hyper::body::Incoming;
use hyper_rustls::HttpsConnectorBuilder;
use hyper_util::client::legacy::Client;
use hyper_util::rt::TokioExecutor;
use rustls::RootCertStore;

/// A probe answers with a few words.
const MAX_BODY_BYTES: usize = 1024;

/// Sends a request without a body. The error describes why no response came.
pub async fn send(request: Builder) -> Result<Response<Incoming>, String> {
    let request = request.body(Empty::<Bytes>::new()).map_err(|error| describe(&error))?;
    let mut roots = RootCertStore::empty();
    if request.uri().scheme_str() == Some("https") {
        roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
    }
    let tls = platform::tls::client().with_root_certificates(roots).with_no_client_auth();
    let connector = HttpsConnectorBuilder::new().with_tls_config(tls).https_or_http().enable_http1().build();
    let response = Client::builder(TokioExecutor::new()).build(connector).request(request).await;
    response.map_err(|error| describe(error.source().unwrap_or(&error)))
}

/// Returns the status and the text of `/readyz`. A long text is not Quorum's, and is returned as empty.
pub async fn readiness(origin: &str) -> Result<(StatusCode, String), String> {
    let (head, body) = send(Request::get(format!("{origin}/readyz"))).await?.into_parts();
    let body = Limited::new(body, MAX_BODY_BYTES).collect().await.map_or_default(http_body_util::Collected::to_bytes);
    Ok((head.status, String::from_utf8_lossy(&body).into_owned()))
}

/// Describes an error with those of its causes that it does not already name.
pub fn describe(error: &dyn Error) -> String {
    let causes = std::iter::successors(error.source(), |&cause| cause.source()).map(ToString::to_string);
    causes.fold(error.to_string(), |text, cause| if text.contains(&cause) { text } else { format!("{text}: {cause}") })
}
