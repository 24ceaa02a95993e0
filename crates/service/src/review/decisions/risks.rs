//! The risks that merges have accepted, and retiring one or a disagreement.

use api::standing::RetireRisk;
use async_trait::async_trait;
use db::decisions::DecisionBrief;
use db::decode::former_member;
use model::account::Caller;
use model::decision::{Fate, MAX_WORDS, OpenRisk, Risk, ThreadOutcome};
use model::erasure::mask;
use model::ids::{DesignId, RiskId, ThreadId};
use model::input::text_fields;
use model::role::Permission;

use super::words::FirstWords;
use crate::change::Change;
use crate::discussion::threads::resolve::resolve_if_open;
use crate::library::history::Event;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<RetireRisk> for Service {
    async fn handle(&self, caller: &Caller, RetireRisk { team, number, risk: id, reason }: RetireRisk) -> Result<()> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Write).await?;
        let reason = text_fields::reason(text_fields::limited("reason", &reason, MAX_WORDS)?)?;
        // A decision never changes, so it can be read before the lock.
        let Some(risk) = self.list_risks(design, None).await?.into_iter().find(|risk| risk.id == id) else {
            return self.retire_disagreement(grant, design, id, reason).await;
        };
        let (mut change, _) = self.change_design(grant, design).await?;
        if !retire(&mut change, design, &risk, reason).await? {
            return Err(Error::conflict("retired", "Somebody has already retired this risk."));
        }
        change.commit().await
    }
}

/// Returns false if the risk was retired already.
pub(crate) async fn retire(change: &mut Change, design: DesignId, risk: &Risk, reason: &str) -> Result<bool> {
    if !db::decisions::retire_risk(&mut change.tx, design, (risk.id, risk.version), reason, change.by.account, change.at).await? {
        return Ok(false);
    }
    if let Some(thread) = risk.thread {
        resolve_if_open(change, thread).await?;
    }
    change.record(design, &Event::RiskRetired { risk: risk.id, version: risk.version, reason: reason.into() });
    Ok(true)
}

impl Service {
    /// Lists a design's risks, or only those that one version's merge accepted.
    pub(crate) async fn list_risks(&self, design: DesignId, only: Option<i32>) -> sqlx::Result<Vec<Risk>> {
        self.load_risks(design, &db::decisions::list_briefs(&self.db, design, only).await?).await
    }

    /// Returns the risks of these decisions, in their order.
    pub(super) async fn load_risks(&self, design: DesignId, decisions: &[DecisionBrief]) -> sqlx::Result<Vec<Risk>> {
        let mut risks = Vec::new();
        for decision in decisions {
            let mut own = stored_risks(decision);
            let wordless: Vec<ThreadId> = own.iter().filter(|risk| risk.words.is_empty()).filter_map(|risk| risk.thread).collect();
            if !wordless.is_empty() {
                let words = FirstWords::load(&self.db, &wordless, decision.at).await?;
                for risk in &mut own {
                    risk.words = words.unless(&risk.words, ThreadId(risk.id.0));
                }
            }
            risks.append(&mut own);
        }
        if risks.is_empty() {
            return Ok(risks);
        }
        let threads: Vec<ThreadId> = risks.iter().filter_map(|risk| risk.thread).collect();
        let orphaned = db::threads::filter_orphaned(&self.db, &threads).await?;
        let retirements = db::decisions::list_retirements(&self.db, design).await?;
        for risk in &mut risks {
            risk.retired = retirements.iter().find(|(id, _)| *id == risk.id).map(|(_, retirement)| retirement.clone());
            if risk.thread.is_some_and(|thread| orphaned.contains(&thread)) {
                risk.by = former_member().name;
            }
        }
        Ok(risks)
    }
}

/// Returns a decision's risks as it stores them: those that were threads, oldest first, and then those that the merge added.
fn stored_risks(decision: &DecisionBrief) -> Vec<Risk> {
    let DecisionBrief { version, proposal, open, outcomes, erased_names, imported, merger, at, .. } = decision;
    let outcome = |id: ThreadId| outcomes.iter().find(|outcome| outcome.thread == id);
    let added_by = if *imported { "" } else { merger.name.as_str() };
    let risk = |id: ThreadId, by: &str, has_thread: bool| Risk {
        id: RiskId(id.0),
        words: outcome(id).map_or_default(|outcome| mask(&outcome.words, "@", erased_names)),
        by: by.to_owned(),
        accepted_by: added_by.to_owned(),
        version: *version,
        proposal: *proposal,
        thread: has_thread.then_some(id),
        at: *at,
        retired: None,
    };
    let describe =
        |(id, point): (ThreadId, Option<&OpenRisk>)| risk(id, point.map_or(added_by, |point| point.by.as_str()), point.is_some());
    accepted_risks(open, outcomes).into_iter().map(describe).collect()
}

/// Returns the id of each risk of a decision, with its point unless the merge added the risk.
pub(crate) fn accepted_risks<'a>(open: &'a [OpenRisk], outcomes: &[ThreadOutcome]) -> Vec<(ThreadId, Option<&'a OpenRisk>)> {
    let outcome = |point: &OpenRisk| outcomes.iter().find(|outcome| outcome.thread == point.thread);
    let fate = |point: &OpenRisk| outcome(point).map_or_else(|| Fate::default_for(point.kind), |outcome| outcome.fate);
    // The record lists the newest thread first.
    let raised = open.iter().rev().filter(|point| point.kind.is_point() && fate(point) == Fate::Risk);
    let added = outcomes.iter().filter(|outcome| open.iter().all(|point| point.thread != outcome.thread));
    raised.map(|point| (point.thread, Some(point))).chain(added.map(|outcome| (outcome.thread, None))).collect()
}
