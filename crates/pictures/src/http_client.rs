//! Sends the object store's requests with Quorum's HTTP client, and says quickly when this machine has no role to take credentials from.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use async_trait::async_trait;
use http::{Request, StatusCode};
use http_body_util::BodyExt;
use object_store::ClientOptions;
use object_store::client::{HttpClient, HttpConnector, HttpError, HttpErrorKind, HttpRequest, HttpResponse, HttpService};
use platform::authorities::is_about_a_certificate;
use platform::outgoing::{Client, Limits};

/// Long enough for two lost packets, and short enough to leave time for retries.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(4);
/// A request carries at most 10 MB, and someone is waiting for it.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(15);
/// Several times the largest picture.
const MAX_RESPONSE_BYTES: usize = 64 << 20;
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
    http: Client,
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
        let http = Client::direct(Some(CONNECT_TIMEOUT));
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
    async fn send(&self, request: HttpRequest, time: Duration) -> Result<HttpResponse, HttpError> {
        let (head, body) = request.into_parts();
        let request = Request::from_parts(head, body.collect().await?.to_bytes());
        let response = self.http.send(request, Limits { time, bytes: MAX_RESPONSE_BYTES }).await;
        response.map(|response| response.map(Into::into)).map_err(request_error)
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

/// The library retries a `Request` and never an `Unknown`. Every request here is safe to repeat, but a certificate stays refused.
fn request_error(problem: String) -> HttpError {
    failed(if is_about_a_certificate(&problem) { HttpErrorKind::Unknown } else { HttpErrorKind::Request }, problem)
}

fn no_credentials(cause: &str) -> HttpError {
    failed(HttpErrorKind::Unknown, format!("{NO_CREDENTIALS} (asked for one: {cause})"))
}

fn failed(kind: HttpErrorKind, problem: String) -> HttpError {
    HttpError::new(kind, std::io::Error::other(problem))
}
