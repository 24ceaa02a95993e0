//! The y-protocols socket messages and Quorum's extensions.
//! <https://github.com/yjs/y-protocols/blob/master/PROTOCOL.md>

use bytes::Bytes;

use super::varint::{Malformed, Reader, put, put_bytes};

const SYNC: u8 = 0;
const AWARENESS: u8 = 1;
const AUTH: u8 = 2;
/// Acknowledges that all of the peer's frames up to number n are committed.
const COMMITTED: u8 = 100;
/// 1 when the server is degraded and cannot save what it broadcasts, 0 when it has recovered.
const MODE: u8 = 101;
/// Reports a rejected write, with a one-word reason.
const REFUSED: u8 = 102;
/// Only with `presence=1`: how many people have the page open, and how many of them follow a presenter.
const AUDIENCE: u8 = 103;
/// Reports moved text, in both directions. A peer gets reports once it has sent an empty one.
const MOVE: u8 = 104;

/// An update with no insertions or deletions.
pub const EMPTY_UPDATE: &[u8] = &[0, 0];

/// A message from a peer.
#[derive(Debug, PartialEq, Eq)]
pub enum Message<'a> {
    /// The peer's state vector, which requests the updates it lacks.
    Step1(&'a [u8]),
    /// The response to the server's step 1.
    Step2(&'a [u8]),
    /// An edit.
    Update(&'a [u8]),
    /// Presence.
    Awareness(&'a [u8]),
    /// A request for everyone's presence.
    QueryAwareness,
    /// A report of moved text.
    Move(&'a [u8]),
    /// An unknown message type, possibly from a newer client.
    Unknown,
}

/// Parses one message.
pub fn parse(frame: &[u8]) -> Result<Message<'_>, Malformed> {
    let mut reader = Reader::new(frame);
    let message = match reader.number()? {
        0 => match reader.number()? {
            0 => Message::Step1(reader.bytes()?),
            1 => Message::Step2(reader.bytes()?),
            2 => Message::Update(reader.bytes()?),
            _ => return Err(Malformed),
        },
        1 => Message::Awareness(reader.bytes()?),
        3 => Message::QueryAwareness,
        104 => Message::Move(reader.bytes()?),
        _ => return Ok(Message::Unknown),
    };
    if reader.is_at_end() { Ok(message) } else { Err(Malformed) }
}

/// Encodes sync step 1, which requests the updates that `state_vector` lacks.
pub fn step1(state_vector: &[u8]) -> Bytes {
    framed(&[SYNC, 0], state_vector)
}

/// Encodes sync step 2, which contains the updates that a peer lacks.
pub fn step2(update: &[u8]) -> Bytes {
    framed(&[SYNC, 1], update)
}

pub fn update(update: &[u8]) -> Bytes {
    framed(&[SYNC, 2], update)
}

pub fn awareness(states: &[u8]) -> Bytes {
    framed(&[AWARENESS], states)
}

/// Encodes the acknowledgement that the peer's frames up to `n` are committed.
pub fn committed(n: u64) -> Bytes {
    let mut out = vec![COMMITTED];
    put(&mut out, n);
    out.into()
}

pub fn audience(present: usize, following: usize) -> Bytes {
    let mut out = vec![AUDIENCE];
    put(&mut out, present as u64);
    put(&mut out, following as u64);
    out.into()
}

pub fn moved(report: &[u8]) -> Bytes {
    framed(&[MOVE], report)
}

pub fn mode(degraded: bool) -> Bytes {
    vec![MODE, u8::from(degraded)].into()
}

/// Encodes the rejection of a write.
pub fn refused(reason: &str) -> Bytes {
    framed(&[REFUSED], reason.as_bytes())
}

/// Encodes a rejection for stock providers: "permission denied" from y-protocols' `auth.js`, with the reason as a sentence.
pub fn permission_denied(reason: &str) -> Bytes {
    let why = match reason {
        "role" => "This token or role may only read.",
        "held" => "The text is held for review.",
        "closed" => "The proposal is merged, closed or archived.",
        _ => "The client id belongs to another account.",
    };
    framed(&[AUTH, 0], format!("{why} The edit was not saved.").as_bytes())
}

/// Encodes a header followed by length-prefixed bytes.
fn framed(head: &[u8], bytes: &[u8]) -> Bytes {
    let mut out = Vec::with_capacity(head.len() + bytes.len() + 5);
    out.extend_from_slice(head);
    put_bytes(&mut out, bytes);
    out.into()
}

/// Encodes a state vector, sorted by client so that equal vectors have equal bytes.
pub fn state_vector<'a>(clocks: impl IntoIterator<Item = (&'a u64, &'a u32)>) -> Vec<u8> {
    let mut clocks: Vec<_> = clocks.into_iter().collect();
    clocks.sort_unstable();
    let mut out = Vec::with_capacity(clocks.len() * 8 + 2);
    put(&mut out, clocks.len() as u64);
    for (client, clock) in clocks {
        put(&mut out, *client);
        put(&mut out, u64::from(*clock));
    }
    out
}

/// Parses a state vector. The count is untrusted, so it is not used to preallocate.
pub fn parse_state_vector(bytes: &[u8]) -> Result<Vec<(u64, u32)>, Malformed> {
    let mut reader = Reader::new(bytes);
    let mut clocks = Vec::new();
    for _ in 0..reader.number()? {
        clocks.push((reader.number()?, reader.number_u32()?));
    }
    if reader.is_at_end() { Ok(clocks) } else { Err(Malformed) }
}
