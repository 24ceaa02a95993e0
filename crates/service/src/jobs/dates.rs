//! Sends the reminders of follow-ups and re-checks whose time has come.

use bus::Hint;
use db::reminders::DueReminder;
use model::inbox::{InboxDetail, Reminder};

use crate::review::decisions::words::FirstWords;
use crate::{Result, Service};

impl Service {
    pub(super) async fn send_due_reminders(&self) -> Result<()> {
        for reminder in db::reminders::list_due(&self.db, None, self.clock.now()).await? {
            self.send_reminder(reminder).await?;
        }
        Ok(())
    }

    async fn send_reminder(&self, reminder: DueReminder) -> Result<()> {
        let Some((mut change, _)) = self.change_proposal_in_job(reminder.proposal).await? else { return Ok(()) };
        // While this waited for the lock, another process may have sent the reminder, or somebody may have changed the date.
        if !db::reminders::list_due(&mut *change.tx, Some(reminder.design), change.at).await?.contains(&reminder) {
            return Ok(());
        }
        let mut detail = InboxDetail {
            due: Some(reminder.due.to_string()),
            reminder: Some(if reminder.has_passed { Reminder::Passed } else { Reminder::Soon }),
            ..InboxDetail::default()
        };
        if let Some(thread) = reminder.thread {
            let own = db::decisions::find_follow_up(&mut *change.tx, thread).await?.map_or_default(|stored| stored.words);
            detail.quote = Some(FirstWords::load_in(&mut change.tx, &[thread], change.at).await?.unless(&own, thread));
        }
        db::reminders::send(&mut change.tx, reminder, &detail, change.at).await?;
        change.broadcast_only(Hint::Inbox { account: reminder.account });
        change.commit().await
    }
}
