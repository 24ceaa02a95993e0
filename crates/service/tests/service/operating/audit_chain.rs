//! How the entries of the audit log are hashed and verified.

use db::audit::AuditEntry;
use model::ids::TeamId;
use serde_json::json;
use service::operating::audit::chain::AuditChain;
use time::OffsetDateTime;
use uuid::Uuid;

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
