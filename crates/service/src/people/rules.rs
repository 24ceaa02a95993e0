//! Rules that turn a provider's groups into a team's members.

use api::rules::{AddRule, HandToRules, ListRules, RemoveRule};
use async_trait::async_trait;
use db::locks::TeamLock;
use model::account::Caller;
use model::ids::{AccountId, RuleId, TeamId};
use model::provider::Identity;
use model::rule::TeamRules;
use platform::clock::fresh_id;
use serde_json::json;

use super::groups::log_group;
use super::teams::{add_member, remove, set_role};
use crate::operating::audit;
use crate::operating::audit::MemberEvent;
use crate::operating::security_events::Action;
use crate::{Actor, Error, Handle, Result, Service};

const MAX_RULES: usize = 100;
const MAX_VALUE_CHARS: usize = 500;

#[async_trait]
impl Handle<ListRules> for Service {
    async fn handle(&self, caller: &Caller, ListRules { team }: ListRules) -> Result<TeamRules> {
        let team = self.authorize_admin(caller, &team).await?.team;
        Ok(TeamRules {
            rules: db::rules::list(&self.db, team).await?,
            providers: self.provider_links().await?,
            groups: db::groups::list_by_team(&self.db, team).await?.into_iter().map(|group| group.name).collect(),
            misses: db::rules::list_misses(&self.db, team).await?,
        })
    }
}

#[async_trait]
impl Handle<AddRule> for Service {
    async fn handle(&self, caller: &Caller, AddRule { team, rule }: AddRule) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        // Keycloak's paths are stored without their first slash.
        let value = rule.value.trim().strip_prefix('/').unwrap_or(rule.value.trim());
        if value.is_empty() || value.chars().count() > MAX_VALUE_CHARS || value.contains(char::is_control) {
            return Err(Error::invalid("value", "Enter a group as the provider sends it, or * for everybody."));
        }
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        let provider = db::providers::find_by_slug(&mut *change.tx, &rule.provider).await?;
        let provider = provider.ok_or_else(|| Error::invalid("provider", "Choose one of the providers."))?;
        let group = db::groups::list_by_team(&mut *change.tx, grant.team).await?.into_iter().find(|group| group.name == rule.group);
        if group.is_none() && !rule.group.is_empty() {
            return Err(Error::invalid("group", "Choose one of this team's groups."));
        }
        if db::rules::list(&mut *change.tx, grant.team).await?.len() >= MAX_RULES {
            return Err(Error::conflict("too-many-rules", "This team has reached the limit of 100 rules. Remove one first."));
        }
        let id = RuleId(fresh_id());
        db::rules::insert(&mut change.tx, (id, grant.team), (provider.id, value), (rule.role, group.map(|group| group.id))).await?;
        change.audit("rule_added", json!({ "id": id, "provider": provider.name, "value": value, "role": rule.role, "group": rule.group }));
        change.log(Action::TeamAccessChanged, None, &format!("{team} has a rule that makes “{value}” of {} {}s", provider.name, rule.role));
        change.commit().await
    }
}

#[async_trait]
impl Handle<RemoveRule> for Service {
    async fn handle(&self, caller: &Caller, RemoveRule { team, rule }: RemoveRule) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        let found = db::rules::list(&mut *change.tx, grant.team).await?.into_iter().find(|one| one.id == rule);
        let found = found.ok_or_else(|| Error::not_found("rule"))?;
        db::rules::delete(&mut change.tx, rule).await?;
        change.log(Action::TeamAccessChanged, None, &format!("{team} no longer has the rule for “{}” of {}", found.value, found.provider));
        change.audit("rule_removed", json!(found));
        change.commit().await
    }
}

#[async_trait]
impl Handle<HandToRules> for Service {
    async fn handle(&self, caller: &Caller, HandToRules { team, account }: HandToRules) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        db::teams::find_role(&mut *change.tx, grant.team, account).await?.ok_or_else(|| Error::not_found("member"))?;
        if db::identities::list_providers(&mut *change.tx, account).await?.is_empty() {
            return Err(Error::conflict("no-identity", "This person has not used company sign-in yet."));
        }
        db::teams::update_by_rule(&mut change.tx, grant.team, account, true).await?;
        change.log(Action::TeamAccessChanged, account, &format!("{team} leaves this member to its rules"));
        audit::log_member(&mut change, MemberEvent { team: grant.team, account, by: Some(caller.account) }, "handed_to_rules", json!({}));
        change.commit().await
    }
}

impl Service {
    /// Makes an account's memberships match the rules. A rule that fails, as for a team's last admin, never stops a sign-in.
    pub(crate) async fn apply_rules(&self, account: AccountId, identity: &Identity, actor: Actor) {
        let differences = db::rules::list_differences(&self.db, account, self.clock.now()).await;
        for difference in differences.inspect_err(|error| tracing::warn!(%account, %error, "rules were not applied")).unwrap_or_default() {
            if let Err(error) = self.apply_team_rules(difference.team, account, identity, actor).await {
                tracing::warn!(%account, team = %difference.team, %error, "a team's rules were not applied");
            }
        }
    }

    async fn apply_team_rules(&self, team: TeamId, account: AccountId, identity: &Identity, actor: Actor) -> Result<()> {
        let mut change = self.change_as(actor).await?;
        // As for any change of a group, which a running merge may need.
        db::locks::team(&mut *change.tx, team, TeamLock::Exclusive).await?;
        let differences = db::rules::list_differences(&mut *change.tx, account, change.at).await?;
        let Some(mut difference) = differences.into_iter().find(|difference| difference.team == team) else { return Ok(()) };
        // A group that the provider has not named may be the one that keeps them.
        if !identity.has_all_groups && db::rules::any_read_groups(&mut *change.tx, team, identity.provider).await? {
            difference.role = difference.role.max(db::teams::find_role(&mut *change.tx, team, account).await?);
            difference.leave.clear();
        }
        let member = MemberEvent { team, account, by: None };
        let Some(role) = difference.role else {
            remove(&mut change, member).await?;
            return change.commit().await;
        };
        if add_member(&mut change, member, role).await? {
            db::teams::update_by_rule(&mut change.tx, team, account, true).await?;
        } else {
            set_role(&mut change, member, role).await?;
        }
        for group in &difference.join {
            db::groups::add_member(&mut change.tx, team, *group, account, true).await?;
            log_group(&mut change, Action::JoinedGroup, (team, *group), Some(account)).await?;
        }
        for group in &difference.leave {
            db::groups::remove_member(&mut change.tx, *group, account).await?;
            log_group(&mut change, Action::LeftGroup, (team, *group), Some(account)).await?;
        }
        if !difference.join.is_empty() || !difference.leave.is_empty() {
            audit::log_member(&mut change, member, "groups_by_rule", json!({ "joined": difference.join, "left": difference.leave }));
            change.access_changed(account);
        }
        change.commit().await
    }
}
