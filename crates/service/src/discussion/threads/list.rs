//! Lists a proposal's threads at their current positions, and stores which were reattached or detached.

use std::collections::HashMap;

use api::threads::ListThreads;
use async_trait::async_trait;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use db::context::ProposalContext;
use db::threads::ThreadRow;
use model::account::Caller;
use model::anchor::{IndexedText, Placement};
use model::ids::{CommentId, ProposalId, ThreadId};
use model::role::Permission;
use model::suggestion::{Suggestion, SuggestionState};
use model::thread::{Anchor, Comment, Resolution, Thread, sort_threads};
use rooms::document::Document;
use rooms::{AnchorRange, CommittedText};

pub(super) use self::comments::by_thread;
use super::blocking::is_locked;
use crate::blocking::run_cpu;
use crate::library::references::references_in;
use crate::review::reviews::authors;
use crate::{Error, Handle, Result, Service};

mod comments;

#[async_trait]
impl Handle<ListThreads> for Service {
    /// Includes the threads that moved to the accepted text when the proposal was merged.
    async fn handle(&self, caller: &Caller, ListThreads { proposal }: ListThreads) -> Result<Vec<Thread>> {
        Ok(self.load_threads(caller, proposal).await?.0)
    }
}

impl Service {
    /// Also returns what their anchors and quotes find in the live text, if there are any threads.
    pub(crate) async fn load_threads(&self, caller: &Caller, proposal: ProposalId) -> Result<(Vec<Thread>, Option<LocatedRows>)> {
        let team = self.authorize_proposal(caller, proposal, Permission::Read).await?.team;
        let (rows, mut draft_comments) = self.visible_threads(caller, proposal).await?;
        if rows.is_empty() {
            return Ok(Default::default());
        }
        let context = db::context::find(&self.db, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        let authors = authors(&self.db, &context, i64::MAX).await?;
        let located = self.locate_in_live(&context, rows).await?;
        let anchors = self.anchors(proposal, &located).await?;
        let ids: Vec<ThreadId> = located.rows.iter().map(|row| row.id).collect();
        let mut comments = db::comments::list_by_threads(&self.db, &ids).await?;
        let shared = if caller.token.is_none() { db::drafts::list_shared(&self.db, proposal, caller.account).await? } else { Vec::new() };
        let shared_ids: Vec<CommentId> = shared.iter().map(|answer| answer.id).collect();
        draft_comments.splice(..0, shared.into_iter().filter(|answer| answer.by.id != Some(caller.account)));
        let parts = db::reviews::list_parts(&self.db, proposal).await?;
        draft_comments.retain(|draft| comments.iter().all(|comment| comment.id != draft.id));
        comments.extend(draft_comments);
        let reactions_by_comment = self.load_reactions(&ids, caller.account).await?;
        let mut suggestions = self.suggestions_of(caller, proposal, &ids).await?;
        let targets =
            self.find_targets(team, Some(context.design), references_in(comments.iter().map(|comment| comment.body.as_str()))).await?;
        let (length, viewer) = (comments.iter().map(|comment| comment.body.len()).sum(), caller.account);
        run_cpu(length, move || {
            let mut comments = by_thread(comments, reactions_by_comment, viewer, &targets);
            for comment in comments.values_mut().flatten() {
                comment.is_shared = comment.draft && shared_ids.contains(&comment.id);
            }
            let threads = located.rows.iter().cloned().zip(anchors);
            let thread = |(row, anchor): (ThreadRow, Anchor)| {
                let (suggestion, yours) =
                    (suggestions.remove(&row.id), !row.draft && row.turn_state().whose_turn(&authors).contains(&viewer));
                let is_locked = is_locked(&row, viewer);
                Thread { in_review: parts.get(&row.id).copied(), is_locked, ..thread(row, anchor, suggestion, yours, &mut comments) }
            };
            (sort_threads(threads.map(thread).collect()), Some(located))
        })
        .await
    }
}

/// The live text, and the threads with their places in it.
pub(crate) struct LocatedRows {
    pub live: CommittedText,
    pub rows: Vec<ThreadRow>,
    /// What their anchors resolve to.
    pub resolved: Vec<Option<(u32, u32)>>,
    pub placements: Vec<Placement>,
}

async fn locate_on_cpu(live: CommittedText, rows: Vec<ThreadRow>, resolved: Vec<Option<(u32, u32)>>) -> Result<LocatedRows> {
    run_cpu(live.text.len(), move || {
        let placements = locate_all(&live.text, &rows, &resolved);
        LocatedRows { live, rows, resolved, placements }
    })
    .await
}

/// Locates each thread, given the range that its anchors resolve to.
pub(super) fn locate_all(text: &str, rows: &[ThreadRow], resolved: &[Option<(u32, u32)>]) -> Vec<Placement> {
    let text = IndexedText::new(text);
    rows.iter().zip(resolved).map(|(row, at)| text.place(*at, &row.passage)).collect()
}

impl Service {
    /// Locates the threads in the live text. Before any moves, it learns of the twins that came after it was started.
    async fn locate_in_live(&self, context: &ProposalContext, rows: Vec<ThreadRow>) -> Result<LocatedRows> {
        let (live, resolved) = self.resolve_all(context, &rows).await?;
        let LocatedRows { live, mut rows, resolved, placements } = locate_on_cpu(live, rows, resolved).await?;
        if self.renew_moved_threads(context.proposal, &live, &mut rows, (&resolved, &placements)).await? {
            return locate_on_cpu(live, rows, resolved).await;
        }
        Ok(LocatedRows { live, rows, resolved, placements })
    }

