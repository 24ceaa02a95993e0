//! Opens a proposal: a live draft forked from the accepted text.

use api::designs::CreateProposal;
use async_trait::async_trait;
use db::checkpoints::{Checkpoint, CheckpointReason};
use db::conflicts::ConflictRow;
use model::account::Caller;
use model::ids::{AccountId, DesignId, ProposalId};
use model::inbox::MentionContext;
use model::input::text_fields;
use model::picture::PictureMap;
use model::role::Permission;
use platform::clock::fresh_id;
use rooms::document::Document;
use rooms::log::InitialContent;
use rooms::{lineage, log, reconcile};

use super::create::FIRST_SEQ;
use crate::access::Grant;
use crate::blocking::run_cpu;
use crate::change::Change;
use crate::jobs::Job;
use crate::library::history::{Event, Subject};
use crate::writing::state::require_not_over;
use crate::{Error, Handle, Result, Service};

/// A proposal that is about to be opened.
pub(crate) struct ProposalDraft<'a> {
    pub title: &'a str,
    pub why: &'a str,
    /// Changes to start with; with `None`, it starts as the accepted text.
    pub changes: Option<InitialChanges>,
    /// Pictures to start with, in place of those of the accepted text.
    pub pictures: PictureMap,
}

/// Changes that were made in another text.
pub(crate) struct InitialChanges {
    /// That text without the changes.
    pub base: String,
    /// That text with the changes.
    pub edited: String,
}

/// The row of a proposal that begins with an accepted version.
pub(crate) struct Fork<'a> {
    pub design: DesignId,
    pub title: &'a str,
    pub why: &'a str,
    pub base: i32,
    pub opener: AccountId,
}

/// A proposal that was just opened.
pub(crate) struct OpenedProposal {
    pub id: ProposalId,
    pub number: i32,
    /// The number of passages where the initial changes conflict with the accepted text.
    pub conflicts: u32,
}

/// The initial changes as the first edit of the accepted text.
struct InitialEdit {
    update: Vec<u8>,
    client: u64,
    text: String,
    conflicts: Vec<ConflictRow>,
}

#[async_trait]
impl Handle<CreateProposal> for Service {
    async fn handle(&self, caller: &Caller, CreateProposal { team, number, title, why }: CreateProposal) -> Result<(ProposalId, i32)> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Propose).await?;
        let draft =
            ProposalDraft { title: text_fields::title(&title)?, why: text_fields::why(&why)?, changes: None, pictures: PictureMap::new() };
        let OpenedProposal { id, number, .. } = self.fork_proposal(grant, design, draft).await?;
        Ok((id, number))
    }
}

impl Service {
    /// Opens a proposal on the newest accepted version. Conflicts: `not-accepted-yet`, `nothing-new`, `archived`, `design-over`.
    pub(crate) async fn fork_proposal(&self, grant: Grant, design: DesignId, draft: ProposalDraft<'_>) -> Result<OpenedProposal> {
        let (change, opened) = self.begin_fork(grant, design, draft).await?;
        change.commit().await?;
        Ok(opened)
    }

