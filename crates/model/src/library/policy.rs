//! Merge policies: what a team, a label or a design requires of a proposal before it can merge.

use serde::{Deserialize, Serialize};

/// The configurable part of the gate. The text must always match the newest revision and be up to date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "each is a checkbox in a form")]
pub struct Policy {
    /// The number of non-authors who must approve: 1 to [`Policy::MAX_APPROVALS`].
    pub approvals: u8,
    pub cover: ApprovalScope,
    /// Whether a current request for changes blocks the merge. Defaults to false because forms omit unticked checkboxes.
    #[serde(default)]
    pub changes_block: bool,
    /// Whether an open blocking thread blocks the merge.
    #[serde(default)]
    pub threads_block: bool,
    /// Whether the owner of each changed section must approve it.
    #[serde(default)]
    pub owners: bool,
    /// Whether an architecture error that is neither fixed nor accepted blocks the merge.
    #[serde(default)]
    pub architecture: bool,
    /// The days for comments between the last approval and the merge; 0 or `None` for none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub comment_days: Option<u8>,
    /// Whether an approval counts only from a browser, and not from a token.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub browser_approvals: Option<bool>,
    /// Whether a machine account's approval counts.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub machine_approvals: bool,
}

/// The policy that applies to a design, and where it comes from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EffectivePolicy {
    pub policy: Policy,
    /// Whether an admin set it for this design.
    pub own: bool,
    /// The labels that it comes from; empty if it is the design's or the team's.
    pub labels: Vec<String>,
}

impl EffectivePolicy {
    /// Picks the design's own policy, else the strictest combination of its labels' policies, else the team's.
    pub fn resolve(own: Option<Policy>, labels: Vec<(String, Policy)>, team: Option<Policy>) -> Self {
        let strictest = labels.iter().map(|(_, policy)| *policy).reduce(Policy::strictest);
        let labels = if own.is_some() { Vec::new() } else { labels.into_iter().map(|(name, _)| name).collect() };
        Self { policy: own.or(strictest).or(team).unwrap_or_default(), own: own.is_some(), labels }
    }
}

/// What an approval covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ApprovalScope {
    /// The approved revision as a whole. Any change makes the approval stale.
    Whole,
    /// Each section as the reviewer saw it. The approval stays valid for sections that do not change.
    BySection,
}

impl ApprovalScope {
    pub const ALL: [Self; 2] = [Self::Whole, Self::BySection];

    /// Returns the value used in forms and the database.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Whole => "whole",
            Self::BySection => "by_section",
        }
    }
}

impl Default for Policy {
    /// Returns the policy of a new team.
    fn default() -> Self {
        Self {
            approvals: 1,
            cover: ApprovalScope::Whole,
            changes_block: true,
            threads_block: true,
            owners: true,
            architecture: true,
            comment_days: None,
            browser_approvals: None,
            machine_approvals: false,
        }
    }
}

impl Policy {
    /// The maximum number of required approvals. No team waits for more, and a small team could never merge.
    pub const MAX_APPROVALS: u8 = 10;

    /// The longest time for comments. A larger number is more likely a typing error.
    pub const MAX_COMMENT_DAYS: u8 = 60;

    /// Returns the field and a message for the user if the policy is invalid.
    pub fn validation_error(self) -> Option<(&'static str, &'static str)> {
        if !(1..=Self::MAX_APPROVALS).contains(&self.approvals) {
            return Some(("approvals", "Choose a number of approvals from 1 to 10."));
        }
        (self.comment_days > Some(Self::MAX_COMMENT_DAYS)).then_some(("comment_days", "Choose a number of days from 0 to 60."))
    }

    /// Returns the days for comments, if that rule is on.
    pub fn comment_time(self) -> Option<u8> {
        self.comment_days.filter(|days| *days > 0)
    }

    pub fn needs_browser(self) -> bool {
        self.browser_approvals == Some(true)
    }

    /// Returns the policy that satisfies both: the stricter value of every setting.
    fn strictest(self, other: Self) -> Self {
        Self {
            approvals: self.approvals.max(other.approvals),
            cover: if self.cover == other.cover { self.cover } else { ApprovalScope::Whole },
            changes_block: self.changes_block || other.changes_block,
            threads_block: self.threads_block || other.threads_block,
            owners: self.owners || other.owners,
            architecture: self.architecture || other.architecture,
            comment_days: self.comment_days.max(other.comment_days),
            browser_approvals: self.browser_approvals.max(other.browser_approvals),
            machine_approvals: self.machine_approvals && other.machine_approvals,
        }
    }

