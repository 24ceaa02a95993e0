//! The service's error type. Converting a fault into it logs the details and keeps only what the caller may see.

use db::DbError;
use model::error::AppError;
use platform::clock::fresh_id;
use rooms::RoomError;
use rooms::document::Damaged;
use rooms::log::LogError;

use crate::may_have_saved;

/// Why a use case failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error(transparent)]
pub struct Error(#[from] pub AppError);

pub type Result<T, E = Error> = std::result::Result<T, E>;

impl Error {
    pub(super) fn invalid(field: &str, message: impl Into<String>) -> Self {
        Self(AppError::invalid(field, message))
    }

    pub(super) fn conflict(code: &str, message: impl Into<String>) -> Self {
        Self(AppError::conflict(code, message))
    }

    pub(super) fn forbidden(message: impl Into<String>) -> Self {
        Self(AppError::Forbidden(message.into()))
    }

    /// A 404 that reads the same whether `what` does not exist or belongs to another team.
    pub(super) fn not_found(what: &str) -> Self {
        Self(AppError::not_found(what))
    }

    /// A 404 with its own message, for something that the caller may know about.
    pub(super) fn missing(message: impl Into<String>) -> Self {
        Self(AppError::NotFound(message.into()))
    }

    pub(super) fn too_large(message: impl Into<String>) -> Self {
        Self(AppError::TooLarge(message.into()))
    }

    pub(super) fn unavailable(message: impl Into<String>) -> Self {
        Self(AppError::Unavailable(message.into()))
    }

    /// Logs a fault and shows only the id that it was logged under.
    pub(super) fn internal(fault: &dyn std::error::Error) -> Self {
        let request = fresh_id().simple().to_string();
        tracing::error!(%request, error = %fault, "internal error");
        Self(AppError::Internal { request })
    }

    fn database_unavailable() -> Self {
        if may_have_saved() {
            return Self::unconfirmed();
        }
        Self::unavailable("The database cannot be reached. Nothing was changed. Try again in a moment.")
    }

    fn unconfirmed() -> Self {
        Self::unavailable(
            "The database did not answer in time, so your change may or may not be saved. Check it, or try again in a moment.",
        )
    }
}

impl From<Error> for AppError {
    fn from(error: Error) -> Self {
        error.0
    }
}

impl From<sqlx::Error> for Error {
    fn from(error: sqlx::Error) -> Self {
        match error {
            sqlx::Error::PoolTimedOut | sqlx::Error::PoolClosed => {
                tracing::warn!(%error, "database unavailable");
                Self::database_unavailable()
            }
            // A commit may have arrived although its answer did not.
            error if db::connection::is_lost(&error) => {
                tracing::warn!(%error, "database unavailable");
                Self::unavailable("The connection to the database was lost. If you changed something, check whether it was saved.")
            }
            // U+0000 in a value that is only looked up, such as a slug. Values that are stored are validated earlier.
            sqlx::Error::Database(row) if row.code().as_deref() == Some("22021") => {
                Self::invalid("", "This contains a null character (U+0000). Remove it.")
            }
            error => Self::internal(&error),
        }
    }
}

impl From<DbError> for Error {
    fn from(error: DbError) -> Self {
        match error {
            DbError::App(error) => Self(error),
            DbError::Sql(error) => error.into(),
        }
    }
}

impl From<object_store::Error> for Error {
    fn from(error: object_store::Error) -> Self {
        tracing::warn!(%error, "picture store unavailable");
        Self::unavailable("The picture store cannot be reached. Nothing was changed. Try again in a moment.")
    }
}

impl From<RoomError> for Error {
    fn from(error: RoomError) -> Self {
        match error {
            RoomError::NotFound => Self::not_found("proposal"),
            RoomError::ReadOnly => Self::conflict("read-only", "This text cannot be edited, because it is on hold, merged or closed."),
            RoomError::Outdated => {
                Self::conflict("outdated", "That passage has been edited in the meantime. Nothing was changed. Read it again.")
            }
            RoomError::TooLarge => Self::too_large("The text would exceed 10 MB. Nothing was changed."),
            RoomError::Unavailable | RoomError::Dropped => Self::database_unavailable(),
            RoomError::Unconfirmed => Self::unconfirmed(),
            RoomError::Refused(error) => Self(error),
            RoomError::Damaged => Self::internal(&error),
        }
    }
}

impl From<LogError> for Error {
    fn from(error: LogError) -> Self {
        match error {
            LogError::Missing => Self::not_found("proposal"),
            LogError::Refused => Self::forbidden("You no longer have permission to edit in this team."),
            LogError::Damaged => Self::internal(&error),
            LogError::Sql(error) => error.into(),
        }
    }
}

impl From<Damaged> for Error {
    fn from(error: Damaged) -> Self {
        Self::internal(&error)
    }
}

impl From<serde_json::Error> for Error {
    fn from(error: serde_json::Error) -> Self {
        Self::internal(&error)
    }
}
