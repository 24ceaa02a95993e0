//! Merges a revision into the accepted text, in one transaction.
//!
//! It locks the design (which blocks reviews and threads), the document (which blocks edits) and the proposal, and then evaluates the gate.
//! It writes the version, the decision, the new states and the job that applies the version to the design's other proposals.
//!
//! If it is asked to, it leaves out the edits after the revision, and opens a proposal with them (`revision_only.rs`).
//!
//! The new version is the previous version plus one Yjs update. The job hands that update to the room of each other open proposal, which
//! merges the three texts with `render::merge` and commits the result as `reconcile.rs` in `rooms` describes.

use api::input::parse_date;
use api::proposals::{MergeProposal, MergeRevisionOnly};
use async_trait::async_trait;
use bus::Hint;
use db::context::ProposalContext;
use db::decisions::NewVersion;
use db::inbox::DoneFilter;
use db::revisions::RevisionRow;
use model::account::Caller;
use model::decision::{MAX_SUMMARY, MAX_WORDS, Risk};
use model::design::DesignState;
use model::ids::{ProposalId, RiskId};
use model::inbox::{Decided, InboxDetail, WatchEvent};
use model::input::text_fields;
use model::numbering::next_number;
use model::proposal::MergeResult;
use model::role::Permission;
use model::sentence::truncate_quote;
use model::unsent_answers::Occasion;
use rooms::document::Document;
use rooms::{lineage, log};
use sqlx::PgConnection;

use self::revision_only::LaterEdits;
use super::decisions::risks::retire;
use super::decisions::summary::confirm_or_rewrite;
use super::gate_input::GateInput;
use super::revisions::has_content;
use crate::blocking::run_cpu;
use crate::change::Change;
use crate::discussion::threads::publish::publish_shared;
use crate::jobs::Job;
use crate::library::designs::title;
use crate::library::history::Event;
use crate::{Error, Handle, Result, Service};

mod choices;
mod conclusions;
mod judge;
mod later_fixes;
mod later_threads;
mod objections;
mod outcomes;
mod record;
mod revision_only;
mod task_threads;
mod tasks;
mod threads;

/// A merge that has passed the gate.
struct PreparedMerge {
    context: ProposalContext,
    newest: RevisionRow,
    gate_input: GateInput,
    /// The version that it creates.
    version: i32,
}

#[async_trait]
impl Handle<MergeProposal> for Service {
    async fn handle(&self, caller: &Caller, request: MergeProposal) -> Result<MergeResult> {
        self.merge(caller, request, OnLaterEdits::Refuse).await
    }
}

#[async_trait]
impl Handle<MergeRevisionOnly> for Service {
    async fn handle(&self, caller: &Caller, request: MergeRevisionOnly) -> Result<MergeResult> {
        self.merge(caller, request.into(), OnLaterEdits::Fork).await
    }
}

/// What a merge does if the text, its title or a picture has changed since the revision.
#[derive(Clone, Copy, PartialEq, Eq)]
enum OnLaterEdits {
    Refuse,
    Fork,
}

impl Service {
    async fn merge(&self, caller: &Caller, request: MergeProposal, on_later_edits: OnLaterEdits) -> Result<MergeResult> {
        let MergeProposal { proposal, revision, outcomes: ref given, ref answers, .. } = request;
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        let summary = text_fields::limited("summary", &request.summary, MAX_SUMMARY)?;
        let added = outcomes::added_risks(&request.risks)?;
        let review_by = request.review_by.as_deref().map(|day| parse_date("review_by", day)).transpose()?;
        let ended = self.find_ended_risks(proposal, &request.retire, summary).await?;
        let (mut change, mut context) = self.change_proposal_state(grant, proposal).await?;
        let newest = judge::require_newest_in_review(&mut change.tx, &context, revision).await?;
        let (mut document, mut later) = (log::load(&mut change.tx, proposal).await?.document, None);
        if !has_content(&newest, &context, &document.text()?).await? {
            if on_later_edits == OnLaterEdits::Refuse {
                return Err(judge::text_moved_on(revision));
            }
            later = LaterEdits::take(&mut change, &mut context, &newest, document).await?;
            document = revision_document(&mut change.tx, proposal, revision).await?;
        }
        let gate_input = judge::require_gate(&mut change.tx, &context, &newest, change.at).await?;
        let moving = later.as_ref().map_or_default(|later| later.threads.as_slice());
        if let Some(obstacle) = objections::find_obstacle(&mut change.tx, &context, revision, moving).await? {
            return Err(Error::conflict("gate-not-met", obstacle));
        }
        let merge = PreparedMerge { version: next_number(context.version, context.version_floor), context, newest, gate_input };
        let state = store_version(&mut change, &merge).await?;
        let rest = match later {
            Some(later) => Some(later.fork(&mut change, &merge, state.clone()).await?),
            None => None,
        };
        let unsent_answers = self.find_unsent_answers(&mut change.tx, caller, proposal, Occasion::Merge).await?;
        publish_shared(&mut change, &merge.context, answers.as_deref().filter(|_| caller.token.is_none())).await?;
        let mut decided = outcomes::decide(&mut change, &merge.context, given).await?;
        let mut open = threads::move_to_accepted(&mut change, &merge, document, state.clone()).await?;
        task_threads::start(&mut change, &merge, state, &request.tasks, (&mut open, &mut decided)).await?;
        record::decision(&mut change, &merge, summary, &open, &[decided.clone(), added].concat()).await?;
        finish(&mut change, &merge, request.built).await?;
        if let Some(date) = review_by {
            change.set_recheck_at_merge(merge.context.design, date).await?;
        }
        confirm_or_rewrite(&mut change, (merge.context.design, merge.version), request.still_holds, &request.current_summary).await?;
        for risk in &ended {
            retire(&mut change, merge.context.design, risk, &truncate_quote(summary, MAX_WORDS - 1)).await?;
        }
        title::follow_amendment(&mut change, &merge.context, &merge.newest.text).await?;
        outcomes::apply(&mut change, &merge.context, &decided).await?;
        if let Some(rest) = &rest {
            rest.announce(&mut change, &merge).await?;
        }
        change.commit().await?;
        Ok(MergeResult { version: merge.version, rest: rest.map(|rest| rest.number), unsent_answers })
    }

