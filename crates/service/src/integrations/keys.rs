//! Brings connections in line with the keys that a server starts with.

use db::connections::ConnectionRow;
use db::locks::TeamLock;
use platform::sealing::Keys;

use super::secrets::WRONG_KEY;
use crate::operating::security_events::Action;
use crate::{Result, Service};

impl Service {
    /// Seals again what only the older key opens, switches off what no key opens, and switches that on again once its key is back.
    pub async fn review_secrets(&self) -> Result<()> {
        for row in db::connections::list(&self.db, None, None).await? {
            if self.integrations.keys.needs_older(row.id.0.as_bytes(), &row.secrets) || waits_for_key(&row) {
                self.adopt_connection(&row).await?;
            }
        }
        self.switch_off_locked().await
    }

    /// Switches off all that no key opens. One transaction does it, so that only one of several processes sends the e-mail.
    pub(super) async fn switch_off_locked(&self) -> Result<()> {
        let keys = &self.integrations.keys;
        let mut locked = db::connections::list(&self.db, None, None).await?;
        locked.retain(|row| self.open(row.clone()).is_none());
        if locked.is_empty() {
            return Ok(());
        }
        let cause = explain_missing_key(keys);
        tracing::error!(connections = locked.len(), "webhooks, chat and code hosts are off. {cause}");
        let (mut change, mut teams) = (self.change_without_role().await?, Vec::new());
        for row in &locked {
            if db::connections::update_off(&mut change.tx, row.id, Some(WRONG_KEY), true).await? {
                teams.push(row.team.0);
            }
        }
        if teams.is_empty() {
            return Ok(());
        }
        change.log(Action::ConnectionChanged, None, &format!("A missing key has switched off {} of the teams’ integrations", teams.len()));
        let text = format!(
            "Quorum at {} lacks a key for secrets, so it has switched off the webhooks, chat and code hosts that need it. Events wait \
             meanwhile, and pull requests keep their earlier statuses.\n\nOnly the server’s operator can fix this. {cause}",
            self.config.links.page("/"),
        );
        for address in db::connections::list_key_addresses(&mut *change.tx, &teams).await? {
            change.mail_notice(&address, "Quorum’s integrations are off, because a key is missing", &text).await?;
        }
        change.commit().await
    }

    /// Reads the connection again under the lock that admins take, because another process may be giving it a new secret.
    async fn adopt_connection(&self, seen: &ConnectionRow) -> Result<()> {
        let mut change = self.change_without_role().await?;
        db::locks::team(&mut *change.tx, seen.team, TeamLock::Members).await?;
        let current = db::connections::list(&mut *change.tx, None, Some(seen.id)).await?.pop();
        let Some(opened) = current.and_then(|row| self.open(row)) else { return Ok(()) };
        let row = &opened.row;
        db::connections::update_secrets(&mut change.tx, row.id, &self.seal(row.id, &opened.secrets)?).await?;
        if waits_for_key(row) && db::connections::update_off(&mut change.tx, row.id, None, false).await? {
            db::deliveries::requeue(&mut change.tx, row.id, None).await?;
            let name = format!("{} to {} in {}", row.kind.title(), row.label, row.slug);
            change.log(Action::ConnectionChanged, None, &format!("{name} is switched on, because its key is back"));
        }
        change.commit().await
    }
}

/// Tells an operator why these keys do not open some connections, and what to do.
pub fn explain_missing_key(keys: &Keys) -> String {
    let cause = if keys.is_set() {
        "QUORUM_SECRETS_KEY is not the key that encrypted their secrets. Add the earlier key to it, as in CURRENT,EARLIER,"
    } else {
        "QUORUM_SECRETS_KEY is not set, and a new key cannot decrypt their secrets. Set it to the earlier key"
    };
    format!(
        "{cause} and restart; they then come back on by themselves. If that key is lost for good, admins must add them again under a new one."
    )
}

/// A connection that is off for any other reason stays off.
fn waits_for_key(row: &ConnectionRow) -> bool {
    row.off.as_deref() == Some(WRONG_KEY)
}
