//! `/rpc`: operations for pages, as JSON from their scripts or as forms.

use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::rejection::BytesRejection;
use axum::response::{IntoResponse, Response};
use axum::routing::post;
use axum::{Extension, Router};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE;
use erased_serde::Deserializer;
use http::header::{ACCEPT, CONTENT_TYPE, LOCATION, REFERER, SET_COOKIE};
use http::{HeaderMap, HeaderValue, StatusCode};
use model::error::{AppError, Result};
use model::page::DIALOG_PARAMETER;
use url::Url;

use super::error;
use super::operations::{Entry, Erased, OPERATIONS};
use super::request_context::BrowserRequest;
use super::state::AppState;

/// How deeply the names of a form's fields may nest, as in `policy[scope]`.
const MAX_FORM_DEPTH: usize = 5;

/// The query parameters that bring a form's error back to its page, where Leptos' router reads them.
const FAILED_PATH: &str = "__path";
const FAILURE: &str = "__err";

pub fn routes() -> Router<AppState> {
    let reachable = OPERATIONS.iter().filter_map(|entry| Some((entry.rpc?, entry)));
    reachable.fold(Router::new(), |router, (path, entry)| {
        router.route(path, post(move |request, headers, body| respond(path, entry, request, headers, body)))
    })
}

async fn respond(
    path: &'static str,
    entry: &'static Entry,
    Extension(request): Extension<Arc<BrowserRequest>>,
    headers: HeaderMap,
    body: Result<Bytes, BytesRejection>,
) -> Response {
    let result = async {
        let operation = read(entry, &body.map_err(unreadable_body)?)?;
        let output = entry.run(&request, operation).await?;
        Ok((entry.write)(output).map_err(service::Error::from)?)
    };
    let (mut response, failure) = match result.await {
        Ok(json) => (([(CONTENT_TYPE, "application/json")], json).into_response(), None),
        Err::<_, AppError>(failure) => (error::respond(path, failure.clone()), Some(failure)),
    };
    // A form that is submitted without scripts goes back to its page.
    if headers.get(ACCEPT).and_then(|accepted| accepted.to_str().ok()).is_some_and(|accepted| accepted.contains("text/html")) {
        *response.status_mut() = StatusCode::FOUND;
        response.headers_mut().insert(LOCATION, way_back(&headers, path, failure.as_ref()).unwrap_or(HeaderValue::from_static("/")));
    }
    for cookie in request.take_cookies() {
        response.headers_mut().append(SET_COOKIE, cookie);
    }
    response
}

/// Reads JSON or a form, whatever type the request declares. A browser escapes the brace in a form.
fn read(entry: &Entry, body: &[u8]) -> Result<Erased> {
    let refused = |error| api::input::refusal(&error).unwrap_or_else(|| unreadable(error));
    if body.trim_ascii_start().starts_with(b"{") {
        let mut json = serde_json::Deserializer::from_slice(body);
        let operation = (entry.read)(&mut <dyn Deserializer>::erase(&mut json)).map_err(refused)?;
        return json.end().map(|()| operation).map_err(unreadable);
    }
    let body = without_switched_off(body);
    let form = serde_qs::Deserializer::with_config(&serde_qs::Config::new(MAX_FORM_DEPTH, false), &body).map_err(unreadable)?;
    (entry.read)(&mut <dyn Deserializer>::erase(form)).map_err(refused)
}

/// A switch in a form is a hidden `name=false` before a checkbox `name=true`. If both arrive, the switch is on.
fn without_switched_off(body: &[u8]) -> Vec<u8> {
    let mut fields: Vec<&[u8]> = body.split(|byte| *byte == b'&').collect();
    fields.dedup_by(|next, field| {
        let is_on = field.strip_suffix(b"=false").is_some_and(|name| next.strip_suffix(b"=true") == Some(name));
        if is_on {
            *field = *next;
        }
        is_on
    });
    fields.join(&b'&')
}

fn unreadable(reason: impl std::fmt::Display) -> AppError {
    AppError::invalid("", format!("The request could not be read: {reason}"))
}

fn unreadable_body(rejection: BytesRejection) -> AppError {
    if rejection.status() == StatusCode::PAYLOAD_TOO_LARGE {
        return AppError::TooLarge("The request is too large. Nothing was changed.".into());
    }
    unreadable(rejection.body_text())
}

/// Returns the address of the form's page, with this failure in place of an earlier one. Only a failure leaves the form's dialog open.
fn way_back(headers: &HeaderMap, path: &str, failure: Option<&AppError>) -> Option<HeaderValue> {
    let mut page = Url::parse(headers.get(REFERER)?.to_str().ok()?).ok()?;
    let is_kept = |name: &str| name != FAILED_PATH && name != FAILURE && (name != DIALOG_PARAMETER || failure.is_some());
    let mut query: Vec<_> = page.query_pairs().into_owned().filter(|(name, _)| is_kept(name)).collect();
    if let Some(failure) = failure {
        query.extend([(FAILED_PATH.into(), path.into()), (FAILURE.into(), BASE64_URL_SAFE.encode(serde_json::to_vec(failure).ok()?))]);
    }
    page.set_query(None);
    if !query.is_empty() {
        page.query_pairs_mut().extend_pairs(query);
    }
    HeaderValue::from_str(page.as_str()).ok()
}
