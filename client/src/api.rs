//! Requests to the REST API with a token.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use api::pictures::PictureAdded;
use async_trait::async_trait;
use bytes::Bytes;
use http::header::{AUTHORIZATION, CONTENT_TYPE};
use http::{Method, Request, Response};
use model::picture::PictureName;
use platform::public_url::PublicUrl;
use serde::de::DeserializeOwned;
use serde_json::Value;
use url::form_urlencoded::Serializer;

use crate::{Error, Result};

pub(crate) mod answers;
pub(crate) mod decisions;
mod level;
pub(crate) mod network;
pub(crate) mod points;
pub(crate) mod search;
mod templates;
mod texts;

pub(crate) use self::templates::Start;
pub(crate) use self::texts::DesignRef;

/// Carries a request to the server: over the network, or inside the server's own process.
#[async_trait]
pub trait Transport: Send + Sync {
    /// An error says why there was no response.
    async fn send(&self, request: Request<Bytes>) -> std::result::Result<Response<Bytes>, String>;
}

/// One token at one server. Paths start after `/api/v1`.
#[derive(Clone)]
pub struct Api {
    pub(crate) server: PublicUrl,
    token: String,
    transport: Arc<dyn Transport>,
    /// Whether a response has shown that the server is new enough.
    is_level_checked: Arc<AtomicBool>,
}

impl Api {
    pub fn new(server: PublicUrl, token: String, transport: Arc<dyn Transport>) -> Self {
        Self { server, token, transport, is_level_checked: Arc::default() }
    }

    pub(crate) async fn get<T: DeserializeOwned>(&self, path: &str) -> Result<T> {
        parse(&self.request(Method::GET, path, None, None).await?)
    }

    pub(crate) async fn get_text(&self, path: &str) -> Result<String> {
        String::from_utf8(self.request(Method::GET, path, None, None).await?.into()).map_err(|_| unexpected())
    }

    pub(crate) async fn post<T: DeserializeOwned>(&self, path: &str, body: Value) -> Result<T> {
        self.create(path, body, None).await
    }

    /// Creates nothing if a request with this key has succeeded before.
    pub(crate) async fn create<T: DeserializeOwned>(&self, path: &str, body: Value, key: Option<&str>) -> Result<T> {
        parse(&self.request(Method::POST, path, Some(as_json(&body)), key).await?)
    }

    pub(crate) async fn patch(&self, path: &str, body: Value) -> Result<()> {
        self.request(Method::PATCH, path, Some(as_json(&body)), None).await.map(drop)
    }

    /// Stores a picture with its exact pixels, and returns its URL.
    pub(crate) async fn upload(&self, team: &str, picture: Vec<u8>) -> Result<String> {
        let (path, body) = (format!("/teams/{team}/pictures?exact=true"), ("application/octet-stream", picture.into()));
        Ok(parse::<PictureAdded>(&self.request(Method::POST, &path, Some(body), None).await?)?.address)
    }

    /// Returns `None` if the picture was removed, or is not for this account to see.
    pub(crate) async fn download(&self, picture: &str) -> Result<Option<Bytes>> {
        self.request_picture(Method::GET, picture).await
    }

    /// Returns whether [`Self::download`] would give `None`.
    pub(crate) async fn lacks_picture(&self, picture: &str) -> bool {
        matches!(self.request_picture(Method::HEAD, picture).await, Ok(None))
    }

    async fn request_picture(&self, method: Method, picture: &str) -> Result<Option<Bytes>> {
        match self.request(method, &PictureName::from_url(picture).ok_or_else(unexpected)?.url(), None, None).await {
            Err(error) if error.status == Some(404) => Ok(None),
            answer => answer.map(Some),
        }
    }

    /// A write waits until a read has shown the server's level. Most commands have read something by then, and need no extra request.
    async fn request(&self, method: Method, path: &str, body: Option<(&str, Bytes)>, key: Option<&str>) -> Result<Bytes> {
        if !method.is_safe() && !self.is_level_checked.load(Ordering::Relaxed) {
            self.send(Method::GET, "/me", None, None).await?;
        }
        self.send(method, path, body, key).await
    }

    async fn send(&self, method: Method, path: &str, body: Option<(&str, Bytes)>, key: Option<&str>) -> Result<Bytes> {
        let mut request = Request::builder().method(method).uri(format!("{}/api/v1{path}", self.server));
        request = request.header(AUTHORIZATION, format!("Bearer {}", self.token));
        if let Some((media_type, _)) = &body {
            request = request.header(CONTENT_TYPE, *media_type);
        }
        if let Some(key) = key {
            request = request.header("Idempotency-Key", key);
        }
        let request = request.body(body.map_or_default(|(_, bytes)| bytes));
        let request = request.map_err(|_| Error::usage("The token contains invalid characters. Copy it again."))?;
        let failed = |reason: String| Error::new("unreachable", format!("The request to {} failed: {reason}.", self.server));
        let response = self.transport.send(request).await.map_err(failed)?;
        self.is_level_checked.fetch_or(level::check(&response)?, Ordering::Relaxed);
        let (head, body) = response.into_parts();
        if head.status.is_success() {
            return Ok(body);
        }
        let mut error: Error =
            serde_json::from_slice(&body).unwrap_or_else(|_| Error::new("http", format!("The server responded with {}.", head.status)));
        // The server's own advice is about the header, which is not the user's concern here.
        if error.code == "signed-out" && error.detail.contains("Authorization") {
            error.detail = format!("The token is unknown, revoked or expired. Create one at {}/settings/tokens.", self.server);
        }
        Err(Error { status: Some(head.status.as_u16()), ..error })
    }
}

/// Returns a query string of the parameters that have a value.
pub(crate) fn query(parameters: &[(&str, Option<&str>)]) -> String {
    Serializer::new(String::new()).extend_pairs(parameters.iter().filter_map(|(name, value)| Some((name, (*value)?)))).finish()
}

fn as_json(body: &Value) -> (&'static str, Bytes) {
    ("application/json", body.to_string().into())
}

/// An empty body counts as `null`.
fn parse<T: DeserializeOwned>(body: &[u8]) -> Result<T> {
    serde_json::from_slice(if body.is_empty() { b"null" } else { body }).map_err(|_| unexpected())
}

pub(crate) fn unexpected() -> Error {
    Error::new("unexpected", "Unexpected response. Check that this is a Quorum server, and that no proxy answers in its place.")
}
