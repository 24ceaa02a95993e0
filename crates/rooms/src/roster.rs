//! What readers are told about each other: a few of their states and two counts, so that a frame's size does not grow with the audience.

use std::collections::{BTreeMap, HashSet};

use bytes::Bytes;

use super::presence::{Client, MeetingRole, Presence, encode};
use super::wire;

/// More people than a page draws. The rest are only counted.
const MAX_LISTED: usize = 24;

/// The audience as it was last sent.
#[derive(Default)]
pub struct Roster {
    /// The clock and the state of each listed client.
    listed: BTreeMap<u64, (u32, String)>,
    /// How many accounts are present, and how many of them follow a presenter.
    counts: (usize, usize),
}

impl Roster {
    /// Returns the frames for a reader that has none. There is always one, so they also answer a ping.
    pub fn frames(&self) -> Vec<Bytes> {
        let states = encode(self.listed.iter().map(|(client, (clock, json))| (*client, *clock, json.as_str(), false)));
        states.map(|states| wire::awareness(&states)).into_iter().chain([wire::audience(self.counts.0, self.counts.1)]).collect()
    }

    /// Brings the roster up to date, and returns the frames that do the same for its readers. Each account is listed once, presenters first.
    pub fn update(&mut self, presence: &Presence) -> Vec<Bytes> {
        let mut clients: Vec<Client<'_>> = presence.clients().collect();
        let followers: HashSet<_> =
            clients.iter().filter(|client| client.part == MeetingRole::Follower).map(|client| client.account).collect();
        clients.sort_unstable_by_key(|client| (client.part, client.id));
        let mut accounts = HashSet::new();
        // An account's second presenting window is listed too, or it could not take over from the first.
        clients.retain(|client| accounts.insert(client.account) || client.part == MeetingRole::Presenter);
        let listed: BTreeMap<_, _> =
            clients.iter().take(MAX_LISTED).map(|client| (client.id, (client.clock, client.json.to_owned()))).collect();

        let changed = listed.iter().filter(|(client, state)| self.listed.get(client) != Some(state));
        let gone = self.listed.iter().filter(|(client, _)| !listed.contains_key(client));
        let states = encode(
            changed
                .map(|(client, (clock, json))| (*client, *clock, json.as_str(), false))
                .chain(gone.map(|(client, (clock, _))| (*client, *clock, "null", false))),
        );
        let counts = (accounts.len(), followers.len());
        let recount = (counts != self.counts).then(|| wire::audience(counts.0, counts.1));
        *self = Self { listed, counts };
        states.map(|states| wire::awareness(&states)).into_iter().chain(recount).collect()
    }
}

#[cfg(test)]
mod tests {
    use model::ids::AccountId;
    use uuid::Uuid;

    use super::*;
    use crate::PeerIdentity;

    fn announce(presence: &mut Presence, number: u64, clock: u32, state: &str) {
        let identity = PeerIdentity::new(AccountId(Uuid::from_u128(number.into())), "Reader");
        let message = encode([(number, clock, state, true)].into_iter()).unwrap();
        presence.apply_local(number, &identity, &message, 2048).unwrap();
    }

    #[test]
    fn a_thousand_readers_are_counted_and_only_a_few_are_sent() {
        let (mut presence, mut roster) = (Presence::default(), Roster::default());
        for number in 1..=1000 {
            announce(&mut presence, number, 1, "{}");
        }
        assert_eq!(roster.update(&presence).last(), Some(&wire::audience(1000, 0)));
        assert_eq!(roster.listed.len(), MAX_LISTED);

        announce(&mut presence, 900, 2, r#"{"section":"Goals"}"#);
        assert!(roster.update(&presence).is_empty(), "a reader who is only counted moves without a frame");

        announce(&mut presence, 1000, 2, r#"{"presenting":{"turn":1}}"#);
        announce(&mut presence, 999, 2, r#"{"following":true}"#);
        assert_eq!(roster.update(&presence).last(), Some(&wire::audience(1000, 1)));
        assert!(roster.listed.contains_key(&1000) && roster.listed.contains_key(&999));
        assert_eq!(roster.listed.len(), MAX_LISTED);
    }
}
