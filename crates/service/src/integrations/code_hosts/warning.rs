//! Warns a team's admins of a status that cannot be set, because the one before it may let the pull request be merged.

use db::connections::ConnectionRow;
use db::deliveries::DueDelivery;
use db::{pull_requests, readings};
use time::Duration;

use crate::integrations::attempt::Outcome;
use crate::{Result, Service};

/// A failure that may pass is worth a warning if the retry after five seconds fails too, or if the host wants a longer pause than this.
const LONGEST_HICCUP: Duration = Duration::MINUTE;

impl Service {
    /// Also has the host's pull requests read again when it is back from an outage.
    pub(crate) async fn note_status_outcome(&self, host: &ConnectionRow, due: &DueDelivery, outcome: &Outcome) -> Result<()> {
        match outcome {
            Outcome::Delivered(_) => Ok(readings::queue_if_back(&self.db, host.id).await?),
            Outcome::Failed { why, pause } => {
                readings::mark_away(&self.db, host.id).await?;
                if due.attempts > 1 || *pause > Some(LONGEST_HICCUP) { self.warn_of_status(host, due, why).await } else { Ok(()) }
            }
            Outcome::Denied(why) | Outcome::Refused(why) => self.warn_of_status(host, due, why).await,
            // Admins hear that the connection is switched off.
            Outcome::Skipped | Outcome::Gone(_) => Ok(()),
        }
    }

    async fn warn_of_status(&self, host: &ConnectionRow, due: &DueDelivery, why: &str) -> Result<()> {
        let mut change = self.change_without_role().await?;
        let Some(name) = pull_requests::mark_unset(&mut *change.tx, due.id, why).await? else { return change.commit().await };
        let text = format!(
            "Quorum cannot set the status of {name} for the team {}, at {}. {why}\n\nThe pull request keeps its earlier status, so it might \
             be merged although its design does not allow that. Others may be affected too. Quorum keeps trying, and lists its attempts at",
            host.slug, host.label
        );
        self.tell_admins(&mut change, host, "Quorum cannot set the status of a pull request", &text).await?;
        change.commit().await
    }
}
