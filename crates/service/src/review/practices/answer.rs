//! Answers a question under the design's lock, so a merge either sees the answer or comes before it.

use api::practices::AnswerQuestion;
use async_trait::async_trait;
use db::context::ProposalContext;
use db::practices::NewAnswer;
use model::account::Caller;
use model::gate::RequirementName;
use model::inbox::MentionContext;
use model::input::text_fields;
use model::practice::AnswerChoice;
use model::role::Permission;
use render::evidence;
use sqlx::PgConnection;

use crate::blocking::run_cpu;
use crate::{Error, Handle, Result, Service};

/// Per proposal, including replaced answers, because the page shows them all.
const MAX_ANSWERS: i64 = 500;

#[async_trait]
impl Handle<AnswerQuestion> for Service {
    async fn handle(&self, caller: &Caller, AnswerQuestion { proposal, question, choice, reason, evidence }: AnswerQuestion) -> Result<()> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        let reason = text_fields::reason(&reason)?;
        let text = self.rooms.read(proposal).await?.text;
        let evidence = run_cpu(text.len(), move || evidence::validate(&evidence, &text).map(str::to_owned)).await??;
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        require_answerable(&mut change.tx, &context, &question).await?;
        let new = NewAnswer { proposal, question: &question, choice, reason, evidence: &evidence, by: caller.account, at: change.at };
        db::practices::insert_answer(&mut change.tx, new).await?;
        if choice == AnswerChoice::NotMet {
            // The admin who overrode earlier answers has not seen this one.
            db::overrides::delete(&mut change.tx, proposal, RequirementName::PracticesMet).await?;
        }
        change.notify_named(proposal, MentionContext::Reason, reason, &[]).await?;
        change.commit().await
    }
}

/// Fails if the question does not apply to this design, or the proposal has too many answers.
async fn require_answerable(tx: &mut PgConnection, context: &ProposalContext, question: &str) -> Result<()> {
    let team = db::practices::find_by_team(&mut *tx, context.team).await?;
    if !context.kind.is_some_and(|kind| team.questions_for(kind).iter().any(|candidate| candidate.id == question)) {
        return Err(Error::invalid("question", "This question no longer applies to this design. Reload the page."));
    }
    if db::practices::count_answers(tx, context.proposal).await? >= MAX_ANSWERS {
        return Err(Error::conflict("too-many-answers", "This text has reached the limit of 500 answers. Continue in a comment."));
    }
    Ok(())
}
