//! Brings connections in line with the keys that a server starts with.

use db::connections::ConnectionRow;
use db::locks::TeamLock;

use super::secrets::WRONG_KEY;
use crate::operating::security_events::Action;
use crate::{Result, Service};

impl Service {
    /// Seals again what only the older key opens, switches off what no key opens, and switches that on again once its key is back.
    pub async fn review_secrets(&self) -> Result<()> {
        let (keys, mut locked) = (&self.integrations.keys, 0);
        for row in db::connections::list(&self.db, None, None).await? {
            let id = row.id.0.as_bytes();
            if keys.open(id, &row.secrets).is_none() {
                locked += 1;
                self.switch_off(&row, WRONG_KEY).await?;
            } else if keys.needs_older(id, &row.secrets) || waits_for_key(&row) {
                self.adopt_connection(&row).await?;
            }
        }
        if locked > 0 {
            tracing::warn!(
                connections = locked,
                "no key in QUORUM_SECRETS_KEY opens some connections; they are off until their key is back"
            );
        }
        Ok(())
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

/// A connection that is off for any other reason stays off.
fn waits_for_key(row: &ConnectionRow) -> bool {
    row.off.as_deref() == Some(WRONG_KEY)
}
