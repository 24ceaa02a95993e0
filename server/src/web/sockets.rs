//! The two sockets: `/sync/{proposal}` carries a live text, `/events` tells a tab what changed.

use std::time::{Duration, Instant};

use axum::Router;
use axum::extract::{Path, Query, State};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use model::error::AppError;
use model::ids::{AccountId, ProposalId};
use model::sample::Topic;
use serde::Deserialize;
use service::{Credential, Service};
use uuid::Uuid;

use super::credential::SocketAuth;
use super::error::Problem;
use super::state::AppState;
use super::upgrade::Upgrade;
use super::{events, sync};

pub fn routes() -> Router<AppState> {
    Router::new().route("/sync/{proposal}", get(open_sync)).route("/events", get(open_events))
}

async fn open_sync(
    State(service): State<Service>,
    Path(proposal): Path<Uuid>,
    Query(query): Query<sync::SyncQuery>,
    auth: Result<SocketAuth, Problem>,
    upgrade: Upgrade,
) -> Response {
    let SocketAuth { caller, credential, acting } = match auth {
        Ok(auth) => auth,
        Err(problem) => return refuse(upgrade, problem),
    };
    let rooms = service.rooms().clone();
    let reauthenticate = reauthenticator(service, credential, acting.map(|person| (person, Topic::Part(proposal))));
    let identified = if acting.is_some() { reauthenticate().await } else { Ok(caller) };
    let caller = match identified {
        Ok(caller) => caller,
        Err(AppError::Forbidden(_)) => return upgrade.then(events::close_not_found),
        Err(error) => return refuse(upgrade, error.into()),
    };
    sync::upgrade(upgrade, ProposalId(proposal), caller, query, rooms, reauthenticate)
}

/// The query string of `/events`.
#[derive(Deserialize)]
struct EventsQuery {
    /// Milliseconds since the page was requested; it may show data that old.
    #[serde(default)]
    age: u32,
}

async fn open_events(
    State(state): State<AppState>,
    Query(query): Query<EventsQuery>,
    auth: Result<SocketAuth, Problem>,
    upgrade: Upgrade,
) -> Response {
    let admitted = auth.and_then(|auth| Ok((state.service.admit_socket(auth.caller.account)?, auth.credential)));
    let (permit, credential) = match admitted {
        Ok(admitted) => admitted,
        Err(problem) => return refuse(upgrade, problem),
    };
    let (service, stop) = (state.service.clone(), state.stop.clone());
    let reauthenticate = reauthenticator(service.clone(), credential, None);
    // Taken before responding: once the page sees its socket open, it relies on receiving every hint.
    let now = Instant::now();
    let since = now.checked_sub(Duration::from_millis(query.age.into())).unwrap_or(now);
    upgrade.then(move |connection| {
        state.connections.track_future(async move {
            events::serve(connection, service, reauthenticate, since, stop).await;
            drop(permit);
        })
    })
}

/// Rejects a socket. "Signed out" is sent as a close code, because scripts cannot see the status of a failed upgrade and would retry
/// forever.
fn refuse(upgrade: Upgrade, problem: Problem) -> Response {
    if !problem.is(&AppError::SignedOut) {
        return problem.into_response();
    }
    upgrade.then(events::close_signed_out)
}

/// Returns a function that authenticates the caller again with the socket's credential, and checks that they can still continue as the
/// sample person whom the socket names.
fn reauthenticator(service: Service, credential: Credential, acting: Option<(AccountId, Topic)>) -> sync::Reauthenticate {
    Box::new(move || {
        let (service, credential, acting) = (service.clone(), credential.clone(), acting.clone());
        Box::pin(async move {
            let caller = service.caller(&credential).await?;
            let Some((person, topic)) = acting else { return Ok(caller) };
            Ok(service.acting_caller(&caller, person, &topic).await?)
        })
    })
}
