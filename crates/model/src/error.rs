//! The application's error type. Every message is safe to show to the user.

use serde::{Deserialize, Serialize};
use thiserror::Error;

/// An error that a use case returns. Each variant maps to an HTTP status.
#[derive(Clone, Debug, PartialEq, Eq, Error, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum AppError {
    /// 401: no one is signed in, or the token is invalid.
    #[error("Please sign in first.")]
    SignedOut,
    /// 403: the caller's role or token does not allow the action.
    #[error("{0}")]
    Forbidden(String),
    /// 404: the resource does not exist, or the caller may not know about it.
    #[error("{0}")]
    NotFound(String),
    /// 422: the input is invalid.
    #[error("{message}")]
    Invalid {
        /// The form field at fault; empty if the error is about the whole form.
        field: String,
        message: String,
    },
    /// 409: someone else changed it first, or its current state does not allow the action.
    #[error("{message}")]
    Conflict {
        /// A stable code for programs: `text-moved-on`, `gate-not-met`, …
        code: String,
        message: String,
    },
    /// 413: the input exceeds a size limit.
    #[error("{0}")]
    TooLarge(String),
    /// 429: the caller hit a rate limit.
    #[error("Too many attempts. Try again in {seconds} seconds.")]
    TooMany { seconds: u32 },
    /// 503: the database is unavailable or slow. The message says whether anything may have been saved.
    #[error("{0}")]
    Unavailable(String),
    /// 500: a bug on our side, logged under the request id.
    #[error("Something went wrong on our side. If it happens again, report it with this id: {request}.")]
    Internal { request: String },
    /// The request did not reach the server, or the response could not be read.
    #[error("{0}")]
    Connection(String),
}

/// The result of a use case.
pub type Result<T, E = AppError> = std::result::Result<T, E>;

impl AppError {
    /// Returns a validation error for a form field.
    pub fn invalid(field: &str, message: impl Into<String>) -> Self {
        Self::Invalid { field: field.into(), message: message.into() }
    }

    /// Returns a 404 that does not reveal whether the resource exists.
    pub fn not_found(what: &str) -> Self {
        Self::NotFound(format!("There is no such {what}, or you are not a member of its team."))
    }

    pub fn conflict(code: &str, message: impl Into<String>) -> Self {
        Self::Conflict { code: code.into(), message: message.into() }
    }

    /// Returns the HTTP status.
    pub fn status(&self) -> u16 {
        match self {
            Self::SignedOut => 401,
            Self::Forbidden(_) => 403,
            Self::NotFound(_) => 404,
            Self::Conflict { .. } => 409,
            Self::TooLarge(_) => 413,
            Self::Invalid { .. } => 422,
            Self::TooMany { .. } => 429,
            Self::Internal { .. } => 500,
            Self::Unavailable(_) | Self::Connection(_) => 503,
        }
    }
}
