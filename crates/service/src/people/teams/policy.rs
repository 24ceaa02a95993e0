//! A team's merge policy.

use api::teams::{ChangePolicy, SetPolicy};
use async_trait::async_trait;
use db::locks::TeamLock;
use model::account::Caller;
use model::policy::Policy;
use serde_json::json;

use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<SetPolicy> for Service {
    async fn handle(&self, caller: &Caller, SetPolicy { team: slug, policy }: SetPolicy) -> Result<()> {
        self.update_policy(caller, &slug, |_| policy).await
    }
}

#[async_trait]
impl Handle<ChangePolicy> for Service {
    async fn handle(&self, caller: &Caller, rules: ChangePolicy) -> Result<()> {
        let apply = |before: Policy| Policy {
            approvals: rules.approvals.unwrap_or(before.approvals),
            cover: rules.cover.unwrap_or(before.cover),
            changes_block: rules.changes_block.unwrap_or(before.changes_block),
            threads_block: rules.threads_block.unwrap_or(before.threads_block),
            owners: rules.owners.unwrap_or(before.owners),
            architecture: rules.architecture.unwrap_or(before.architecture),
            comment_days: rules.comment_days.or(before.comment_days),
            browser_approvals: rules.browser_approvals.or(before.browser_approvals),
            machine_approvals: rules.machine_approvals.unwrap_or(before.machine_approvals),
        };
        self.update_policy(caller, &rules.team, apply).await
    }
}

impl Service {
    /// Reads and writes the policy under one lock, so that two admins' changes of different rules both stay.
    async fn update_policy(&self, caller: &Caller, slug: &str, apply: impl FnOnce(Policy) -> Policy + Send) -> Result<()> {
        let grant = self.authorize_admin(caller, slug).await?;
        let mut change = self.change_team(grant, TeamLock::Exclusive).await?;
        let policy = apply(db::policies::find_by_team(&mut *change.tx, grant.team).await?);
        validate_policy(policy)?;
        db::policies::update_for_team(&mut change.tx, grant.team, policy).await?;
        change.check_comment_times(grant.team).await?;
        change.audit("policy", json!({ "team": policy }));
        // No hint: it would make every open page of the team fetch at once. A gate shows the policy when it is next loaded.
        change.commit().await
    }
}

/// Refuses an invalid policy.
pub(crate) fn validate_policy(policy: Policy) -> Result<()> {
    policy.validation_error().map_or(Ok(()), |(field, problem)| Err(Error::invalid(field, problem)))
}