    /// A decision never changes, so its risks can be read before the lock.
    async fn find_ended_risks(&self, proposal: ProposalId, ids: &[RiskId], reason: &str) -> Result<Vec<Risk>> {
        if ids.is_empty() {
            return Ok(Vec::new());
        }
        if reason.is_empty() {
            return Err(Error::invalid("summary", "Say what changed. Your summary is recorded as the reason for retiring the risks."));
        }
        let mut risks = self.list_risks(self.proposal_context(proposal).await?.design, None).await?;
        risks.retain(|risk| ids.contains(&risk.id));
        if ids.iter().any(|id| risks.iter().all(|risk| risk.id != *id)) {
            return Err(Error::not_found("risk"));
        }
        Ok(risks)
    }
}

/// Returns the document as it was when a revision was sent.
async fn revision_document(db: &mut PgConnection, proposal: ProposalId, revision: i32) -> Result<Document> {
    let sent = db::revisions::find_by_number(db, proposal, revision).await?.ok_or_else(|| Error::not_found("revision"))?;
    Ok(Document::dormant(sent.state)?)
}

/// Stores the version, whose text is exactly the revision's, and returns its Yjs state.
async fn store_version(change: &mut Change, merge: &PreparedMerge) -> Result<Vec<u8>> {
    let PreparedMerge { context, newest, gate_input, version } = merge;
    let before = db::versions::find_state(&mut *change.tx, context.design, context.version).await?.unwrap_or_default();
    let text = newest.text.clone();
    let next = run_cpu(text.len(), move || lineage::advance(&before, &text, lineage::unused_client(&before)?)).await??;
    let new = NewVersion {
        design: context.design,
        number: *version,
        title: &newest.title,
        text: &newest.text,
        content_hash: &newest.content_hash,
        pictures: (&newest.pictures, newest.pictures_hash.as_deref()),
        // The gate has loaded the sections of all revisions, the newest last.
        sections: gate_input.facts.revisions.last().map_or(&[], |newest| &newest.sections),
        update: &next.update,
        state: &next.state,
        at: change.at,
    };
    db::decisions::insert_version(&mut change.tx, new).await?;
    Ok(next.state)
}

/// Closes the proposal, and announces the new version to people and to the design's other proposals.
async fn finish(change: &mut Change, PreparedMerge { context, newest, version, .. }: &PreparedMerge, is_built: bool) -> Result<()> {
    let ProposalContext { team, design, proposal, .. } = *context;
    let was_built = db::designs::find_state(&mut *change.tx, design).await? == DesignState::Implemented;
    db::context::mark_merged(&mut change.tx, context, *version, if is_built { DesignState::Implemented } else { DesignState::Accepted })
        .await?;
    if is_built {
        db::designs::update_built(&mut change.tx, design, true, change.at).await?;
    }
    change.clear_notifications(DoneFilter { proposal: Some(proposal), ..DoneFilter::default() }).await?;
    let news = InboxDetail { news: Some(WatchEvent::Merged), revision: Some(newest.number), ..InboxDetail::default() };
    change.notify_watchers(proposal, &news).await?;
    change.tell_authors(proposal, Decided::Merged, news).await?;
    change.tell_owner(context, WatchEvent::Merged).await?;
    change.announce_unsent(proposal, newest.number).await?;
    change.broadcast(Hint::Threads { team, id: proposal });
    change.queue(Job::Arrive { design });
    let built = (is_built || was_built).then_some(is_built);
    change.record(context, &Event::Merged { revision: newest.number, version: *version, previous: Some(context.version), built });
    change.audit_decision();
    Ok(())
}
