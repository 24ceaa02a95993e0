//! Edits a connection. A token or a header goes only to the host that it was entered for.

use api::integrations::EditConnection;
use async_trait::async_trait;
use db::connections::ConnectionRow;
use model::account::Caller;
use model::input::authorization::check_authorization;
use model::integration::{Connection, Purpose};

use super::connections::{catch_up, find, record};
use super::fields::{Address, check_name, check_token, check_types, parse_address};
use super::orphans::take_over;
use super::secrets::Secrets;
use crate::change::Change;
use crate::operating::security_events::Action;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<EditConnection> for Service {
    async fn handle(&self, caller: &Caller, edit: EditConnection) -> Result<Connection> {
        let (mut change, row) = self.change_connection(caller, &edit.team, edit.connection).await?;
        edit_name(&mut change, &row, &edit).await?;
        edit_choices(&mut change, &row, &edit).await?;
        if edit.remove_authorization || is_given(&edit.url) || is_given(&edit.token) || is_given(&edit.authorization) {
            self.edit_secrets(&mut change, &row, &edit).await?;
        }
        let edited = find(&mut change, row.id).await?;
        change.commit().await?;
        Ok(self.describe_connection(edited))
    }
}

async fn edit_name(change: &mut Change, row: &ConnectionRow, edit: &EditConnection) -> Result<()> {
    if let Some(name) = edit.name.as_deref().map(check_name).transpose()?.filter(|name| *name != row.name.as_deref()) {
        db::connections::update_name(&mut change.tx, row.id, name).await?;
        record(change, row, (Action::ConnectionChanged, "renamed"));
    }
    Ok(())
}

async fn edit_choices(change: &mut Change, row: &ConnectionRow, edit: &EditConnection) -> Result<()> {
    let types = match &edit.types {
        Some(types) if row.kind.purpose() == Purpose::Webhook => check_types(types)?,
        Some(types) if !types.is_empty() => return Err(Error::invalid("types", "Only a webhook can choose its events.")),
        _ => row.types.clone(),
    };
    let requires_design = edit.requires_design.unwrap_or(row.requires_design);
    if requires_design != row.requires_design {
        if row.kind.purpose() != Purpose::CodeHost {
            return Err(Error::invalid("requires_design", "Only a code host can require a design."));
        }
        record(
            change,
            row,
            (Action::ConnectionChanged, if requires_design { "set to require a design" } else { "set to require no design" }),
        );
    }
    if types != row.types {
        record(change, row, (Action::ConnectionChanged, "given other events"));
    }
    Ok(db::connections::update_choices(&mut change.tx, row.id, types.as_deref(), requires_design).await?)
}

impl Service {
    /// Treats whatever is given as new, so that no answer tells whether a guess at a secret was right.
    async fn edit_secrets(&self, change: &mut Change, row: &ConnectionRow, edit: &EditConnection) -> Result<()> {
        let mut secrets = self.require_open(row.clone())?.secrets;
        if is_given(&edit.url) {
            edit_address(change, row, &mut secrets, self.check_connection_address(row.kind, &edit.url)?).await?;
        }
        if is_given(&edit.token) {
            secrets.token = check_token(row.kind, &edit.token)?;
            record(change, row, (Action::ConnectionChanged, "given a new token"));
        } else if row.kind.has_token() && secrets.token.is_empty() {
            return Err(Error::invalid(
                "token",
                "Enter a token for the new address. Quorum does not send the saved token to another host, port or scheme.",
            ));
        }
        if let Some(header) = check_authorization(row.kind, &edit.authorization)? {
            secrets.authorization = Some(header);
            record(change, row, (Action::ConnectionChanged, "given a new Authorization header"));
        } else if edit.remove_authorization && secrets.authorization.take().is_some() {
            record(change, row, (Action::ConnectionChanged, "set to send no Authorization header"));
        }
        db::connections::update_secrets(&mut change.tx, row.id, &self.seal(row.id, &secrets)?).await?;
        // These two choose who gets the team's events.
        if is_given(&edit.url) || is_given(&edit.token) {
            take_over(change, row).await?;
        }
        try_again(change, row).await
    }
}

async fn edit_address(change: &mut Change, row: &ConnectionRow, secrets: &mut Secrets, new: Address) -> Result<()> {
    let old = parse_address(&secrets.url)?.origin();
    if old == new.origin {
        record(change, row, (Action::ConnectionChanged, &format!("given the address {}", new.label)));
    } else {
        (secrets.token, secrets.authorization) = (String::new(), None);
        let verb = format!("moved from {} to {}", old.ascii_serialization(), new.origin.ascii_serialization());
        record(change, row, (Action::ConnectionMoved, &verb));
    }
    secrets.url = new.url;
    Ok(db::connections::update_address(&mut change.tx, row.id, &new.label).await?)
}

/// Sends what has waited, and switches the connection on if it was off only because it failed.
async fn try_again(change: &mut Change, row: &ConnectionRow) -> Result<()> {
    let has_failed = row.is_broken && row.orphaned_at.is_none();
    if has_failed && db::connections::update_off(&mut change.tx, row.id, None, false).await? {
        record(change, row, (Action::ConnectionChanged, "switched on"));
    }
    if has_failed || row.off.is_none() { catch_up(change, row).await } else { Ok(()) }
}

fn is_given(field: &str) -> bool {
    !field.trim().is_empty()
}
