//! Presence and carets (y-protocols awareness). A connection may only update one Yjs client, and the server sets that client's name.

use std::collections::hash_map::Entry;
use std::collections::{BTreeSet, HashMap};

use model::ids::AccountId;
use serde_json::{Value, json};
use tokio::time::{Duration, Instant};

use super::peer::PeerIdentity;
use super::varint::{Malformed, Reader, put, put_bytes};

/// The connection id shared by all peers of other processes. No local connection has it.
const REMOTE_PEER: u64 = 0;
/// A remote peer that is silent for this long is removed. Yjs clients send a message every 15 s.
const REMOTE_TIMEOUT: Duration = Duration::from_secs(40);

/// One Yjs client's state.
struct ClientState {
    clock: u32,
    /// The state as JSON, with `user` set by the server.
    json: String,
    /// The connection that owns the client.
    peer: u64,
    account: AccountId,
    /// When it was last received.
    seen_at: Instant,
    part: MeetingRole,
}

/// A client's part in a meeting. Presenters sort first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum MeetingRole {
    Presenter,
    Follower,
    Other,
}

impl MeetingRole {
    fn of(state: &Value) -> Self {
        if state["presenting"].is_object() {
            Self::Presenter
        } else if state["following"] == true {
            Self::Follower
        } else {
            Self::Other
        }
    }
}

/// One client, as [`Presence::clients`] lists it.
pub(crate) struct Client<'a> {
    pub id: u64,
    pub clock: u32,
    pub json: &'a str,
    pub account: AccountId,
    pub part: MeetingRole,
}

/// The presence of everyone in one room.
#[derive(Default)]
pub struct Presence {
    states: HashMap<u64, ClientState>,
    /// The Yjs client of each connection, which is the first client it announced.
    bound: HashMap<u64, u64>,
    /// Clients that changed since the last frame. Several changes in one wake-up are sent as one frame.
    changed: BTreeSet<u64>,
    /// Clients that left, with their last clock and whether they were local.
    left: Vec<(u64, u32, bool)>,
}

impl Presence {
    /// Applies a peer's awareness message. Other clients' states, which every provider echoes, are dropped before they are parsed.
    pub fn apply_local(&mut self, peer: u64, identity: &PeerIdentity, message: &[u8], limit: usize) -> Result<(), Malformed> {
        let mut reader = Reader::new(message);
        for _ in 0..reader.number()? {
            let (client, clock, text) = (reader.number()?, reader.number_u32()?, reader.text()?);
            let is_removal = text == "null";
            if self.states.get(&client).is_some_and(|existing| existing.clock > clock || (existing.clock == clock && !is_removal)) {
                continue;
            }
            if text.len() <= limit && self.may_update(peer, identity, client, is_removal) {
                self.set_state(peer, identity, client, clock, text)?;
            }
        }
        Ok(())
    }

    /// Returns whether the connection may update this client: its bound client, or the first it announces unless another account has it.
    /// A browser that reconnects before its old socket is detected as dead takes over its own client.
    fn may_update(&self, peer: u64, identity: &PeerIdentity, client: u64, is_removal: bool) -> bool {
        let holder = self.states.get(&client);
        match self.bound.get(&peer) {
            Some(own) => *own == client && holder.is_none_or(|state| state.peer == peer),
            None => !is_removal && holder.is_none_or(|state| state.account == identity.account),
        }
    }

    /// Stores or removes a client's state.
    fn set_state(&mut self, peer: u64, identity: &PeerIdentity, client: u64, clock: u32, text: &str) -> Result<(), Malformed> {
        let mut state: Value = serde_json::from_str(text).map_err(|_| Malformed)?;
        self.bound.insert(peer, client);
        if state.is_null() {
            if self.states.remove(&client).is_some() {
                self.left.push((client, clock, true));
            }
            return Ok(());
        }
        let Some(fields) = state.as_object_mut() else { return Err(Malformed) };
        fields.insert("user".into(), json!({ "name": identity.name, "colour": identity.colour, "account": identity.account }));
        let seen_at = Instant::now();
        self.states.insert(
            client,
            ClientState { clock, json: state.to_string(), peer, account: identity.account, seen_at, part: MeetingRole::of(&state) },
        );
        self.changed.insert(client);
        Ok(())
    }

    /// Removes the client of a connection that has ended.
    pub fn leave(&mut self, peer: u64) {
        let Some(client) = self.bound.remove(&peer) else { return };
        // A newer connection may have taken it over.
        if let Entry::Occupied(state) = self.states.entry(client)
            && state.get().peer == peer
        {
            self.left.push((client, state.remove().clock, true));
        }
    }

