//! Saves the new, changed and withdrawn suggestions that the editor sends while someone types.

use api::suggestions::Suggest;
use async_trait::async_trait;
use bus::Hint;
use db::OnConstraint;
use db::context::ProposalContext;
use db::suggestions::EditRow;
use db::threads::NewThreadRow;
use model::account::Caller;
use model::anchor::{IndexedText, Passage, utf16_len};
use model::error::AppError;
use model::ids::{ProposalId, ThreadId};
use model::inbox::InboxDetail;
use model::role::Permission;
use model::suggestion::{SuggestedEdit, SuggestionInput, SuggestionSaveResult, SuggestionState};
use model::thread::Kind;
use rooms::AnchorRange;
use sqlx::PgConnection;

use super::drafts;
use super::validate::validate;
use crate::access::Grant;
use crate::blocking::run_cpu;
use crate::change::Change;
use crate::discussion::threads::MAX_OPEN_THREADS;
use crate::discussion::threads::locate::{MAX_PASSAGE_UNITS, decode_position};
use crate::discussion::threads::resolve::resolve_unless_follow_up;
use crate::discussion::threads::start::notify_authors;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

/// The thread of a suggestion, anchored to its first edit. Returns `None` if there are no edits.
pub(super) fn new_thread<'e>(change: &Change, context: &ProposalContext, id: ThreadId, edits: &'e [EditRow]) -> Option<NewThreadRow<'e>> {
    let EditRow { range, passage, .. } = edits.first()?;
    let ProposalContext { team, design, proposal, .. } = *context;
    // There is no quote only in an empty text; the thread is then about the whole.
    let range = (!passage.quote.is_empty()).then_some(range);
    Some(NewThreadRow {
        id,
        team,
        design,
        proposal,
        kind: Kind::Suggestion,
        range,
        passage,
        revision: None,
        by: change.by.account,
        at: change.at,
    })
}

#[async_trait]
impl Handle<Suggest> for Service {
    async fn handle(&self, caller: &Caller, Suggest { proposal, suggested }: Suggest) -> Result<Vec<SuggestionSaveResult>> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Discuss).await?;
        self.charge(caller, Cost::Comment)?;
        match self.save_suggestions(caller, grant, proposal, &suggested).await {
            Err(refusal @ Error(AppError::Conflict { .. })) if !suggested.is_empty() => {
                self.answer_repeated(caller, proposal, &suggested).await?.ok_or(refusal)
            }
            saved => saved,
        }
    }
}

impl Service {
    /// Saves suggestions and returns the outcome of each.
    pub(crate) async fn save_suggestions(
        &self,
        caller: &Caller,
        grant: Grant,
        proposal: ProposalId,
        suggested: &[SuggestionInput],
    ) -> Result<Vec<SuggestionSaveResult>> {
        validate(suggested)?;
        let placed = self.anchor_edits(proposal, suggested).await?;
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        let is_first = db::suggestions::count_open_by_account(&mut *change.tx, proposal, caller.account).await? == 0;
        let mut outcomes = Vec::with_capacity(suggested.len());
        let (mut any_public, mut started) = (false, None);
        for (&SuggestionInput { thread, .. }, edits) in suggested.iter().zip(&placed) {
            let state = lock_own(&mut change, proposal, thread).await?;
            // A token's verdict publishes no drafts, so its suggestions are never drafts.
            let is_draft = state.is_none() && caller.token.is_none() && drafts::should_be_draft(&mut change, &context, thread).await?;
            any_public |= !is_draft;
            outcomes.push(match (state, edits) {
                (Some(state), _) if state != SuggestionState::Open => SuggestionSaveResult::Decided,
                (_, None) => SuggestionSaveResult::Outdated,
                (_, Some(edits)) if is_draft => drafts::save_draft(&mut change, &context, thread, 1, edits).await?,
                (state, Some(edits)) => {
                    save_published(&mut change, &context, thread, state.is_some(), edits).await?;
                    started = started.or((!edits.is_empty()).then_some(thread));
                    SuggestionSaveResult::Kept
                }
            });
        }
        if any_public {
            change.broadcast(Hint::Threads { team: grant.team, id: proposal });
        } else {
            change.broadcast_only(Hint::Drafts { account: caller.account, id: proposal });
        }
        // Authors are notified of the first open suggestion only, not of every keystroke.
        if let Some(thread) = started.filter(|_| is_first) {
            notify_authors(&mut change, &context, thread, &InboxDetail { suggested: true, ..InboxDetail::default() }, &[]).await?;
        }
        change.commit().await?;
        Ok(outcomes)
    }

