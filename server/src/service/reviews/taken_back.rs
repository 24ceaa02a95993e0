//! Verdicts that end without another one: withdrawn by their giver, dismissed by an admin.

use app::error::{AppError, Result};
use app::model::account::Caller;
use app::model::approval::stands;
use app::model::ids::{AccountId, ProposalId, ReviewId, TeamId};
use app::model::inbox::{Reason, Within};
use app::model::role::Act;
use serde_json::json;
use sqlx::{PgConnection, PgTransaction};
use time::OffsetDateTime;

use crate::db;
use crate::db::inbox::Done;
use crate::service::fault::Shown;
use crate::service::mentions::{Words, tell_named};
use crate::service::told::Told;
use crate::service::{Service, audit, prose, standing};

impl Service {
    /// Takes back one's own standing verdict.
    pub(super) async fn withdraw(&self, caller: &Caller, review: ReviewId) -> Result<()> {
        let (_, proposal) = self.in_review(caller, review, Act::Discuss).await?;
        let at = self.clock.now();
        let (mut tx, mut told, row) = self.standing_review(proposal, review, at).await?;
        if row.given.by.id != Some(caller.account) {
            return Err(AppError::Forbidden("Only whoever gave a verdict can take it back. An admin can dismiss it.".into()));
        }
        db::reviews::withdraw(&mut *tx, review, at).await.shown()?;
        told.inboxes(turn_back(&mut tx, caller, proposal, Some(caller.account), at).await.shown()?);
        tx.commit().await.shown()?;
        self.tell(told);
        Ok(())
    }

    /// Dismisses somebody's standing verdict; the reason stays on the record.
    pub(super) async fn dismiss(&self, caller: &Caller, review: ReviewId, reason: &str) -> Result<()> {
        let (team, proposal) = self.in_review(caller, review, Act::Administer).await?;
        let reason = prose::required("reason", reason)?;
        let at = self.clock.now();
        let (mut tx, mut told, row) = self.standing_review(proposal, review, at).await?;
        db::reviews::dismiss(&mut *tx, review, caller.account, reason, at).await.shown()?;
        told.inboxes(turn_back(&mut tx, caller, proposal, row.given.by.id, at).await.shown()?);
        let words = Words { team, proposal, within: Within::Reason, text: reason };
        told.inboxes(tell_named(&mut tx, caller, words, &[], at).await.shown()?);
        let (verdict, revision) = (row.given.verdict, row.given.revision);
        let what = json!({ "proposal": proposal, "revision": revision, "of": row.given.by, "verdict": verdict, "reason": reason });
        let event = audit::Event { team, by: Some(caller.account), did: "verdict_dismissed", what };
        audit::append(&mut tx, event, at).await.shown()?;
        tx.commit().await.shown()?;
        self.tell(told);
        Ok(())
    }

    /// Team and proposal of a review, when the caller may `act` there.
    async fn in_review(&self, caller: &Caller, review: ReviewId, act: Act) -> Result<(TeamId, ProposalId)> {
        let proposal = db::reviews::proposal_of(&self.db, review).await.shown()?.ok_or_else(|| AppError::not_found("review"))?;
        let in_team = self.in_proposal(caller, proposal, act).await.map_err(|refused| match refused {
            AppError::NotFound(_) => AppError::not_found("review"),
            refused => refused,
        })?;
        Ok((in_team.team, proposal))
    }

    /// A review that stands on an open proposal, its design locked.
    async fn standing_review(
        &self,
        proposal: ProposalId,
        review: ReviewId,
        at: OffsetDateTime,
    ) -> Result<(PgTransaction<'static>, Told, db::reviews::Row)> {
        let mut tx = crate::db::begin(&self.db).await.shown()?;
        let ground = db::ground::lock(&mut tx, proposal, at).await.shown()?.ok_or_else(|| AppError::not_found("review"))?;
        standing::open(&ground)?;
        let row = still_stands(&mut tx, proposal, review).await?;
        Ok((tx, Told::of(ground.team, proposal), row))
    }
}

/// Authors need not answer a verdict that does not stand, and its giver, or their group, owes another if it was asked; answers whose inboxes changed.
async fn turn_back(
    tx: &mut PgConnection,
    caller: &Caller,
    proposal: ProposalId,
    giver: Option<AccountId>,
    at: OffsetDateTime,
) -> sqlx::Result<Vec<AccountId>> {
    let Some(giver) = giver else { return Ok(Vec::new()) };
    let void = Done { reason: Some(Reason::Verdict), proposal: Some(proposal), actor: Some(giver), ..Done::default() };
    let mut changed = db::inbox::done(&mut *tx, void, at).await?;
    changed.extend(db::inbox::follow_awaited(tx, proposal, Some(caller.account), at).await?);
    Ok(changed)
}

/// The review, when nothing has ended it.
async fn still_stands(tx: &mut PgConnection, proposal: ProposalId, review: ReviewId) -> Result<db::reviews::Row> {
    let mut rows = db::reviews::all(tx, proposal).await.shown()?;
    let index = rows.iter().position(|row| row.id == review).ok_or_else(|| AppError::not_found("review"))?;
    let given: Vec<_> = rows.iter().map(|row| row.given.clone()).collect();
    if !stands(&given, index) {
        return Err(AppError::conflict(
            "not-standing",
            "This verdict does not stand any more: it was replaced, withdrawn, dismissed or has lapsed.",
        ));
    }
    Ok(rows.swap_remove(index))
}
