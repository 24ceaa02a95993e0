//! What an admin does with a team's connections.

use api::integrations::{ListConnections, RemoveConnection, RenameConnection, RenewSecret, ReplaceToken, SwitchConnection};
use async_trait::async_trait;
use db::connections::ConnectionRow;
use db::locks::TeamLock;
use model::account::Caller;
use model::error::AppError;
use model::ids::ConnectionId;
use model::integration::{Connection, Connections, NewSecret, Purpose};
use model::role::Permission;
use model::token::Scope;
use serde_json::json;

use super::fields::{check_name, check_token};
use super::orphans::take_over;
use super::secrets::{CANNOT_DECRYPT, Opened};
use crate::access::{Grant, has_scope};
use crate::change::Change;
use crate::operating::security_events::Action;
use crate::{Error, Handle, Result, Service};

/// The type of a test's delivery.
pub(crate) const TEST: &str = "hook.test";

#[async_trait]
impl Handle<ListConnections> for Service {
    async fn handle(&self, caller: &Caller, ListConnections { team }: ListConnections) -> Result<Connections> {
        let rows = db::connections::list(&self.db, Some(self.authorize_integrations(caller, &team).await?.team), None).await?;
        Ok(Connections {
            items: rows.into_iter().map(|row| self.describe_connection(row)).collect(),
            has_key: self.integrations.keys.is_set(),
        })
    }
}

#[async_trait]
impl Handle<RemoveConnection> for Service {
    async fn handle(&self, caller: &Caller, RemoveConnection { team, connection }: RemoveConnection) -> Result<()> {
        let (mut change, row) = self.change_connection(caller, &team, connection).await?;
        db::connections::delete(&mut change.tx, connection).await?;
        commit(change, &row, (Action::ConnectionRemoved, "removed")).await
    }
}

#[async_trait]
impl Handle<RenameConnection> for Service {
    async fn handle(&self, caller: &Caller, RenameConnection { team, connection, name }: RenameConnection) -> Result<()> {
        let (mut change, row) = self.change_connection(caller, &team, connection).await?;
        db::connections::update_name(&mut change.tx, connection, check_name(&name)?).await?;
        commit(change, &row, (Action::ConnectionChanged, "renamed")).await
    }
}

#[async_trait]
impl Handle<SwitchConnection> for Service {
    async fn handle(&self, caller: &Caller, SwitchConnection { team, connection, on }: SwitchConnection) -> Result<()> {
        let (mut change, row) = self.change_connection(caller, &team, connection).await?;
        if !db::connections::update_off(&mut change.tx, connection, (!on).then_some("An admin switched it off."), false).await? {
            return Ok(());
        }
        if on {
            if row.orphaned_at.is_some() {
                take_over(&mut change, &row).await?;
            }
            catch_up(&mut change, &row).await?;
        }
        commit(change, &row, (Action::ConnectionChanged, if on { "switched on" } else { "switched off" })).await
    }
}

#[async_trait]
impl Handle<RenewSecret> for Service {
    async fn handle(&self, caller: &Caller, RenewSecret { team, connection }: RenewSecret) -> Result<NewSecret> {
        let (mut change, row) = self.change_connection(caller, &team, connection).await?;
        let Opened { row, mut secrets } = self.require_open(row)?;
        if secrets.signing.is_none() {
            return Err(Error::conflict("no-secret", "This kind of integration has no signing secret."));
        }
        secrets.renew(change.at);
        db::connections::update_secrets(&mut change.tx, connection, &self.seal(connection, &secrets)?).await?;
        commit(change, &row, (Action::ConnectionChanged, "given a new secret")).await?;
        Ok(NewSecret { connection: self.describe_connection(row), secret: secrets.signing })
    }
}

#[async_trait]
impl Handle<ReplaceToken> for Service {
    async fn handle(&self, caller: &Caller, ReplaceToken { team, connection, token }: ReplaceToken) -> Result<()> {
        let (mut change, row) = self.change_connection(caller, &team, connection).await?;
        let Opened { row, mut secrets } = self.require_open(row)?;
        secrets.token = check_token(row.kind, &token)?;
        db::connections::update_secrets(&mut change.tx, connection, &self.seal(connection, &secrets)?).await?;
        // A Slack token chooses the workspace that messages go to.
        take_over(&mut change, &row).await?;
        db::deliveries::requeue(&mut change.tx, connection, None).await?;
        commit(change, &row, (Action::ConnectionChanged, "given a new token")).await
    }
}

