//! Reviews and the gate: the port's methods, and publishing a verdict.

use app::backend::Reviews;
use app::error::{AppError, Result};
use app::model::account::Caller;
use app::model::gate::{Gate, RequirementName};
use app::model::ids::{AccountId, ProposalId, ReviewId};
use app::model::inbox::{Detail, Reason, Within};
use app::model::proposal::ProposalState;
use app::model::review::{ReviewBoard, Verdict};
use app::model::role::Act;
use async_trait::async_trait;
use sqlx::{PgConnection, PgExecutor};

use super::fault::Shown;
use super::mentions::{Words, called, tell_named};
use super::naming::numbers;
use super::threads::drafts::publish_drafts;
use super::told::Told;
use super::{Service, access, prose, standing};
use crate::clock::fresh_id;
use crate::db;
use crate::db::ground::Ground;
use crate::db::inbox::{Done, Turn};

mod arrived;
mod board;
mod carried;
mod declined;
mod overrides;
mod taken_back;
mod viewed;

pub(super) use board::standing;

/// Reviews of one person on one proposal; nobody changes their mind that often, and the board shows them all.
const REVIEWS: i64 = 100;

#[async_trait]
impl Reviews for Service {
    async fn review_board(&self, caller: &Caller, proposal: ProposalId) -> Result<ReviewBoard> {
        let team = self.in_proposal(caller, proposal, Act::Read).await?.team;
        let case = self.case_now(proposal).await?;
        let summaries: String = case.reviews.iter().flat_map(|review| [review.summary.as_str(), "\n"]).collect();
        let names = (self.known(team, numbers([summaries.as_str()])).await?, called(&self.db, team, &summaries).await.shown()?);
        let arrived = self.arrived(proposal, &case).await?;
        let requested = db::reviews::requested(&self.db, proposal).await.shown()?;
        let commented = db::threads::commented(&self.db, proposal, caller.account).await.shown()?;
        let owed = db::inbox::owed(&self.db, proposal).await.shown()?.into_iter().map(board::owed).collect();
        Ok(ReviewBoard { owed, arrived, commented, ..board::of(case, requested, names, caller).await? })
    }

    async fn gate(&self, caller: &Caller, proposal: ProposalId) -> Result<Gate> {
        self.in_proposal(caller, proposal, Act::Read).await?;
        Ok(self.case_now(proposal).await?.gate())
    }

    async fn tick_section(&self, caller: &Caller, proposal: ProposalId, wording: &str, viewed: bool) -> Result<()> {
        self.tick(caller, proposal, wording, viewed).await
    }

    async fn submit_review(
        &self,
        caller: &Caller,
        proposal: ProposalId,
        revision: i32,
        verdict: Verdict,
        summary: &str,
    ) -> Result<ReviewId> {
        self.in_proposal(caller, proposal, Act::Discuss).await?;
        let summary = prose::optional("summary", summary)?;
        self.publish(caller, proposal, revision, verdict, summary, None).await
    }

    async fn carry_approval(&self, caller: &Caller, proposal: ProposalId, revision: i32) -> Result<ReviewId> {
        self.carry(caller, proposal, revision).await
    }

    async fn decline_review(&self, caller: &Caller, proposal: ProposalId, reason: &str, instead: &str) -> Result<()> {
        self.hand_back(caller, proposal, reason, instead).await
    }

    async fn excuse_reviewer(&self, caller: &Caller, proposal: ProposalId, account: AccountId) -> Result<()> {
        self.excuse(caller, proposal, account).await
    }

    async fn withdraw_review(&self, caller: &Caller, review: ReviewId) -> Result<()> {
        self.withdraw(caller, review).await
    }

    async fn dismiss_review(&self, caller: &Caller, review: ReviewId, reason: &str) -> Result<()> {
        self.dismiss(caller, review, reason).await
    }

    async fn override_requirement(
        &self,
        caller: &Caller,
        proposal: ProposalId,
        revision: i32,
        requirement: RequirementName,
        reason: &str,
    ) -> Result<()> {
        self.pass_without(caller, proposal, revision, requirement, reason).await
    }

    async fn take_back_override(&self, caller: &Caller, proposal: ProposalId, requirement: RequirementName) -> Result<()> {
        self.ask_again_for(caller, proposal, requirement).await
    }
}