    /// Describes the policy in words that complete "A merge needs …".
    pub fn describe(self) -> String {
        let approvals = if self.approvals == 1 { "1 approval".to_owned() } else { format!("{} approvals", self.approvals) };
        let of = match self.cover {
            ApprovalScope::Whole => "of the whole revision",
            ApprovalScope::BySection => "of each changed section",
        };
        let stops = match (self.changes_block, self.threads_block) {
            (true, true) => "requests for changes and blocking comments prevent merging",
            (true, false) => "requests for changes prevent merging, but blocking comments do not",
            (false, true) => "blocking comments prevent merging, but requests for changes do not",
            (false, false) => "requests for changes and blocking comments do not prevent merging",
        };
        let owners = if self.owners { "; owners must approve changes in their sections" } else { "" };
        let architecture = if self.architecture { "; architecture errors must be fixed or accepted" } else { "" };
        let wait = self.comment_time().map(|days| format!("; {} for comments must pass after the last approval", say_days(days)));
        let browser = if self.needs_browser() { "; approvals must come from a browser" } else { "" };
        let machines = if self.machine_approvals { "; approvals by machine accounts count" } else { "" };
        format!("{approvals} {of}; {stops}{owners}{architecture}{browser}{machines}{}", wait.unwrap_or_default())
    }
}

/// Returns "1 day" or "3 days".
pub(crate) fn say_days(days: u8) -> String {
    format!("{days} day{}", if days == 1 { "" } else { "s" })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_policy_describes_what_it_requires() {
        let strict = "1 approval of the whole revision; requests for changes and blocking comments prevent merging; \
                      owners must approve changes in their sections; architecture errors must be fixed or accepted";
        assert_eq!(Policy::default().describe(), strict);
        let loose = Policy {
            approvals: 2,
            cover: ApprovalScope::BySection,
            changes_block: false,
            threads_block: false,
            owners: false,
            architecture: false,
            comment_days: Some(0),
            browser_approvals: Some(false),
            machine_approvals: false,
        };
        assert_eq!(
            loose.describe(),
            "2 approvals of each changed section; requests for changes and blocking comments do not prevent merging"
        );
    }

    #[test]
    fn a_designs_policy_comes_before_its_labels_and_theirs_before_the_teams() {
        let requiring = |approvals| Policy { approvals, ..Policy::default() };
        let loose = Policy { cover: ApprovalScope::BySection, changes_block: false, threads_block: false, owners: false, ..requiring(3) };
        let label = |name: &str, policy| (name.to_owned(), policy);
        for (own, labels, team, holds, from) in [
            (None, vec![], None, Policy::default(), vec![]),
            (None, vec![], Some(requiring(2)), requiring(2), vec![]),
            (None, vec![label("pci", loose)], Some(requiring(4)), loose, vec!["pci"]),
            (None, vec![label("billing", requiring(2)), label("pci", loose)], Some(requiring(4)), requiring(3), vec!["billing", "pci"]),
            (Some(requiring(1)), vec![label("pci", loose)], Some(requiring(4)), requiring(1), vec![]),
        ] {
            let labels = EffectivePolicy::resolve(own, labels, team);
            assert_eq!((labels.policy, labels.own, labels.labels), (holds, own.is_some(), from.into_iter().map(String::from).collect()));
        }
    }

    #[test]
    fn a_merge_takes_from_one_to_ten_approvals() {
        for (approvals, fine) in [(0, false), (1, true), (10, true), (11, false)] {
            assert_eq!(Policy { approvals, ..Policy::default() }.validation_error().is_none(), fine, "{approvals}");
        }
    }

    #[test]
    fn the_longest_time_for_comments_among_labels_applies() {
        let waiting = |comment_days| Policy { comment_days, ..Policy::default() };
        let labels = [None, Some(10), Some(3)].map(|days| (String::new(), waiting(days)));
        let policy = EffectivePolicy::resolve(None, labels.into(), None).policy;
        assert!(policy.describe().ends_with("; 10 days for comments must pass after the last approval"));
    }

    #[test]
    fn a_checkbox_that_a_form_omits_is_false() {
        let sent = serde_json::from_str::<Policy>(r#"{"approvals":1,"cover":"whole","threads_block":true}"#);
        assert_eq!(sent.unwrap(), Policy { changes_block: false, owners: false, architecture: false, ..Policy::default() });
        for scope in ApprovalScope::ALL {
            assert_eq!(serde_json::to_value(scope).unwrap(), scope.as_str());
        }
    }
}
