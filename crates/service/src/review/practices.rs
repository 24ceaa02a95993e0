//! Checklists: the questions that a team asks about designs, and the answers of proposals.

use api::practices::{AddQuestion, ChooseQuestions, GetChecklist, ListQuestions, RemoveQuestion};
use async_trait::async_trait;
use db::gates::{GateRows, Wanted};
use model::account::Caller;
use model::practice::{Checklist, Checklists, DesignKind, Question, QuestionStatus};
use model::role::Permission;
use platform::clock::fresh_id;
use render::architectures::findings;
use render::evidence::EvidenceTargets;

use crate::blocking::run_cpu;
use crate::{Error, Handle, Result, Service};

mod answer;
mod evidence;
mod own;
mod team;

pub(crate) use evidence::with_evidence_links;
pub(crate) use own::{checklist_name, copy_checklist};

#[async_trait]
impl Handle<ListQuestions> for Service {
    async fn handle(&self, caller: &Caller, ListQuestions { team }: ListQuestions) -> Result<Vec<(Question, Vec<DesignKind>)>> {
        let team = self.authorize_team(caller, &team, Permission::Read).await?.team;
        Ok(db::practices::find_by_team(&self.db, team).await?.questions())
    }
}

#[async_trait]
impl Handle<ChooseQuestions> for Service {
    async fn handle(&self, caller: &Caller, ChooseQuestions { team, kind, questions }: ChooseQuestions) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        let unknown = || Error::invalid("questions", "One of these questions no longer exists. Reload the page.");
        self.edit_questions(grant, Some(kind), |asked| asked.choose(kind, &questions).then_some(()).ok_or_else(unknown)).await
    }
}

#[async_trait]
impl Handle<AddQuestion> for Service {
    async fn handle(&self, caller: &Caller, AddQuestion { team, kind, question }: AddQuestion) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        let question = Question { id: fresh_id().to_string(), ..team::validate_question(question)? };
        let message =
            format!("This team has reached the limit of {} custom questions. Remove one first.", Checklists::MAX_CUSTOM_QUESTIONS);
        let full = || Error::conflict("too-many-questions", message);
        self.edit_questions(grant, Some(kind), |asked| asked.add(kind, question).then_some(()).ok_or_else(full)).await
    }
}

#[async_trait]
impl Handle<RemoveQuestion> for Service {
    async fn handle(&self, caller: &Caller, RemoveQuestion { team, question }: RemoveQuestion) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        let not_found = || Error::missing("This team has no such custom question.");
        self.edit_questions(grant, None, |asked| asked.remove(&question).then_some(()).ok_or_else(not_found)).await
    }
}

#[async_trait]
impl Handle<GetChecklist> for Service {
    async fn handle(&self, caller: &Caller, GetChecklist { proposal }: GetChecklist) -> Result<Checklist> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        let text = self.rooms.read(proposal).await?.text;
        let context = db::context::find(&self.db, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        let Some(kind) = context.kind else { return Ok(Checklist::default()) };
        let rows = db::gates::find(&self.db, Wanted::without_revision(proposal)).await?;
        let asked = question_statuses(&rows, kind, &text).await?;
        run_cpu(text.len(), move || {
            let places = EvidenceTargets::new(&text);
            Checklist { asked: places.add_links(asked), places: places.names() }
        })
        .await
    }
}

/// Returns the status of each question for a proposal with this text.
pub(crate) async fn question_statuses(rows: &GateRows, kind: DesignKind, text: &str) -> Result<Vec<QuestionStatus>> {
    let text = text.to_owned();
    let findings = run_cpu(text.len(), move || findings::open_findings(&text)).await?;
    let status = |question: Question| {
        let answers = rows.answers.iter().filter(|(id, _)| *id == question.id).map(|(_, answer)| answer.clone()).collect();
        QuestionStatus::evaluate(question, answers, findings.as_ref())
    };
    Ok(rows.checklists.questions_for(kind).into_iter().map(status).collect())
}
