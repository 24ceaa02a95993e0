//! The one rule for old servers: the client uses no answer of a server whose API level is lower than its own, and sends it no write.
//!
//! Such a server would ignore what it does not know. It would show a `restricted` design to the whole team, or pass a gate for another text.

use api::rest::{LEVEL, LEVEL_HEADER};
use bytes::Bytes;
use http::header::CONTENT_TYPE;
use http::{Response, StatusCode};

use super::unexpected;
use crate::{Error, Result};

/// Returns whether the response shows that the server is new enough. It fails if the caller would otherwise trust the response.
///
/// A proxy's error page and an early refusal by the server name no level. They show nothing, and are reported as they are.
pub(super) fn check(response: &Response<Bytes>) -> Result<bool> {
    let header = |name: &str| response.headers().get(name).and_then(|value| value.to_str().ok());
    if header(LEVEL_HEADER).and_then(|level| level.parse::<u16>().ok()).is_some_and(|level| level >= LEVEL) {
        return Ok(true);
    }
    let media_type = header(CONTENT_TYPE.as_str()).and_then(|value| value.split(';').next()).unwrap_or_default();
    match (response.status().is_success(), media_type) {
        (true, "application/json" | "text/markdown") => Err(too_old()),
        (true, _) => Err(unexpected()),
        // What is missing may be an endpoint that came later.
        (false, "application/problem+json") if response.status() == StatusCode::NOT_FOUND => Err(too_old()),
        (false, _) => Ok(false),
    }
}

fn too_old() -> Error {
    Error::new(
        "server-too-old",
        "This server is too old for this client. Ask its operator to upgrade it, or use the client of its release.",
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn judge(status: u16, media_type: &str, level: Option<u16>) -> std::result::Result<bool, String> {
        let mut response = Response::builder().status(status).header(CONTENT_TYPE, media_type);
        if let Some(level) = level {
            response = response.header(LEVEL_HEADER, level);
        }
        check(&response.body(Bytes::new()).unwrap()).map_err(|error| error.code)
    }

    #[test]
    fn a_server_of_this_level_or_a_higher_one_is_used() {
        assert_eq!(judge(200, "application/json", Some(LEVEL)), Ok(true));
        assert_eq!(judge(404, "application/problem+json", Some(LEVEL + 1)), Ok(true));
    }

    #[test]
    fn a_lower_level_or_none_is_too_old() {
        for level in [None, Some(LEVEL - 1)] {
            for (status, media_type) in
                [(200, "application/json"), (200, "text/markdown; charset=utf-8"), (404, "application/problem+json")]
            {
                assert_eq!(judge(status, media_type, level), Err("server-too-old".into()), "{status} {media_type}");
            }
        }
    }

    #[test]
    fn the_page_of_a_proxy_is_no_old_server() {
        for (status, media_type) in [(502, "text/html"), (404, "text/html"), (404, "application/json"), (503, "application/problem+json")] {
            assert_eq!(judge(status, media_type, None), Ok(false), "{status} {media_type}");
        }
        assert_eq!(judge(200, "text/html", None), Err("unexpected".into()));
    }
}
