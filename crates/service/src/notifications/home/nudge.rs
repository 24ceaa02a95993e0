//! Nudge: reminds the people whom a proposal waits for.

use api::home::Nudge;
use async_trait::async_trait;
use bus::Hint;
use db::inbox::DoneFilter;
use model::account::Caller;
use model::ids::{AccountId, ProposalId};
use model::inbox::{InboxDetail, InboxReason};
use model::next_step::Step;
use model::proposal::ProposalState;
use model::role::Permission;
use time::Duration;

use crate::change::Change;
use crate::{Error, Handle, Result, Service};

/// For each proposal, whoever nudges, so that a whole team cannot pile on.
pub(super) const NUDGE_PAUSE: Duration = Duration::DAY;

#[async_trait]
impl Handle<Nudge> for Service {
    async fn handle(&self, caller: &Caller, Nudge { proposal }: Nudge) -> Result<()> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Discuss).await?;
        // Before the locks, because it may ask the room.
        let progress = self.progress(&[proposal], caller.account).await?.remove(&proposal);
        let turn = progress.and_then(|progress| progress.facts?.turn_to_nudge());
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        let newest = db::revisions::find_latest(&mut *change.tx, proposal).await?.filter(|_| context.state == ProposalState::InReview);
        let newest = newest.ok_or_else(|| Error::conflict("not-in-review", "This text has not been sent for review."))?;
        let mut people: Vec<AccountId> = turn.iter().flat_map(|turn| &turn.people).filter_map(|person| person.id).collect();
        // A turn names only the first few of those who are awaited.
        let is_review = turn.is_some_and(|turn| turn.step == Step::Review);
        let awaited = if is_review { db::review_requests::list_awaited(&mut *change.tx, proposal).await? } else { Vec::new() };
        people.retain(|account| !awaited.contains(account));
        if people.is_empty() && awaited.is_empty() {
            return Err(Error::conflict("nobody-to-nudge", "This text is waiting for you, or for nobody who can be reminded."));
        }
        if !db::home::mark_nudged(&mut change.tx, proposal, change.at - NUDGE_PAUSE, change.at).await? {
            return Err(Error::conflict("nudged-today", "Somebody has already sent a nudge within the last day. Try again tomorrow."));
        }
        // A nudge is no progress, so the design stays where it is in lists.
        change.broadcast_only(Hint::Proposal { team: context.team, id: proposal });
        let due = context.due.map(|due| due.to_string());
        let detail = InboxDetail { revision: Some(newest.number), due, nudged: true, ..InboxDetail::default() };
        change.notify(&awaited, change.notification(proposal, InboxReason::ReviewRequested, &detail)).await?;
        change.notify(&people, change.notification(proposal, InboxReason::Nudged, &detail)).await?;
        change.commit().await
    }
}

impl Change {
    /// A nudge has done its work once its receiver acts in the proposal.
    pub async fn end_nudge(&mut self, proposal: ProposalId) -> Result<()> {
        let (account, reason) = (Some(self.by.account), Some(InboxReason::Nudged));
        self.clear_notifications(DoneFilter { account, reason, proposal: Some(proposal), ..DoneFilter::default() }).await
    }
}
