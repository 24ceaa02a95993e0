//! Decisions: the permanent records of merges.

mod correction;
mod decisions;
mod disagreement;
mod leading;
mod outcome;
mod task;
mod waiver;

pub use correction::{Correction, corrections_of};
pub use decisions::{Amendment, Decisions, FirstDecision, Lead, Retirement, Risk, Summary};
pub use disagreement::Disagreement;
pub use leading::{FollowUp, Refusal};
pub use outcome::{Fate, MAX_ADDED_RISKS, MAX_SUMMARY, MAX_WORDS, MergeChoices, OpenPoint, ThreadOutcome};
use serde::{Deserialize, Serialize};
pub use task::TaskFollowUp;
use time::OffsetDateTime;
pub use waiver::{Waiver, waivers};

use super::gate::Gate;
use super::practice::QuestionStatus;
use crate::account::Person;
use crate::approval::IneligibleReason;
use crate::ids::ThreadId;
use crate::lifecycle::Lifecycle;
use crate::review::{ReviewStatus, Verdict};
use crate::standing::Standing;
use crate::suggestion::{AnchoredEdit, SuggestionState};
use crate::thread::{Ending, Kind};

/// A row in a design's list of decisions.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct DecisionSummary {
    /// The version that the merge created.
    pub version: i32,
    pub title: String,
    /// The merged proposal's title. `None` for the first merge.
    pub amendment: Option<String>,
    pub by: Person,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

/// The full record of a merge. Names in it are as they were at the time of the merge.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Decision {
    /// The 12 in D-12.
    pub design_number: i32,
    /// The proposal's guest links, with their answers.
    pub shares: Option<super::share::Shares>,
    /// The version that the merge created.
    pub version: i32,
    pub title: String,
    /// The proposal's reason for the change.
    pub why: String,
    /// What was decided and why, if the merge said so. It has its corrections.
    pub summary: Option<String>,
    /// Who wrote `summary`, or else `why`, as [`credit`] says it. Empty if an import accepted the text.
    pub credit: String,
    /// What was said to hold after this amendment.
    pub current_summary: Option<Summary>,
    /// The number of the merged proposal.
    pub proposal: i32,
    /// The number of the merged revision.
    pub revision: i32,
    /// SHA-256 over title and text, hex.
    pub content_hash: String,
    /// The pictures that the text names by a path.
    pub pictures: crate::picture::PictureMap,
    /// SHA-256 over their paths and URLs, hex; `None` if there are none.
    pub pictures_hash: Option<String>,
    /// Set if an import accepted the text, and no review.
    pub imported: Option<crate::origin::Origin>,
    /// The authors of the merged revision.
    pub authors: Vec<Person>,
    /// The people whose suggestions were accepted in the proposal.
    pub suggesters: Vec<Person>,
    /// The accepted text, rendered.
    pub text: crate::proposal::RenderedText,
    /// The rendered diff against the previous version; `None` for the first version.
    pub changes: Option<String>,
    /// The architecture changes and accepted findings, as HTML; `None` if there are none.
    pub architecture: Option<String>,
    pub life: Lifecycle,
    /// Where the design stands today.
    pub standing: Standing,
    /// Those that have led to `summary` and `current_summary`, newest first.
    pub corrections: Vec<Correction>,
    /// Whether the caller may correct those words.
    pub can_correct: bool,
    /// The design's newest version.
    pub newest: i32,
    /// Every vote on every revision.
    pub votes: Vec<Vote>,
    /// The verdicts of guests, also those from after the merge. They have only a name, and never count.
    pub guest_votes: Vec<Vote>,
    /// The gate at the time of the merge.
    pub gate: Gate,
    pub practices: Vec<QuestionStatus>,
    /// Threads that were open at the merge.
    pub risks: Vec<OpenRisk>,
    /// Threads that were resolved before the merge.
    pub settled: Vec<ResolvedThread>,
    /// What became of the open points. Empty in decisions from before they were sorted.
    pub outcomes: Vec<ThreadOutcome>,
    /// The risks that it accepted, those without a thread too, and whether they have been retired since.
    pub accepted_risks: Vec<Risk>,
    /// The disagreements that it kept, and whether they have been retired since.
    pub disagreements: Vec<Disagreement>,
    /// The points that an author declined.
    pub declined: Vec<DeclinedPoint>,
    /// Its follow-ups, as they stand today.
    pub follow_ups: Vec<FollowUp>,
    /// The people of the follow-ups, with today's names, unless their account has been deleted.
    pub assignees: Vec<Person>,
    /// The asked reviewers whose verdict the merge did not wait for, with today's names.
    pub awaited: Vec<Person>,
    /// What had been said in the open and the resolved threads.
    pub exchanges: Vec<Exchange>,
    pub by: Person,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

