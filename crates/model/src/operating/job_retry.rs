//! When a failed job is tried again.

use time::Duration;

/// The pause after the first failure. Each further failure doubles it.
const FIRST_RETRY_DELAY: Duration = Duration::seconds(1);

/// The longest pause, so that work resumes soon after a long outage.
const MAX_RETRY_DELAY: Duration = Duration::minutes(5);

/// Returns the delay after a job's n-th failure.
pub fn retry_delay(attempts: i32) -> Duration {
    let doublings = u32::try_from(attempts - 1).unwrap_or_default().min(16);
    (FIRST_RETRY_DELAY * 2_i32.pow(doublings)).min(MAX_RETRY_DELAY)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn retry_delays_double_up_to_five_minutes() {
        let pauses: Vec<i64> = [1, 2, 3, 8, 9, 10, 1000].map(|attempt| retry_delay(attempt).whole_seconds()).into();
        assert_eq!(pauses, [1, 2, 4, 128, 256, 300, 300]);
    }
}
