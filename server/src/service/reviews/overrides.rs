//! What an admin lets a revision pass without. What people think of a text can be overridden; that it is the text they judged cannot.

use app::error::{AppError, Result};
use app::model::account::Caller;
use app::model::gate::{RequirementName, State};
use app::model::ids::ProposalId;
use app::model::inbox::Within;
use app::model::proposal::ProposalState;
use app::model::role::Act;
use sqlx::PgTransaction;
use time::OffsetDateTime;

use crate::db;
use crate::db::ground::Ground;
use crate::service::facts::case_as_revised;
use crate::service::fault::Shown;
use crate::service::history::{Event, Verb};
use crate::service::mentions::{Words, tell_named};
use crate::service::told::Told;
use crate::service::{Service, access, audit, prose, standing};

impl Service {
    /// Overrides what is missing, for the newest revision only.
    pub(super) async fn pass_without(
        &self,
        caller: &Caller,
        proposal: ProposalId,
        revision: i32,
        requirement: RequirementName,
        reason: &str,
    ) -> Result<()> {
        self.in_proposal(caller, proposal, Act::Administer).await?;
        let reason = prose::required("reason", reason)?;
        if !requirement.is_judgement() {
            let message = "Only what people judge can be overridden. That the text is the one they judged must be so.";
            return Err(AppError::invalid("requirement", message));
        }
        let at = self.clock.now();
        let (mut tx, ground) = self.overseen(caller, proposal, at).await?;
        let newest = db::revisions::newest(&mut *tx, proposal).await.shown()?;
        let newest = newest.filter(|newest| newest.number == revision && ground.state == ProposalState::InReview).ok_or_else(|| {
            AppError::conflict("not-newest-revision", "Only the newest revision in review can pass. Look at it, then decide again.")
        })?;
        // Whether the text is still the revision's has no say in what people think of it.
        let gate = case_as_revised(&mut tx, &ground, &newest).await?.gate();
        if !gate.requirements.iter().any(|line| line.name == requirement && line.state == State::Unmet) {
            return Err(AppError::conflict("nothing-to-override", "This does not stand in the way any more."));
        }
        db::overrides::end(&mut *tx, proposal, requirement).await.shown()?;
        db::overrides::insert(&mut *tx, (proposal, revision, requirement), caller.account, reason, at).await.shown()?;
        let words = Words { team: ground.team, proposal, within: Within::Reason, text: reason };
        let named = tell_named(&mut tx, caller, words, &[], at).await.shown()?;
        self.overseen_to(tx, caller, &ground, Verb::Overrode { revision, requirement, reason }, at).await?;
        self.tell_inboxes(named);
        Ok(())
    }

    /// Ends an override.
    pub(super) async fn ask_again_for(&self, caller: &Caller, proposal: ProposalId, requirement: RequirementName) -> Result<()> {
        self.in_proposal(caller, proposal, Act::Administer).await?;
        let at = self.clock.now();
        let (mut tx, ground) = self.overseen(caller, proposal, at).await?;
        if !db::overrides::end(&mut *tx, proposal, requirement).await.shown()? {
            return Err(AppError::conflict("not-overridden", "This is not overridden any more."));
        }
        self.overseen_to(tx, caller, &ground, Verb::TookBackOverride { requirement }, at).await
    }

    /// An open proposal, its design locked as a merge does, that the caller administers.
    async fn overseen(&self, caller: &Caller, proposal: ProposalId, at: OffsetDateTime) -> Result<(PgTransaction<'static>, Ground)> {
        let mut tx = crate::db::begin(&self.db).await.shown()?;
        let ground = db::ground::lock(&mut tx, proposal, at).await.shown()?.ok_or_else(|| AppError::not_found("proposal"))?;
        access::in_proposal(&mut *tx, caller, proposal, Act::Administer).await?;
        standing::open(&ground)?;
        Ok((tx, ground))
    }

    /// Writes down what was done, commits, and tells everybody.
    async fn overseen_to(
        &self,
        mut tx: PgTransaction<'static>,
        caller: &Caller,
        ground: &Ground,
        verb: Verb<'_>,
        at: OffsetDateTime,
    ) -> Result<()> {
        let Ground { team, design, proposal, .. } = *ground;
        let entry = Event { team, design, proposal: Some(proposal), by: Some(caller), verb }.entry(at);
        db::history::insert(&mut *tx, entry.clone()).await.shown()?;
        audit::written(&mut tx, entry).await.shown()?;
        tx.commit().await.shown()?;
        self.tell(Told::of(team, proposal));
        Ok(())
    }
}