impl Service {
    pub(super) async fn authorize_integrations(&self, caller: &Caller, team: &str) -> Result<Grant> {
        let grant = self.authorize_team(caller, team, Permission::Administer).await?;
        if !has_scope(caller, Scope::Admin) {
            return Err(Error::forbidden("This token cannot manage integrations. This needs the “admin” scope."));
        }
        Ok(grant)
    }

    pub(super) async fn find_connection(&self, caller: &Caller, team: &str, id: ConnectionId) -> Result<ConnectionRow> {
        let team = self.authorize_integrations(caller, team).await?.team;
        db::connections::list(&self.db, Some(team), Some(id)).await?.pop().ok_or_else(|| Error::not_found("integration"))
    }

    /// Revoking the caller's token waits for this change, so that it also pauses what the change sets up.
    pub(super) async fn change_integrations(&self, grant: Grant) -> Result<Change> {
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        if let Some(token) = grant.token
            && !db::tokens::hold(&mut change.tx, token).await?
        {
            return Err(AppError::SignedOut.into());
        }
        Ok(change)
    }

    pub(super) async fn change_connection(&self, caller: &Caller, team: &str, id: ConnectionId) -> Result<(Change, ConnectionRow)> {
        let mut change = self.change_integrations(self.authorize_integrations(caller, team).await?).await?;
        let row = find(&mut change, id).await?;
        Ok((change, row))
    }

    pub(super) fn require_open(&self, row: ConnectionRow) -> Result<Opened> {
        self.open(row).ok_or_else(|| Error::conflict("no-key", CANNOT_DECRYPT))
    }

    pub(super) fn describe_connection(&self, row: ConnectionRow) -> Connection {
        let secrets = self.open(row.clone()).map(|opened| opened.secrets);
        let ConnectionRow { id, kind, name, added_by, taken_over_by, orphaned_at, label, types, requires_design, off, problem, .. } = row;
        let inbound_url = (kind.purpose() == Purpose::CodeHost).then(|| self.config.links.page(&format!("/hooks/{id}")));
        Connection {
            id,
            kind,
            name,
            added_by,
            taken_over_by,
            orphaned: orphaned_at.is_some(),
            label,
            types: types.filter(|_| kind.purpose() == Purpose::Webhook),
            requires_design,
            inbound_url,
            off,
            problem,
            lacks_key: secrets.is_none(),
            has_authorization: secrets.is_some_and(|secrets| secrets.authorization.is_some()),
            last_event_at: row.last_event_at,
            last_pull_request_at: row.last_pull_request_at,
        }
    }
}

/// Queues what a connection has missed: for a webhook also what was given up, and for a channel only what is still news,
/// or was when its admin left.
pub(super) async fn catch_up(change: &mut Change, row: &ConnectionRow) -> Result<()> {
    match row.kind.purpose() {
        Purpose::Webhook => db::deliveries::revive_failed(&mut change.tx, row.id).await?,
        Purpose::Channel => {
            let why = "It was over an hour old when the integration was switched on.";
            let waits_since = row.orphaned_at.filter(|_| row.is_broken);
            let before = waits_since.unwrap_or(change.at) - model::retry::CHANNEL_MESSAGE.lifetime;
            db::deliveries::give_up_before(&mut change.tx, row.id, before, why).await?;
            if waits_since.is_some() {
                db::deliveries::redate_waiting(&mut change.tx, row.id, change.at).await?;
            }
        }
        Purpose::DirectMessages | Purpose::CodeHost => {}
    }
    db::deliveries::requeue(&mut change.tx, row.id, None).await?;
    Ok(())
}

pub(super) async fn find(change: &mut Change, id: ConnectionId) -> Result<ConnectionRow> {
    db::connections::list(&mut *change.tx, Some(change.by.team), Some(id)).await?.pop().ok_or_else(|| Error::not_found("integration"))
}

pub(super) async fn commit(mut change: Change, row: &ConnectionRow, deed: (Action, &str)) -> Result<()> {
    record(&mut change, row, deed);
    change.commit().await
}

/// Writes a security event and an entry of the team's audit log.
pub(super) fn record(change: &mut Change, row: &ConnectionRow, (action, verb): (Action, &str)) {
    change.log(action, None, &format!("{} to {} in {} was {verb}", row.kind.title(), row.label, row.slug));
    change.audit("connection_changed", json!({ "id": row.id, "kind": row.kind, "to": row.label, "was": verb }));
}