    /// Returns the outcomes of a request that asks for nothing new. A browser that missed an answer repeats it, even after the merge,
    /// and would otherwise keep the suggestions as unsent for good.
    async fn answer_repeated(
        &self,
        caller: &Caller,
        proposal: ProposalId,
        suggested: &[SuggestionInput],
    ) -> Result<Option<Vec<SuggestionSaveResult>>> {
        let threads: Vec<ThreadId> = suggested.iter().map(|one| one.thread).collect();
        let mut rows = db::suggestions::list_by_threads(&self.db, &threads).await?;
        let mut stored = db::suggestions::list_edits(&self.db, &threads).await?;
        for (row, edits) in db::drafts::list_suggestions(&self.db, proposal, caller.account).await? {
            stored.extend(edits.into_iter().map(|edit| (row.thread, edit)));
            rows.push(row);
        }
        let outcome = |SuggestionInput { thread, edits, .. }: &SuggestionInput| {
            let row = rows.iter().find(|row| row.thread == *thread && row.by.id == Some(caller.account))?;
            let stored = stored.iter().filter(|(of, _)| of == thread).map(|(_, edit)| (&edit.passage.quote, &edit.replacement));
            let is_same = stored.eq(edits.iter().map(|edit| (&edit.original, &edit.replacement)));
            if row.state == SuggestionState::Open {
                is_same.then_some(SuggestionSaveResult::Kept)
            } else {
                Some(SuggestionSaveResult::Decided)
            }
        };
        Ok(suggested.iter().map(outcome).collect())
    }

    /// Anchors each suggestion's edits in the current text. Gives `None` for one whose passage differs from what its author saw,
    /// unless the author knows that.
    async fn anchor_edits(&self, proposal: ProposalId, suggested: &[SuggestionInput]) -> Result<Vec<Option<Vec<EditRow>>>> {
        let all = || suggested.iter().flat_map(|suggested| &suggested.edits);
        let mut ranges = Vec::new();
        for edit in all() {
            ranges.push(AnchorRange { start: decode_position(&edit.start)?, end: decode_position(&edit.end)? });
        }
        let (live, found) = self.rooms.resolve(proposal, ranges).await?;
        let flags: Vec<bool> = suggested.iter().flat_map(|one| std::iter::repeat_n(one.outdated, one.edits.len())).collect();
        let may_be_lost: Vec<bool> = found.iter().zip(flags).map(|(at, outdated)| outdated && at.is_some()).collect();
        let (seq, originals): (i64, Vec<String>) = (live.seq, all().map(|edit| edit.original.clone()).collect());
        let passages: Vec<Option<((u32, u32), Passage)>> = run_cpu(live.text.len(), move || {
            let text = IndexedText::new(&live.text);
            let passages = originals.iter().zip(found).map(|(original, at)| {
                // An empty text has only one position.
                let at =
                    if live.text.is_empty() { Some((0, 0)) } else { at.filter(|(from, to)| from < to && to - from <= MAX_PASSAGE_UNITS) };
                at.map(|(from, to)| ((from, to), text.passage_at(from, to))).filter(|(_, passage)| passage.quote == *original)
            });
            passages.collect()
        })
        .await?;
        // Anchored again from the resolved offsets, so that only positions in this document are stored.
        let offsets = passages.iter().map(|passage| passage.as_ref().map_or((0, 0), |(at, _)| *at)).collect();
        let anchored = self.rooms.anchor(proposal, seq, offsets).await?;
        let rows = all().zip(may_be_lost).zip(passages.into_iter().zip(anchored)).map(|((edit, may_be_lost), (passage, range))| {
            let Some((_, passage)) = passage else { return lost_edit(edit).filter(|_| may_be_lost) };
            // There are no positions in an empty text, and none are needed.
            let range = range.or_else(|| sent_range(edit).filter(|_| passage.quote.is_empty()))?;
            Some(EditRow { range, passage, replacement: edit.replacement.clone() })
        });
        let mut rows: Vec<Option<EditRow>> = rows.collect();
        // Draining also takes the edits after an outdated one, which must not go to the next suggestion.
        Ok(suggested.iter().map(|one| rows.drain(..one.edits.len()).collect()).collect())
    }
}

