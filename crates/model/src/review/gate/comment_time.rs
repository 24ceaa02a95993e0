//! The "Time for comments" requirement: some days must pass between the last approval and the merge.

use time::{Duration, OffsetDateTime, UtcOffset};

use super::approved::missing_approvals;
use super::owners::pending_owners;
use super::requirements::{met, unmet};
use super::{GateFacts, Requirement, RequirementName};
use crate::policy::say_days;
use crate::review::Verdict;
use crate::sentence::{say_date, say_day};

/// The times that the requirement depends on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommentTimeFacts {
    pub now: OffsetDateTime,
    /// When the newest revision was sent.
    pub sent: OffsetDateTime,
    /// When each of the gate's verdicts was submitted.
    pub submitted: Vec<OffsetDateTime>,
    /// The team's time zone, such as `Europe/Berlin`.
    pub time_zone: String,
    /// That zone's offset when the time for comments ends.
    pub offset: UtcOffset,
}

impl GateFacts {
    /// Returns when the time for comments ends, or `None` if there is none or approvals are still missing.
    pub fn comment_time_end(&self) -> Option<OffsetDateTime> {
        let (times, length) = (self.comment_time.as_ref()?, Duration::days(self.policy.comment_time()?.into()));
        let end = self.approved_at(times)? + length;
        // An approval that comes after the time has passed does not start it again.
        let ended_before = |(index, at): (usize, &OffsetDateTime)| {
            if self.verdicts[index].verdict != Verdict::Approve || *at < times.sent + length {
                return None;
            }
            let earlier = Self { verdicts: self.verdicts[..index].to_vec(), ..self.clone() };
            Some(earlier.approved_at(times)? + length).filter(|end| end <= at)
        };
        Some(times.submitted.iter().enumerate().find_map(ended_before).unwrap_or(end))
    }

    /// Returns the index of the last verdict that counts as an approval of the newest revision.
    pub fn last_approval(&self) -> Option<usize> {
        self.coverage().into_iter().flat_map(|covered| covered.by).max()
    }

    /// Returns the time of the last approval, once none is missing. An override counts as one, and no text is approved before it is sent.
    fn approved_at(&self, times: &CommentTimeFacts) -> Option<OffsetDateTime> {
        let mut at = self.last_approval().map_or(times.sent, |index| times.submitted[index].max(times.sent));
        let lacks_owners = self.policy.owners && !self.owners.is_empty() && !pending_owners(self, &self.coverage_by_section()).is_empty();
        for (name, is_missing) in
            [(RequirementName::Approved, missing_approvals(self) > 0), (RequirementName::OwnersApproved, lacks_owners)]
        {
            if is_missing {
                at = at.max(self.overrides.iter().find(|(overridden, _)| *overridden == name)?.1.at);
            }
        }
        Some(at)
    }
}

/// Checks that the time has passed, if the policy has one.
pub(super) fn comment_time(facts: &GateFacts) -> Option<Requirement> {
    let (name, days) = (RequirementName::CommentTime, say_days(facts.policy.comment_time()?));
    let who = "Wait until then. An admin can override this.";
    let Some((end, times)) = facts.comment_time_end().zip(facts.comment_time.as_ref()) else {
        let why = format!("After the last approval, everyone has {days} to comment.");
        return Some(unmet(name, why, "The time starts when no approval is missing."));
    };
    let local = end.to_offset(times.offset);
    let when = format!("{}, {:02}:{:02} ({})", say_date(local.date()), local.hour(), local.minute(), times.time_zone);
    Some(if end <= times.now {
        met(name, format!("The time for comments ended on {when}."))
    } else {
        Requirement { until: Some(end), ..unmet(name, format!("The time for comments runs until {when}."), who) }
    })
}

/// Says in a few words how long the merge must wait.
pub(super) fn describe_wait(facts: &GateFacts) -> String {
    let Some((end, times)) = facts.comment_time_end().zip(facts.comment_time.as_ref()) else {
        return format!("Then {} for comments", say_days(facts.policy.comment_time().unwrap_or_default()));
    };
    format!("Time for comments, which ends {}", say_day(end.to_offset(times.offset).date(), times.now.to_offset(times.offset).date()))
}