impl Service {
    /// Publishes a verdict, under the design's lock: a merge sees it or comes before it.
    async fn publish(
        &self,
        caller: &Caller,
        proposal: ProposalId,
        revision: i32,
        verdict: Verdict,
        summary: &str,
        carried_from: Option<i32>,
    ) -> Result<ReviewId> {
        let at = self.clock.now();
        let id = ReviewId(fresh_id());
        let mut tx = crate::db::begin(&self.db).await.shown()?;
        let ground = db::ground::lock(&mut tx, proposal, at).await.shown()?.ok_or_else(|| AppError::not_found("proposal"))?;
        access::in_proposal(&mut *tx, caller, proposal, Act::Discuss).await?;
        let newest = reviewable(&mut tx, caller, &ground, revision).await?;
        let new = db::reviews::NewReview { id, proposal, revision, by: caller.account, verdict, summary, carried_from, at };
        db::reviews::insert(&mut *tx, new).await.shown()?;
        if verdict == Verdict::RequestChanges {
            // Whoever overrode what was said before has not heard this.
            db::overrides::end(&mut *tx, proposal, RequirementName::NoChangesRequested).await.shown()?;
        }
        let authors = concerned(&mut tx, &ground, newest.seq, caller.account).await.shown()?;
        let mut told = Told::of(ground.team, proposal);
        let open = db::inbox::fold_remarks(&mut *tx, proposal, caller.account, &authors, at).await.shown()?;
        let kept = publish_drafts(&mut tx, caller, proposal, &authors, &mut told, at).await?;
        if kept.comments + kept.suggestions > 0 {
            told = told.with_threads();
        }
        let named = Done { account: Some(caller.account), reason: Some(Reason::Mentioned), proposal: Some(proposal), ..Done::default() };
        told.inboxes(db::inbox::done(&mut *tx, named, at).await.shown()?);
        told.inboxes(db::inbox::follow_awaited(&mut tx, proposal, Some(caller.account), at).await.shown()?);
        let words = Words { team: ground.team, proposal, within: Within::Review, text: summary };
        told.inboxes(tell_named(&mut tx, caller, words, &authors, at).await.shown()?);
        // The turn of whoever made the proposal and of everybody who wrote in it.
        let some = |count: usize| Some(count).filter(|count| *count > 0);
        let (comments, suggestions) = (some(open.comments + kept.comments), some(open.suggestions + kept.suggestions));
        let detail = Detail { revision: Some(revision), verdict: Some(verdict), comments, suggestions, ..Detail::default() };
        let turn = Turn { reason: Reason::Verdict, team: ground.team, proposal, thread: None, actor: caller.account, detail: &detail, at };
        told.inboxes(db::inbox::put(&mut tx, &authors, turn).await.shown()?);
        tx.commit().await.shown()?;
        self.tell(told);
        Ok(id)
    }
}

/// Whether that revision can be reviewed by the caller now; answers the newest one.
async fn reviewable(tx: &mut PgConnection, caller: &Caller, ground: &Ground, revision: i32) -> Result<db::revisions::Revision> {
    standing::open(ground)?;
    let newest = db::revisions::newest(&mut *tx, ground.proposal).await.shown()?;
    let Some(newest) = newest.filter(|_| ground.state == ProposalState::InReview) else {
        return Err(AppError::invalid("revision", "This proposal has not been sent for review, so there is no revision to review yet."));
    };
    if !db::revisions::exists(&mut *tx, ground.proposal, revision).await.shown()? {
        return Err(AppError::NotFound(format!("There is no revision {revision}; the newest is {}.", newest.number)));
    }
    if db::reviews::count_of(tx, ground.proposal, caller.account).await.shown()? >= REVIEWS {
        return Err(AppError::conflict("too-many-reviews", "You have reviewed this proposal 100 times. Discuss it in threads instead."));
    }
    Ok(newest)
}

/// Whoever made the proposal and everybody who wrote in it up to `seq`.
pub(super) async fn authors(db: impl PgExecutor<'_>, ground: &Ground, seq: i64) -> sqlx::Result<Vec<AccountId>> {
    let authors = db::authors::until(db, ground.proposal, seq).await?;
    let mut accounts: Vec<AccountId> = authors.iter().chain([&ground.by]).filter_map(|person| person.id).collect();
    accounts.sort_unstable();
    accounts.dedup();
    Ok(accounts)
}

/// The same, but for the one who acts.
pub(super) async fn concerned(tx: &mut PgConnection, ground: &Ground, seq: i64, acting: AccountId) -> sqlx::Result<Vec<AccountId>> {
    let mut accounts = authors(tx, ground, seq).await?;
    accounts.retain(|account| *account != acting);
    Ok(accounts)
}
