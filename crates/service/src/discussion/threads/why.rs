//! "Why?": the history of each passage of an accepted text, found by comparing its versions. Nothing is stored for this.

use api::threads::DiffPoints;
use api::why::{ExplainPassages, GetPassageHistory, ListPassageMarks};
use async_trait::async_trait;
use db::debates::DebateRow;
use model::account::{Caller, Person};
use model::debate::DebateStatus;
use model::ids::{ProposalId, ThreadId};
use model::revision::ComparisonSide;
use model::role::Permission;
use model::thread::{CarriedChange, Kind, PointDiff};
use model::why::{EntryKind, ExplainedText, PassageHistory, PassageMark};

use self::explanation::Subject;
use crate::people::account_limits::Cost;
use crate::review::decisions::words::FirstWords;
use crate::{Error, Handle, Result, Service};

mod answers;
mod endings;
mod events;
mod explanation;
mod lineage;
mod passages;
mod present;
mod threads;

/// In one card. Each costs a comparison with the revision that it was started on.
const MAX_COMPARED_THREADS: usize = 5;

#[async_trait]
impl Handle<ListPassageMarks> for Service {
    async fn handle(&self, caller: &Caller, ListPassageMarks { text }: ListPassageMarks) -> Result<Vec<PassageMark>> {
        let subject = self.authorize_subject(caller, text).await?;
        let Some(explanation) = self.explain(&subject, None, None).await? else { return Ok(Vec::new()) };
        self.marks_of(&explanation, &explanation.passages).await
    }
}

#[async_trait]
impl Handle<GetPassageHistory> for Service {
    async fn handle(&self, caller: &Caller, GetPassageHistory { text, id }: GetPassageHistory) -> Result<PassageHistory> {
        let not_merged = || Error::conflict("not-merged", "The linked comment is not on a merged text of this design.");
        let subject = self.authorize_subject(caller, text).await?;
        let explanation = self.explain(&subject, Some(id), None).await?.ok_or_else(not_merged)?;
        let passage = explanation.find(id).ok_or_else(not_merged)?;
        let mut histories = self.histories_of(caller, &subject, &explanation, std::slice::from_ref(passage)).await?;
        let mut history = histories.pop().ok_or_else(not_merged)?;
        let settled: Vec<_> =
            history.entries.iter_mut().filter(|entry| entry.kind == EntryKind::Settled).take(MAX_COMPARED_THREADS).collect();
        for entry in settled {
            if let Some(thread) = &mut entry.thread
                && let Some(debate) = db::debates::find(&self.db, subject.design, thread.id).await?
            {
                thread.change = self.settled_change(caller, &debate).await?;
            }
        }
        Ok(history)
    }
}

#[async_trait]
impl Handle<ExplainPassages> for Service {
    async fn handle(&self, caller: &Caller, request: ExplainPassages) -> Result<Vec<PassageHistory>> {
        let ExplainPassages { team, number, quote, version, proposal } = request;
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        self.charge(caller, Cost::Analysis)?;
        let subject = if let Some(proposal) = proposal {
            if version.is_some() {
                return Err(Error::invalid("version", "Name a version or a proposal, not both."));
            }
            let proposal = db::proposals::find_by_number(&self.db, design, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
            self.authorize_subject(caller, ExplainedText::Proposed { proposal, side: ComparisonSide::Live }).await?
        } else {
            Subject { team: grant.team, design, version, proposal: None }
        };
        let Some(mut explanation) = self.explain(&subject, None, quote).await? else { return Ok(Vec::new()) };
        explanation.passages.retain(|passage| passage.is_quoted && (passage.is_changed || proposal.is_none()));
        self.histories_of(caller, &subject, &explanation, &explanation.passages).await
    }
}

impl Service {
    /// Returns who made a settled blocking point on words that the live text changes, with the start of each point.
    pub(crate) async fn find_objections(&self, caller: &Caller, proposal: ProposalId) -> Result<Vec<(Person, String)>> {
        let subject = self.authorize_subject(caller, ExplainedText::Proposed { proposal, side: ComparisonSide::Live }).await?;
        let Some(explanation) = self.explain(&subject, None, None).await? else { return Ok(Vec::new()) };
        let changed = explanation.passages.iter().filter(|passage| passage.is_changed).flat_map(|passage| &passage.events);
        let settled = changed.map(|index| &explanation.events[*index]).filter(|event| event.entry.kind == EntryKind::Settled);
        let ids: Vec<ThreadId> = settled.filter_map(|event| Some(event.entry.thread.as_ref()?.id)).collect();
        let words = FirstWords::load(&self.db, &ids, self.clock.now()).await?;
        let rows = db::threads::list_by_ids(&self.db, &ids).await?.into_iter();
        Ok(rows.filter(|row| row.kind == Kind::Blocking).map(|row| (row.by, words.beginning(row.id))).collect())
    }

    /// Compares a settled thread's passage and what its answer carries with the merged revision, because what later versions did to it is not this debate's outcome.
    async fn settled_change(&self, caller: &Caller, debate: &DebateRow) -> Result<Option<String>> {
        let merged = db::revisions::list_times(&self.db, debate.proposal).await?.pop();
        let Some((merged, _)) = merged.filter(|_| debate.status == DebateStatus::Settled) else { return Ok(None) };
        let diff = DiffPoints { proposal: debate.proposal, to: ComparisonSide::Revision(merged), threads: vec![debate.thread] };
        let Some(PointDiff { html, changed, carried, .. }) = self.handle(caller, diff).await?.pop() else { return Ok(None) };
        let carried =
            carried.into_iter().filter_map(|change| if let CarriedChange::Shown { html, .. } = change { Some(html) } else { None });
        Ok(changed.then_some(html).into_iter().chain(carried).reduce(|all, next| format!("{all}<br>{next}")))
    }

    async fn authorize_subject(&self, caller: &Caller, text: ExplainedText) -> Result<Subject> {
        let subject = match text {
            ExplainedText::Accepted { team, number, version } => {
                let (grant, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
                Subject { team: grant.team, design, version: Some(version), proposal: None }
            }
            ExplainedText::Proposed { proposal, side } => {
                self.authorize_proposal(caller, proposal, Permission::Read).await?;
                let context = self.proposal_context(proposal).await?;
                let base = match (side, self.compared_side(proposal, ComparisonSide::Accepted, side).await?) {
                    (ComparisonSide::Version(base), _) | (_, ComparisonSide::Version(base)) => base,
                    _ => context.base,
                };
                let proposal = Some((proposal, side, context.state.is_open()));
                Subject { team: context.team, design: context.design, version: Some(base), proposal }
            }
        };
        self.charge(caller, Cost::Placement)?;
        Ok(subject)
    }
}
