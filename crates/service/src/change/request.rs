//! Whether a request has begun to commit anything. From then on, no error may tell its caller that nothing was changed.

use std::cell::Cell;

tokio::task_local! {
    static HAS_COMMIT: Cell<bool>;
}

/// Runs a request, and keeps track of its commits.
pub async fn watch_commits<T>(request: impl Future<Output = T>) -> T {
    HAS_COMMIT.scope(Cell::new(false), request).await
}

/// Returns whether the running request may have saved something.
pub fn may_have_saved() -> bool {
    HAS_COMMIT.try_with(Cell::get).unwrap_or_default()
}

pub(super) fn note_commit() {
    // Jobs and commands have no such flag.
    let _ = HAS_COMMIT.try_with(|flag| flag.set(true));
}
