//! Answering a question, under the design's lock: a merge sees the answer or comes before it.

use app::error::{AppError, Result};
use app::model::account::Caller;
use app::model::gate::RequirementName;
use app::model::ids::ProposalId;
use app::model::inbox::Within;
use app::model::practice::Choice;
use app::model::role::Act;
use sqlx::PgConnection;

use super::evidence;
use crate::db;
use crate::db::ground::Ground;
use crate::db::practices::NewAnswer;
use crate::service::blocking::heavy;
use crate::service::fault::Shown;
use crate::service::mentions::{Words, tell_named};
use crate::service::told::Told;
use crate::service::{Service, access, standing, wording};

/// Answers of one proposal, earlier ones included; nobody changes their mind that often, and the page shows them all.
const ANSWERS: usize = 500;

/// An answer as somebody gives it.
pub(super) struct Given<'a> {
    pub question: &'a str,
    pub choice: Choice,
    pub reason: &'a str,
    pub evidence: &'a str,
}

impl Service {
    /// Keeps an answer beside those that were given before.
    pub(super) async fn keep_answer(&self, caller: &Caller, proposal: ProposalId, given: Given<'_>) -> Result<()> {
        let Given { question, choice, reason, evidence } = given;
        let reason = wording::reason(reason)?;
        let text = self.rooms.read(proposal).await.shown()?.text;
        let evidence = evidence.to_owned();
        let evidence = heavy(text.len(), move || evidence::checked(&evidence, &text).map(str::to_owned)).await??;
        let at = self.clock.now();
        let mut tx = crate::db::begin(&self.db).await.shown()?;
        let ground = db::ground::lock(&mut tx, proposal, at).await.shown()?.ok_or_else(|| AppError::not_found("proposal"))?;
        access::in_proposal(&mut *tx, caller, proposal, Act::Write).await?;
        standing::open(&ground)?;
        answerable(&mut tx, &ground, question).await?;
        let new = NewAnswer { proposal, question, choice, reason, evidence: &evidence, by: caller.account, at };
        db::practices::answer(&mut *tx, new).await.shown()?;
        if choice == Choice::NotMet {
            // Whoever overrode what was answered before has not heard this.
            db::overrides::end(&mut *tx, proposal, RequirementName::PracticesMet).await.shown()?;
        }
        let mut told = Told::of(ground.team, proposal);
        let words = Words { team: ground.team, proposal, within: Within::Reason, text: reason };
        told.inboxes(tell_named(&mut tx, caller, words, &[], at).await.shown()?);
        tx.commit().await.shown()?;
        self.tell(told);
        Ok(())
    }
}

/// Whether a question is asked of this design, and can take another answer.
async fn answerable(tx: &mut PgConnection, ground: &Ground, question: &str) -> Result<()> {
    let team = db::practices::of_team(&mut *tx, ground.team).await.shown()?;
    if !ground.kind.is_some_and(|kind| team.asked_of(kind).iter().any(|asked| asked.id == question)) {
        return Err(AppError::invalid("question", "This question is not asked of this design any more. Load the page again."));
    }
    if db::practices::answers(tx, ground.proposal).await.shown()?.len() >= ANSWERS {
        return Err(AppError::conflict("too-many-answers", "500 answers were given here. Discuss it in threads instead."));
    }
    Ok(())
}
