//! Groups of reviewers. A change waits for running merges, because a group may have to approve them.

use std::collections::BTreeSet;

use api::groups::{AddGroupMember, CreateGroup, ListGroups, RemoveGroup, RemoveGroupMember, RenameGroup};
use async_trait::async_trait;
use db::locks::TeamLock;
use model::account::Caller;
use model::error::AppError;
use model::group::Group;
use model::ids::{AccountId, GroupId, TeamId};
use model::role::Permission;
use model::sentence::join_with_others;
use platform::clock::fresh_id;
use serde_json::json;

use crate::access::Grant;
use crate::change::Change;
use crate::input::identifiers;
use crate::operating::security_events::Action;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<ListGroups> for Service {
    async fn handle(&self, caller: &Caller, ListGroups { team }: ListGroups) -> Result<Vec<Group>> {
        let team = self.authorize_team(caller, &team, Permission::Read).await?.team;
        Ok(db::groups::list_by_team(&self.db, team).await?)
    }
}

#[async_trait]
impl Handle<CreateGroup> for Service {
    async fn handle(&self, caller: &Caller, CreateGroup { team, name }: CreateGroup) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        let mut change = self.change_team(grant, TeamLock::Exclusive).await?;
        if db::groups::list_by_team(&mut *change.tx, grant.team).await?.len() >= Group::MAX_PER_TEAM {
            return Err(Error::conflict("too-many-groups", "This team has reached the limit of 100 groups. Remove one first."));
        }
        let (id, name) = (GroupId(fresh_id()), parse_name(&name)?);
        db::groups::insert(&mut change.tx, grant.team, id, name, || duplicate(name)).await?;
        commit(change, id, None).await
    }
}

#[async_trait]
impl Handle<RenameGroup> for Service {
    async fn handle(&self, caller: &Caller, RenameGroup { team, group, name }: RenameGroup) -> Result<()> {
        let (mut change, before) = self.change_group(self.authorize_admin(caller, &team).await?, group).await?;
        let name = parse_name(&name)?;
        db::groups::update_name(&mut change.tx, group, name, || duplicate(name)).await?;
        commit(change, group, Some(before)).await
    }
}

#[async_trait]
impl Handle<RemoveGroup> for Service {
    async fn handle(&self, caller: &Caller, RemoveGroup { team, group }: RemoveGroup) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        let (mut change, before) = self.change_group(grant, group).await?;
        // Removing an owner would silently weaken the gate.
        let owned = db::owners::list_designs_by_group(&mut *change.tx, group).await?;
        if !owned.is_empty() {
            let designs = join_with_others(owned.iter().map(|number| format!("D-{number}")).collect(), 0);
            return Err(Error::conflict("owns-sections", format!("This group owns sections of {designs}. Give them another owner first.")));
        }
        log_group(&mut change, Action::GroupRemoved, (grant.team, group), None).await?;
        db::groups::delete(&mut change.tx, group).await?;
        commit(change, group, Some(before)).await
    }
}

#[async_trait]
impl Handle<AddGroupMember> for Service {
    async fn handle(&self, caller: &Caller, AddGroupMember { team, group, email }: AddGroupMember) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        let person = self.resolve_reviewer(grant, "email", &email).await?.person();
        let account = person.ok_or_else(|| Error::invalid("email", "Enter a person. A group cannot contain other groups."))?;
        let (mut change, before) = self.change_group(grant, group).await?;
        if before.members.len() >= Group::MAX_MEMBERS {
            let message = format!("@{} has reached the limit of 100 members. Remove someone, or create another group.", before.name);
            return Err(Error::conflict("group-full", message));
        }
        let hidden = db::readers::list_hidden(&mut *change.tx, grant.team, account, Some(group)).await?;
        db::groups::add_member(&mut change.tx, grant.team, group, account, false).await?;
        for (design, number) in hidden.into_iter().filter(|_| account == caller.account) {
            crate::library::readers::announce_reader(&mut change, design, &format!("D-{number} of {team}")).await?;
        }
        commit(change, group, Some(before)).await
    }
}

#[async_trait]
impl Handle<RemoveGroupMember> for Service {
    async fn handle(&self, caller: &Caller, RemoveGroupMember { team, group, account }: RemoveGroupMember) -> Result<()> {
        let (mut change, before) = self.change_group(self.authorize_admin(caller, &team).await?, group).await?;
        db::groups::remove_member(&mut change.tx, group, account).await?;
        commit(change, group, Some(before)).await
    }
}

impl Service {
    async fn change_group(&self, grant: Grant, id: GroupId) -> Result<(Change, Group)> {
        let mut change = self.change_team(grant, TeamLock::Exclusive).await?;
        let group = find(&mut change, id).await?.ok_or_else(|| Error::not_found("group"))?;
        Ok((change, group))
    }
}

async fn find(change: &mut Change, id: GroupId) -> sqlx::Result<Option<Group>> {
    Ok(db::groups::list_by_team(&mut *change.tx, change.by.team).await?.into_iter().find(|group| group.id == id))
}

/// Commits if the group differs from `before`. The audit log gets the whole group, to show who could approve for it from then on.
async fn commit(mut change: Change, id: GroupId, before: Option<Group>) -> Result<()> {
    let after = find(&mut change, id).await?;
    if after == before {
        return Ok(());
    }
    // The group may be a reader of restricted designs.
    let members =
        |group: &Option<Group>| group.iter().flat_map(|group| &group.members).filter_map(|member| member.id).collect::<BTreeSet<_>>();
    let (old, new, group) = (members(&before), members(&after), (change.by.team, id));
    for account in old.symmetric_difference(&new) {
        log_group(&mut change, if new.contains(account) { Action::JoinedGroup } else { Action::LeftGroup }, group, Some(*account)).await?;
        change.access_changed(*account);
    }
    let members: Vec<_> = new.iter().map(|id| json!({ "id": id })).collect();
    change.audit(
        "group_changed",
        json!({ "id": id, "group": after.map(|group| json!({ "id": id, "name": group.name, "members": members })) }),
    );
    change.commit().await
}

/// Records a security event about a group, unless the group is gone.
pub(crate) async fn log_group<By>(
    change: &mut Change<By>,
    action: Action,
    (team, group): (TeamId, GroupId),
    member: Option<AccountId>,
) -> Result<()> {
    let group = db::groups::list_by_team(&mut *change.tx, team).await?.into_iter().find(|one| one.id == group);
    if let Some((group, team)) = group.zip(db::teams::find_by_id(&mut *change.tx, team).await?) {
        change.log(action, member, &format!("@{} in {}", group.name, team.slug));
    }
    Ok(())
}

/// Accepts a name with or without its `@`.
fn parse_name(input: &str) -> Result<&str> {
    let name = input.trim();
    let rules = "Use 1 to 39 lower-case letters, digits and hyphens, beginning with a letter or digit.";
    identifiers::slug(name.strip_prefix('@').unwrap_or(name)).map_err(|_| Error::invalid("name", rules))
}

fn duplicate(name: &str) -> AppError {
    AppError::invalid("name", format!("The group @{name} already exists. Choose another name."))
}
