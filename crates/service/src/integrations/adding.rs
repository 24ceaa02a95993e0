//! Adds a connection, from what an admin has pasted.

use api::integrations::AddConnection;
use async_trait::async_trait;
use db::connections::NewConnection;
use model::account::Caller;
use model::ids::ConnectionId;
use model::input::authorization::check_authorization;
use model::integration::{NewSecret, Purpose};
use platform::clock::fresh_id;

use super::connections::{commit, find};
use super::fields::{Address, check_name, check_token, check_types};
use super::secrets::Secrets;
use super::{chat, code_hosts};
use crate::operating::security_events::Action;
use crate::people::samples::limits::require_real_team;
use crate::{Error, Handle, Result, Service};

/// Every event is a row for each of them.
const MAX_CONNECTIONS: usize = 20;

#[async_trait]
impl Handle<AddConnection> for Service {
    async fn handle(
        &self,
        caller: &Caller,
        AddConnection { team, kind, name, url, token, authorization, types, requires_design }: AddConnection,
    ) -> Result<NewSecret> {
        let grant = self.authorize_integrations(caller, &team).await?;
        require_real_team(&self.db, grant.team, "it cannot have integrations").await?;
        let name = check_name(&name)?;
        let Address { url, label, .. } = self.check_connection_address(kind, &url)?;
        let types = match kind.purpose() {
            Purpose::Webhook => check_types(&types)?,
            Purpose::Channel | Purpose::DirectMessages => Some(chat::event_types(kind)),
            Purpose::CodeHost => Some(code_hosts::event_types()),
        };
        let mut secrets = Secrets::new(url, if kind.has_token() { check_token(kind, &token)? } else { String::new() });
        secrets.authorization = check_authorization(kind, &authorization)?;
        if matches!(kind.purpose(), Purpose::Webhook | Purpose::CodeHost) {
            secrets.renew(self.clock.now());
        }
        let id = ConnectionId(fresh_id());
        let sealed = self.seal(id, &secrets)?;
        let mut change = self.change_integrations(grant).await?;
        if db::connections::list(&mut *change.tx, Some(grant.team), None).await?.len() >= MAX_CONNECTIONS {
            return Err(Error::conflict("too-many-connections", "This team has reached the limit of 20 integrations. Remove one first."));
        }
        let (team, added_by, types) = (grant.team, grant.account, types.as_deref());
        let new =
            NewConnection { id, team, kind, name, added_by, token: grant.token, label: &label, secrets: &sealed, types, requires_design };
        db::connections::insert(&mut change.tx, new).await?;
        let row = find(&mut change, id).await?;
        commit(change, &row, (Action::ConnectionAdded, "added")).await?;
        Ok(NewSecret { connection: self.describe_connection(row), secret: secrets.signing })
    }
}
