//! Why a command or a tool failed.

use std::fmt::Display;
use std::path::Path;

use serde::{Deserialize, Serialize};

pub type Result<T> = std::result::Result<T, Error>;

/// The server's problem document, or a failure on this machine in the same shape.
#[derive(Clone, Debug, Serialize, Deserialize, thiserror::Error)]
#[error("{detail}")]
pub struct Error {
    pub code: String,
    /// A message for the user.
    pub detail: String,
    /// The HTTP status, if the server answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub status: Option<u16>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub field: Option<String>,
}

impl Error {
    pub fn new(code: &str, detail: impl Into<String>) -> Self {
        Self { code: code.into(), detail: detail.into(), status: None, field: None }
    }

    /// What was asked for cannot be done in this way.
    pub fn usage(detail: impl Into<String>) -> Self {
        Self::new("usage", detail)
    }

    pub fn reading(file: &Path, reason: impl Display) -> Self {
        Self::new("file", format!("{} cannot be read: {reason}", file.display()))
    }

    pub fn writing(file: &Path, reason: impl Display) -> Self {
        Self::new("file", format!("{} cannot be written: {reason}", file.display()))
    }

    /// Returns whether the cause is in one file or request, so that others may still succeed.
    pub(crate) fn is_about_input(&self) -> bool {
        self.code == "file" || matches!(self.status, Some(400 | 404 | 409 | 413 | 415 | 422))
    }

    /// Returns whether the token's scope or its account's role does not allow what was asked for.
    pub(crate) fn is_forbidden(&self) -> bool {
        self.status == Some(403)
    }

    /// Returns whether the same request may succeed later, as during a restart of the server.
    pub fn is_temporary(&self) -> bool {
        self.code == "unreachable" || matches!(self.status, Some(429 | 500..))
    }
}
