//! A team's merge policy.

use api::teams::SetPolicy;
use async_trait::async_trait;
use db::locks::TeamLock;
use model::account::Caller;
use model::policy::Policy;
use serde_json::json;

use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<SetPolicy> for Service {
    async fn handle(&self, caller: &Caller, SetPolicy { team: slug, policy }: SetPolicy) -> Result<()> {
        let grant = self.authorize_admin(caller, &slug).await?;
        validate_policy(policy)?;
        let mut change = self.change_team(grant, TeamLock::Exclusive).await?;
        let policy = policy.replacing(db::policies::find_by_team(&mut *change.tx, grant.team).await?);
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