    /// Resolves the ranges of all threads to offsets in the live text.
    pub(super) async fn resolve_all(
        &self,
        context: &ProposalContext,
        rows: &[ThreadRow],
    ) -> Result<(CommittedText, Vec<Option<(u32, u32)>>)> {
        let live = |row: &&ThreadRow| row.proposal.is_some() && row.range.is_some();
        let ranges: Vec<AnchorRange> = rows.iter().filter(live).filter_map(|row| row.range.clone()).collect();
        let (live_text, found) = self.rooms.resolve(context.proposal, ranges).await?;
        let mut at: HashMap<ThreadId, Option<(u32, u32)>> = rows.iter().filter(live).map(|row| row.id).zip(found).collect();
        at.extend(self.resolve_accepted(context, rows).await?);
        Ok((live_text, rows.iter().map(|row| at.get(&row.id).copied().flatten()).collect()))
    }

    /// Resolves the moved threads in the version that the proposal became, whose text equals the proposal's.
    async fn resolve_accepted(&self, context: &ProposalContext, rows: &[ThreadRow]) -> Result<Vec<(ThreadId, Option<(u32, u32)>)>> {
        let (ids, ranges): (Vec<ThreadId>, Vec<AnchorRange>) =
            rows.iter().filter(|row| row.proposal.is_none()).filter_map(|row| Some((row.id, row.range.clone()?))).unzip();
        if ids.is_empty() {
            return Ok(Vec::new());
        }
        let version = context.merged_version.unwrap_or_default();
        let state = db::versions::find_state(&self.db, context.design, version).await?.unwrap_or_default();
        let found = run_cpu(state.len(), move || Document::open([state.as_slice()])?.resolve(&ranges)).await?;
        Ok(ids.into_iter().zip(found?).collect())
    }

