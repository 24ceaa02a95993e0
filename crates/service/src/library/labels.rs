//! The merge rules of labels. A change waits for running merges, which finish under the old rules.

use api::labels::{AddLabelOwner, CountLabels, ListLabels, RemoveLabelOwner, SetLabelPolicy};
use async_trait::async_trait;
use db::locks::TeamLock;
use model::account::Caller;
use model::error::AppError;
use model::ids::OwnerId;
use model::label::{Label, parse_labels};
use model::role::Permission;
use platform::clock::fresh_id;
use serde_json::json;

use crate::change::Change;
use crate::people::teams::validate_policy;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<ListLabels> for Service {
    async fn handle(&self, caller: &Caller, ListLabels { team }: ListLabels) -> Result<Vec<Label>> {
        let team = self.authorize_team(caller, &team, Permission::Read).await?.team;
        Ok(db::labels::list_by_team(&self.db, team).await?)
    }
}

#[async_trait]
impl Handle<CountLabels> for Service {
    async fn handle(&self, caller: &Caller, CountLabels { team }: CountLabels) -> Result<Vec<(String, usize)>> {
        let team = self.authorize_team(caller, &team, Permission::Read).await?.team;
        Ok(db::labels::count_designs(&self.db, team, caller.account).await?)
    }
}

#[async_trait]
impl Handle<SetLabelPolicy> for Service {
    async fn handle(&self, caller: &Caller, SetLabelPolicy { team, label, policy }: SetLabelPolicy) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        let label = parse_label(&label)?;
        policy.map_or(Ok(()), validate_policy)?;
        let mut change = self.change_team(grant, TeamLock::Exclusive).await?;
        db::labels::update_policy(&mut change.tx, grant.team, &label, policy).await?;
        change.check_comment_times(grant.team).await?;
        commit(change, &label).await
    }
}

#[async_trait]
impl Handle<AddLabelOwner> for Service {
    async fn handle(&self, caller: &Caller, AddLabelOwner { team, label, who }: AddLabelOwner) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        let label = parse_label(&label)?;
        let party = self.resolve_reviewer(grant, "who", &who).await?;
        let mut change = self.change_team(grant, TeamLock::Exclusive).await?;
        let duplicate = || AppError::invalid("who", format!("They already own #{label}."));
        db::labels::add_owner(&mut change.tx, grant.team, (OwnerId(fresh_id()), &label, party), duplicate).await?;
        commit(change, &label).await
    }
}

#[async_trait]
impl Handle<RemoveLabelOwner> for Service {
    async fn handle(&self, caller: &Caller, RemoveLabelOwner { team, owner }: RemoveLabelOwner) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        let mut change = self.change_team(grant, TeamLock::Exclusive).await?;
        let label = db::labels::remove_owner(&mut change.tx, grant.team, owner).await?.ok_or_else(|| Error::not_found("owner"))?;
        commit(change, &label).await
    }
}

/// Commits, with the label's new rules in the audit log.
async fn commit(mut change: Change, name: &str) -> Result<()> {
    db::labels::delete_unused(&mut change.tx, change.by.team).await?;
    let label = db::labels::list_by_team(&mut *change.tx, change.by.team).await?.into_iter().find(|label| label.name == name);
    let label = label.map(|label| {
        let owners: Vec<_> = label.owners.iter().map(|owner| json!({ "id": owner.id, "accounts": owner.accounts })).collect();
        json!({ "name": label.name, "policy": label.policy, "owners": owners })
    });
    change.audit("label_changed", json!({ "name": name, "label": label }));
    change.commit().await
}

/// Parses exactly one label.
fn parse_label(text: &str) -> Result<String> {
    let mut labels = parse_labels(&[text]).unwrap_or_default();
    let label = labels.pop().filter(|_| labels.is_empty());
    label.ok_or_else(|| Error::invalid("label", "Enter one label of up to 39 letters a to z, digits and hyphens, such as billing."))
}
