//! Nudge: reminds the people whom a proposal waits for.

use api::home::Nudge;
use async_trait::async_trait;
use bus::Hint;
use model::account::Caller;
use model::inbox::{InboxDetail, InboxReason};
use model::proposal::ProposalState;
use model::role::Permission;
use model::status::Status;
use time::Duration;

use crate::{Error, Handle, Result, Service};

/// For each proposal, whoever nudges, so that a whole team cannot pile on.
pub(super) const NUDGE_PAUSE: Duration = Duration::DAY;

/// Returns whether a proposal in review waits for its reviewers. Otherwise it waits for the person who opened it.
pub(super) fn is_with_reviewers(status: Status, anyone_awaited: bool, overdue: bool) -> bool {
    anyone_awaited && (overdue || status != Status::ChangesRequested)
}

#[async_trait]
impl Handle<Nudge> for Service {
    async fn handle(&self, caller: &Caller, Nudge { proposal }: Nudge) -> Result<()> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Discuss).await?;
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        let newest = db::revisions::find_latest(&mut *change.tx, proposal).await?.filter(|_| context.state == ProposalState::InReview);
        let newest = newest.ok_or_else(|| Error::conflict("not-in-review", "This proposal has not been sent for review."))?;
        let changes_requested = db::statuses::load(&mut *change.tx, &[proposal]).await?.iter().any(|row| row.changes_requested);
        let shown = db::home::load_rows(&mut *change.tx, &[proposal], caller.account, change.at).await?;
        let overdue = shown.iter().any(|row| row.due.is_some_and(|due| due < row.today));
        let mut people = db::review_requests::list_awaited(&mut *change.tx, proposal).await?;
        people.retain(|account| *account != caller.account);
        let mut reason = InboxReason::ReviewRequested;
        if !is_with_reviewers(Status::InReview.reviewed(false, changes_requested), !people.is_empty(), overdue) {
            (people, reason) = (context.by.id.filter(|by| *by != caller.account).into_iter().collect(), InboxReason::Nudged);
        }
        if people.is_empty() {
            return Err(Error::conflict("nobody-to-nudge", "This proposal is not waiting for anyone else."));
        }
        if !db::home::mark_nudged(&mut change.tx, proposal, change.at - NUDGE_PAUSE, change.at).await? {
            return Err(Error::conflict("nudged-today", "Somebody has nudged within the last day. Try again tomorrow."));
        }
        // A nudge is no progress, so the design stays where it is in lists.
        change.broadcast_only(Hint::Proposal { team: context.team, id: proposal });
        let due = context.due.map(|due| due.to_string());
        let detail = InboxDetail { revision: Some(newest.number), due, nudged: true, ..InboxDetail::default() };
        change.notify(&people, change.notification(proposal, reason, &detail)).await?;
        change.commit().await
    }
}
