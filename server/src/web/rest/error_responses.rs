//! The error responses that the OpenAPI document lists for each kind of endpoint, with their statuses and codes.

use std::collections::BTreeMap;

use utoipa::IntoResponses;
use utoipa::openapi::content::ContentBuilder;
use utoipa::openapi::response::{Response, ResponseBuilder};
use utoipa::openapi::{Ref, RefOr};

type ErrorDoc = (&'static str, &'static str);

const SIGNED_OUT: ErrorDoc = ("401", "`signed-out`: the token is missing, unknown, revoked or expired");
const UNAVAILABLE: ErrorDoc = ("503", "`unavailable`: the database cannot be reached; `detail` says whether a change may have been saved");
const NOT_FOUND: ErrorDoc = ("404", "`not-found`: it does not exist, or the token's account or team has no access to it");
const MALFORMED: ErrorDoc = ("400", "`malformed`: the body is not valid JSON");
pub(super) const FORBIDDEN: ErrorDoc = ("403", "`forbidden`: the token's scope or its account's role does not allow it");
const TOO_LARGE: ErrorDoc = ("413", "`too-large`: the body is larger than 64 KB, 1 MB for a comment, or 5 MB for a Markdown file");
const PICTURE_TOO_LARGE: ErrorDoc =
    ("413", "`too-large`: the picture is larger than 5 MB, has more than 25 million pixels, or would become larger than 10 MB");
const TOO_MANY: ErrorDoc = ("429", "`too-many`: too many requests; `Retry-After` says how many seconds to wait");
const NOT_JSON: ErrorDoc = ("415", "`unsupported-media-type`: the body is not declared as `application/json`");
const INVALID: ErrorDoc = ("422", "`invalid`: a value is invalid; `field` says which");

/// The errors of an endpoint about the token itself.
pub(super) struct TokenErrors;

/// The errors of an endpoint that reads.
pub(super) struct ReadErrors;

/// The errors of an endpoint that writes. Each endpoint lists its own conflicts (409).
pub(super) struct WriteErrors;

/// The errors of an endpoint that writes, but takes no body.
pub(super) struct ActionErrors;

/// The errors of an endpoint that accepts a file.
pub(super) struct UploadErrors;

impl IntoResponses for TokenErrors {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        problem_responses(&[SIGNED_OUT, TOO_MANY, UNAVAILABLE])
    }
}

impl IntoResponses for ReadErrors {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        problem_responses(&[SIGNED_OUT, NOT_FOUND, INVALID, TOO_MANY, UNAVAILABLE])
    }
}

impl IntoResponses for WriteErrors {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        problem_responses(&[MALFORMED, SIGNED_OUT, FORBIDDEN, NOT_FOUND, TOO_LARGE, NOT_JSON, INVALID, TOO_MANY, UNAVAILABLE])
    }
}

impl IntoResponses for ActionErrors {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        problem_responses(&[SIGNED_OUT, FORBIDDEN, NOT_FOUND, TOO_MANY, UNAVAILABLE])
    }
}

impl IntoResponses for UploadErrors {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        problem_responses(&[SIGNED_OUT, FORBIDDEN, NOT_FOUND, PICTURE_TOO_LARGE, INVALID, TOO_MANY, UNAVAILABLE])
    }
}

pub(super) fn problem_responses(errors: &[ErrorDoc]) -> BTreeMap<String, RefOr<Response>> {
    let problem = || ContentBuilder::new().schema(Some(Ref::from_schema_name("ProblemDetails"))).build();
    let response =
        |description: &str| ResponseBuilder::new().description(description).content("application/problem+json", problem()).build();
    errors.iter().map(|(status, description)| ((*status).to_owned(), response(description).into())).collect()
}
