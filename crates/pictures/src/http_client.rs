//! The HTTP client for object stores. It reuses the server's client, because the library's own would add a second TLS library.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use async_trait::async_trait;
use http::StatusCode;
use http_body_util::BodyExt;
use hyper_rustls::{HttpsConnector, HttpsConnectorBuilder};
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::HttpConnector as Tcp;
use hyper_util::rt::TokioExecutor;
use object_store::ClientOptions;
use object_store::client::{HttpClient, HttpConnector, HttpError, HttpErrorKind, HttpRequest, HttpRequestBody, HttpResponse, HttpService};
use platform::authorities;
use tokio::time::timeout;

/// Long enough for two lost packets, and short enough to leave time for retries.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(4);
/// A request carries at most 10 MB, and someone is waiting for it.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(15);
/// The metadata service is on the same machine, so it answers at once or is not there.
const METADATA_TIMEOUT: Duration = Duration::from_secs(1);
/// Requests take turns to fetch credentials, so without this pause each would add its own wait.
const METADATA_PAUSE: Duration = Duration::from_secs(3);
/// Marks the first request for an instance role, which the library makes when it has no other credentials.
const METADATA_HEADER: &str = "x-aws-ec2-metadata-token-ttl-seconds";
const NO_CREDENTIALS: &str =
    "There are no credentials for S3. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or give this machine a role";

#[derive(Clone, Copy, Debug, Default)]
pub struct StoreConnector;

#[derive(Debug)]
struct StoreClient {
    http: Client<HttpsConnector<Tcp>, HttpRequestBody>,
    metadata: Mutex<Metadata>,
}

/// What is known of the instance metadata service.
#[derive(Clone, Debug)]
enum Metadata {
    Unknown,
    Missing { at: Instant, cause: String },
    Present,
}

impl HttpConnector for StoreConnector {
    fn connect(&self, _: &ClientOptions) -> object_store::Result<HttpClient> {
        let store_error = |error| object_store::Error::Generic { store: "S3", source: Box::new(error) };
        // Use the system's roots, because self-hosted stores often have private certificates.
        let tls = HttpsConnectorBuilder::new().with_provider_and_native_roots(platform::tls::provider()).map_err(store_error)?;
        let mut tcp = Tcp::new();
        tcp.enforce_http(false);
        tcp.set_connect_timeout(Some(CONNECT_TIMEOUT));
        let http = Client::builder(TokioExecutor::new()).build(tls.https_or_http().enable_http1().wrap_connector(tcp));
        Ok(HttpClient::new(StoreClient { http, metadata: Mutex::new(Metadata::Unknown) }))
    }
}

#[async_trait]
impl HttpService for StoreClient {
    async fn call(&self, request: HttpRequest) -> Result<HttpResponse, HttpError> {
        if request.headers().contains_key(METADATA_HEADER) {
            return self.ask_metadata(request).await;
        }
        let asks_for_role = request.uri().path().ends_with("/latest/meta-data/iam/security-credentials/");
        match self.send(request, REQUEST_TIMEOUT).await? {
            response if asks_for_role && response.status().is_client_error() => Err(no_credentials("it has none")),
            response => Ok(response),
        }
    }
}

impl StoreClient {
    async fn send(&self, request: HttpRequest, limit: Duration) -> Result<HttpResponse, HttpError> {
        let work = async {
            let (head, body) = self.http.request(request).await.map_err(|error| request_error(&error))?.into_parts();
            let bytes = body.collect().await.map_err(|error| HttpError::new(HttpErrorKind::Interrupted, error))?.to_bytes();
            Ok(HttpResponse::from_parts(head, bytes.into()))
        };
        timeout(limit, work).await.unwrap_or_else(|_| Err(failed(HttpErrorKind::Timeout, format!("no answer within {limit:?}"))))
    }

    /// Asks briefly and without retries until the service has answered once. From then on it is treated like any other server.
    async fn ask_metadata(&self, request: HttpRequest) -> Result<HttpResponse, HttpError> {
        let known = self.metadata().clone();
        match known {
            Metadata::Present => return self.send(request, REQUEST_TIMEOUT).await,
            Metadata::Missing { at, cause } if at.elapsed() < METADATA_PAUSE => return Err(no_credentials(&cause)),
            Metadata::Missing { .. } | Metadata::Unknown => {}
        }
        let cause = match self.send(request, METADATA_TIMEOUT).await {
            // Other clouds have a service at the same address, which does not know this request.
            Ok(response) if matches!(response.status().as_u16(), 400 | 404 | 405) => format!("the answer was {}", response.status()),
            Ok(response) => {
                if response.status() == StatusCode::OK {
                    *self.metadata() = Metadata::Present;
                }
                return Ok(response);
            }
            Err(error) => error.to_string(),
        };
        let error = no_credentials(&cause);
        *self.metadata() = Metadata::Missing { at: Instant::now(), cause };
        Err(error)
    }

    fn metadata(&self) -> MutexGuard<'_, Metadata> {
        self.metadata.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The kind decides whether the request is retried, and `Unknown` never is.
fn request_error(error: &hyper_util::client::legacy::Error) -> HttpError {
    let problem = authorities::with_causes(error);
    if authorities::is_about_a_certificate(&problem) {
        return failed(HttpErrorKind::Unknown, authorities::advise(problem));
    }
    failed(if error.is_connect() { HttpErrorKind::Connect } else { HttpErrorKind::Request }, problem)
}

fn no_credentials(cause: &str) -> HttpError {
    failed(HttpErrorKind::Unknown, format!("{NO_CREDENTIALS} (asked for one: {cause})"))
}

fn failed(kind: HttpErrorKind, problem: String) -> HttpError {
    HttpError::new(kind, std::io::Error::other(problem))
}
