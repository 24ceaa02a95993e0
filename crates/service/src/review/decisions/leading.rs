//! The decision that a design's page leads with.

use api::designs::GetLeadingDecision;
use async_trait::async_trait;
use db::decisions::NewestDecision;
use db::decode::former_member;
use model::account::{Caller, Person};
use model::decision::{Acceptance, AcceptedRisk, Fate, FollowUp, LeadingDecision, OpenRisk};
use model::erasure::mask;
use model::ids::{AccountId, DesignId, ThreadId};
use model::role::Permission;

use super::words::FirstWords;
use crate::discussion::threads::MAX_OPEN_THREADS;
use crate::{Handle, Result, Service};

#[async_trait]
impl Handle<GetLeadingDecision> for Service {
    async fn handle(&self, caller: &Caller, GetLeadingDecision { team, number }: GetLeadingDecision) -> Result<Option<LeadingDecision>> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        let Some(newest) = db::decisions::find_newest(&self.db, design).await? else {
            return Ok(db::decisions::find_refusal(&self.db, design).await?.map(LeadingDecision::Refused));
        };
        let follow_ups = self.load_follow_ups(design, newest.version).await?;
        let can_tick = !follow_ups.is_empty()
            && grant.role.may(Permission::Judge)
            && db::designs::find(&self.db, design).await?.is_some_and(|design| !design.archived);
        let (approvers, risks) = (self.load_approvers(&newest).await?, self.load_risks(&newest).await?);
        let NewestDecision { version, proposal, summary, imported, at, .. } = newest;
        Ok(Some(LeadingDecision::Accepted(Acceptance { version, proposal, at, summary, approvers, risks, follow_ups, can_tick, imported })))
    }
}

impl Service {
    /// Names are those of the merge, unless the account has been deleted.
    async fn load_approvers(&self, decision: &NewestDecision) -> sqlx::Result<Vec<Person>> {
        let counted: Vec<&Person> = decision.votes.iter().filter(|vote| vote.counted).map(|vote| &vote.by).collect();
        let accounts: Vec<AccountId> = counted.iter().filter_map(|person| person.id).collect();
        let existing = db::accounts::filter_existing(&self.db, &accounts).await?;
        let shown = |person: &Person| if person.id.is_some_and(|id| existing.contains(&id)) { person.clone() } else { former_member() };
        Ok(counted.into_iter().map(shown).collect())
    }

    async fn load_risks(&self, decision: &NewestDecision) -> sqlx::Result<Vec<AcceptedRisk>> {
        let outcome = |open: &OpenRisk| decision.outcomes.iter().find(|outcome| outcome.thread == open.thread);
        let is_risk = |open: &&OpenRisk| outcome(open).map_or_else(|| Fate::default_for(open.kind), |outcome| outcome.fate) == Fate::Risk;
        // The record lists the newest thread first.
        let risks: Vec<&OpenRisk> = decision.open.iter().rev().filter(|open| open.kind.is_point()).filter(is_risk).collect();
        if risks.is_empty() {
            return Ok(Vec::new());
        }
        let threads: Vec<ThreadId> = risks.iter().map(|risk| risk.thread).collect();
        let words = FirstWords::load(&self.db, &threads, decision.at).await?;
        let resolved = db::decisions::filter_resolved(&self.db, &threads).await?;
        let orphaned = db::threads::filter_orphaned(&self.db, &threads).await?;
        let own_words = |risk: &OpenRisk| outcome(risk).map(|outcome| mask(&outcome.words, "@", &decision.erased_names));
        let accepted = |risk: &OpenRisk| AcceptedRisk {
            thread: risk.thread,
            words: words.unless(&own_words(risk).unwrap_or_default(), risk.thread),
            by: if orphaned.contains(&risk.thread) { former_member().name } else { risk.by.clone() },
            resolved: resolved.contains(&risk.thread),
        };
        Ok(risks.into_iter().map(accepted).collect())
    }

    async fn load_follow_ups(&self, design: DesignId, version: i32) -> sqlx::Result<Vec<FollowUp>> {
        let now = self.clock.now();
        let mut follow_ups = db::decisions::list_follow_ups(&self.db, design, version, now, MAX_OPEN_THREADS).await?;
        let wordless: Vec<ThreadId> = follow_ups.iter().filter(|one| one.words.is_empty()).map(|one| one.thread).collect();
        if !wordless.is_empty() {
            let words = FirstWords::load(&self.db, &wordless, now).await?;
            for follow_up in &mut follow_ups {
                follow_up.words = words.unless(&follow_up.words, follow_up.thread);
            }
        }
        Ok(follow_ups)
    }
}
