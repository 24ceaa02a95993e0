//! The status of each question in a proposal: people's answers, the architecture's answer, and whether it blocks the merge.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::{ModelEvidence, Question, built_in_questions};
use crate::account::Person;
use crate::sentence::join_with_others;

/// The number of architecture elements that a sentence lists before "and N others".
const MAX_LISTED: usize = 3;

/// The possible answers to a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AnswerChoice {
    /// Yes.
    Met,
    /// No, or not yet.
    NotMet,
    /// The question does not apply to this design.
    NotApplicable,
}

impl AnswerChoice {
    pub const ALL: [Self; 3] = [Self::Met, Self::NotMet, Self::NotApplicable];

    /// Returns the value used in the database and forms.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Met => "met",
            Self::NotMet => "not_met",
            Self::NotApplicable => "not_applicable",
        }
    }

    /// Returns the label shown to users.
    pub fn title(self) -> &'static str {
        match self {
            Self::Met => "Met",
            Self::NotMet => "Not met",
            Self::NotApplicable => "Not applicable",
        }
    }
}

impl std::str::FromStr for AnswerChoice {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|choice| choice.as_str() == word).ok_or_else(|| format!("“{word}” is not an answer to a question"))
    }
}

/// An answer to a question. Answers are immutable; the newest answer counts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer {
    pub by: Person,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    pub choice: AnswerChoice,
    pub reason: String,
    /// A heading, component or flow in the text, or a URL. May be empty.
    pub evidence: String,
    /// The evidence's URL, or `#` and a heading's anchor. `None` if the text no longer has it, or it has not been resolved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
    /// Whether it was inherited from the previously merged proposal.
    pub taken_over: bool,
}

/// A question about a design, with its answers and status.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuestionStatus {
    pub question: Question,
    /// A sentence on what the architecture says about it; may be empty.
    pub model: String,
    /// Whether a person answered yes but the architecture says no.
    pub contradicted: bool,
    /// The newest answer, else the architecture's answer. `None` if unanswered.
    pub stands: Option<AnswerChoice>,
    /// Newest first.
    pub answers: Vec<Answer>,
}

/// A proposal's questions, as its page shows them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Checklist {
    pub asked: Vec<QuestionStatus>,
    /// The places in the text that can be given as evidence.
    pub places: Vec<String>,
}

/// The results of an architecture analysis as plain data, because the architecture language lives in another crate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ArchitectureFindings {
    /// The rule and element of each finding that rests on a stated fact and has not been accepted.
    pub open: Vec<(&'static str, String)>,
    /// The rules that cannot decide, because the text is silent. Silence neither answers nor contradicts.
    pub undecided: Vec<&'static str>,
    /// Whether the architecture has flows. Without flows, the absence of findings proves nothing.
    pub has_flows: bool,
}

impl ArchitectureFindings {
    /// Returns the architecture's answer to a question, if it has one, and a sentence that explains it.
    fn answer(&self, question: &str, answered: Option<AnswerChoice>) -> (Option<AnswerChoice>, String) {
        let (problem, rules, answers) =
            match built_in_questions().find(|(_, built_in)| built_in.id == question).map(|(_, built_in)| &built_in.model) {
                Some(ModelEvidence::Contradicts(problem, rules)) => (problem, rules, false),
                Some(ModelEvidence::Answers(problem, rules)) => (problem, rules, self.has_flows),
                Some(ModelEvidence::Silent) | None => return (None, String::new()),
            };
        let mut found: Vec<String> = Vec::new();
        for (_, element) in self.open.iter().filter(|(rule, _)| rules.contains(rule)) {
            if !found.contains(element) {
                found.push(element.clone());
            }
        }
        let count = match found.len() {
            0 if self.undecided.iter().any(|rule| rules.contains(rule)) => return (None, "The model does not say.".into()),
            0 if answers => return (Some(AnswerChoice::Met), format!("The model has no {problem}.")),
            0 => return (None, String::new()),
            1 => "one".to_owned(),
            many => many.to_string(),
        };
        let others = found.len().saturating_sub(MAX_LISTED);
        found.truncate(MAX_LISTED);
        let begins = if answered == Some(AnswerChoice::Met) { "The answer says there is" } else { "There should be" };
        (Some(AnswerChoice::NotMet), format!("{begins} no {problem}, but the model has {count}: {}.", join_with_others(found, others)))
    }
}

impl QuestionStatus {
    /// Works out a question's status from its answers, newest first. `findings` is `None` if the text has no architecture.
    pub fn evaluate(question: Question, answers: Vec<Answer>, findings: Option<&ArchitectureFindings>) -> Self {
        let answered = answers.first().map(|answer| answer.choice);
        let (found, model) = findings.map_or((None, String::new()), |findings| findings.answer(&question.id, answered));
        let contradicted = answered == Some(AnswerChoice::Met) && found == Some(AnswerChoice::NotMet);
        Self { question, model, contradicted, stands: answered.or(found), answers }
    }

    /// Returns why the question blocks the merge, or `None` if it does not.
    pub fn blocker(&self) -> Option<&'static str> {
        match self.stands {
            _ if !self.question.high => None,
            _ if self.contradicted => Some("contradicted by the model"),
            Some(AnswerChoice::NotMet) => Some("not met"),
            None => Some("not answered"),
            Some(AnswerChoice::Met | AnswerChoice::NotApplicable) => None,
        }
    }
}

/// Summarises the questions: "4 of 11 answered, 1 contradicted".
pub fn summary(statuses: &[QuestionStatus]) -> String {
    let answered = statuses.iter().filter(|one| one.stands.is_some()).count();
    let contradicted = statuses.iter().filter(|one| one.contradicted).count();
    let but = if contradicted > 0 { format!(", {contradicted} contradicted") } else { String::new() };
    format!("{answered} of {} answered{but}", statuses.len())
}