    /// Returns the anchors for display, with new positions for threads that have none in this document, and stores what changed.
    async fn anchors(&self, proposal: ProposalId, LocatedRows { live, rows, placements, .. }: &LocatedRows) -> Result<Vec<Anchor>> {
        let needs = |row: &ThreadRow, placement: Placement| match placement {
            Placement::Reattached { from, to } => Some((from, to)),
            Placement::Attached { from, to, .. } => row.proposal.is_none().then_some((from, to)),
            Placement::Detached => None,
        };
        let offsets: Vec<(u32, u32)> = rows.iter().zip(placements).filter_map(|(row, placement)| needs(row, *placement)).collect();
        let fresh = if offsets.is_empty() { vec![] } else { self.rooms.anchor(proposal, live.seq, offsets).await? };
        let (mut fresh, text) = (fresh.into_iter(), IndexedText::new(&live.text));
        let mut anchors = Vec::with_capacity(rows.len());
        for (row, placement) in rows.iter().zip(placements) {
            let range = if needs(row, *placement).is_some() { fresh.next().flatten() } else { row.range.clone() };
            anchors.push(anchor(&text, row, *placement, range.as_ref()));
            self.store_placement(row, *placement, range.as_ref()).await?;
        }
        Ok(anchors)
    }

    /// Stores that a thread was reattached or detached. Threads on the accepted text are not changed, and drafts are located each time.
    async fn store_placement(&self, row: &ThreadRow, placement: Placement, range: Option<&AnchorRange>) -> sqlx::Result<()> {
        if row.draft || row.proposal.is_none() || row.is_about_whole() {
            return Ok(());
        }
        match (placement, range) {
            (Placement::Reattached { .. }, Some(range)) => db::threads::reattach(&self.db, row, range).await,
            (Placement::Attached { .. }, _) if row.detached => db::threads::update_detached(&self.db, row, false).await,
            (Placement::Detached, _) if !row.detached => db::threads::update_detached(&self.db, row, true).await,
            _ => Ok(()),
        }
    }
}

/// Returns a thread's anchor for display. A passage with the same words has changed too if a sign has that is no marker.
fn anchor(text: &IndexedText<'_>, row: &ThreadRow, placement: Placement, range: Option<&AnchorRange>) -> Anchor {
    let placement = placement.unchanged().map_or(placement, |(from, to)| {
        let changed = !text.reads_as((from, to), &row.passage.quote);
        Placement::Attached { from, to, changed }
    });
    if row.is_about_whole() { Anchor::Whole } else { display_anchor(placement, range) }
}

/// Converts a placement and its range into an anchor for display.
pub(crate) fn display_anchor(placement: Placement, range: Option<&AnchorRange>) -> Anchor {
    let (from, to, changed) = match placement {
        Placement::Attached { from, to, changed } => (from, to, changed),
        Placement::Reattached { from, to } => (from, to, false),
        Placement::Detached => return Anchor::Detached,
    };
    // Without a range, the text changed between locating and anchoring. The next request will find it.
    range.map_or(Anchor::Detached, |range| Anchor::At {
        from,
        to,
        start: BASE64_STANDARD.encode(&range.start),
        end: BASE64_STANDARD.encode(&range.end),
        changed,
    })
}

fn thread(
    row: ThreadRow,
    anchor: Anchor,
    suggestion: Option<Suggestion>,
    yours: bool,
    comments: &mut HashMap<ThreadId, Vec<Comment>>,
) -> Thread {
    // A suggestion has anchors of its own, and its thread belongs beside it.
    let applies_at = suggestion.as_ref().filter(|open| open.state == SuggestionState::Open && open.still_applies());
    let anchor = applies_at.and_then(|open| open.edits.first()).map_or(anchor, |edit| edit.anchor.clone());
    Thread {
        id: row.id,
        draft: row.draft,
        kind: row.kind,
        anchor,
        part: row.passage.part().map(str::to_owned),
        quote: row.passage.quote,
        revision: row.revision,
        resolved: row.resolved.map(|(by, at)| Resolution { by, at }),
        dismissed: row.dismissed,
        is_locked: false,
        answered: row.answered,
        assignee: row.assignee,
        due: row.due.map(|due| due.to_string()),
        yours,
        suggestion,
        comments: comments.remove(&row.id).unwrap_or_default(),
        in_review: None,
    }
}
