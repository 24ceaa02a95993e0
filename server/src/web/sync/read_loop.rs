//! The read loop, which passes a client's messages to the room.

use model::error::AppError;
use rooms::token_bucket::TokenBucket;
use rooms::websocket::incoming::{ReadError, Received};
use rooms::websocket::outgoing::{Outgoing, SocketEvent};
use rooms::{CloseReason, Peer, Rooms};
use tokio::time::{Duration, Instant, MissedTickBehavior, interval_at, timeout};

use super::SyncConnection;
use super::messages::MessageReader;

/// Pings keep proxies from closing the socket and detect dead peers. Each also rechecks the credential, because nothing announces an
/// expired session.
const PING_INTERVAL: Duration = Duration::from_secs(20);

/// Nothing is read during a credential check, and a hanging database must not keep people from editing together.
const AUTH_TIMEOUT: Duration = Duration::from_secs(2);

impl SyncConnection {
    /// Passes the client's messages to the room until the connection should end. Returns the close frame to send, or `None` if the
    /// connection is already closing or the client has left.
    pub(super) async fn read(&self, messages: &mut MessageReader, outgoing: &Outgoing, peer: &Peer) -> Option<CloseReason> {
        let mut limiter = InboundLimiter::new(&self.rooms);
        let mut ping = interval_at(Instant::now() + PING_INTERVAL, PING_INTERVAL);
        ping.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            tokio::select! {
                received = messages.next() => {
                    if let Err(end) = limiter.forward(received, peer).await {
                        return end;
                    }
                    continue;
                }
                event = outgoing.next_event() => match event {
                    SocketEvent::AccessChanged => {}
                    SocketEvent::Ended => return None,
                },
                _ = ping.tick() => {
                    if limiter.is_silent() {
                        return None;
                    }
                    outgoing.ping();
                }
            }
            if let Some(close) = self.check_credential().await {
                return Some(close);
            }
        }
    }

    /// Returns why to close if the credential no longer identifies the same caller. If the check fails the socket stays open, which is safe because
    /// every write is authorised again in the transaction that stores it.
    async fn check_credential(&self) -> Option<CloseReason> {
        match timeout(AUTH_TIMEOUT, (self.reauthenticate)()).await {
            // Continue as has ended, or its team is gone.
            Ok(Err(AppError::Forbidden(_))) => Some(CloseReason::NOT_FOUND),
            Ok(Ok(now)) if now.played_by != self.caller.played_by => Some(CloseReason::NOT_FOUND),
            Ok(Ok(now)) if now.account != self.caller.account || now.token != self.caller.token => Some(CloseReason::SIGNED_OUT),
            Ok(Err(AppError::SignedOut)) => Some(CloseReason::SIGNED_OUT),
            // The session has a new id, which the browser connects with at once.
            Ok(Err(AppError::Conflict { .. })) => Some(CloseReason::RESYNC),
            Ok(Err(AppError::Unavailable(reason))) if reason == model::recovery::CLOSED => Some(CloseReason::TRY_LATER),
            _ => None,
        }
    }
}

/// A client's rate limits and last activity.
struct InboundLimiter<'a> {
    rooms: &'a Rooms,
    bytes: TokenBucket,
    messages: TokenBucket,
    last_activity: Instant,
}

impl<'a> InboundLimiter<'a> {
    /// Starts with full budgets.
    fn new(rooms: &'a Rooms) -> Self {
        let (limits, now) = (rooms.limits(), Instant::now());
        Self {
            rooms,
            bytes: TokenBucket::new(limits.burst_bytes, limits.bytes_per_second, now),
            messages: TokenBucket::new(limits.burst_messages, limits.messages_per_second, now),
            last_activity: now,
        }
    }

    /// Returns whether the client has sent nothing for too long.
    fn is_silent(&self) -> bool {
        self.last_activity.elapsed() > self.rooms.limits().idle_timeout
    }

    /// Passes a message to the room. An error ends the connection and holds the close frame to send, if any.
    async fn forward(&mut self, received: Result<Received, ReadError>, peer: &Peer) -> Result<(), Option<CloseReason>> {
        let received = received.map_err(|why| match why {
            ReadError::Disconnected => None,
            ReadError::Malformed => Some(CloseReason::MALFORMED),
            ReadError::TooLarge => Some(CloseReason::TOO_LARGE),
            ReadError::NoMemory => Some(CloseReason::TRY_LATER),
        })?;
        self.last_activity = Instant::now();
        let bytes = if let Received::Message(message) = &received { message.len() } else { 0 };
        if !self.bytes.take(bytes, self.last_activity) || !self.messages.take(1, self.last_activity) {
            return Err(Some(CloseReason::TRY_LATER));
        }
        if let Received::Message(message) = received {
            // If the room is gone, it closes the connection with the reason.
            peer.send(message).await;
        }
        Ok(())
    }
}
