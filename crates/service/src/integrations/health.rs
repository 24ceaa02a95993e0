//! Whether a connection works, and switching it off when it does not.

use db::connections::ConnectionRow;
use model::retry;
use model::team_life::TeamState;
use time::Duration;

use super::attempt::Outcome;
use super::secrets::WRONG_KEY;
use crate::change::{Change, NoRole};
use crate::operating::security_events::Action;
use crate::{Result, Service};

/// A connection that has failed for this long is switched off. It outlasts a long weekend's outage.
const OFF_AFTER: Duration = Duration::days(5);
/// The fourth attempt comes after half an hour. An earlier failure can be a hiccup, long after an outage that nothing has followed.
const SURE_AFTER_ATTEMPTS: i32 = 4;
const TOO_LONG: &str = "Nothing has reached it for five days.";

impl Service {
    /// Keeps a connection's health, and switches it off if it is gone or has failed for too long.
    pub(crate) async fn note_outcome(&self, row: &ConnectionRow, outcome: &Outcome, attempts: i32) -> Result<()> {
        let now = self.clock.now();
        let is_dead = attempts >= SURE_AFTER_ATTEMPTS && row.failing_since.is_some_and(|since| now - since >= OFF_AFTER);
        match outcome {
            Outcome::Skipped | Outcome::Refused(_) => Ok(()),
            Outcome::Delivered(_) => self.note_success(row).await,
            Outcome::Gone(why) if why == WRONG_KEY => self.switch_off_locked().await,
            Outcome::Gone(why) => self.switch_off(row, why).await,
            Outcome::Failed { why, .. } | Outcome::Denied(why) if is_dead => self.switch_off(row, &format!("{TOO_LONG} {why}")).await,
            Outcome::Failed { why, .. } | Outcome::Denied(why) => {
                Ok(db::connections::update_health(&self.db, row.id, Some(why), now).await?)
            }
        }
    }

    /// Ends an outage, and sends what was given up in it: the retries end two days before anybody would be told.
    pub(super) async fn note_success(&self, row: &ConnectionRow) -> Result<()> {
        if let Some(since) = row.failing_since {
            // What was given up sooner failed while others arrived, so it would fail again.
            db::deliveries::revive_given_up(&self.db, row.id, since + Duration::DAY, retry::DELIVERY.max_attempts).await?;
        }
        Ok(db::connections::update_health(&self.db, row.id, None, self.clock.now()).await?)
    }

    /// Switches off those that have failed for too long and have nothing left to try. A short outage in a quiet week does not count.
    pub(crate) async fn switch_off_given_up(&self) -> Result<()> {
        for id in db::connections::list_given_up(&self.db, self.clock.now() - OFF_AFTER, retry::DELIVERY.max_attempts).await? {
            if let Some(row) = db::connections::list(&self.db, None, Some(id)).await?.pop()
                && let Some(why) = &row.problem
            {
                self.switch_off(&row, &format!("{TOO_LONG} {why}")).await?;
            }
        }
        Ok(())
    }

    /// Switches a connection off, and tells the team's admins on Home and by e-mail.
    pub(crate) async fn switch_off(&self, row: &ConnectionRow, why: &str) -> Result<()> {
        let mut change = self.change_without_role().await?;
        if !db::connections::update_off(&mut change.tx, row.id, Some(why), true).await? {
            return Ok(());
        }
        let name = format!("{} to {}", row.kind.title(), row.label);
        change.log(Action::ConnectionChanged, None, &format!("{name} in {} is switched off", row.slug));
        let text = format!("Quorum has switched off an integration of the team {}: {name}. {why}\n\nSwitch it on again at", row.slug);
        self.tell_admins(&mut change, row, "Quorum has switched off one of your team’s integrations", &text).await?;
        change.commit().await
    }

    /// Sends the team's admins a text that leads up to the address of its connections' page.
    pub(super) async fn tell_admins(&self, change: &mut Change<NoRole>, row: &ConnectionRow, subject: &str, text: &str) -> Result<()> {
        let mut text = format!("{text} {}", self.config.links.page(&format!("/teams/{}/settings/integrations", row.slug)));
        if db::team_life::find_state(&mut *change.tx, row.team).await?.0 == TeamState::Archived {
            text.push_str("\n\nThe team is archived, so unarchive it first.");
        }
        for address in db::connections::list_admin_addresses(&mut *change.tx, row.team).await? {
            change.mail_notice(&address, subject, &text).await?;
        }
        Ok(())
    }
}
