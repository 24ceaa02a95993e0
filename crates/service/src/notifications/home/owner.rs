//! Tells a design's owner of changes to it that they would not hear of otherwise.

use db::context::ProposalContext;
use model::inbox::{InboxDetail, InboxReason, WatchEvent};

use crate::Result;
use crate::change::Change;

impl Change {
    /// `news` is that the change was sent or merged. An owner who opened, wrote, reviewed or is asked to review it is not told.
    pub async fn tell_owner(&mut self, context: &ProposalContext, news: WatchEvent) -> Result<()> {
        if context.version == 0 {
            return Ok(());
        }
        let owner = db::home::find_absent_owner(&mut *self.tx, context.proposal, news == WatchEvent::Sent).await?;
        let Some(owner) = owner.filter(|owner| *owner != self.by.account) else { return Ok(()) };
        let detail = InboxDetail { news: Some(news), ..InboxDetail::default() };
        self.notify(&[owner], self.notification(context.proposal, InboxReason::DesignChanged, &detail)).await
    }
}
