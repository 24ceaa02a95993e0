//! `Idempotency-Key` on the requests that create something: a repeated request gets the first one's answer.

use axum::body::{Body, Bytes, to_bytes};
use axum::extract::{FromRequest, Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http::header::CONTENT_TYPE;
use http::{Method, StatusCode};
use model::error::AppError;
use model::ids::TokenId;
use serde_json::{Value, json};
use service::{Claim, Service, may_have_saved};
use sha2::{Digest, Sha256};

use super::error_responses::problem_responses;
use super::problem::Problem;
use crate::web::credential::{bearer, token_caller};

const HEADER: &str = "Idempotency-Key";

/// A socket token is a secret, which must not be stored, and a picture is named after its content anyway.
fn takes_key(path: &str) -> bool {
    !path.ends_with("/socket-tokens") && !path.ends_with("/pictures")
}

/// Middleware that runs a request with a key at most once.
pub async fn once(State(service): State<Service>, request: Request, next: Next) -> Result<Response, Problem> {
    let key = request.headers().get(HEADER).filter(|_| request.method() == Method::POST && takes_key(request.uri().path()));
    let Some(key) = key.map(|key| key.to_str().unwrap_or_default().to_owned()) else { return Ok(next.run(request).await) };
    let secret = bearer(request.headers()).ok_or(AppError::SignedOut)?.to_owned();
    let caller = token_caller(&service, &secret).await?;
    let token = caller.token.ok_or(AppError::SignedOut)?.id;
    let (parts, body) = request.into_parts();
    // The turn bounds how many bodies one account has in memory.
    let turn = service.admit_request(caller.account).await?;
    let bytes = Bytes::from_request(Request::from_parts(parts.clone(), body), &()).await?;
    let hash = Sha256::new().chain_update(parts.uri.to_string()).chain_update([0]).chain_update(&bytes).finalize();
    let claim = service.claim_key(token, &key, &hash).await?;
    if let Claim::Repeated(answer) = claim {
        return Ok((StatusCode::CREATED, [(CONTENT_TYPE, "application/json")], answer).into_response());
    }
    drop(turn);
    Ok(run_and_settle(&service, token, &key, Request::from_parts(parts, bytes.into()), next).await)
}

async fn run_and_settle(service: &Service, token: TokenId, key: &str, request: Request, next: Next) -> Response {
    let has_secret = request.uri().path().ends_with("/hooks");
    let (parts, body) = next.run(request).await.into_parts();
    let answer = to_bytes(body, usize::MAX).await.unwrap_or_default();
    // While nobody knows whether the request was saved, the key stays taken.
    let is_unknown = parts.status == StatusCode::INTERNAL_SERVER_ERROR || parts.status.is_server_error() && may_have_saved();
    if !is_unknown {
        let stored = (parts.status == StatusCode::CREATED).then(|| if has_secret { without_secret(&answer) } else { answer.clone() });
        if let Err(error) = service.settle_key(token, key, stored.as_deref()).await {
            // The answer is true all the same, and a repeated request is refused.
            tracing::warn!(%error, "an idempotency key stays taken");
        }
    }
    Response::from_parts(parts, Body::from(answer))
}

/// A new hook's secret must not be stored in the clear. Whoever lost the first answer learns the hook's id, and renews the secret.
fn without_secret(answer: &[u8]) -> Bytes {
    let answer: Value = serde_json::from_slice(answer).unwrap_or_default();
    json!({ "hook": answer["hook"], "secret": null }).to_string().into()
}

/// Adds the header and its errors to the operations that create something.
pub fn describe(document: &mut Value) {
    let paths = document["paths"].as_object_mut().into_iter().flatten().filter(|(path, _)| takes_key(path));
    for operation in paths.filter_map(|(_, methods)| methods.get_mut("post")).filter(|post| post["responses"].get("201").is_some()) {
        let description = "Any text, such as a UUID. For a day, the same request with this key gets the first response and creates nothing";
        let schema = json!({ "type": "string", "minLength": 1, "maxLength": 255 });
        let header = json!({ "name": HEADER, "in": "header", "required": false, "description": description, "schema": schema });
        operation["parameters"].as_array_mut().expect("it has a path parameter").push(header);
        let others = operation["responses"]["409"]["description"].as_str().map_or_default(|codes| format!("{codes}; "));
        operation["responses"]["409"] = json!(problem_responses(&[("409", "")])["409"]);
        operation["responses"]["409"]["description"] =
            format!("{others}`key-in-use`: the first request with this key has not ended").into();
    }
}
