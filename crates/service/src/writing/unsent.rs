//! Edits stored on a device that their proposal no longer accepts: compares them, or turns them into a new proposal or suggestions.
//!
//! They arrive as the Yjs update that the live text lacks. Only the resulting text is used, because the operations of one document must
//! never enter another.

use api::unsent::{CompareUnsent, MoveLastKeys, ProposeUnsent, SuggestUnsent};
use async_trait::async_trait;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use model::account::Caller;
use model::anchor::utf16_len;
use model::diff::{Comparison, DiffMode};
use model::ids::{ProposalId, ThreadId};
use model::picture::PictureMap;
use model::proposal::why::{AFTER_CLOSING, AFTER_MERGE, UNSAVED};
use model::proposal::{ProposalPage, ProposalState};
use model::role::Permission;
use model::suggestion::{SuggestedEdit, SuggestionInput, SuggestionSaveResult};
use model::unsent::RecoveredProposal;
use platform::clock::fresh_id;
use render::passages::{self, ChangedPassage};
use rooms::log::LoadedDocument;
use rooms::reconcile::LateEdit;
use rooms::unsent::{Preview, PreviewError};
use rooms::{AnchorRange, CommittedText, reconcile, unsent};

use crate::blocking::run_cpu;
use crate::library::designs::{FIRST_SEQ, InitialChanges, OpenedProposal, ProposalDraft};
use crate::library::references::references_in;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

/// The live text without and with the changes.
struct TextPair {
    live: CommittedText,
    changed: String,
    /// The changes in the older text that they were made in, if an accepted version has arrived since.
    late: Option<LateEdit>,
}

#[async_trait]
impl Handle<CompareUnsent> for Service {
    async fn handle(&self, caller: &Caller, CompareUnsent { proposal, changes }: CompareUnsent) -> Result<Comparison> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Read).await?;
        self.charge(caller, Cost::Analysis)?;
        let TextPair { live, changed, .. } = self.apply_unsent(proposal, &changes).await?;
        let targets = self.find_targets(grant.team, grant.design, references_in([live.text.as_str(), changed.as_str()])).await?;
        run_cpu(live.text.len() + changed.len(), move || render::compare_with_links(&live.text, &changed, DiffMode::Source, &targets)).await
    }
}

#[async_trait]
impl Handle<ProposeUnsent> for Service {
    async fn handle(&self, caller: &Caller, ProposeUnsent { proposal, changes }: ProposeUnsent) -> Result<RecoveredProposal> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        let TextPair { live, changed, late } = self.apply_unsent(proposal, &changes).await?;
        let from = db::proposals::find_page(&self.db, proposal, caller.account, grant.role).await?;
        let from = from.ok_or_else(|| Error::not_found("proposal"))?;
        let (base, edited) = late.map_or((live.text, changed), |late| (late.base, late.edited));
        let initial = Some(InitialChanges { base, edited });
        let draft = ProposalDraft { title: &from.title, why: &why(&from), changes: initial, pictures: PictureMap::new() };
        let OpenedProposal { number, conflicts, .. } = self.fork_proposal(grant, from.design, draft).await?;
        Ok(RecoveredProposal { number, clashes: conflicts })
    }
}

#[async_trait]
impl Handle<MoveLastKeys> for Service {
    async fn handle(&self, caller: &Caller, MoveLastKeys { proposal, changes }: MoveLastKeys) -> Result<(i32, u32)> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        self.charge(caller, Cost::Analysis)?;
        let nothing = || {
            Error::conflict(
                "nothing-moved",
                "Your last keystrokes could not be saved, because no open proposal has the edits that they belong to.",
            )
        };
        let (rest, number) = db::proposals::find_rest(&self.db, proposal, caller.account).await?.ok_or_else(nothing)?;
        let (last, limits) = (self.read_log(proposal).await?, self.rooms.limits().clone());
        // The keys were typed into the text that the new proposal began with, and fit no other text.
        if db::checkpoints::find_text(&self.db, rest, FIRST_SEQ).await?.as_ref() != Some(&last.text) {
            return Err(nothing());
        }
        let made = run_cpu(last.state.len() + changes.len(), move || {
            let update = BASE64_STANDARD.decode(changes).map_err(|_| PreviewError::Damaged)?;
            unsent::preview(&last, &update, &limits).map(|edited| (last.text, edited.text))
        });
        let (base, edited) = made.await?.map_err(preview_error)?;
        let end = end_of_change(&base, &edited);
        self.require_editable(rest).await?;
        self.merge_text(grant, rest, base, edited).await.map(|()| (number, end))
    }
}

