//! GitHub, Gitea, Forgejo and GitLab: their events say which pull requests name which designs, and Quorum answers with a commit status.

pub use self::address::address;
pub(crate) use self::reading::READING_INTERVAL;

mod address;
mod event;
mod gate;
mod keeping;
mod merge_group;
mod merge_queue;
mod place;
mod reading;
mod receive;
mod repository;
mod requests;
mod sending;
mod signature;
mod status;
mod warning;

/// Returns no types, because a code host's deliveries are about pull requests. Triggers queue them (`queue_statuses`).
pub(crate) fn event_types() -> Vec<String> {
    Vec::new()
}

/// Returns an empty text if the header is missing.
fn header<'a>(headers: &'a http::HeaderMap, name: &str) -> &'a str {
    headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default()
}
