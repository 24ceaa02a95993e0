//! Runs a request that may write to its end, whatever its connection does.

use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use service::{Service, watch_commits};
use tracing::Instrument;

/// Middleware that gives such a request a task of its own, which the shutdown waits for. The request keeps its turn meanwhile.
pub async fn run_to_end(State(service): State<Service>, request: Request, next: Next) -> Response {
    // A provider sends the browser back with a GET, which signs somebody in.
    if request.method().is_safe() && !request.uri().path().starts_with("/sign-in/back/") {
        return next.run(request).await;
    }
    let work = service.tasks().spawn(watch_commits(next.run(request)).in_current_span());
    work.await.unwrap_or_else(|failure| std::panic::resume_unwind(failure.into_panic()))
}
