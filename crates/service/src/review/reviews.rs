//! Reviews and the gate: their port, and publishing a review.

use api::reviews::{GetGate, GetReviewBoard, SubmitReview};
use async_trait::async_trait;
use db::context::ProposalContext;
use db::inbox::DoneFilter;
use model::account::Caller;
use model::gate::{Gate, RequirementName};
use model::ids::{AccountId, ProposalId, ReviewId};
use model::inbox::{InboxDetail, InboxReason, MentionContext};
use model::proposal::ProposalState;
use model::review::{ReviewBoard, Verdict};
use model::role::Permission;
use platform::clock::fresh_id;
use sqlx::{PgConnection, PgExecutor};

use crate::access::Grant;
use crate::discussion::mentions::find_mentionables;
use crate::discussion::threads::drafts::publish_drafts;
use crate::input::markdown_fields;
use crate::library::references::referenced_numbers;
use crate::{Error, Handle, Result, Service};

mod after_restore;
mod board;
mod carry_forward;
mod decline;
mod incoming;
mod overrides;
mod viewed;
mod withdraw;

pub(crate) use board::review_status;

/// Per person and proposal, because the board shows them all.
const MAX_REVIEWS: i64 = 100;

struct NewVerdict<'a> {
    revision: i32,
    verdict: Verdict,
    summary: &'a str,
    /// The revision whose approval this one repeats.
    carried_from: Option<i32>,
}

#[async_trait]
impl Handle<GetReviewBoard> for Service {
    async fn handle(&self, caller: &Caller, GetReviewBoard { proposal }: GetReviewBoard) -> Result<ReviewBoard> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Read).await?;
        let (team, shares) = (grant.team, self.load_shares(grant, proposal).await?);
        let gate_input = self.current_gate_input(proposal).await?;
        let summaries: String = gate_input.reviews.iter().flat_map(|review| [review.summary.as_str(), "\n"]).collect();
        let names = (
            self.known_designs(team, referenced_numbers([summaries.as_str()])).await?,
            find_mentionables(&self.db, team, &summaries).await?,
        );
        let arrived = self.incoming_changes(proposal, &gate_input).await?;
        let requested = db::reviews::list_requests(&self.db, proposal).await?;
        let pending_turns = db::inbox::list_open_turns(&self.db, proposal).await?.into_iter().map(board::pending_turn).collect();
        let returned = after_restore::returned_text(&gate_input.senders).filter(|_| grant.role.may(Permission::Administer));
        let board = board::build(gate_input, requested, names, caller).await?;
        Ok(ReviewBoard { owed: pending_turns, arrived, shares, returned, ..board })
    }
}

#[async_trait]
impl Handle<GetGate> for Service {
    async fn handle(&self, caller: &Caller, GetGate { proposal }: GetGate) -> Result<Gate> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        Ok(self.current_gate_input(proposal).await?.gate())
    }
}

#[async_trait]
impl Handle<SubmitReview> for Service {
    async fn handle(&self, caller: &Caller, SubmitReview { proposal, revision, verdict, summary, sent }: SubmitReview) -> Result<ReviewId> {
        if let Some(sent) = sent {
            self.require_same_revision(caller, proposal, revision, sent).await?;
        }
        let permission = if verdict == Verdict::Comment { Permission::Discuss } else { Permission::Judge };
        let grant = self.authorize_proposal(caller, proposal, permission).await?;
        let summary = markdown_fields::optional("summary", &summary)?;
        self.publish_review(caller, grant, proposal, NewVerdict { revision, verdict, summary, carried_from: None }).await
    }
}

impl Service {
    /// Publishes a verdict together with the caller's drafts.
    async fn publish_review(&self, caller: &Caller, grant: Grant, proposal: ProposalId, new: NewVerdict<'_>) -> Result<ReviewId> {
        let NewVerdict { revision, verdict, summary, carried_from } = new;
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        let newest = require_reviewable(&mut change.tx, caller, &context, revision).await?;
        let (id, by, at) = (ReviewId(fresh_id()), caller.account, change.at);
        db::reviews::insert(&mut change.tx, db::reviews::NewReview { id, proposal, revision, by, verdict, summary, carried_from, at })
            .await?;
        if verdict == Verdict::RequestChanges {
            // The admin who overrode earlier objections has not seen this one.
            db::overrides::delete(&mut change.tx, proposal, RequirementName::NoChangesRequested).await?;
        }
        let authors = other_authors(&mut change.tx, &context, newest.seq, by).await?;
        let unread = db::inbox::fold_feedback(&mut change.tx, proposal, by, &authors, at).await?;
        let drafts = publish_drafts(&mut change, caller, &context, &authors).await?;
        let mentions =
            DoneFilter { account: Some(by), reason: Some(InboxReason::Mentioned), proposal: Some(proposal), ..DoneFilter::default() };
        change.clear_notifications(mentions).await?;
        change.sync_review_requests(proposal, Some(by)).await?;
        change.notify_named(proposal, MentionContext::Review, summary, &authors).await?;
        let nonzero = |count: usize| Some(count).filter(|count| *count > 0);
        let (comments, suggestions) = (nonzero(unread.comments + drafts.comments), nonzero(unread.suggestions + drafts.suggestions));
        let detail = InboxDetail { revision: Some(revision), verdict: Some(verdict), comments, suggestions, ..InboxDetail::default() };
        change.notify(&authors, change.notification(proposal, InboxReason::Verdict, &detail)).await?;
        change.commit().await?;
        Ok(id)
    }
}

/// Checks that the caller can review that revision now, and returns the newest revision.
async fn require_reviewable(
    tx: &mut PgConnection,
    caller: &Caller,
    context: &ProposalContext,
    revision: i32,
) -> Result<db::revisions::RevisionRow> {
    let newest = db::revisions::find_latest(&mut *tx, context.proposal).await?;
    let Some(newest) = newest.filter(|_| context.state == ProposalState::InReview) else {
        return Err(Error::invalid("revision", "This proposal has not been sent for review yet."));
    };
    if !db::revisions::exists(&mut *tx, context.proposal, revision).await? {
        return Err(Error::missing(format!("There is no revision {revision}; the newest is {}.", newest.number)));
    }
    if db::reviews::count_by_account(tx, context.proposal, caller.account).await? >= MAX_REVIEWS {
        return Err(Error::conflict(
            "too-many-reviews",
            "You have reached the limit of 100 reviews on this proposal. Continue in a thread.",
        ));
    }
    Ok(newest)
}

/// Returns the proposal's creator and everyone who edited it up to `seq`.
pub(crate) async fn authors(db: impl PgExecutor<'_>, context: &ProposalContext, seq: i64) -> sqlx::Result<Vec<AccountId>> {
    let authors = db::authors::list_up_to(db, context.proposal, seq).await?;
    let mut accounts: Vec<AccountId> = authors.iter().chain([&context.by]).filter_map(|person| person.id).collect();
    accounts.sort_unstable();
    accounts.dedup();
    Ok(accounts)
}

/// As [`authors`], without the person who is acting.
pub(crate) async fn other_authors(
    tx: &mut PgConnection,
    context: &ProposalContext,
    seq: i64,
    acting: AccountId,
) -> sqlx::Result<Vec<AccountId>> {
    let mut accounts = authors(tx, context, seq).await?;
    accounts.retain(|account| *account != acting);
    Ok(accounts)
}