    /// Does the same, and leaves the change open for what must be stored together with the proposal.
    pub(crate) async fn begin_fork(&self, grant: Grant, design: DesignId, draft: ProposalDraft<'_>) -> Result<(Change, OpenedProposal)> {
        // Under the design's lock, a merge is either forked from or arrives later by its job.
        let (mut change, current) = self.change_design(grant, design).await?;
        require_not_over(current.state)?;
        let (title, base, at, account) = (draft.title, current.version, change.at, grant.account);
        let state = db::versions::find_state(&mut *change.tx, design, base).await?.ok_or_else(not_accepted_yet)?;
        let initial_edit = match draft.changes {
            Some(changes) => match apply_changes(&state, base, changes, self.rooms.limits().text_bytes).await? {
                None if draft.pictures.is_empty() => return Err(nothing_new()),
                edit => edit,
            },
            None => None,
        };
        let (start, conflicts) = match &initial_edit {
            Some(InitialEdit { update, client, conflicts, .. }) => {
                (InitialContent::Changed { state: &state, update, client: *client, account }, conflicts.as_slice())
            }
            None => (InitialContent::Fork(&state), [].as_slice()),
        };
        let (id, number) = change.insert_fork(Fork { design, title, why: draft.why, base, opener: account }, start).await?;
        db::conflicts::insert(&mut change.tx, id, conflicts, at).await?;
        if let Some(InitialEdit { text, .. }) = &initial_edit {
            let checkpoint = Checkpoint { document: id, seq: FIRST_SEQ, began: at, ended: at, authors: vec![account], text: text.clone() };
            db::checkpoints::insert_permanent(&mut *change.tx, &checkpoint, CheckpointReason::First).await?;
        }
        change.set_pictures(design, id, &draft.pictures).await?;
        change.notify_named(id, MentionContext::Reason, draft.why, &[]).await?;
        change.announce_fork(id, (design, base), title).await?;
        Ok((change, OpenedProposal { id, number, conflicts: u32::try_from(conflicts.len()).unwrap_or(u32::MAX) }))
    }
}

impl Change {
    /// Stores a proposal with its log, and returns its id and number. The design must be locked.
    pub async fn insert_fork(&mut self, fork: Fork<'_>, start: InitialContent<'_>) -> Result<(ProposalId, i32)> {
        let (Fork { design, title, why, base, opener }, id, at) = (fork, ProposalId(fresh_id()), self.at);
        let number = db::designs::next_proposal_number(&mut self.tx, design, at).await?;
        db::proposals::insert(&mut self.tx, db::proposals::NewProposal { id, design, number, title, why, base, by: opener, at }).await?;
        log::create(&mut self.tx, id, self.by.team, start, at).await?;
        self.refresh_inboxes(&[id]).await?;
        Ok((id, number))
    }

    /// Gives a new proposal the checklist answers of its merged base, and records that it was opened.
    pub async fn announce_fork(&mut self, id: ProposalId, (design, base): (DesignId, i32), title: &str) -> Result<()> {
        db::practices::copy_answers(&mut self.tx, id, (design, base)).await?;
        // Backlinks cover the text of the newest open proposal, which is now this one.
        self.queue(Job::Index { design });
        self.record(Subject { design, proposal: Some(id) }, &Event::Proposed { title: title.into() });
        Ok(())
    }
}

/// Applies changes to the text of an accepted version. Returns `None` if it has them all.
async fn apply_changes(state: &[u8], version: i32, changes: InitialChanges, max_bytes: usize) -> Result<Option<InitialEdit>> {
    let (state, InitialChanges { base, edited }) = (state.to_vec(), changes);
    let made = run_cpu(base.len() + edited.len(), move || {
        let theirs = lineage::text(&state)?;
        let merged = render::merge_texts(&base, &edited, &theirs);
        let text = merged.text.clone();
        if text == theirs {
            return Ok(None);
        }
        if text.len() > max_bytes {
            return Err(Error::too_large("The new text would exceed 10 MB. Nothing was changed."));
        }
        let client = lineage::unused_client(&state)?;
        let lineage::VersionStep { update, state } = lineage::advance(&state, &text, client)?;
        let conflicts = reconcile::anchor_conflicts(&mut Document::open([state.as_slice()])?, merged, version, false)?;
        Ok(Some(InitialEdit { update, client, text, conflicts }))
    });
    made.await?
}

/// Two proposals on the empty version 0 would share no text, so merging one would insert its text next to the other's.
fn not_accepted_yet() -> Error {
    Error::conflict("not-accepted-yet", "This design has no accepted text to change yet. Edit or reopen the design instead.")
}

/// An empty proposal would wrongly suggest that something was saved.
fn nothing_new() -> Error {
    Error::conflict("nothing-new", "The accepted text already has all of these changes. You can discard them.")
}
