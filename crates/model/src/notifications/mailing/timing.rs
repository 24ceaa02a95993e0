//! When an e-mail is first tried, tried again and given up.

use time::{Duration, OffsetDateTime};

/// An e-mail is sent when nothing new has arrived for this long.
pub const QUIET_PERIOD: Duration = Duration::minutes(2);

/// How long an e-mail is tried, unless its content ends earlier.
pub const GIVE_UP_AFTER: Duration = Duration::days(2);

/// The longest pause between two attempts.
pub const MAX_RETRY_DELAY: Duration = Duration::hours(1);

/// Returns when to retry an e-mail whose oldest entry dates from `first`.
pub fn retry_at(now: OffsetDateTime, first: OffsetDateTime) -> OffsetDateTime {
    now + (now - first).clamp(QUIET_PERIOD, MAX_RETRY_DELAY)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn retry_delays_double_up_to_an_hour_until_two_days_have_passed() {
        let first = OffsetDateTime::UNIX_EPOCH;
        let mut tries = vec![first + QUIET_PERIOD];
        while let Some(&last) = tries.last().filter(|last| **last - first < GIVE_UP_AFTER) {
            tries.push(retry_at(last, first));
        }
        let minutes: Vec<i64> = tries.iter().map(|at| (*at - first).whole_minutes()).collect();
        assert_eq!(minutes[..8], [2, 4, 8, 16, 32, 64, 124, 184]);
        assert_eq!(minutes.last(), Some(&(48 * 60 + 4)));
    }
}
