//! The built-in questions, one file per practice, and the defaults of each built-in checklist.

use super::{DesignKind, Practice, Question};

mod consistency;
mod dependencies;
mod failure;
mod foundation;
mod monitoring;
mod people;

/// A built-in question.
pub struct BuiltInQuestion {
    /// Never changes, because answers refer to it. The first digit is the practice.
    pub id: &'static str,
    pub high_risk: bool,
    pub text: &'static str,
    /// Why it matters, in one line.
    pub why: &'static str,
    /// The publication that it is based on.
    pub source: &'static str,
    pub model: ModelEvidence,
}

/// What a design's architecture can prove about a question.
///
/// The fields are the name of the problem, in the singular, and the rules in `crates/architecture/src/reliability/rules` that find it.
pub enum ModelEvidence {
    /// The architecture says nothing about it.
    Silent,
    /// A finding proves "no", but the absence of findings does not prove "yes".
    Contradicts(&'static str, &'static [&'static str]),
    /// A finding proves "no", and the absence of findings proves "yes".
    Answers(&'static str, &'static [&'static str]),
}

/// Returns every built-in question, ordered by practice.
pub fn built_in_questions() -> impl Iterator<Item = (Practice, &'static BuiltInQuestion)> {
    Practice::ALL.into_iter().flat_map(|practice| practice.built_in_questions().iter().map(move |question| (practice, question)))
}

impl Practice {
    fn built_in_questions(self) -> &'static [BuiltInQuestion] {
        match self {
            Self::Failure => failure::QUESTIONS,
            Self::Consistency => consistency::QUESTIONS,
            Self::Foundation => foundation::QUESTIONS,
            Self::Dependencies => dependencies::QUESTIONS,
            Self::Monitoring => monitoring::QUESTIONS,
            Self::People => people::QUESTIONS,
        }
    }
}

impl BuiltInQuestion {
    /// Converts it to a [`Question`], appending the source to the explanation.
    pub fn question(&self, practice: Practice) -> Question {
        let why = format!("{} ({})", self.why, self.source);
        Question { id: self.id.into(), practice, high: self.high_risk, asks: self.text.into(), why }
    }
}

impl DesignKind {
    /// Returns the ids of the default questions for this kind.
    pub(super) fn default_questions(self) -> &'static [&'static str] {
        match self {
            Self::NewService => &["Q101", "Q102", "Q104", "Q201", "Q203", "Q301", "Q302", "Q403", "Q501", "Q503", "Q602"],
            Self::DataMigration => &["Q104", "Q106", "Q107", "Q202", "Q207", "Q304", "Q406", "Q505", "Q603"],
            Self::ApiChange => &["Q102", "Q203", "Q301", "Q405", "Q406", "Q407", "Q504", "Q601", "Q603"],
            Self::IncidentFollowUp => &["Q102", "Q105", "Q107", "Q206", "Q306", "Q402", "Q501", "Q502", "Q505", "Q605", "Q607"],
            Self::Own(_) => &[],
        }
    }
}
