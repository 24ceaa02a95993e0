//! Time and randomness, injected so that tests can control them.

use std::sync::Arc;

use time::OffsetDateTime;
use uuid::Uuid;

/// The source of the current time, and the only code that reads the system clock. Cheap to clone.
#[derive(Clone)]
pub struct Clock(Arc<dyn Fn() -> OffsetDateTime + Send + Sync>);

impl Clock {
    /// The system's clock.
    #[expect(clippy::disallowed_methods, reason = "the one place that asks the system")]
    pub fn system() -> Self {
        Self(Arc::new(OffsetDateTime::now_utc))
    }

    /// Creates a custom clock, for tests and for the sample's past.
    pub fn from_fn(now: impl Fn() -> OffsetDateTime + Send + Sync + 'static) -> Self {
        Self(Arc::new(now))
    }

    /// Returns the current time in UTC, truncated to PostgreSQL's precision of microseconds.
    pub fn now(&self) -> OffsetDateTime {
        let now = (self.0)();
        now.replace_nanosecond(now.nanosecond() / 1000 * 1000).unwrap_or(now)
    }
}

/// Returns a new id that sorts by creation time (UUIDv7).
#[expect(clippy::disallowed_methods, reason = "the one place that generates ids")]
pub fn fresh_id() -> Uuid {
    Uuid::now_v7()
}
