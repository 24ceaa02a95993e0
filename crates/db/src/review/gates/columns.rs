//! The rows that `gates.sql` gathers as JSON.

use model::account::Person;
use model::approval::{AcceptedSnapshot, RevisionSnapshot};
use model::gate::{DismissedComment, Override, RequirementName};
use model::ids::ThreadId;
use model::practice::Answer;
use model::section::Section;
use serde::Deserialize;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::decode::{parse_enum, person};
use crate::returned_edits::Sender;
use crate::revisions::Stored;

/// The id and name of a left-joined account.
#[derive(Debug, Deserialize)]
pub struct Who(Option<Uuid>, Option<String>);

impl Who {
    pub fn decode(self) -> Person {
        person(self.0, self.1)
    }
}

/// A revision, or a version, which comes without base and hash.
#[derive(Debug, Deserialize)]
pub struct Outline {
    number: i32,
    #[serde(default)]
    base: i32,
    title: String,
    #[serde(default)]
    content_hash: String,
    sections: Vec<Section>,
    rules: i32,
}

impl Outline {
    pub fn into_revision(self) -> Stored<RevisionSnapshot> {
        let Self { number, base, title, content_hash, sections, rules } = self;
        Stored { snapshot: RevisionSnapshot { number, base, title, content_hash, sections }, rules }
    }

    pub fn into_version(self) -> Stored<AcceptedSnapshot> {
        Stored { snapshot: AcceptedSnapshot { version: self.number, title: self.title, sections: self.sections }, rules: self.rules }
    }
}

#[derive(Debug, Deserialize)]
pub struct OverrideColumns {
    requirement: String,
    by: Who,
    reason: String,
    #[serde(with = "time::serde::rfc3339")]
    at: OffsetDateTime,
}

impl OverrideColumns {
    pub fn decode(self) -> sqlx::Result<(RequirementName, Override)> {
        Ok((parse_enum(&self.requirement)?, Override { by: self.by.decode(), reason: self.reason, at: self.at }))
    }
}

#[derive(Debug, Deserialize)]
pub struct DismissalColumns {
    thread: ThreadId,
    starter: Who,
    by: Who,
    reason: String,
    #[serde(with = "time::serde::rfc3339")]
    at: OffsetDateTime,
}

impl DismissalColumns {
    pub fn decode(self) -> DismissedComment {
        let Self { thread, starter, by, reason, at } = self;
        DismissedComment { thread, starter: starter.decode(), dismissal: Override { by: by.decode(), reason, at } }
    }
}

#[derive(Debug, Deserialize)]
pub struct SenderColumns {
    by: Who,
    email: Option<String>,
    last_seq: i64,
    outsiders: Option<Vec<String>>,
}

impl SenderColumns {
    pub fn decode(self) -> Sender {
        Sender { person: self.by.decode(), email: self.email, last_seq: self.last_seq, outsiders: self.outsiders }
    }
}

#[derive(Debug, Deserialize)]
pub struct AnswerColumns {
    question: String,
    by: Who,
    #[serde(with = "time::serde::rfc3339")]
    at: OffsetDateTime,
    choice: String,
    reason: String,
    evidence: String,
    taken_over: bool,
}

impl AnswerColumns {
    pub fn decode(self) -> sqlx::Result<(String, Answer)> {
        let Self { question, by, at, choice, reason, evidence, taken_over } = self;
        Ok((question, Answer { by: by.decode(), at, choice: parse_enum(&choice)?, reason, evidence, link: None, taken_over }))
    }
}
