//! Checklists: the questions that a team asks about designs, and the answers of proposals.

use api::practices::{AddQuestion, ChooseQuestions, GetChecklist, ListQuestions, RemoveQuestion};
use async_trait::async_trait;
use db::context::ProposalContext;
use model::account::Caller;
use model::practice::{Checklist, Checklists, DesignKind, Question, QuestionStatus};
use model::role::Permission;
use platform::clock::fresh_id;
use sqlx::PgConnection;

use self::evidence::EvidenceTargets;
use crate::blocking::run_cpu;
use crate::{Error, Handle, Result, Service};

mod answer;
mod evidence;
mod findings;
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
        let mut connection = self.db.acquire().await?;
        let Some(asked) = question_statuses(&mut connection, &context, &text).await? else { return Ok(Checklist::default()) };
        run_cpu(text.len(), move || {
            let places = EvidenceTargets::new(&text);
            Checklist { asked: places.add_links(asked), places: places.names() }
        })
        .await
    }
}

/// Returns the status of each question for a proposal with this text, or `None` if its design has no checklist.
pub(crate) async fn question_statuses(db: &mut PgConnection, context: &ProposalContext, text: &str) -> Result<Option<Vec<QuestionStatus>>> {
    let Some(kind) = context.kind else { return Ok(None) };
    let questions = db::practices::find_by_team(&mut *db, context.team).await?.questions_for(kind);
    let answer_rows = db::practices::list_answers(&mut *db, context.proposal).await?;
    let text = text.to_owned();
    let findings = run_cpu(text.len(), move || findings::open_findings(&text)).await?;
    let status = |question: Question| {
        let answers = answer_rows.iter().filter(|(id, _)| *id == question.id).map(|(_, answer)| answer.clone()).collect();
        QuestionStatus::evaluate(question, answers, findings.as_ref())
    };
    Ok(Some(questions.into_iter().map(status).collect()))
}
