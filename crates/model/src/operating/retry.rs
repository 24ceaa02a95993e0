//! When failed work is tried again, and when it is given up.

use time::Duration;

/// The numbers of one kind of work.
#[derive(Clone, Copy, Debug)]
pub struct Retry {
    /// The pauses between attempts in seconds, shortest first. The last one repeats.
    pub pauses: &'static [i64],
    pub max_attempts: i32,
    /// No attempt is made once the work is this old.
    pub lifetime: Duration,
}

const HOUR: i64 = 3_600;

/// Never given up. The pauses stay short, so that work resumes soon after a long outage.
pub const JOB: Retry = Retry { pauses: &[1, 2, 4, 8, 16, 32, 64, 128, 256, 300], max_attempts: i32::MAX, lifetime: Duration::MAX };

pub const MAIL: Retry = Retry { pauses: &[60, 120, 240, 480, 960, 1_920, HOUR], max_attempts: i32::MAX, lifetime: Duration::days(2) };

/// The schedule in Standard Webhooks 1.0.0, “Deliverability and reliability”.
pub const DELIVERY: Retry = Retry {
    pauses: &[5, 300, 1_800, 2 * HOUR, 5 * HOUR, 10 * HOUR, 14 * HOUR, 20 * HOUR, 24 * HOUR],
    max_attempts: 10,
    lifetime: Duration::MAX,
};

/// A person's new items wait for the same direct message, so its pauses stay as short as an e-mail's.
pub const DIRECT_MESSAGE: Retry = Retry { pauses: &[5, 300, 1_800, HOUR], ..DELIVERY };

/// A message that reaches its channel more than an hour late is noise.
pub const CHANNEL_MESSAGE: Retry = Retry { lifetime: Duration::HOUR, ..DELIVERY };

/// A page that waits for the search index. Each request costs a search, and a tab can stay open for days.
pub const INDEX_POLL: Retry = Retry { pauses: &[5, 10, 20, 40, 80, 160, 300], max_attempts: 10, lifetime: Duration::MAX };

impl Retry {
    /// Returns the pause after the n-th attempt.
    pub fn pause_after(self, attempts: i32) -> Duration {
        let index = usize::try_from(attempts - 1).unwrap_or_default();
        Duration::seconds(self.pauses[index.min(self.pauses.len() - 1)])
    }

    /// Returns the longest pause within the work's age, or else the first. E-mails go by age, because inbox items count no attempts.
    pub fn pause_at(self, age: Duration) -> Duration {
        Duration::seconds(*self.pauses.iter().rfind(|pause| **pause <= age.whole_seconds()).unwrap_or(&self.pauses[0]))
    }

    /// Returns whether work that has failed this often is tried again at this age.
    pub fn allows(self, attempts: i32, age: Duration) -> bool {
        attempts < self.max_attempts && age < self.lifetime
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the minutes of all attempts at work that always fails.
    fn attempt_minutes(retry: Retry, pause: impl Fn(i32, Duration) -> Duration) -> Vec<i64> {
        let attempts = std::iter::successors(Some((1, Duration::ZERO)), |&(attempts, age)| {
            let next = age + pause(attempts, age);
            retry.allows(attempts, next).then_some((attempts + 1, next))
        });
        attempts.map(|(_, age)| age.whole_minutes()).collect()
    }

    #[test]
    fn a_jobs_pauses_double_up_to_five_minutes() {
        assert_eq!([1, 2, 3, 8, 9, 10, 1000].map(|attempts| JOB.pause_after(attempts).whole_seconds()), [1, 2, 4, 128, 256, 300, 300]);
    }

    #[test]
    fn a_page_asks_about_the_index_ever_more_rarely_and_then_stops() {
        assert_eq!(attempt_minutes(INDEX_POLL, |attempts, _| INDEX_POLL.pause_after(attempts)), [0, 0, 0, 0, 1, 2, 5, 10, 15, 20]);
    }

    #[test]
    fn an_emails_pauses_double_up_to_an_hour_for_two_days() {
        let minutes = attempt_minutes(MAIL, |_, age| MAIL.pause_at(age));
        assert_eq!(minutes[..10], [0, 1, 2, 4, 8, 16, 32, 64, 124, 184]);
        assert_eq!(minutes.last(), Some(&(47 * 60 + 4)));
    }

    #[test]
    fn a_message_is_given_up_after_its_last_attempt_or_when_it_is_too_old() {
        let minutes = |retry: Retry| attempt_minutes(retry, |attempts, _| retry.pause_after(attempts));
        assert_eq!(minutes(DIRECT_MESSAGE), [0, 0, 5, 35, 95, 155, 215, 275, 335, 395]);
        assert_eq!(minutes(CHANNEL_MESSAGE), [0, 0, 5, 35]);
    }
}
