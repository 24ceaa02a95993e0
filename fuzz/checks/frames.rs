//! Fuzz check that parses one socket message and scans its content, as far as that is possible without a document.

use rooms::merge::merge;
use rooms::scan::scan;
use rooms::wire;
use rooms::wire::Message;

/// # Panics
///
/// If an invariant is violated.
pub fn check(frame: &[u8]) {
    let Ok(message) = wire::parse(frame) else { return };
    match message {
        Message::Step1(state_vector) => {
            let Ok(clocks) = wire::parse_state_vector(state_vector) else { return };
            let again = wire::state_vector(clocks.iter().map(|(client, clock)| (client, clock)));
            assert_eq!(wire::parse_state_vector(&again).map(|clocks| clocks.len()), Ok(clocks.len()));
            assert_eq!(wire::parse(&wire::step1(state_vector)), Ok(message));
        }
        Message::Step2(update) => {
            assert_eq!(wire::parse(&wire::step2(update)), Ok(message));
            check_update(update);
        }
        Message::Update(update) => {
            assert_eq!(wire::parse(&wire::update(update)), Ok(message));
            check_update(update);
        }
        Message::Awareness(states) => assert_eq!(wire::parse(&wire::awareness(states)), Ok(message)),
        Message::Move(report) => assert_eq!(wire::parse(&wire::moved(report)), Ok(message)),
        Message::QueryAwareness | Message::Unknown => {}
    }
}

/// Checks that an accepted update can be merged and scans the same afterwards.
fn check_update(update: &[u8]) {
    let Ok(before) = scan(update, |client| u32::from(client % 2 == 0) * 3) else { return };
    let merged = merge(&[update]).expect("one update has nothing to clash with");
    let after = scan(&merged, |client| u32::from(client % 2 == 0) * 3).expect("what is written can be read");
    assert_eq!(
        (before.has_missing, before.has_forbidden_chars, before.inserted),
        (after.has_missing, after.has_forbidden_chars, after.inserted)
    );
    assert_eq!(sorted(before.new_clocks), sorted(after.new_clocks));
}

fn sorted(mut clocks: Vec<(u64, u32)>) -> Vec<(u64, u32)> {
    clocks.sort_unstable();
    clocks
}
