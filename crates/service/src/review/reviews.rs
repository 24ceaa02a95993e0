//! Reviews and the gate: their port, and publishing a review.

use api::reviews::{GetGate, SubmitReview};
use async_trait::async_trait;
use db::context::ProposalContext;
use db::inbox::DoneFilter;
use model::account::Caller;
use model::decision::MAX_WORDS;
use model::gate::{Gate, RequirementName};
use model::ids::{AccountId, ProposalId, ReviewId};
use model::inbox::{InboxDetail, InboxReason, MentionContext};
use model::input::{markdown_fields, text_fields};
use model::proposal::ProposalState;
use model::review::Verdict;
use model::role::Permission;
use model::thread::Outcome;
use platform::clock::fresh_id;
use sqlx::{PgConnection, PgExecutor};

use crate::access::Grant;
use crate::discussion::threads::disagree::add_to_approval;
use crate::discussion::threads::publish::publish_drafts;
use crate::discussion::threads::resolve::resolve_own_points;
use crate::discussion::threads::summaries::post_summary;
use crate::{Error, Handle, Result, Service};

mod after_restore;
mod board;
mod carry_forward;
mod decline;
mod incoming;
pub(crate) mod overrides;
mod request_note;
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
    /// Whether an approval also resolves the reviewer's open points.
    resolve_own: bool,
    /// The summary as a comment, if it is to be posted as one too.
    comment: Option<String>,
    /// What an approver disagrees with, as a comment.
    disagreement: Option<String>,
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
    async fn handle(&self, caller: &Caller, review: SubmitReview) -> Result<ReviewId> {
        let SubmitReview { proposal, revision, verdict, summary, sent, resolve_own, disagreement, as_point } = review;
        if let Some(sent) = sent {
            self.require_same_revision(caller, proposal, revision, sent).await?;
        }
        let permission = if verdict == Verdict::Comment { Permission::Discuss } else { Permission::Judge };
        let grant = self.authorize_proposal(caller, proposal, permission).await?;
        let summary = markdown_fields::optional("summary", &summary)?;
        let comment = if as_point && !summary.is_empty() { Some(self.prepare_comment(grant.team, summary).await?) } else { None };
        let disagreement = self.prepare_disagreement(grant, verdict, &disagreement).await?;
        let new = NewVerdict { revision, verdict, summary, carried_from: None, resolve_own, comment, disagreement };
        self.publish_review(caller, grant, proposal, new).await
    }
}

impl Service {
    async fn prepare_disagreement(&self, grant: Grant, verdict: Verdict, words: &str) -> Result<Option<String>> {
        if words.trim().is_empty() {
            return Ok(None);
        }
        if verdict != Verdict::Approve {
            return Err(Error::invalid("disagreement", "Only an approval can have a disagreement. Put your words in the summary."));
        }
        text_fields::limited("disagreement", &render::strip_markup(markdown_fields::required("disagreement", words)?), MAX_WORDS)?;
        self.prepare_answer(grant.team, Some(Outcome::Disagree), words).await.map(Some)
    }

    /// Publishes a verdict together with the caller's drafts.
    async fn publish_review(&self, caller: &Caller, grant: Grant, proposal: ProposalId, new: NewVerdict<'_>) -> Result<ReviewId> {
        let NewVerdict { revision, verdict, summary, carried_from, resolve_own, comment, disagreement } = new;
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        let newest = require_reviewable(&mut change.tx, caller, &context, revision).await?;
        if verdict == Verdict::Approve
            && caller.token.is_some()
            && db::policies::find_by_design(&mut *change.tx, context.design).await?.policy.needs_browser()
        {
            return Err(Error::conflict(
                "needs-browser",
                "The merge rules of this design take approvals only from a browser. Approve it there.",
            ));
        }
        let (id, by, at) = (ReviewId(fresh_id()), caller.account, change.at);
        db::reviews::insert(&mut change.tx, db::reviews::NewReview { id, proposal, revision, by, verdict, summary, carried_from, at })
            .await?;
        if verdict == Verdict::RequestChanges {
            // The admin who overrode earlier objections has not seen this one.
            db::overrides::delete(&mut change.tx, proposal, RequirementName::NoChangesRequested).await?;
        }
        if verdict == Verdict::Approve {
            resolve_own_points(&mut change, proposal, resolve_own).await?;
        }
        let authors = other_authors(&mut change.tx, &context, newest.seq, by).await?;
        let unread = db::inbox::fold_feedback(&mut change.tx, proposal, by, &authors, at).await?;
        let drafts = publish_drafts(&mut change, caller, &context, &authors).await?;
        if let Some(body) = comment {
            post_summary(&mut change, &context, (id, revision, verdict), &body).await?;
        }
        let mentions =
            DoneFilter { account: Some(by), reason: Some(InboxReason::Mentioned), proposal: Some(proposal), ..DoneFilter::default() };
        change.clear_notifications(mentions).await?;
        change.clear_notifications(DoneFilter { reason: Some(InboxReason::DesignChanged), ..mentions }).await?;
        change.clear_notifications(DoneFilter { reason: Some(InboxReason::Nudged), ..mentions }).await?;
        change.end_answers(proposal, &[by]).await?;
        change.sync_review_requests(proposal, Some(by)).await?;
        change.notify_named(proposal, MentionContext::Review, summary, &authors).await?;
        let nonzero = |count: usize| Some(count).filter(|count| *count > 0);
        let (comments, suggestions) = (nonzero(unread.comments + drafts.comments), nonzero(unread.suggestions + drafts.suggestions));
        let detail = InboxDetail { revision: Some(revision), verdict: Some(verdict), comments, suggestions, ..InboxDetail::default() };
        change.notify(&authors, change.notification(proposal, InboxReason::Verdict, &detail)).await?;
        if let Some(body) = disagreement {
            add_to_approval(&mut change, &context, revision, &body).await?;
        }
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
        return Err(Error::invalid("revision", "This text has not been sent for review yet."));
    };
    if !db::revisions::exists(&mut *tx, context.proposal, revision).await? {
        return Err(Error::missing(format!("There is no revision {revision}; the newest is {}.", newest.number)));
    }
    if db::reviews::count_by_account(tx, context.proposal, caller.account).await? >= MAX_REVIEWS {
        return Err(Error::conflict("too-many-reviews", "You have reached the limit of 100 reviews on this text. Continue in a comment."));
    }
    Ok(newest)
}

/// Returns the proposal's creator, their successor and everyone who edited it up to `seq`.
pub(crate) async fn authors(db: impl PgExecutor<'_>, context: &ProposalContext, seq: i64) -> sqlx::Result<Vec<AccountId>> {
    db::authors::list_responsible(db, context.proposal, seq).await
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
