//! A connection whose admin has left, or whose API token was revoked, waits until an admin takes it over. Triggers notice both.

use api::integrations::TakeOverConnection;
use async_trait::async_trait;
use db::connections::ConnectionRow;
use model::account::Caller;
use model::ids::{AccountId, TeamId};
use model::integration::Purpose;

use super::connections::{catch_up, commit};
use crate::change::Change;
use crate::operating::security_events::Action;
use crate::{Handle, Result, Service};

#[async_trait]
impl Handle<TakeOverConnection> for Service {
    async fn handle(&self, caller: &Caller, TakeOverConnection { team, connection }: TakeOverConnection) -> Result<()> {
        let (mut change, row) = self.change_connection(caller, &team, connection).await?;
        take_over(&mut change, &row).await?;
        commit(change, &row, (Action::ConnectionChanged, "taken over")).await
    }
}

/// Makes the caller answer for a connection, and switches it on if it has only waited for that.
pub(super) async fn take_over(change: &mut Change, row: &ConnectionRow) -> Result<()> {
    db::connections::update_keeper(&mut change.tx, row.id, change.by.account, change.by.token).await?;
    if row.orphaned_at.is_some() && row.is_broken && db::connections::update_off(&mut change.tx, row.id, None, false).await? {
        catch_up(change, row).await?;
    }
    Ok(())
}

impl Service {
    /// Tells a team's admins of the connections that a person no longer answers for. The e-mail names nobody, because it outlasts an erasure.
    pub(crate) async fn announce_orphans(&self, team: TeamId, leaver: AccountId) -> Result<()> {
        let mut rows = db::connections::list(&self.db, Some(team), None).await?;
        rows.retain(|row| row.orphaned_at.is_some() && row.keeper() == Some(leaver));
        let Some(first @ ConnectionRow { slug, .. }) = rows.first() else { return Ok(()) };
        let (mut change, mut lines) = (self.change_without_role().await?, Vec::new());
        for row in &rows {
            let name = format!("{} to {}", row.kind.title(), row.label);
            change.log(Action::ConnectionChanged, None, &format!("{name} in {slug} waits for an admin to take it over"));
            lines.push(format!("{name}: {}", describe_wait(row)));
        }
        let text = format!(
            "The admin responsible for these integrations of the team {slug} has left, is suspended or is no longer an admin, \
             or the API token that set them up was revoked.\n\n{}\n\n\
             Check where each integration sends its data, then take it over or remove it at",
            lines.join("\n\n"),
        );
        self.tell_admins(&mut change, first, "An integration of your team needs another admin", &text).await?;
        change.commit().await
    }
}

fn describe_wait(row: &ConnectionRow) -> &'static str {
    match row.kind.purpose() {
        Purpose::CodeHost if row.off.is_none() => "It still sets statuses, with their token. Replace the token and renew the secret.",
        Purpose::CodeHost => "It is switched off.",
        Purpose::DirectMessages => "It is switched off. People get e-mail meanwhile, unless they have turned that off.",
        Purpose::Webhook | Purpose::Channel => "It is switched off. Its events are kept for 30 days.",
    }
}
