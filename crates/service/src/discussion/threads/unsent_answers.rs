//! Tells a token which answers its sending or merging leaves behind as drafts.

use model::account::{Caller, Person};
use model::ids::ProposalId;
use model::unsent_answers::{Occasion, UnsentAnswers};
use sqlx::PgConnection;

use crate::{Error, Result, Service};

impl Service {
    /// Counts what the caller's account would publish by sending on the page: its own draft replies, and the shared answers that it sees.
    ///
    /// The proposal must still be open, because a merge makes shared answers private again. Returns `None` for a browser.
    pub(crate) async fn find_unsent_answers(
        &self,
        db: &mut PgConnection,
        caller: &Caller,
        proposal: ProposalId,
        occasion: Occasion,
    ) -> Result<Option<UnsentAnswers>> {
        if caller.token.is_none() {
            return Ok(None);
        }
        let (new_threads, mut answers) = db::drafts::list(&mut *db, proposal, caller.account).await?;
        answers.retain(|comment| new_threads.iter().all(|thread| thread.id != comment.thread));
        let shared = db::drafts::list_shared(&mut *db, proposal, caller.account).await?;
        answers.extend(shared.into_iter().filter(|answer| answer.by.id != Some(caller.account)));
        if answers.is_empty() {
            return Ok(None);
        }
        let (team, design, number) = db::proposals::find_address(db, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        let writers: Vec<Person> = answers.into_iter().map(|answer| answer.by).collect();
        Ok(Some(UnsentAnswers::new(&writers, occasion, self.config.links.design(&team, design, Some(number)))))
    }
}
