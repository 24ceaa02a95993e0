//! A team's merge policy.

use api::teams::ChangePolicy;
use async_trait::async_trait;
use db::locks::TeamLock;
use model::account::Caller;
use model::policy::Policy;
use serde_json::json;

use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<ChangePolicy> for Service {
    async fn handle(&self, caller: &Caller, rules: ChangePolicy) -> Result<()> {
        let grant = self.authorize_admin(caller, &rules.team).await?;
        // The policy is read and written under one lock, so that two admins' changes of different rules both stay.
        let mut change = self.change_team(grant, TeamLock::Exclusive).await?;
        let before = db::policies::find_by_team(&mut *change.tx, grant.team).await?;
        let policy = Policy {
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
