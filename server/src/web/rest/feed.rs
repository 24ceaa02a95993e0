//! Answers a request for events. If it has to wait, it sends the headers first, which frees the 40 KB that the middleware holds.

use std::time::Duration;

use api::feed::ListEvents;
use axum::Extension;
use axum::body::Body;
use axum::response::{IntoResponse, Response};
use futures::{Stream, stream};
use http::header::CONTENT_TYPE;
use model::account::Caller;
use serde::Serialize;
use service::{Feed, Service};
use tokio::time::timeout;

use super::problem::Problem;

/// Proxies cut an answer that stays silent, nginx by default after a minute.
const MAX_SILENCE: Duration = Duration::from_secs(20);

/// Marks a response whose body comes later. It is not compressed, because a compressor takes far more memory than the wait.
#[derive(Clone, Copy)]
pub struct LateBody;

pub async fn respond(service: &Service, caller: &Caller, request: ListEvents) -> Result<Response, Problem> {
    Ok(match service.open_feed(caller, request).await? {
        Feed::Ready(page) => axum::Json(page).into_response(),
        Feed::Pending(page) => {
            let body = Body::from_stream(spaces_then(page));
            (Extension(LateBody), [(CONTENT_TYPE, "application/json")], body).into_response()
        }
    })
}

/// Sends a space after each silence, which JSON allows before a value, and then the answer.
pub fn spaces_then(answer: impl Future<Output: Serialize> + Unpin) -> impl Stream<Item = serde_json::Result<Vec<u8>>> {
    stream::unfold(Some(answer), |pending| async move {
        let mut pending = pending?;
        Some(match timeout(MAX_SILENCE, &mut pending).await {
            Ok(answer) => (serde_json::to_vec(&answer), None),
            Err(_) => (Ok(vec![b' ']), Some(pending)),
        })
    })
}
