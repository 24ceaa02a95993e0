//! Requests reviews of a revision: from the people chosen, from owners, and from those who reviewed an earlier one.

use db::context::ProposalContext;
use db::inbox::DoneFilter;
use model::approval::CoverageInput;
use model::ids::{AccountId, OwnerId, ProposalId};
use model::inbox::{InboxDetail, InboxReason};
use model::policy::ApprovalScope;
use model::request::Party;
use model::{approval, owner};

use crate::Result;
use crate::change::Change;
use crate::review::snapshots;

/// Stores the requests. `components` pairs each changed component of the architecture with its owner.
pub(super) async fn request(
    change: &mut Change,
    context: &ProposalContext,
    chosen: &[Party],
    components: &[(String, String)],
) -> Result<()> {
    ask(change, context.proposal, chosen).await?;
    db::owners::replace_component_requests(&mut change.tx, (context.team, context.proposal), components, change.at).await?;
    ask_owners(change, context).await
}

/// Asks these people and groups, even if they have declined or reviewed before.
pub(super) async fn ask(change: &mut Change, proposal: ProposalId, chosen: &[Party]) -> sqlx::Result<()> {
    db::review_requests::clear_declines(&mut change.tx, proposal, chosen).await?;
    db::reviews::upsert_requests(&mut change.tx, proposal, chosen, change.by.account, change.at).await
}

/// Requests a review from the owners of the sections that the newest revision changes and of the design's labels, and from no other owner.
pub(crate) async fn ask_owners<By>(change: &mut Change<By>, context: &ProposalContext) -> Result<()> {
    let owners = db::owners::list_by_design(&mut *change.tx, context.design).await?;
    let mut affected: Vec<OwnerId> = Vec::new();
    if !owners.is_empty() {
        let revision = db::revisions::find_latest(&mut *change.tx, context.proposal).await?.map_or(0, |newest| newest.number);
        let wanted = db::gates::Wanted { proposal: context.proposal, revision, base: context.base, with_approved: false, with_bases: true };
        let rows = db::gates::find(&mut *change.tx, wanted).await?;
        let (revisions, accepted) = snapshots::align(&mut change.tx, context, rows.revisions, rows.versions).await?;
        let held =
            CoverageInput { scope: ApprovalScope::BySection, revisions: &revisions, accepted: &accepted, base: context.base, authors: &[] };
        affected.extend(owner::affected_owners(&owners, held).into_iter().map(|owner| owner.id));
    }
    Ok(db::owners::replace_requests(&mut change.tx, context.proposal, &affected, change.at).await?)
}

/// Notifies everyone that a new revision waits for. For a revision that is sent again, notifies only those who were just asked.
pub(super) async fn notify_reviewers(change: &mut Change, proposal: ProposalId, is_new: bool, detail: &InboxDetail) -> Result<()> {
    let sender = change.by.account;
    let reviewers = if is_new {
        let submitted: Vec<_> = db::reviews::list(&mut *change.tx, proposal).await?.into_iter().map(|review| review.submitted).collect();
        let earlier: Vec<AccountId> =
            approval::current_verdicts(&submitted).filter_map(|submitted| submitted.by.id).filter(|by| *by != sender).collect();
        db::review_requests::insert_missing(&mut change.tx, proposal, &earlier, sender, change.at).await?;
        db::review_requests::list_awaited(&mut *change.tx, proposal).await?
    } else {
        let just_asked = db::reviews::list_requested_at(&mut *change.tx, proposal, change.at).await?;
        db::review_requests::list_awaited(&mut *change.tx, proposal)
            .await?
            .into_iter()
            .filter(|account| just_asked.contains(account))
            .collect()
    };
    change.end_answers(proposal, &reviewers).await?;
    change.notify(&reviewers, change.notification(proposal, InboxReason::ReviewRequested, detail)).await?;
    // Sending again is the sender's answer to those who declined.
    let declined =
        DoneFilter { account: Some(sender), reason: Some(InboxReason::Declined), proposal: Some(proposal), ..DoneFilter::default() };
    change.clear_notifications(declined).await?;
    change.sync_review_requests(proposal, Some(sender)).await
}
