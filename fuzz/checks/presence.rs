//! Fuzz check for untrusted presence messages, which local peers and other processes must be able to parse once they are forwarded.

use rooms::PeerIdentity;
use rooms::presence::Presence;
use rooms::varint::Reader;

/// The default size limit of a presence state, in bytes.
const LIMIT: usize = 2_048;

/// # Panics
///
/// If an invariant is violated.
pub fn check(bytes: &[u8]) {
    let account = |last: u8| format!("018f0000-0000-7000-8000-0000000000{last}").parse().expect("an id");
    let people = [PeerIdentity::new(account(11), "Ada"), PeerIdentity::new(account(22), "Ben")];
    let (mut presence, mut elsewhere) = (Presence::default(), Presence::default());
    let mut reader = Reader::new(bytes);
    while let (Ok(what), Ok(message)) = (reader.byte(), reader.bytes()) {
        let peer = u64::from(what % 4) + 1;
        match what >> 6 {
            0 => presence.leave(peer),
            1 => {
                let _ = presence.apply_remote(message);
            }
            _ => {
                let _ = presence.apply_local(peer, &people[usize::from(what % 2)], message, LIMIT);
            }
        }
        let (all, here) = presence.take_changes();
        if let Some(here) = here {
            elsewhere.apply_remote(&here).expect("another process understands it");
        }
        for told in [all, presence.encode_all(), presence.encode_local()].into_iter().flatten() {
            assert_parses(&told);
        }
    }
}

/// Asserts that a Yjs client can parse the whole message.
fn assert_parses(message: &[u8]) {
    let mut reader = Reader::new(message);
    for _ in 0..reader.number().expect("a count") {
        reader.number().expect("a client");
        reader.number_u32().expect("a clock");
        let state = reader.text().expect("a state");
        assert!(state == "null" || state.trim_start().starts_with('{'), "{state}");
    }
    assert!(reader.is_at_end());
}
