//! The bodies of the REST answers. Clients rely on them, so fields may only be added.

use model::practice::{Answer, Checklist, QuestionStatus};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::rest::{PersonRef, ToSchema, all, enums};

/// The questions that a proposal must answer.
#[derive(Serialize, ToSchema)]
pub struct QuestionList {
    items: Vec<QuestionItem>,
    /// The places in the text that an answer can give as `evidence`.
    places: Vec<String>,
}

impl From<Checklist> for QuestionList {
    fn from(Checklist { asked, places }: Checklist) -> Self {
        Self { items: all(asked), places }
    }
}

#[derive(Serialize, Deserialize, ToSchema)]
pub struct QuestionItem {
    pub id: String,
    pub asks: String,
    /// Whether the merge needs a good answer.
    pub high: bool,
    /// `met`, `not_met` or `not_applicable`. Null while it is not answered.
    pub answer: Option<String>,
    /// What the architecture says about it. Can be empty.
    pub model: String,
    /// Whether the architecture contradicts the answer.
    pub contradicted: bool,
    /// What people answered, newest first.
    pub answers: Vec<AnswerItem>,
}

impl From<QuestionStatus> for QuestionItem {
    fn from(QuestionStatus { question, model, contradicted, stands, answers }: QuestionStatus) -> Self {
        Self {
            id: question.id,
            asks: question.asks,
            high: question.high,
            answer: stands.map(|choice| choice.as_str().into()),
            model,
            contradicted,
            answers: all(answers),
        }
    }
}

/// One person's answer to a question.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct AnswerItem {
    pub by: PersonRef,
    #[schema(value_type = enums::AnswerChoices, inline)]
    pub choice: String,
    pub reason: String,
    /// A place in the text, or a URL. Can be empty.
    pub evidence: String,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

impl From<Answer> for AnswerItem {
    fn from(Answer { by, choice, reason, evidence, at, .. }: Answer) -> Self {
        Self { by: by.into(), choice: choice.as_str().into(), reason, evidence, at }
    }
}
