//! The threads of merged proposals, placed in the accepted text. Nothing is stored for this.

use std::collections::{BTreeMap, HashMap};

use api::debates::{GetDebate, ListDebates};
use api::threads::DiffPoints;
use async_trait::async_trait;
use db::debates::DebateRow;
use db::threads::ThreadRow;
use model::account::Caller;
use model::debate::{Debate, DebateMark, DebateStatus};
use model::ids::{ProposalId, ThreadId};
use model::revision::ComparisonSide;
use model::role::Permission;
use model::sentence::truncate_quote;
use model::thread::{CarriedChange, PointDiff};

use super::list::by_thread;
use crate::blocking::run_cpu;
use crate::library::references::references_in;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

/// More marks than this would bury the text.
pub(super) const MAX_DEBATES: i64 = 500;

/// Each costs loading several texts. The debates of older ones are listed, and placed when they are opened.
pub(super) const MAX_PLACED_PROPOSALS: usize = 20;

/// About two lines of the margin, which cuts off the rest.
pub(super) const MARK_CHARS: usize = 100;

#[async_trait]
impl Handle<ListDebates> for Service {
    async fn handle(&self, caller: &Caller, ListDebates { team, number, version }: ListDebates) -> Result<Vec<DebateMark>> {
        let (_, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        self.charge(caller, Cost::Placement)?;
        let mut by_proposal: BTreeMap<(i32, ProposalId), HashMap<ThreadId, DebateRow>> = BTreeMap::new();
        for debate in db::debates::list(&self.db, design, None, MAX_DEBATES).await? {
            by_proposal.entry((debate.version, debate.proposal)).or_default().insert(debate.thread, debate);
        }
        let mut marks = Vec::new();
        for (age, ((_, proposal), debates)) in by_proposal.into_iter().rev().enumerate() {
            let ids: Vec<ThreadId> = debates.keys().copied().collect();
            let rows = db::threads::list_by_ids(&self.db, &ids).await?;
            let places = if age < MAX_PLACED_PROPOSALS {
                self.place_in(proposal, rows.clone(), ComparisonSide::Version(version)).await?
            } else {
                HashMap::new()
            };
            marks.extend(rows.iter().filter_map(|row| Some(mark(debates.get(&row.id)?, row, places.get(&row.id).copied()))));
        }
        marks.sort_by_key(|mark| (mark.place, mark.thread));
        Ok(marks)
    }
}

#[async_trait]
impl Handle<GetDebate> for Service {
    async fn handle(&self, caller: &Caller, GetDebate { team, number, version, thread }: GetDebate) -> Result<Debate> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        let not_merged = || Error::conflict("not-merged", "The linked comment is not on a merged text of this design.");
        let debate = db::debates::list(&self.db, design, Some(thread), 1).await?.pop().ok_or_else(not_merged)?;
        let row = db::threads::find(&self.db, thread).await?.ok_or_else(not_merged)?;
        self.charge(caller, Cost::Placement)?;
        let place = self.place_in(debate.proposal, vec![row.clone()], ComparisonSide::Version(version)).await?.remove(&thread);
        let change = self.settled_change(caller, &debate).await?;
        let comments = db::comments::list_by_threads(&self.db, &[thread]).await?;
        let targets =
            self.find_targets(grant.team, grant.design, references_in(comments.iter().map(|comment| comment.body.as_str()))).await?;
        let (length, viewer) = (comments.iter().map(|comment| comment.body.len()).sum(), caller.account);
        let comments = run_cpu(length, move || by_thread(comments, HashMap::new(), viewer, &targets).remove(&thread)).await?;
        let (mark, comments) = (mark(&debate, &row, place), comments.unwrap_or_default());
        Ok(Debate { mark, kind: row.kind, version: debate.version, quote: row.passage.quote, change, comments })
    }
}

impl Service {
    /// Compares a settled thread's passage and what its answer carries with the merged revision, because what later versions did to it is not this debate's outcome.
    pub(super) async fn settled_change(&self, caller: &Caller, debate: &DebateRow) -> Result<Option<String>> {
        let merged = db::revisions::list_times(&self.db, debate.proposal).await?.pop();
        let Some((merged, _)) = merged.filter(|_| debate.status == DebateStatus::Settled) else { return Ok(None) };
        let diff = DiffPoints { proposal: debate.proposal, to: ComparisonSide::Revision(merged), threads: vec![debate.thread] };
        let Some(PointDiff { html, changed, carried, .. }) = self.handle(caller, diff).await?.pop() else { return Ok(None) };
        let carried =
            carried.into_iter().filter_map(|change| if let CarriedChange::Shown { html, .. } = change { Some(html) } else { None });
        Ok(changed.then_some(html).into_iter().chain(carried).reduce(|all, next| format!("{all}<br>{next}")))
    }
}

fn mark(debate: &DebateRow, row: &ThreadRow, place: Option<(u32, u32)>) -> DebateMark {
    let words = if debate.words.is_empty() { &row.passage.quote } else { &debate.words };
    let words = truncate_quote(&render::strip_markup(words), MARK_CHARS);
    DebateMark { thread: row.id, place, words, status: debate.status, resolved: row.resolved.is_some() }
}
