//! A design's newest decision by itself, for REST's list of follow-ups and for pages of earlier releases.

use api::designs::GetLeadingDecision;
use async_trait::async_trait;
use db::decisions::DecisionBrief;
use model::account::Caller;
use model::decision::{Acceptance, AcceptedRisk, LeadingDecision, Risk};
use model::ids::ThreadId;
use model::role::Permission;

use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<GetLeadingDecision> for Service {
    async fn handle(&self, caller: &Caller, GetLeadingDecision { team, number }: GetLeadingDecision) -> Result<Option<LeadingDecision>> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        let current = db::designs::find(&self.db, design).await?.ok_or_else(|| Error::not_found("design"))?;
        let Some(newest) = db::decisions::list_briefs(&self.db, design, Some(current.version)).await?.pop() else {
            return Ok(db::decisions::find_refusal(&self.db, design).await?.map(LeadingDecision::Refused));
        };
        let follow_ups = self.load_follow_ups(design, Some(newest.version)).await?;
        let can_tick = !follow_ups.is_empty() && grant.role.may(Permission::Judge) && !current.archived;
        let (approvers, risks) = (self.load_approvers(&newest).await?, self.load_risks(design, std::slice::from_ref(&newest)).await?);
        let threads: Vec<ThreadId> = risks.iter().filter_map(|risk| risk.thread).collect();
        let resolved = db::decisions::filter_resolved(&self.db, &threads).await?;
        let accepted = |Risk { id, words, by, retired, .. }: Risk| {
            let thread = ThreadId(id.0);
            AcceptedRisk { thread, words, by, resolved: retired.is_some() || resolved.contains(&thread) }
        };
        let risks = risks.into_iter().map(accepted).collect();
        let DecisionBrief { version, proposal, summary, imported, at, .. } = newest;
        Ok(Some(LeadingDecision::Accepted(Acceptance { version, proposal, at, summary, approvers, risks, follow_ups, can_tick, imported })))
    }
}
