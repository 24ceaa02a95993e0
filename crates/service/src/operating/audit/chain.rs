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
pub struct AuditChain {
    team: TeamId,
    nth: i64,
    hash: Vec<u8>,
}

impl AuditChain {
    /// Continues from the number and hash of the newest entry; `None` starts an empty chain.
    pub fn after(team: TeamId, head: Option<(i64, Vec<u8>)>) -> Self {
        let (nth, hash) = head.unwrap_or_else(|| (0, vec![0; 32]));
        Self { team, nth, hash }
    }

    /// Returns the newest entry's number, or 0 if there is none.
    pub fn newest_number(&self) -> i64 {
        self.nth
    }

    pub(super) fn hash(&self) -> &[u8] {
        &self.hash
    }

    /// Creates the next entry and advances to it.
    pub fn next(&mut self, entry: &Value, at: OffsetDateTime) -> AuditEntry {
        let (nth, entry) = (self.nth + 1, entry.to_string());
        let hash = hash(&self.hash, self.team, nth, at, &entry);
        let previous = std::mem::replace(&mut self.hash, hash.clone());
        self.nth = nth;
        AuditEntry { nth, entry, at, previous, hash }
    }

    /// Verifies that an entry is the next one and advances to it, or returns what is wrong with it.
    pub fn verify_next(&mut self, link: &AuditEntry) -> Result<(), String> {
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
