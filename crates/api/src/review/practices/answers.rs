//! The bodies of the REST answers. Clients rely on them, so fields may only be added.

use model::practice::{AnswerChoice, Checklist, QuestionStatus};
use serde::Serialize;

use crate::rest::ToSchema;

/// The questions that a proposal must answer.
#[derive(Serialize, ToSchema)]
pub struct QuestionList {
    items: Vec<QuestionItem>,
    /// The places in the text that an answer can give as `evidence`.
    places: Vec<String>,
}

impl From<Checklist> for QuestionList {
    fn from(Checklist { asked, places }: Checklist) -> Self {
        let item = |QuestionStatus { question, model, contradicted, stands, .. }| QuestionItem {
            id: question.id,
            asks: question.asks,
            high: question.high,
            answer: Option::map(stands, AnswerChoice::as_str),
            model,
            contradicted,
        };
        Self { items: asked.into_iter().map(item).collect(), places }
    }
}

#[derive(Serialize, ToSchema)]
pub struct QuestionItem {
    id: String,
    asks: String,
    /// Whether the merge needs a good answer.
    high: bool,
    /// `met`, `not_met` or `not_applicable`. Null while it is not answered.
    answer: Option<&'static str>,
    /// What the architecture says about it. Can be empty.
    model: String,
    /// Whether the architecture contradicts the answer.
    contradicted: bool,
}
