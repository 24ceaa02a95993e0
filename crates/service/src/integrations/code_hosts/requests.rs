//! The requests to a code host, and what its answers mean.
//!
//! Sources: GitHub's OpenAPI description and “Rate limits for the REST API”.

use http::header::{ACCEPT, AUTHORIZATION, CONTENT_TYPE};
use http::{Method, Request, Response};
use model::integration::ConnectionKind::{self, Gitea, Github, Gitlab};
use platform::outgoing::AnswerLimit;
use serde_json::{Value, json};
use time::{Duration, OffsetDateTime};
use url::Url;

use super::header;
use crate::integrations::attempt::{Outcome, retry_after};
use crate::integrations::secrets::Opened;
use crate::{Result, Service};

/// A page of pull requests has their whole descriptions.
const ANSWER_LIMIT: AnswerLimit = AnswerLimit(4 << 20);

/// Gitea redirects once for a renamed owner, and once more for a renamed repository.
const MAX_REDIRECTS: usize = 3;

pub(super) type Answer = Response<Vec<u8>>;

impl Service {
    /// Sends a request, and follows the redirects of a former name. Those must stay within the API, so that the token does too.
    pub(super) async fn ask_host(&self, host: &Opened, path: &str, body: Option<&Value>) -> Result<Answer, Outcome> {
        let api = &host.secrets.url;
        let mut answer = self.send_out(request(host, &format!("{api}{path}"), body)).await?;
        for _ in 0..MAX_REDIRECTS {
            let Some(target) = redirect_within(api, &answer) else { break };
            answer = self.send_out(request(host, target.as_str(), body)).await?;
        }
        self.read_refusal(host.row.kind, &answer).map_or(Ok(answer), Err)
    }

    /// Returns the JSON at a path, or null if it is not there or the token may not read it.
    pub(super) async fn read_from_host(&self, host: &Opened, path: &str) -> Result<Value, Outcome> {
        let answer = self.ask_host(host, path, None).await?;
        match answer.status().as_u16() {
            200..300 => Ok(json_of(&answer)),
            500.. => Err(self.judge(&answer)),
            _ => Ok(Value::Null),
        }
    }

    /// Reads something that needs no further permission. No host tells without writing whether a token may set a status.
    pub(crate) async fn test_code_host(&self, host: &Opened) -> Result<Outcome> {
        let kind = host.row.kind;
        let (path, field) = match kind {
            Github => ("/user", "login"),
            Gitlab => ("/personal_access_tokens/self", "scopes"),
            _ => ("/repos/search?limit=1", "data"),
        };
        let answer = match self.send_out(request(host, &format!("{}{path}", host.secrets.url), None)).await {
            Ok(answer) => answer,
            Err(failure) => return Ok(failure),
        };
        let name = self.keep_status_name(&host.row).await?;
        let found = json_of(&answer)[field].clone();
        let lacks_scope = kind == Gitlab && found.as_array().is_some_and(|scopes| !scopes.contains(&json!("api")));
        Ok(self.read_refusal(kind, &answer).unwrap_or_else(|| match answer.status().as_u16() {
            200 if !found.is_null() && !lacks_scope => Outcome::Delivered(format!(
                "The code host accepts the token. Add the webhook there, open a pull request to try it, then require the status {name}."
            )),
            code if code == 403 || lacks_scope => Outcome::failed(format!("The token lacks a permission. {}", needs(kind))),
            200..300 | 404 => Outcome::failed(not_the_api(kind)),
            _ => self.judge(&answer),
        }))
    }

    /// Returns what an answer means if that does not depend on the request.
    fn read_refusal(&self, kind: ConnectionKind, answer: &Answer) -> Option<Outcome> {
        if let Some(pause) = rate_limit(answer, self.clock.now()) {
            return Some(Outcome::Failed { why: "Its rate limit is reached. Quorum waits as long as it asks.".into(), pause: Some(pause) });
        }
        match answer.status().as_u16() {
            401 => Some(Outcome::Denied("It does not accept the token, which may have expired. Replace the token.".into())),
            200..300 if answer.body().trim_ascii_start().starts_with(b"<") => Some(Outcome::failed(not_the_api(kind))),
            _ => None,
        }
    }
}

fn request(host: &Opened, url: &str, body: Option<&Value>) -> http::Result<Request<Vec<u8>>> {
    let scheme = if host.row.kind == Gitea { "token" } else { "Bearer" };
    Request::builder()
        .method(if body.is_some() { Method::POST } else { Method::GET })
        .uri(url)
        .extension(ANSWER_LIMIT)
        .header(AUTHORIZATION, format!("{scheme} {}", host.secrets.token))
        .header(ACCEPT, if host.row.kind == Github { "application/vnd.github+json" } else { "application/json" })
        .header(CONTENT_TYPE, "application/json")
        .body(body.map_or_default(|body| body.to_string().into_bytes()))
}

fn redirect_within(api: &str, answer: &Answer) -> Option<Url> {
    let (api, location) = (Url::parse(&format!("{api}/")).ok()?, header(answer.headers(), "location"));
    let is_redirect = matches!(answer.status().as_u16(), 301 | 302 | 307 | 308) && !location.is_empty();
    api.join(location).ok().filter(|target| is_redirect && target.as_str().starts_with(api.as_str()))
}

/// GitHub answers 403 or 429. It names the pause, or the end of the hour's limit, or else wants a minute.
fn rate_limit(answer: &Answer, now: OffsetDateTime) -> Option<Duration> {
    let (code, headers) = (answer.status().as_u16(), answer.headers());
    let reset = time_to_reset(answer, now).filter(|_| header(headers, "x-ratelimit-remaining") == "0");
    let unnamed = (code == 429 || message(answer).contains("rate limit")).then_some(Duration::MINUTE);
    retry_after(answer, now).or(reset).or(unnamed).filter(|_| matches!(code, 403 | 429))
}

/// Readings leave the second half of GitHub's rate limit to statuses.
pub(super) fn pause_for_readings(answer: &Answer, now: OffsetDateTime) -> Option<Duration> {
    let [limit, remaining] = ["x-ratelimit-limit", "x-ratelimit-remaining"].map(|name| header(answer.headers(), name).parse::<u64>().ok());
    if remaining? < limit? / 2 { time_to_reset(answer, now) } else { None }
}

fn time_to_reset(answer: &Answer, now: OffsetDateTime) -> Option<Duration> {
    let reset: i64 = header(answer.headers(), "x-ratelimit-reset").parse().ok()?;
    Some(Duration::seconds(reset.saturating_sub(now.unix_timestamp()).clamp(1, 3_600)))
}

pub(super) fn json_of(answer: &Answer) -> Value {
    serde_json::from_slice(answer.body()).unwrap_or_default()
}

pub(super) fn message(answer: &Answer) -> String {
    json_of(answer)["message"].to_string()
}

pub(super) fn needs(kind: ConnectionKind) -> &'static str {
    match kind {
        Github => "It needs “Commit statuses: Read and write” for the repository.",
        Gitlab => "It needs the scope “api”, and the role Maintainer in the project or fork that has the branch.",
        _ => "It needs “repository: Read and Write”, and its owner must be able to write there.",
    }
}

fn not_the_api(kind: ConnectionKind) -> String {
    let path = super::address::api_path(kind);
    format!("The API of {} is not at this address. If it is served below a path, edit its address so that it ends in {path}.", kind.title())
}
