//! What a connection's row says of its settings and its health.

use leptos::prelude::*;
use model::integration::{Connection, Purpose};

use crate::components::{Badge, Notice, Timestamp, Tone};

const ONLY_OTHER_EVENTS: &str = "Events arrive, but none has been about a pull request, so no status is set. Check that the repository’s \
    webhook sends the events of pull requests and not only pushes. Then open or edit one.";

pub(super) fn details(connection: &Connection) -> AnyView {
    let choices = match (connection.kind.purpose(), &connection.types) {
        (Purpose::Webhook, Some(types)) => Some(format!("Gets {}.", types.join(", "))),
        (Purpose::Webhook, None) => Some("Gets all events.".into()),
        (Purpose::CodeHost, _) => {
            Some(format!("A pull request that names no design {}.", if connection.requires_design { "fails" } else { "passes" }))
        }
        (Purpose::Channel | Purpose::DirectMessages, _) => None,
    };
    let header = connection.has_authorization.then(|| "Requests have an Authorization header.".to_owned());
    let text = choices.into_iter().chain(header).collect::<Vec<_>>().join(" ");
    let events = (connection.kind.purpose() == Purpose::CodeHost).then(|| last_events(connection));
    view! { {events} {(!text.is_empty()).then(|| view! { <p class="muted">{text}</p> })} }.into_any()
}

fn last_events(connection: &Connection) -> AnyView {
    let Some(at) = connection.last_event_at else {
        return view! { <p>"No event has come yet. Add the repository’s webhook, and open a pull request."</p> }.into_any();
    };
    let pull_request = connection.last_pull_request_at.map_or_else(|| "never".into_any(), |at| view! { <Timestamp at/> }.into_any());
    view! { <p>"Last event: " <Timestamp at/> ". Last about a pull request: " {pull_request} "."</p> }.into_any()
}

pub(super) fn badge(connection: &Connection) -> AnyView {
    let (tone, text) = match (&connection.off, &connection.problem) {
        _ if connection.lacks_key => (Tone::Warning, "No key"),
        (Some(_), _) => (Tone::Plain, "Off"),
        (None, Some(_)) => (Tone::Warning, "Failing"),
        _ if connection.misses_pull_requests() => (Tone::Warning, "No pull requests"),
        _ if connection.kind.purpose() == Purpose::CodeHost && connection.last_event_at.is_none() => (Tone::Plain, "No events yet"),
        (None, None) => (Tone::Success, "On"),
    };
    view! { <Badge tone dotted=true text/> }.into_any()
}

/// Says nothing of a missing key, which the page explains once for all rows.
pub(super) fn trouble(connection: &Connection) -> Option<AnyView> {
    let Connection { off, problem, orphaned, lacks_key, .. } = connection;
    let left = "The admin responsible for it has left, is suspended or is no longer an admin, or the API token that set it up was revoked.";
    let state = match (orphaned, off) {
        (true, Some(_)) => Some(format!("{left} Nothing is sent until you take it over.")),
        (true, None) => Some(format!("{left} It still sets statuses with their token.")),
        (false, off) => off.as_ref().filter(|_| !lacks_key).map(|why| format!("{why} Nothing is sent until you switch it on.")),
    };
    let failure = problem.as_ref().filter(|_| off.is_none()).map(|why| format!("The last delivery failed. {why}"));
    let events = (off.is_none() && connection.misses_pull_requests()).then(|| ONLY_OTHER_EVENTS.to_owned());
    let text = state.into_iter().chain(failure).chain(events).collect::<Vec<_>>().join(" ");
    (!text.is_empty()).then(|| view! { <Notice tone=Tone::Warning>{text}</Notice> }.into_any())
}
