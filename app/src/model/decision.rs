//! Decisions: the permanent records of merges.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::account::Person;
use super::design::DesignState;
use super::gate::Gate;
use super::ids::ThreadId;
use super::lifecycle::Life;
use super::practice::Asked;
use super::review::{Standing, Verdict};
use super::suggestion::{Edit, State};
use super::thread::Kind;

/// A decision in a design's list.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct DecisionLine {
    /// The version it made.
    pub version: i32,
    /// The title accepted with it.
    pub title: String,
    /// Who merged.
    pub by: Person,
    /// When.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

/// The whole record.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Decision {
    /// D-12.
    pub design_number: i32,
    /// The version it made.
    pub version: i32,
    /// The title accepted with it.
    pub title: String,
    /// Why, as the proposal said.
    pub why: String,
    /// The proposal's number and the revision merged.
    pub proposal: i32,
    /// The revision merged.
    pub revision: i32,
    /// SHA-256 over title and text, hex.
    pub content_hash: String,
    /// Who wrote in the revision merged; names are those of the day.
    pub authors: Vec<Person>,
    /// Whose suggestions were accepted in the proposal.
    pub suggesters: Vec<Person>,
    /// The accepted text, rendered.
    pub text: super::proposal::Rendered,
    /// What it changed in the version before, rendered; none: it is the first.
    pub changes: Option<String>,
    /// What it changed in the architecture and which findings were accepted with it, as HTML; none: nothing.
    pub architecture: Option<String>,
    /// Where the design is in its life now.
    pub state: DesignState,
    /// What became of it since.
    pub life: Life,
    /// The design's newest version.
    pub newest: i32,
    /// Every vote on every revision.
    pub votes: Vec<Vote>,
    /// The gate as it stood.
    pub gate: Gate,
    /// The questions that were asked, and their answers.
    pub practices: Vec<Asked>,
    /// Threads that were open.
    pub risks: Vec<Risk>,
    /// Threads that were resolved before.
    pub settled: Vec<Settled>,
    /// Who merged.
    pub by: Person,
    /// When.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

/// One vote in a record; names are those of the day.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Vote {
    /// Whose.
    pub by: Person,
    /// On which revision.
    pub revision: i32,
    /// What.
    pub verdict: Verdict,
    /// In their words.
    pub summary: String,
    /// When.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// It was one of the approvals that opened the gate.
    pub counted: bool,
    /// What had become of it by the merge. Decisions of before this was kept say of every vote that it stood.
    #[serde(default = "stood")]
    pub standing: Standing,
    /// It is an approval of this revision that its giver carried forward.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub carried_from: Option<i32>,
}

fn stood() -> Standing {
    Standing::Stands
}

/// Whose last word was no: the last vote of theirs that takes a side; oldest first. What was dismissed or has lapsed is dissent all the same.
pub fn dissent(votes: &[Vote]) -> Vec<&Vote> {
    let takes_a_side = |vote: &&Vote| vote.verdict != Verdict::Comment && vote.standing != Standing::Withdrawn;
    let last = |vote: &Vote| match vote.by.id {
        Some(_) => votes.iter().filter(takes_a_side).rfind(|other| other.by.id == vote.by.id).is_some_and(|other| other.at == vote.at),
        // Former members cannot be told apart.
        None => vote.standing != Standing::Replaced,
    };
    votes.iter().filter(takes_a_side).filter(|vote| vote.verdict == Verdict::RequestChanges && last(vote)).collect()
}

/// A thread that was open at the merge.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Risk {
    /// The thread.
    pub thread: ThreadId,
    /// What it asked.
    pub kind: Kind,
    /// The text it was put on.
    pub quote: String,
    /// Who began it.
    pub by: String,
    /// What it suggested to change. Not stored with the record.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub edits: Vec<Edit>,
}

/// A thread that was resolved before the merge; names are those of the day.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Settled {
    /// The thread.
    pub thread: ThreadId,
    /// What it asked.
    pub kind: Kind,
    /// The text it was put on.
    pub quote: String,
    /// Who began it.
    pub by: Person,
    /// Who resolved it.
    pub resolver: Person,
    /// What was said last; empty: nobody said anything to a suggestion.
    pub last: Word,
    /// What it suggested to change. Not stored with the record.
    #[serde(default)]
    pub edits: Vec<Edit>,
    /// What became of that.
    #[serde(default)]
    pub outcome: Option<State>,
}

/// What somebody said, as Markdown, cut after 1,000 characters: the thread has the rest.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Word {
    /// Who.
    pub by: Person,
    /// What.
    pub body: String,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::ids::AccountId;

    /// The nth vote, of the person with this number; 0: a former member.
    fn votes(given: Vec<(u128, Verdict, Standing)>) -> Vec<Vote> {
        let vote = |(nth, (person, verdict, standing))| Vote {
            by: Person { id: Some(AccountId(uuid::Uuid::from_u128(person))).filter(|_| person > 0), name: person.to_string() },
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
    fn dissent_is_whose_last_word_was_no() {
        use Standing::{Lapsed, Replaced, Stands, Withdrawn};
        use Verdict::{Approve, Comment, RequestChanges};
        let dismissed = || Standing::Dismissed { by: Person { id: None, name: "Di".into() }, reason: "Out of scope.".into() };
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
