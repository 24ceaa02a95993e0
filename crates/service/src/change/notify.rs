//! Notifications: the entries that a change adds to inboxes or marks as done. E-mails are made from those entries later.

use bus::Hint;
use db::inbox::{DoneFilter, Notification, WatcherUpdate};
use model::ids::{AccountId, ProposalId};
use model::inbox::{Decided, InboxDetail, InboxReason};

use super::Change;
use crate::Result;

impl Change {
    /// Describes a notification from the caller about a proposal.
    pub fn notification<'a>(&self, proposal: ProposalId, reason: InboxReason, detail: &'a InboxDetail) -> Notification<'a> {
        Notification { reason, team: self.by.team, proposal, thread: None, actor: self.by.account, detail, at: self.at }
    }

    /// Sends the other authors a message about the caller's decision, which `detail` describes.
    pub async fn tell_authors(&mut self, proposal: ProposalId, decided: Decided, detail: InboxDetail) -> Result<()> {
        let detail = InboxDetail { decided: Some(decided), ..detail };
        let news = self.notification(proposal, InboxReason::DesignChanged, &detail);
        Ok(db::inbox::insert_decision(&mut self.tx, news).await?)
    }

    /// Notifies only the people who watch the proposal.
    pub async fn notify_watchers(&mut self, proposal: ProposalId, detail: &InboxDetail) -> Result<()> {
        let news = WatcherUpdate { proposal, actor: self.by.account, detail, at: self.at };
        let changed = db::inbox::notify_watchers(&mut self.tx, news).await?;
        self.inboxes_changed(changed);
        Ok(())
    }
}

impl<By> Change<By> {
    /// Makes it these people's turn, and notifies the people who watch the proposal.
    pub async fn notify(&mut self, people: &[AccountId], notification: Notification<'_>) -> Result<()> {
        // One statement cannot update the same entry twice.
        let mut people = people.to_vec();
        people.sort_unstable();
        people.dedup();
        let changed = db::inbox::upsert(&mut self.tx, &people, notification).await?;
        self.inboxes_changed(changed);
        Ok(())
    }

    /// Marks the matching inbox entries as done.
    pub async fn clear_notifications(&mut self, filter: DoneFilter) -> Result<()> {
        let changed = db::inbox::mark_done(&mut self.tx, filter, self.at).await?;
        self.inboxes_changed(changed);
        Ok(())
    }

    /// Marks these people's entries for answers that were sent together as done.
    pub async fn end_answers(&mut self, proposal: ProposalId, people: &[AccountId]) -> Result<()> {
        let changed = db::inbox::end_answers(&mut self.tx, proposal, people, self.at).await?;
        self.inboxes_changed(changed);
        Ok(())
    }

    /// Makes the review requests in inboxes match the people that the proposal now waits for.
    pub async fn sync_review_requests(&mut self, proposal: ProposalId, actor: Option<AccountId>) -> Result<()> {
        // Whatever changes whom it waits for can also start the time for comments.
        self.check_comment_time(proposal).await?;
        let changed = db::inbox::sync_review_requests(&mut self.tx, proposal, actor, self.at).await?;
        self.inboxes_changed(changed);
        Ok(())
    }

    /// Refreshes the inboxes that list these proposals, because they were opened, closed, paused or archived, or are no longer so.
    pub async fn refresh_inboxes(&mut self, proposals: &[ProposalId]) -> Result<()> {
        let changed = db::inbox::list_affected_accounts(&mut *self.tx, proposals).await?;
        self.inboxes_changed(changed);
        Ok(())
    }

    fn inboxes_changed(&mut self, accounts: Vec<AccountId>) {
        for account in accounts {
            self.broadcast(Hint::Inbox { account });
        }
    }
}
