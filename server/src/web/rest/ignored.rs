//! Fields and query parameters that an address does not know. Programs rely on their being let through, so they are named in the answer's header.

use std::sync::{Arc, Mutex, PoisonError};

use axum::extract::Request;
use axum::middleware::Next;
use axum::response::Response;
use http::{HeaderName, HeaderValue};
use url::form_urlencoded;

const HEADER: HeaderName = HeaderName::from_static("quorum-ignored");

/// So many names, of so many characters, fit the 4 KB that proxies allow the head of an answer.
const MOST: usize = 10;
/// See [`MOST`].
const LONGEST: usize = 24;

/// What of one request nobody has read.
#[derive(Clone, Debug, Default)]
pub struct Ignored(Arc<Mutex<Names>>);

#[derive(Debug, Default)]
struct Names {
    parameters: Vec<String>,
    fields: Vec<String>,
}

impl Ignored {
    /// The query string was read, but for these.
    pub fn parameters(&self, names: Vec<String>) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).parameters = names;
    }

    /// The body was read, but for these.
    pub fn fields(&self, names: Vec<String>) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).fields = names;
    }

    /// As a list in a header, each escaped as in an address.
    fn listed(&self) -> String {
        let Names { parameters, fields } = &*self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let escaped = |name: &String| form_urlencoded::byte_serialize(name.chars().take(LONGEST).collect::<String>().as_bytes()).collect();
        parameters.iter().chain(fields).take(MOST).map(escaped).collect::<Vec<String>>().join(", ")
    }
}

/// Middleware: names them. An address that reads no query string knows none of its parameters.
pub async fn name(mut request: Request, next: Next) -> Response {
    let ignored = Ignored::default();
    let query = request.uri().query().unwrap_or_default();
    ignored.parameters(form_urlencoded::parse(query.as_bytes()).map(|(name, _)| name.into_owned()).collect());
    request.extensions_mut().insert(ignored.clone());
    let mut response = next.run(request).await;
    if let Ok(names) = HeaderValue::from_str(&ignored.listed())
        && !names.is_empty()
    {
        response.headers_mut().insert(HEADER, names);
    }
    response
}
