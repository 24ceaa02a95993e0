//! `/events`: one websocket per tab, which tells pages that something they may be showing has changed.
//!
//! Frames are the bus's hints as JSON. They carry no content, so pages fetch what they show. The route authenticates the caller and checks
//! the origin before it hands the socket over.

use std::time::{Duration, Instant};

use bus::Hint;
use futures::future::BoxFuture;
use futures::{SinkExt, StreamExt};
use model::account::Caller;
use model::error::{AppError, Result};
use service::Service;
use service::notifications::hint_filter::HintFilter;
use tokio::net::TcpStream;
use tokio::sync::broadcast::error::RecvError;
use tokio::time::{MissedTickBehavior, interval_at, timeout};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::protocol::{CloseFrame, WebSocketConfig};
use tokio_util::sync::CancellationToken;

use super::upgrade::Upgraded;

/// Proxies close a connection after a minute of silence. Each ping also rechecks the caller, because no hint announces an expired session.
const PING_INTERVAL: Duration = Duration::from_secs(30);

/// The time allowed to send one frame. A slower page reconnects and fetches everything.
const SEND_TIMEOUT: Duration = Duration::from_secs(10);

/// A page only sends pongs and close frames.
const MAX_MESSAGE_BYTES: usize = 4 << 10;

/// The close codes and reasons that pages understand.
const SIGNED_OUT: (u16, &str) = (4401, "signed out");
const NOT_FOUND: (u16, &str) = (4404, "not found");
const RESTART: (u16, &str) = (1012, "restart");
const UNEXPECTED: (u16, &str) = (1003, "this socket only tells");
const FAULT: (u16, &str) = (1011, "try again");

/// Authenticates the caller again with the cookie or token that opened the socket.
pub type Reauthenticate = Box<dyn Fn() -> BoxFuture<'static, Result<Caller>> + Send + Sync>;

/// Sends the hints published since `since`, then new hints until the page leaves, the caller is signed out or the server stops.
pub async fn serve(connection: Upgraded, service: Service, reauthenticate: Reauthenticate, since: Instant, stop: CancellationToken) {
    let mut socket = open_stream(connection).await;
    if let Some(end) = forward_hints(&mut socket, &service, &reauthenticate, since, &stop).await {
        close(socket, end).await;
    }
}

/// Closes the socket with the "signed out" code.
pub async fn close_signed_out(connection: Upgraded) {
    close(open_stream(connection).await, SIGNED_OUT).await;
}

/// Closes the socket as for a document that the caller cannot read.
pub async fn close_not_found(connection: Upgraded) {
    close(open_stream(connection).await, NOT_FOUND).await;
}

async fn open_stream(connection: Upgraded) -> WebSocketStream<TcpStream> {
    let config = WebSocketConfig::default().read_buffer_size(MAX_MESSAGE_BYTES).write_buffer_size(0);
    connection.messages(config.max_message_size(Some(MAX_MESSAGE_BYTES)).max_frame_size(Some(MAX_MESSAGE_BYTES))).await
}

/// Sends a close frame, ignoring errors because the client may already be gone.
async fn close(mut socket: WebSocketStream<TcpStream>, (code, reason): (u16, &'static str)) {
    let frame = CloseFrame { code: code.into(), reason: reason.into() };
    let _ = timeout(SEND_TIMEOUT, socket.send(Message::Close(Some(frame)))).await;
}

/// Forwards hints until the socket should close. Returns the close reason, or `None` if it is already closed.
async fn forward_hints(
    socket: &mut WebSocketStream<TcpStream>,
    service: &Service,
    reauthenticate: &Reauthenticate,
    since: Instant,
    stop: &CancellationToken,
) -> Option<(u16, &'static str)> {
    // Subscribe before loading the filter, so that no hint is missed in between.
    let mut hints = service.bus().subscribe();
    let mut filter = match load_filter(service, reauthenticate).await {
        Ok(filter) => filter,
        Err(end) => return Some(end),
    };
    for hint in service.bus().hints_since(since) {
        if let Some(frame) = hint_frame(service, &filter, &hint).await {
            timeout(SEND_TIMEOUT, socket.send(frame)).await.ok()?.ok()?;
        }
    }
    let mut ping = interval_at(tokio::time::Instant::now() + PING_INTERVAL, PING_INTERVAL);
    ping.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut answered = true;
    loop {
        let (recheck, frame) = tokio::select! {
            () = stop.cancelled() => return Some(RESTART),
            hint = hints.recv() => {
                let hint = match hint {
                    Ok(hint) => hint,
                    Err(RecvError::Lagged(_)) => Hint::All,
                    Err(RecvError::Closed) => return Some(RESTART),
                };
                (filter.is_invalidated_by(&hint), hint_frame(service, &filter, &hint).await)
            }
            _ = ping.tick() => {
                if !std::mem::take(&mut answered) {
                    return None;
                }
                (true, Some(Message::Ping(bytes::Bytes::new())))
            }
            frame = socket.next() => match frame? {
                Ok(Message::Pong(_) | Message::Ping(_)) => {
                    answered = true;
                    (false, None)
                }
                Ok(Message::Close(_)) | Err(_) => return None,
                Ok(Message::Text(_) | Message::Binary(_) | Message::Frame(_)) => return Some(UNEXPECTED),
            },
        };
        if recheck {
            match load_filter(service, reauthenticate).await {
                Ok(reloaded) => filter = reloaded,
                Err(end) => return Some(end),
            }
        }
        if let Some(frame) = frame {
            timeout(SEND_TIMEOUT, socket.send(frame)).await.ok()?.ok()?;
        }
    }
}

/// Returns the caller's current hint filter, or the reason to close the socket.
async fn load_filter(service: &Service, reauthenticate: &Reauthenticate) -> Result<HintFilter, (u16, &'static str)> {
    let filter = match reauthenticate().await {
        Ok(caller) => service.hint_filter(&caller).await.map_err(AppError::from),
        Err(error) => Err(error),
    };
    filter.map_err(|error| match error {
        AppError::SignedOut | AppError::Forbidden(_) => SIGNED_OUT,
        _ => FAULT,
    })
}

/// Returns the frame for a hint that the caller may receive. If that cannot be checked, the page is told to fetch everything.
async fn hint_frame(service: &Service, filter: &HintFilter, hint: &Hint) -> Option<Message> {
    let hint = match service.allows_hint(filter, hint).await {
        Ok(is_allowed) => is_allowed.then_some(hint)?,
        Err(_) => &Hint::All,
    };
    // A hint holds only strings and ids, so serialising it cannot fail.
    Some(Message::text(serde_json::to_string(hint).unwrap_or_default()))
}
