//! REST errors as RFC 9457 problem details.

use axum::Json;
use axum::extract::rejection::{BytesRejection, PathRejection};
use axum::response::{IntoResponse, Response};
use http::header::{CONTENT_TYPE, WWW_AUTHENTICATE};
use http::{HeaderValue, StatusCode};
use model::error::AppError;
use serde::Serialize;
use utoipa::ToSchema;

use crate::web::error::{status, with_retry_after};

/// An error of a REST handler.
#[derive(Clone, Debug)]
pub struct Problem {
    error: AppError,
    code: Option<&'static str>,
    /// Overrides the error's own status.
    status: Option<StatusCode>,
}

/// RFC 9457 problem details.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct ProblemDetails {
    /// A stable identifier for this kind of problem.
    #[schema(example = "urn:quorum:problem:gate-not-met")]
    pub r#type: String,
    /// The same identifier without its prefix.
    #[schema(example = "gate-not-met")]
    pub code: String,
    /// The HTTP status text.
    #[schema(example = "Conflict")]
    pub title: String,
    /// The HTTP status.
    #[schema(example = 409)]
    pub status: u16,
    /// A human-readable explanation of what happened and what to do.
    pub detail: String,
    /// The request field that caused the problem.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub field: Option<String>,
}

impl Problem {
    /// Wraps an error with a more specific code, such as `not-accepted-yet` for a 404.
    pub fn with_code(error: AppError, code: &'static str) -> Self {
        Self { error, code: Some(code), status: None }
    }

    /// Creates an HTTP-level problem that no use case returns, such as malformed JSON or an unsupported method.
    pub fn http(status: StatusCode, code: &'static str, detail: impl Into<String>) -> Self {
        Self { error: AppError::invalid("", detail), code: Some(code), status: Some(status) }
    }

    /// Answers a conflict with this code by another status.
    #[must_use]
    pub fn with_status_for(self, code: &str, status: StatusCode) -> Self {
        if self.code() == code { Self { status: Some(status), ..self } } else { self }
    }

    pub fn no_such_address() -> Self {
        AppError::NotFound("There is nothing at this address.".into()).into()
    }

    /// Creates a 415 problem.
    pub fn unsupported_media_type(detail: impl Into<String>) -> Self {
        Self::http(StatusCode::UNSUPPORTED_MEDIA_TYPE, "unsupported-media-type", detail)
    }

    /// Returns whether the problem wraps this error.
    pub fn is(&self, error: &AppError) -> bool {
        self.error == *error
    }

    /// Returns the machine-readable code.
    fn code(&self) -> &str {
        match (&self.error, self.code) {
            (_, Some(code)) => code,
            (AppError::Conflict { code, .. }, None) => code,
            (AppError::SignedOut, None) => "signed-out",
            (AppError::Forbidden(_), None) => "forbidden",
            (AppError::NotFound(_), None) => "not-found",
            (AppError::Invalid { .. }, None) => "invalid",
            (AppError::TooLarge(_), None) => "too-large",
            (AppError::TooMany { .. }, None) => "too-many",
            (AppError::Unavailable(_) | AppError::Connection(_), None) => "unavailable",
            (AppError::Internal { .. }, None) => "internal",
        }
    }

    fn status(&self) -> StatusCode {
        self.status.unwrap_or_else(|| status(&self.error))
    }

    /// Returns the body of the response.
    pub fn details(&self) -> ProblemDetails {
        let (status, code) = (self.status(), self.code());
        let field = match &self.error {
            AppError::Invalid { field, .. } if !field.is_empty() => Some(field.clone()),
            _ => None,
        };
        ProblemDetails {
            r#type: format!("urn:quorum:problem:{code}"),
            code: code.to_owned(),
            title: status.canonical_reason().unwrap_or("Error").to_owned(),
            status: status.as_u16(),
            detail: self.detail(),
            field,
        }
    }

    fn detail(&self) -> String {
        match &self.error {
            AppError::SignedOut => {
                "The token is missing, unknown, revoked or expired. Send a valid one as “Authorization: Bearer quorum_…”.".into()
            }
            error => error.to_string(),
        }
    }
}

impl From<service::Error> for Problem {
    fn from(error: service::Error) -> Self {
        error.0.into()
    }
}

impl From<AppError> for Problem {
    fn from(error: AppError) -> Self {
        Self { error, code: None, status: None }
    }
}

impl From<BytesRejection> for Problem {
    fn from(rejection: BytesRejection) -> Self {
        if rejection.status() == StatusCode::PAYLOAD_TOO_LARGE {
            return AppError::TooLarge("The request is too large for this endpoint. Nothing was changed.".into()).into();
        }
        Self::http(StatusCode::BAD_REQUEST, "malformed", rejection.body_text())
    }
}

impl From<PathRejection> for Problem {
    fn from(_: PathRejection) -> Self {
        Self::no_such_address()
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let mut response = (self.status(), Json(self.details())).into_response();
        response.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static("application/problem+json"));
        if self.status() == StatusCode::UNAUTHORIZED {
            response.headers_mut().insert(WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
        }
        with_retry_after(response, &self.error)
    }
}
