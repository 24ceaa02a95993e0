//! The numbers of designs, proposals, versions and revisions. They rise, but are not consecutive, and the first need not be 1.

/// How many numbers a restore skips. Those that were given out after the backup live on in links, pull requests and reviews that are on
/// their way, and must not come to mean another text.
pub const SKIPPED_NUMBERS: i32 = 100;

/// Returns the number that follows `newest`, which is 0 if there is none yet. A restore raises the `floor`.
pub fn next_number(newest: i32, floor: i32) -> i32 {
    floor.max(newest + 1)
}