#[async_trait]
impl Handle<SuggestUnsent> for Service {
    async fn handle(&self, caller: &Caller, SuggestUnsent { proposal, changes }: SuggestUnsent) -> Result<u32> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Discuss).await?;
        let TextPair { live, changed, .. } = self.apply_unsent(proposal, &changes).await?;
        let CommittedText { text, seq, .. } = live;
        let passages = run_cpu(text.len() + changed.len(), move || passages::split(&text, &changed)).await??;
        let ranges = self.rooms.anchor(proposal, seq, passages.iter().map(|passage| passage.at).collect()).await?;
        let suggested: Vec<SuggestionInput> =
            passages.into_iter().zip(ranges).map(|(passage, range)| to_suggestion(passage, range)).collect();
        let results = self.save_suggestions(caller, grant, proposal, &suggested).await?;
        Ok(u32::try_from(results.iter().filter(|results| **results == SuggestionSaveResult::Kept).count()).unwrap_or(u32::MAX))
    }
}

impl Service {
    /// Returns the text as editors have it, which in a merged proposal includes the edits that the merge left out.
    async fn read_log(&self, proposal: ProposalId) -> Result<CommittedText> {
        if self.proposal_context(proposal).await?.state != ProposalState::Merged {
            return Ok(self.rooms.read(proposal).await?);
        }
        let LoadedDocument { mut document, head, .. } = rooms::log::load(&mut *self.db.acquire().await?, proposal).await?;
        run_cpu(document.state_bound(), move || {
            Ok(CommittedText { text: document.text()?, seq: head.seq, state: document.encoded()?.into() })
        })
        .await?
    }

    /// Applies the changes to a copy of the live text.
    async fn apply_unsent(&self, proposal: ProposalId, changes: &str) -> Result<TextPair> {
        let update = BASE64_STANDARD.decode(changes).map_err(|_| preview_error(PreviewError::Damaged))?;
        let (live, limits) = (self.read_log(proposal).await?, self.rooms.limits().clone());
        let made = run_cpu(live.state.len() + update.len(), move || {
            unsent::preview(&live, &update, &limits).map(|preview| (preview, live, update))
        });
        let (Preview { text, missed }, live, update) = made.await?.map_err(preview_error)?;
        let Some(arrival) = db::conflicts::find_first_arrival(&self.db, proposal, &missed).await? else {
            return Ok(TextPair { live, changed: text, late: None });
        };
        let made = run_cpu(arrival.state.len() + text.len(), move || {
            let late = reconcile::replay_late_edit(&arrival, &update)?;
            let merged = late.as_ref().map_or(text, |late| render::merge_texts(&late.base, &late.edited, &live.text).text);
            Ok(TextPair { live, changed: merged, late })
        });
        made.await?.map_err(preview_error)
    }
}

/// In an empty text there are no positions, and none are needed.
fn to_suggestion(ChangedPassage { original, replacement, .. }: ChangedPassage, range: Option<AnchorRange>) -> SuggestionInput {
    let AnchorRange { start, end } = range.unwrap_or(AnchorRange { start: vec![0], end: vec![0] });
    let (start, end) = (BASE64_STANDARD.encode(start), BASE64_STANDARD.encode(end));
    SuggestionInput { thread: ThreadId(fresh_id()), edits: vec![SuggestedEdit { start, end, original, replacement }], outdated: false }
}

fn preview_error(error: PreviewError) -> Error {
    match error {
        PreviewError::Damaged => {
            Error::invalid("changes", "These changes do not match the text on the server. Download your text to keep them.")
        }
        PreviewError::TooLarge => Error::too_large("With these changes, the text would exceed 10 MB. Download your text to keep them."),
    }
}

/// Returns the new proposal's description.
fn why(from: &ProposalPage) -> String {
    match from.state {
        ProposalState::Merged => AFTER_MERGE.into(),
        ProposalState::Closed => AFTER_CLOSING.into(),
        ProposalState::Draft | ProposalState::InReview => UNSAVED.into(),
    }
}

/// Returns the UTF-16 offset in `edited` at which its last difference from `text` ends.
pub(super) fn end_of_change(text: &str, edited: &str) -> u32 {
    let same = |(old, new): (char, char)| (old == new).then_some(old.len_utf8());
    let start: usize = text.chars().zip(edited.chars()).map_while(same).sum();
    let end: usize = text[start..].chars().rev().zip(edited[start..].chars().rev()).map_while(same).sum();
    utf16_len(&edited[..edited.len() - end])
}