fn sent_range(edit: &SuggestedEdit) -> Option<AnchorRange> {
    Some(AnchorRange { start: decode_position(&edit.start).ok()?, end: decode_position(&edit.end).ok()? })
}

/// Returns an edit whose passage has changed, at its old positions. Its twins are recalled from the log when it is located.
fn lost_edit(edit: &SuggestedEdit) -> Option<EditRow> {
    let is_quote = (1..=MAX_PASSAGE_UNITS).contains(&utf16_len(&edit.original)) && !edit.original.contains('\0');
    let range = sent_range(edit).filter(|_| is_quote)?;
    let passage = Passage { quote: edit.original.clone(), ..Passage::default() };
    Some(EditRow { range, passage, replacement: edit.replacement.clone() })
}

/// Locks one of the caller's suggestions and returns its state, or `None` if it is not published.
async fn lock_own(change: &mut Change, proposal: ProposalId, thread: ThreadId) -> Result<Option<SuggestionState>> {
    let row = db::suggestions::lock(&mut change.tx, thread).await?;
    if row.as_ref().is_some_and(|row| row.by.id != Some(change.by.account) || row.proposal != Some(proposal)) {
        return Err(Error::not_found("thread"));
    }
    Ok(row.map(|row| row.state))
}

/// Creates or updates a published suggestion, or withdraws it if it has no edits.
async fn save_published(change: &mut Change, context: &ProposalContext, id: ThreadId, exists: bool, edits: &[EditRow]) -> Result<()> {
    match (exists, new_thread(change, context, id, edits)) {
        (false, None) => {}
        (true, None) => withdraw(change, id).await?,
        (false, Some(thread)) => {
            if db::threads::count_open(&mut *change.tx, context.proposal).await? >= MAX_OPEN_THREADS {
                return Err(too_many_threads());
            }
            db::threads::insert(&mut change.tx, thread).await.on_constraint("threads_pkey", id_taken)?;
            db::suggestions::insert(&mut change.tx, id, 1, edits).await?;
        }
        // A request that is repeated after a lost response must not create a new edition.
        (true, Some(_)) if is_unchanged(&mut change.tx, id, edits).await? => {}
        (true, Some(thread)) => {
            db::threads::attach(&mut change.tx, id, thread.range, thread.passage).await?;
            db::suggestions::replace_edits(&mut change.tx, id, edits).await?;
        }
    }
    Ok(())
}

async fn is_unchanged(db: &mut PgConnection, thread: ThreadId, edits: &[EditRow]) -> sqlx::Result<bool> {
    let stored = db::suggestions::list_edits(db, &[thread]).await?;
    let same = |(one, other): (&EditRow, &EditRow)| {
        one.range == other.range && one.passage.quote == other.passage.quote && one.replacement == other.replacement
    };
    Ok(stored.len() == edits.len() && stored.iter().map(|(_, edit)| edit).zip(edits).all(same))
}

/// Withdraws a suggestion. If it has no comments, it is deleted.
async fn withdraw(change: &mut Change, thread: ThreadId) -> sqlx::Result<()> {
    if !drafts::has_replies(&mut change.tx, thread).await? {
        return db::threads::delete(&mut change.tx, thread).await;
    }
    db::suggestions::update_state(&mut change.tx, thread, SuggestionState::Withdrawn).await?;
    resolve_unless_follow_up(change, thread).await
}

pub(super) fn too_many_threads() -> Error {
    Error::conflict("too-many-threads", "This text has reached the limit of 500 open comments. Resolve some before you suggest more.")
}

/// The id that a device chose for a suggestion belongs to another thread.
pub(super) fn id_taken() -> AppError {
    AppError::conflict("taken", "A thread with this id already exists. Send the suggestion with a new id.")
}
