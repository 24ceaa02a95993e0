//! All SQL, one file per entity. A function that reads takes any executor, and one that writes takes a [`Writer`].

use model::error::AppError;

mod batch;
pub mod decode;
mod discussion;
mod integrations;
mod library;
pub mod locks;
mod notifications;
mod operating;
mod people;
mod review;
mod signing_in;
mod writer;
mod writing;

pub use discussion::{
    anchors, answer_changes, comment_versions, comments, debates, drafts, mentions, reactions, suggestions, threads, why, withdrawals,
};
pub use integrations::{channel_news, connections, deliveries, direct_messages, leases, pull_requests, readings};
pub use library::{
    access_requests, attachments, backlinks, designs, edited, exports, history, imports, kept_files, labels, looks, maps, moves, owners,
    participants, pictures, policies, ranking, readers, sources, templates, versions,
};
pub use notifications::{events, home, inbox, mailing, outgoing_mail, quotes, reminders};
pub use operating::{
    audit, backup, changes, check, connection, idempotency_keys, instance, jobs, recovery, restores, schema, security_events,
};
pub use people::{
    access, accounts, directory, erasure, groups, holdings, invitations, rules, samples, team_life, teams, time_zones, tokens,
};
pub use review::{
    comment_times, decision_log, decisions, gates, next_steps, overrides, practices, reading_lists, request_notes, review_requests,
    reviews, revisions, shares, statuses, viewed,
};
pub use signing_in::{challenges, disputes, identities, passkeys, password_resets, providers, rate_limits, sessions};
pub use writer::Writer;
pub use writing::{authors, checkpoints, conflicts, context, documents, field_drafts, log, proposals, returned_edits, stored, timeline};

/// The embedded schema migrations, applied by `quorum migrate` and on every start.
pub static MIGRATIONS: sqlx::migrate::Migrator = sqlx::migrate!("../../migrations");

/// Runs a trivial query to check that the database responds.
pub async fn ping(db: impl sqlx::PgExecutor<'_>) -> sqlx::Result<()> {
    sqlx::query!("select 1 as one").fetch_one(db).await?;
    Ok(())
}

/// Begins a transaction in a separate task, which makes it safe to cancel. Otherwise a caller dropped before PostgreSQL responds (a request
/// whose client disconnects) would leave the connection in a transaction unknown to sqlx, and later work on it would never be committed.
pub async fn begin(db: &sqlx::PgPool) -> sqlx::Result<sqlx::Transaction<'static, sqlx::Postgres>> {
    let db = db.clone();
    tokio::spawn(async move { db.begin().await }).await.unwrap_or(Err(sqlx::Error::WorkerCrashed))
}

/// Maps the violation of a named constraint to a user-facing error.
pub trait OnConstraint<T> {
    /// Returns the error from `or` if `constraint` was violated. Other errors pass through.
    fn on_constraint(self, constraint: &str, or: impl FnOnce() -> AppError) -> Result<T, DbError>;
}

/// The error of a query that may violate a known constraint.
#[derive(Debug, thiserror::Error)]
pub enum DbError {
    /// An error to show to the user.
    #[error(transparent)]
    App(#[from] AppError),
    /// An internal error, which is logged and never shown.
    #[error(transparent)]
    Sql(#[from] sqlx::Error),
}

impl<T> OnConstraint<T> for Result<T, sqlx::Error> {
    fn on_constraint(self, constraint: &str, or: impl FnOnce() -> AppError) -> Result<T, DbError> {
        self.map_err(|error| match &error {
            sqlx::Error::Database(row) if row.constraint() == Some(constraint) => DbError::App(or()),
            _ => DbError::Sql(error),
        })
    }
}
