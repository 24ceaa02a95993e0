//! The edits after a revision, which its merge leaves out and moves to a new proposal. The merged proposal's log stays as it is.

use db::checkpoints::{Checkpoint, CheckpointReason};
use db::context::ProposalContext;
use db::returned_edits::UnnamedEdits;
use db::revisions::RevisionRow;
use model::ids::{AccountId, ProposalId};
use model::picture::PictureMap;
use model::proposal::why::AFTER_REVISION;
use rooms::document::{Damaged, Document};
use rooms::lineage::{self, VersionStep};
use rooms::log::InitialContent;

use super::PreparedMerge;
use super::later_threads::{self, LaterThread};
use crate::blocking::run_cpu;
use crate::change::Change;
use crate::library::designs::{FIRST_SEQ, Fork};
use crate::library::history::Event;
use crate::writing::pictures::{self, PictureChanges};
use crate::{Error, Result};

/// What a proposal has that its newest revision lacks.
pub(super) struct LaterEdits {
    title: String,
    text: String,
    /// The pictures that differ from the revision's.
    pictures: PictureMap,
    pub threads: Vec<LaterThread>,
    /// The first writer first.
    writers: Vec<AccountId>,
    unnamed: Vec<UnnamedEdits>,
}

/// The proposal that has taken the later edits.
pub(super) struct Rest {
    id: ProposalId,
    pub number: i32,
    title: String,
}

impl LaterEdits {
    /// Takes the later title, pictures and unknown writers away from the proposal, and updates the context.
    ///
    /// Returns `None` if only an accepted design was renamed, which is no part of any proposal.
    pub async fn take(
        change: &mut Change,
        context: &mut ProposalContext,
        newest: &RevisionRow,
        mut live: Document,
    ) -> Result<Option<Self>> {
        let (proposal, text) = (context.proposal, live.text()?);
        let shown = pictures::shown_in(&text, &context.pictures).await?;
        let pictures = pictures::changed(&newest.pictures, &shown);
        let title = db::proposals::find_info(&mut *change.tx, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?.title;
        let is_renamed = context.version == 0 && context.title != newest.title;
        if is_renamed {
            // The history records no rename for a title that only followed the heading.
            if db::designs::find_title(&mut *change.tx, proposal).await?.is_some_and(|row| !row.follows) {
                change.record(context.design, &Event::Renamed { from: context.title.clone(), to: newest.title.clone() });
            }
            db::designs::update_title(&mut change.tx, context.design, &newest.title, change.at).await?;
        }
        let sent = PictureChanges::back_to(&newest.text, &newest.pictures, context).await?;
        db::pictures::unset_in_proposal(&mut change.tx, proposal, &sent.removed).await?;
        db::pictures::set_in_proposal(&mut change.tx, proposal, &sent.set).await?;
        *context = db::context::find(&mut *change.tx, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        if text == newest.text && pictures.is_empty() && !is_renamed {
            return Ok(None);
        }
        let threads = later_threads::find(&mut change.tx, proposal, newest, live, shown).await?;
        let writers = db::authors::list_since(&mut *change.tx, proposal, newest.number).await?;
        let unnamed = db::returned_edits::take_unnamed(&mut change.tx, proposal, newest.seq).await?;
        Ok(Some(Self { title, text, pictures, threads, writers, unnamed }))
    }

    /// Opens the new proposal on the merge's version, which has this `state`, in the name of the edits' first writer.
    pub async fn fork(self, change: &mut Change, merge: &PreparedMerge, state: Vec<u8>) -> Result<Rest> {
        let Self { title, text, pictures, threads, writers, unnamed } = self;
        let edited = run_cpu(text.len(), move || {
            let client = lineage::unused_client(&state)?;
            Ok::<_, Damaged>((lineage::advance(&state, &text, client)?, client, state, text))
        });
        let (VersionStep { update, state: edited_state }, client, state, text) = edited.await??;
        // Which of several people wrote a word is no longer known in the new text.
        let writer = writers.first().copied().filter(|_| writers.len() == 1 && unnamed.is_empty());
        let opener = writers.first().copied().or(merge.context.by.id).unwrap_or(change.by.account);
        let why = format!("{AFTER_REVISION}{}, which was merged without them.", merge.newest.number);
        let fork = Fork { design: merge.context.design, title: &title, why: &why, base: merge.version, opener };
        let (id, number) = change.insert_fork(fork, InitialContent::Moved { state: &state, update: &update, client, writer }).await?;
        db::authors::insert(&mut change.tx, id, &writers, change.at).await?;
        db::returned_edits::insert_unnamed(&mut change.tx, id, &unnamed).await?;
        db::pictures::set_in_proposal(&mut change.tx, id, &pictures).await?;
        later_threads::move_to(change, id, edited_state, threads).await?;
        let first = Checkpoint { document: id, seq: FIRST_SEQ, began: change.at, ended: change.at, authors: writers, text };
        db::checkpoints::insert_permanent(&mut *change.tx, &first, CheckpointReason::First).await?;
        Ok(Rest { id, number, title })
    }
}

impl Rest {
    /// Ties the new proposal to the merge. Call it once the merge is recorded.
    pub async fn announce(&self, change: &mut Change, merge: &PreparedMerge) -> Result<()> {
        db::proposals::mark_left_out(&mut change.tx, self.id, merge.context.proposal).await?;
        change.announce_fork(self.id, (merge.context.design, merge.version), &self.title).await
    }
}