/// Returns "Merged without Jonas’s review", or `None` if nobody was awaited.
pub fn say_awaited(awaited: &[Person]) -> Option<String> {
    match awaited {
        [] => None,
        [only] => Some(format!("Merged without {}’s review", only.name)),
        several => Some(format!("Merged without the reviews of {}", crate::sentence::list_names(several))),
    }
}

/// Says whose words describe a merge: its summary's writer or, without a summary, the person whose proposal gave the reason.
pub fn credit(summary_by: Option<&Person>, proposer: &Person) -> String {
    summary_by.map_or_else(|| format!("Reason from {}’s proposal", proposer.name), |by| format!("Summary by {}", by.signature()))
}

/// A review as recorded in a decision.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Vote {
    pub by: Person,
    pub revision: i32,
    pub verdict: Verdict,
    pub summary: String,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// Whether this approval counted towards the gate.
    pub counted: bool,
    /// Its status at the merge. Older records lack the field and read as current.
    #[serde(default = "default_standing")]
    pub standing: ReviewStatus,
    /// The revision that this approval was carried forward from.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub carried_from: Option<i32>,
}

impl Vote {
    /// Says why it did not count at the merge: "withdrawn". An approval without such a note counted.
    pub fn caveat(&self, authors: &[Person]) -> Option<String> {
        let is_uncounted = self.verdict == Verdict::Approve && !self.counted;
        let is_author = self.by.id.is_some() && authors.iter().any(|author| author.id == self.by.id);
        Some(match &self.standing {
            ReviewStatus::Stands | ReviewStatus::Replaced if !is_uncounted => return None,
            ReviewStatus::Stands if is_author => "did not count: they were an author".into(),
            ReviewStatus::Stands => "did not count: it covered none of the merged changes".into(),
            ReviewStatus::Replaced => "replaced by a later review".into(),
            ReviewStatus::Withdrawn => "withdrawn".into(),
            ReviewStatus::Dismissed { by, .. } => format!("dismissed by {}", by.name),
            ReviewStatus::Lapsed => "did not count: they had left the team".into(),
            ReviewStatus::Barred(IneligibleReason::Machine) => "did not count: it is a machine account".into(),
            ReviewStatus::Barred(why) => format!("did not count: they were {} by then", why.phrase()),
        })
    }

    /// Returns the reason that an admin gave for dismissing it.
    pub fn dismissal_reason(&self) -> Option<&str> {
        match &self.standing {
            ReviewStatus::Dismissed { reason, .. } => Some(reason),
            _ => None,
        }
    }
}

fn default_standing() -> ReviewStatus {
    ReviewStatus::Stands
}

/// Returns, oldest first, the requests for changes that were a reviewer's final position, even if dismissed or no longer counted.
pub fn dissent(votes: &[Vote]) -> Vec<&Vote> {
    let takes_a_side = |vote: &&Vote| vote.verdict != Verdict::Comment && vote.standing != ReviewStatus::Withdrawn;
    let last = |vote: &Vote| match vote.by.id {
        Some(_) => votes.iter().filter(takes_a_side).rfind(|other| other.by.id == vote.by.id).is_some_and(|other| other.at == vote.at),
        // Former members cannot be told apart.
        None => vote.standing != ReviewStatus::Replaced,
    };
    votes.iter().filter(takes_a_side).filter(|vote| vote.verdict == Verdict::RequestChanges && last(vote)).collect()
}

/// A thread that was open at the merge.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct OpenRisk {
    pub thread: ThreadId,
    pub kind: Kind,
    pub quote: String,
    /// The name of the person who started it.
    pub by: String,
    /// The edits that it suggested. Not stored with the record.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub edits: Vec<AnchoredEdit>,
}

