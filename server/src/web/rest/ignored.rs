//! Unknown fields and query parameters. Clients rely on their being accepted, so most endpoints only list them in a response header.

use std::sync::{Arc, Mutex, PoisonError};

use axum::extract::Request;
use axum::middleware::Next;
use axum::response::Response;
use http::{HeaderName, HeaderValue};
use model::error::AppError;
use url::form_urlencoded;

const HEADER: HeaderName = HeaderName::from_static("quorum-ignored");

/// With [`MAX_NAME_CHARS`], keeps the header within the 4 KB that proxies allow for response headers.
const MAX_NAMES: usize = 10;
const MAX_NAME_CHARS: usize = 24;

/// The parts of a request that no extractor read.
#[derive(Clone, Debug, Default)]
pub struct Ignored(Arc<Mutex<Names>>);

#[derive(Debug, Default)]
struct Names {
    parameters: Vec<String>,
    fields: Vec<String>,
}

impl Ignored {
    /// Records the query parameters that were not read.
    pub fn set_parameters(&self, names: Vec<String>) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).parameters = names;
    }

    /// Records the body fields that were not read.
    pub fn set_fields(&self, names: Vec<String>) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).fields = names;
    }

    /// Fails if any part of the request was not read. Nothing is ignored then, so the names are forgotten.
    pub fn refuse(&self) -> Result<(), AppError> {
        let Names { parameters, fields } = std::mem::take(&mut *self.0.lock().unwrap_or_else(PoisonError::into_inner));
        let (source, name) = match (parameters.first(), fields.first()) {
            (Some(name), _) => ("query string", name),
            (None, Some(name)) => ("body", name),
            (None, None) => return Ok(()),
        };
        Err(AppError::invalid(name, format!("The {source} is invalid: unknown field `{name}`.")))
    }

    /// Returns the names as a header value, each URL-encoded.
    fn header_value(&self) -> String {
        let Names { parameters, fields } = &*self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let escaped =
            |name: &String| form_urlencoded::byte_serialize(name.chars().take(MAX_NAME_CHARS).collect::<String>().as_bytes()).collect();
        parameters.iter().chain(fields).take(MAX_NAMES).map(escaped).collect::<Vec<String>>().join(", ")
    }
}

/// Middleware that lists the ignored names in the response. An endpoint that reads no query string ignores all its parameters.
pub async fn report(mut request: Request, next: Next) -> Response {
    let ignored = Ignored::default();
    let query = request.uri().query().unwrap_or_default();
    ignored.set_parameters(form_urlencoded::parse(query.as_bytes()).map(|(name, _)| name.into_owned()).collect());
    request.extensions_mut().insert(ignored.clone());
    let mut response = next.run(request).await;
    if let Ok(names) = HeaderValue::from_str(&ignored.header_value())
        && !names.is_empty()
    {
        response.headers_mut().insert(HEADER, names);
    }
    response
}
