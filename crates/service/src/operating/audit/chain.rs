//! The hash chain: how an entry is hashed and verified. Pure.
//!
//! An entry's hash is SHA-256 over the previous hash (32 bytes; zeros for the first entry), the team's id (16), the entry's number (8,
//! big-endian), its time in microseconds since 1970 (8, big-endian, signed) and its stored JSON in UTF-8. All but the last have a fixed
//! length, so the encoding is unambiguous.

use db::audit::AuditEntry;
use model::ids::TeamId;
use serde_json::Value;
use sha2::{Digest, Sha256};
use time::OffsetDateTime;

/// The end of a team's chain.
#[derive(Clone, Debug)]
pub(crate) struct AuditChain {
    team: TeamId,
    nth: i64,
    hash: Vec<u8>,
}

impl AuditChain {
    /// Continues from the number and hash of the newest entry; `None` starts an empty chain.
    pub(super) fn after(team: TeamId, head: Option<(i64, Vec<u8>)>) -> Self {
        let (nth, hash) = head.unwrap_or_else(|| (0, vec![0; 32]));
        Self { team, nth, hash }
    }

    /// Returns the newest entry's number, or 0 if there is none.
    pub(super) fn newest_number(&self) -> i64 {
        self.nth
    }

    pub(super) fn hash(&self) -> &[u8] {
        &self.hash
    }

    /// Creates the next entry and advances to it.
    pub(super) fn next(&mut self, entry: &Value, at: OffsetDateTime) -> AuditEntry {
        let (nth, entry) = (self.nth + 1, entry.to_string());
        let hash = hash(&self.hash, self.team, nth, at, &entry);
        let previous = std::mem::replace(&mut self.hash, hash.clone());
        self.nth = nth;
        AuditEntry { nth, entry, at, previous, hash }
    }

    /// Verifies that an entry is the next one and advances to it, or returns what is wrong with it.
    pub(super) fn verify_next(&mut self, link: &AuditEntry) -> Result<(), String> {
        let expected = self.nth + 1;
        if link.nth != expected {
            return Err(format!("it is missing; the next entry has the number {}", link.nth));
        }
        if link.previous != self.hash {
            return Err("it does not link to the previous entry".into());
        }
        if link.hash != hash(&self.hash, self.team, expected, link.at, &link.entry) {
            return Err("its hash does not match its content".into());
        }
        (self.nth, self.hash) = (expected, link.hash.clone());
        Ok(())
    }
}

fn hash(previous: &[u8], team: TeamId, nth: i64, at: OffsetDateTime, entry: &str) -> Vec<u8> {
    // Microseconds, as PostgreSQL stores them.
    let at = i64::try_from(at.unix_timestamp_nanos() / 1000).unwrap_or(i64::MAX);
    let hasher = Sha256::new().chain_update(previous).chain_update(team.0.as_bytes());
    hasher.chain_update(nth.to_be_bytes()).chain_update(at.to_be_bytes()).chain_update(entry).finalize().to_vec()
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use uuid::Uuid;

    use super::*;

    const TEAM: TeamId = TeamId(Uuid::from_u128(7));

    fn chain(length: i64) -> Vec<AuditEntry> {
        let mut chain = AuditChain::after(TEAM, None);
        (0..length).map(|nth| chain.next(&json!({ "did": nth }), OffsetDateTime::UNIX_EPOCH)).collect()
    }

    /// Returns the number of the first entry that fails verification.
    fn broken(links: &[AuditEntry]) -> Option<i64> {
        let mut chain = AuditChain::after(TEAM, None);
        links.iter().find(|link| chain.verify_next(link).is_err()).map(|_| chain.newest_number() + 1)
    }

    #[test]
    fn the_encoding_matches_the_documentation() {
        // In Python: sha256(bytes(32) + (7).to_bytes(16) + (1).to_bytes(8) + bytes(8) + b'{"did":0}')
        let hash = data_encoding::HEXLOWER.encode(&chain(1)[0].hash);
        assert_eq!(hash, "a64b2b07d09a6e141476b1b13094e8089b09808a71db4f0e4cc191ea02bb6143");
    }

    #[test]
    fn a_changed_removed_or_moved_entry_breaks_the_chain_there() {
        type Tamper = fn(&mut Vec<AuditEntry>);
        let changes: [(Tamper, i64); 6] = [
            (|links| links[2].entry.push(' '), 3),
            (|links| links[2].at += time::Duration::MICROSECOND, 3),
            (|links| links[2].hash[0] ^= 1, 3),
            (|links| links[2].previous[0] ^= 1, 3),
            (|links| drop(links.remove(1)), 2),
            (|links| links.swap(3, 4), 4),
        ];
        assert_eq!(broken(&chain(5)), None);
        for (index, (change, at)) in changes.into_iter().enumerate() {
            let mut links = chain(5);
            change(&mut links);
            assert_eq!(broken(&links), Some(at), "change {index}");
        }
    }

    #[test]
    fn an_entry_rewritten_with_its_hash_breaks_the_one_after_it() {
        let mut links = chain(5);
        let mut forged = AuditChain::after(TEAM, Some((1, links[0].hash.clone())));
        links[1] = forged.next(&json!({ "did": "forged" }), OffsetDateTime::UNIX_EPOCH);
        assert_eq!(broken(&links), Some(3));
    }

    #[test]
    fn another_teams_entries_do_not_continue_the_chain() {
        let mut other = AuditChain::after(TeamId(Uuid::from_u128(8)), None);
        assert!(other.verify_next(&chain(1)[0]).is_err());
    }
}