/// A thread that was resolved before the merge, or by it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ResolvedThread {
    pub thread: ThreadId,
    pub kind: Kind,
    pub quote: String,
    /// The person who started it.
    pub by: Person,
    /// With an `ending`, who answered, decided or overruled it, or else its starter. Without one, who resolved it.
    pub resolver: Person,
    /// `None` for praise, and in older records.
    #[serde(default)]
    pub ending: Option<Ending>,
    /// The last comment; empty for a suggestion without comments.
    pub last: CommentExcerpt,
    /// The edits that it suggested. Not stored with the record.
    #[serde(default)]
    pub edits: Vec<AnchoredEdit>,
    /// The outcome of the suggestion.
    #[serde(default)]
    pub outcome: Option<SuggestionState>,
}

/// A point that an author declined, with the start of both sides' words as plain text.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct DeclinedPoint {
    pub thread: ThreadId,
    /// The first comment, or what was suggested.
    pub raised: CommentExcerpt,
    /// Its words can be empty.
    pub answer: CommentExcerpt,
}

/// The beginning and the end of a thread, as it read at the merge.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Exchange {
    pub thread: ThreadId,
    /// The question or the objection.
    pub first: CommentExcerpt,
    /// The number of replies that are left out before `replies`.
    pub omitted: i64,
    /// The last replies, oldest first.
    pub replies: Vec<CommentExcerpt>,
}

/// The first 1,000 characters of a comment, as Markdown. The thread has the rest.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CommentExcerpt {
    pub by: Person,
    pub body: String,
}

impl CommentExcerpt {
    /// Returns "Mira: Yes, Compliance asks for seven."
    pub fn signed(&self) -> String {
        format!("{}: {}", self.by.signature(), self.body)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::AccountId;

    /// Builds votes one second apart. Person 0 is a former member.
    fn votes(given: Vec<(u128, Verdict, ReviewStatus)>) -> Vec<Vote> {
        let vote = |(nth, (person, verdict, standing))| Vote {
            by: Person { id: (person > 0).then_some(AccountId(uuid::Uuid::from_u128(person))), name: person.to_string(), via: None },
            revision: 1,
            verdict,
            summary: String::new(),
            at: OffsetDateTime::UNIX_EPOCH + time::Duration::seconds(nth),
            counted: false,
            standing,
            carried_from: None,
        };
        (0..).zip(given).map(vote).collect()
    }

    #[test]
    fn every_approval_that_did_not_count_says_why() {
        use ReviewStatus::{Barred, Dismissed, Lapsed, Replaced, Stands, Withdrawn};
        let dismissed = Dismissed { by: Person { id: None, name: "Di".into(), via: None }, reason: "By mistake.".into() };
        for standing in [Stands, Replaced, Withdrawn, dismissed, Lapsed, Barred(IneligibleReason::Viewer)] {
            let vote = votes(vec![(1, Verdict::Approve, standing)]).remove(0);
            assert!(vote.caveat(&[]).is_some(), "{vote:?}");
        }
        let vote = votes(vec![(1, Verdict::Approve, Stands)]).remove(0);
        assert_eq!(vote.caveat(std::slice::from_ref(&vote.by)).unwrap(), "did not count: they were an author");
        assert_eq!(Vote { counted: true, ..vote }.caveat(&[]), None);
    }

    #[test]
    fn dissent_lists_those_whose_final_vote_requested_changes() {
        use ReviewStatus::{Lapsed, Replaced, Stands, Withdrawn};
        use Verdict::{Approve, Comment, RequestChanges};
        let dismissed =
            || ReviewStatus::Dismissed { by: Person { id: None, name: "Di".into(), via: None }, reason: "Out of scope.".into() };
        let (convinced, overruled, left, thought_again, gone) = (1, 2, 3, 4, 0);
        let votes = votes(vec![
            (convinced, RequestChanges, dismissed()),
            (convinced, Approve, Stands),
            (overruled, RequestChanges, Replaced),
            (overruled, RequestChanges, dismissed()),
            (overruled, Comment, Stands),
            (left, RequestChanges, Lapsed),
            (thought_again, RequestChanges, Withdrawn),
            (gone, RequestChanges, Replaced),
            (gone, RequestChanges, Lapsed),
        ]);
        let seconds: Vec<i64> = dissent(&votes).iter().map(|vote| vote.at.unix_timestamp()).collect();
        assert_eq!(seconds, [3, 5, 8]);
    }
}