    /// Applies presence from another process, which has already verified the names.
    pub fn apply_remote(&mut self, message: &[u8]) -> Result<(), Malformed> {
        let (mut reader, seen_at) = (Reader::new(message), Instant::now());
        for _ in 0..reader.number()? {
            let (client, clock, text) = (reader.number()?, reader.number_u32()?, reader.text()?);
            let existing = self.states.get_mut(&client);
            if existing.as_ref().is_some_and(|existing| existing.clock > clock || (existing.clock == clock && existing.peer != REMOTE_PEER))
            {
                continue;
            }
            if text == "null" {
                if existing.is_some_and(|existing| existing.peer == REMOTE_PEER) {
                    self.states.remove(&client);
                    self.left.push((client, clock, false));
                }
                continue;
            }
            if let Some(existing) = existing.filter(|existing| existing.clock == clock) {
                existing.seen_at = seen_at;
                continue;
            }
            let state: Value = serde_json::from_str(text).map_err(|_| Malformed)?;
            let account = state["user"]["account"].as_str().and_then(|id| id.parse().ok()).ok_or(Malformed)?;
            self.states.insert(
                client,
                ClientState { clock, json: text.to_owned(), peer: REMOTE_PEER, account, seen_at, part: MeetingRole::of(&state) },
            );
            self.changed.insert(client);
        }
        Ok(())
    }

    /// Removes remote peers that have gone silent.
    pub fn expire(&mut self, now: Instant) {
        let silent = |state: &ClientState| state.peer == REMOTE_PEER && now.duration_since(state.seen_at) >= REMOTE_TIMEOUT;
        let removed: Vec<_> = self.states.iter().filter(|(_, state)| silent(state)).map(|(client, state)| (*client, state.clock)).collect();
        for (client, clock) in removed {
            self.states.remove(&client);
            self.left.push((client, clock, false));
        }
    }

    /// Returns whether [`Self::take_changes`] has anything to take.
    pub(crate) fn has_changes(&self) -> bool {
        !self.changed.is_empty() || !self.left.is_empty()
    }

    pub(crate) fn clients(&self) -> impl Iterator<Item = Client<'_>> {
        self.states.iter().map(|(id, state)| Client {
            id: *id,
            clock: state.clock,
            json: &state.json,
            account: state.account,
            part: state.part,
        })
    }

    /// Takes the pending changes as two messages, for all peers and for local peers only. Each is `None` if it would be empty.
    pub fn take_changes(&mut self) -> (Option<Vec<u8>>, Option<Vec<u8>>) {
        let (changed, left) = (std::mem::take(&mut self.changed), std::mem::take(&mut self.left));
        let states = changed.into_iter().filter_map(|client| {
            let state = self.states.get(&client)?;
            Some((client, state.clock, state.json.as_str(), state.peer != REMOTE_PEER))
        });
        let removed = left.into_iter().filter(|(client, ..)| !self.states.contains_key(client));
        let all: Vec<_> = states.chain(removed.map(|(client, clock, is_local)| (client, clock, "null", is_local))).collect();
        (encode(all.iter().copied()), encode(all.iter().copied().filter(|(.., is_local)| *is_local)))
    }

    /// Encodes all states as one message, or `None` if there are none.
    pub fn encode_all(&self) -> Option<Vec<u8>> {
        encode(self.all())
    }

    /// Encodes the states of peers connected to this process.
    pub fn encode_local(&self) -> Option<Vec<u8>> {
        encode(self.all().filter(|(.., is_local)| *is_local))
    }

    fn all(&self) -> impl Iterator<Item = (u64, u32, &str, bool)> {
        self.states.iter().map(|(client, state)| (*client, state.clock, state.json.as_str(), state.peer != REMOTE_PEER))
    }
}

/// Encodes an awareness message, or `None` if there are no states.
pub(crate) fn encode<'a>(states: impl Iterator<Item = (u64, u32, &'a str, bool)>) -> Option<Vec<u8>> {
    let states: Vec<_> = states.collect();
    if states.is_empty() {
        return None;
    }
    let mut out = Vec::new();
    put(&mut out, states.len() as u64);
    for (client, clock, json, _) in states {
        put(&mut out, client);
        put(&mut out, u64::from(clock));
        put_bytes(&mut out, json.as_bytes());
    }
    Some(out)
}
