//! Checklists: the questions that a team asks about designs, and the answers of proposals.
//!
//! A design's checklist, which operations call its kind, is set with [`crate::designs::SetDesignKind`].

use model::ids::{ChecklistId, ProposalId};
use model::practice::{AnswerChoice, Checklist, DesignKind, Question};

use self::answers::QuestionList;
use crate::rest::Route::{Get, Post};
use crate::rest::{Answer, ToSchema, enums};

pub mod answers;

operations! {
    /// Lists all questions available to a team, each with the checklists that ask it.
    ListQuestions { team: String } -> Vec<(Question, Vec<DesignKind>)>, rpc: "/rpc/practices/questions";

    /// Replaces the questions, given by id, on a checklist. Role: admin.
    ChooseQuestions { team: String, kind: DesignKind, #[serde(default)] questions: Vec<String> } -> (), rpc: "/rpc/practices/choose";

    /// Adds a custom question to a checklist. Role: admin. Conflicts: `too-many-questions`.
    AddQuestion { team: String, kind: DesignKind, question: Question } -> (), rpc: "/rpc/practices/add";

    /// Removes a custom question; existing decisions keep it. Role: admin.
    RemoveQuestion { team: String, question: String } -> (), rpc: "/rpc/practices/remove";

    /// Adds an empty checklist or renames one of the team's own, and returns its id. Role: admin. Conflicts: `too-many-checklists`.
    SaveChecklist { team: String, checklist: Option<ChecklistId>, name: String } -> ChecklistId,
        rpc: "/rpc/practices/save_checklist";

    /// Deletes one of the team's own checklists, also from its templates. Role: admin. Conflicts: `checklist-in-use`.
    DeleteChecklist { team: String, checklist: ChecklistId } -> (), rpc: "/rpc/practices/delete_checklist";

    /// Returns a proposal's questions with their status. The list is empty if the design has no checklist.
    #[derive(ToSchema)]
    GetChecklist {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
    } -> Checklist, rpc: "/rpc/practices/checklist", continue_as: true, rest: {
        route: Get("/proposals/{id}/questions"), id: "list_questions", tag: "reviews",
        summary: "List the questions that the design's checklist asks of a proposal.",
        answer: Answer::json::<Self, QuestionList>(200, "The questions"),
    };

    /// Answers a question with a reason and optional evidence. Earlier answers are kept. Role: editor. Conflicts: `too-many-answers`.
    #[derive(ToSchema)]
    #[schema(as = NewAnswer, description = "An answer to a question.")]
    AnswerQuestion {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
        /// The question's `id`.
        question: String,
        /// `met`, `not_met` or `not_applicable`.
        #[schema(value_type = enums::AnswerChoices, inline)]
        choice: AnswerChoice,
        /// Why.
        reason: String,
        /// One of the `places`, or empty.
        #[serde(default)]
        evidence: String,
    } -> (), rpc: "/rpc/practices/answer", continue_as: true, rest: {
        route: Post("/proposals/{id}/answers"), id: "answer_question", tag: "reviews",
        summary: "Answer one of those questions.",
        conflicts: Some("`too-many-answers`; `not-open`; `archived`"),
    };
}
