//! Turns the changes of a design's file into a proposal. Nothing here accepts a text.

use api::archives::{UpdateFromFile, Updated};
use async_trait::async_trait;
use db::context::ProposalContext;
use db::sources::{SentFile, SourceRow};
use model::account::Caller;
use model::error::AppError;
use model::ids::{DesignId, ProposalId};
use model::picture::PictureMap;
use model::proposal::why::FROM_FILE;
use model::role::Permission;
use model::sentence::join_with_others;
use model::token::Scope;
use rooms::RoomError;
use rooms::reconcile::picture_conflicts;

use super::authors::Authors;
use super::file::{self, check_commit};
use super::identity::check_list;
use crate::access::{Grant, require_scope};
use crate::change::Change;
use crate::change::edit::{EditRows, EditWithRows};
use crate::library::designs::{InitialChanges, ProposalDraft};
use crate::writing::edits::merging;
use crate::writing::pictures::{self, PictureChanges, require_editable};
use crate::writing::state::require_not_archived;
use crate::{Error, Handle, Result, Service};

mod pushed;
mod undone;

/// More than the command line sends.
const MAX_COMMITS: usize = 1_000;

/// A file as it is now, and as Quorum last had it.
struct FileChange {
    design: DesignId,
    request: UpdateFromFile,
    source: SourceRow,
    base: (String, PictureMap),
    text: String,
    pictures: PictureMap,
    authors: Authors,
}

#[async_trait]
impl Handle<UpdateFromFile> for Service {
    async fn handle(&self, caller: &Caller, request: UpdateFromFile) -> Result<Updated> {
        let (grant, design) = self.authorize_design(caller, &request.team, request.number, Permission::Propose).await?;
        require_scope(caller, Scope::Agent)?;
        check_commit(request.commit.as_deref())?;
        check_list("committed", &request.committed, MAX_COMMITS, 64)?;
        let (file, mut pictures) = file::read(&request.text, &request.pictures, &request.fingerprint).await?;
        let authors = self.match_authors(grant.team, &request.authors, &request.other_addresses).await?;
        let source = db::sources::find(&self.db, design).await?;
        let source = source.ok_or_else(|| Error::conflict("no-file", "This design has no file yet. Give it a path first."))?;
        let sent = self.load_base(design, &source, request.base).await?;
        let pushed = self.find_pushed_base(design, &source, &request, sent.as_ref().map(|sent| &*sent.0), &file.text).await?;
        let pushed_to = pushed.as_ref().filter(|pushed| pushed.is_open).and_then(|pushed| pushed.proposal);
        let base = match pushed {
            Some(pushed) => pushed::as_base(pushed, sent.unwrap_or_default().1, &pictures),
            None => sent.ok_or_else(|| Error::not_found("version"))?,
        };
        // An export gave each uploaded picture a path, which is no change unless its file is another.
        pictures.retain(|key, picture| {
            base.1.contains_key(key) || !picture.source.as_ref().is_some_and(|hash| key.contains(&format!("pictures/{hash}")))
        });
        let text = archive::export::as_stored(&file.text, |key| !pictures.contains_key(key) && !base.1.contains_key(key));
        let open = pushed_to.or(source.open).map(ProposalId);
        let file = FileChange { design, request, source, base, text, pictures, authors };
        let Some(proposal) = open else { return self.open_proposal(grant, &file).await };
        let own = self.authorize_update(caller, proposal).await;
        if pushed_to.is_some() && file.is(&file.base.0, &file.base.1) {
            return self.acknowledge_push(grant, proposal, &file, own.is_ok()).await;
        }
        let grant = own?;
        match self.close_if_undone(grant, proposal, &file).await? {
            None => self.update_proposal(grant, proposal, file).await,
            closed => Ok(Updated { closed, ..Updated::default() }),
        }
    }
}

impl Service {
    /// Returns the text and the pictures that the file was changed from. An open proposal has the file as it was last sent.
    async fn load_base(&self, design: DesignId, source: &SourceRow, version: Option<i32>) -> Result<Option<(String, PictureMap)>> {
        let accepted = match (version.filter(|_| source.open.is_none()), &source.text) {
            (Some(version), _) => db::versions::find_by_number(&self.db, design, version).await?,
            (None, Some(text)) => return Ok(Some((text.clone(), source.pictures.0.clone()))),
            (None, None) => db::versions::find_latest(&self.db, design).await?,
        };
        Ok(accepted.map(|accepted| (accepted.text, accepted.pictures.0)))
    }

    async fn open_proposal(&self, grant: Grant, file: &FileChange) -> Result<Updated> {
        let version = db::designs::find(&self.db, file.design).await?.map(|design| design.version);
        let accepted = db::versions::find_by_number(&self.db, file.design, version.unwrap_or_default()).await?;
        let accepted = accepted.map_or_default(|accepted| accepted.pictures.0);
        let draft = ProposalDraft {
            title: &format!("Changes to {}", model::file_path::name(&file.source.path)).chars().take(200).collect::<String>(),
            why: &file.describe(),
            changes: Some(InitialChanges { base: file.base.0.clone(), edited: file.text.clone() }),
            pictures: pictures::changed(&accepted, &pictures::changed(&file.base.1, &file.pictures)),
        };
        let rivals = picture_conflicts([&draft.pictures, &pictures::changed(&file.base.1, &accepted)], version.unwrap_or_default());
        let (mut change, mut opened) = match self.begin_fork(grant, file.design, draft).await {
            Err(Error(AppError::Conflict { code, .. })) if code == "nothing-new" => (self.change_design(grant, file.design).await?.0, None),
            begun => begun.map(|(change, opened)| (change, Some(opened)))?,
        };
        if let Some(opened) = &mut opened {
            db::conflicts::insert(&mut change.tx, opened.id, &rivals, change.at).await?;
            opened.conflicts += u32::try_from(rivals.len()).unwrap_or_default();
            file.authors.record(&mut change, opened.id).await?;
            file.authors.announce_draft(&mut change, opened.id).await?;
        }
        file.remember(&mut change, opened.as_ref().map(|opened| opened.id), version.filter(|_| opened.is_none())).await?;
        change.commit().await?;
        Ok(Updated {
            proposal: opened.as_ref().map(|opened| opened.number),
            conflicts: opened.map_or(0, |opened| opened.conflicts),
            closed: None,
        })
    }

    async fn update_proposal(&self, grant: Grant, proposal: ProposalId, file: FileChange) -> Result<Updated> {
        let context = self.proposal_context(proposal).await?;
        require_not_archived(context.archived)?;
        require_editable(&context)?;
        let (updated, has_pictures) =
            (Updated { proposal: Some(context.number), ..Updated::default() }, !file.new_pictures(&context)?.is_empty());
        let edit = merging(file.base.0.clone(), file.text.clone()).await?.or_else(|| has_pictures.then(EditWithRows::without_words));
        if let Some(edit) = edit {
            return match self.edit_text(grant, proposal, edit.with(file)).await {
                Err(RoomError::Outdated) => Err(text_conflict(&context)),
                edited => Ok(edited.map(|_| updated)?),
            };
        }
        if file.source.fingerprint.as_ref() != Some(&file.request.fingerprint) {
            let (mut change, context) = self.change_proposal_state(grant, proposal).await?;
            require_editable(&context)?;
            file.write(&mut change, &context).await?;
            change.commit().await?;
        }
        Ok(updated)
    }
}

fn text_conflict(context: &ProposalContext) -> Error {
    let number = context.number;
    let message = format!("The file and P-{number} have changed the same sentence or picture. Make them agree, or close the proposal.");
    Error::conflict("text-conflict", message)
}

#[async_trait]
impl EditRows for FileChange {
    async fn write(&self, change: &mut Change, context: &ProposalContext) -> Result<()> {
        let proposal = context.proposal;
        PictureChanges::setting(self.new_pictures(context)?).write(change, context).await?;
        self.authors.record(change, proposal).await?;
        change.sync_review_requests(proposal, Some(change.by.account)).await?;
        self.remember(change, Some(proposal), None).await?;
        // The reason is the authors' once they have changed it.
        if context.why.is_empty() || context.why.starts_with(FROM_FILE) {
            db::proposals::update_why(&mut change.tx, proposal, &self.describe()).await?;
        }
        Ok(())
    }
}

impl FileChange {
    /// Returns the pictures that the file has changed and the proposal lacks. Fails if the proposal has changed one of them too.
    fn new_pictures(&self, context: &ProposalContext) -> Result<PictureMap> {
        let new = pictures::changed(&context.pictures, &pictures::changed(&self.base.1, &self.pictures));
        let clashes = pictures::changed(&self.base.1, &context.pictures).keys().any(|key| new.contains_key(key));
        if clashes { Err(text_conflict(context)) } else { Ok(new) }
    }

    fn is(&self, text: &str, pictures: &PictureMap) -> bool {
        self.text == text && pictures::changed(pictures, &self.pictures).is_empty()
    }

    fn describe(&self) -> String {
        let names = &self.authors.names;
        let commit = self.request.commit.as_deref().map_or_default(|id| format!(", up to commit {}", &id[..id.len().min(10)]));
        let by = join_with_others(names.iter().take(10).cloned().collect(), names.len().saturating_sub(10));
        format!("{FROM_FILE}{}{commit}{}{by}.", self.source.path, if names.is_empty() { "" } else { ", by " })
    }

    /// Stores the file as sent, unless another run has sent one meanwhile. The design must be locked.
    async fn remember(&self, change: &mut Change, proposal: Option<ProposalId>, version: Option<i32>) -> Result<()> {
        let now = db::sources::find(&mut *change.tx, self.design).await?;
        if now.is_none_or(|now| (&now.fingerprint, now.open) != (&self.source.fingerprint, self.source.open)) {
            return Err(Error::conflict("file-changed", "Another run has sent this file meanwhile. Try again."));
        }
        let pictures = self.base.1.clone().into_iter().chain(pictures::changed(&self.base.1, &self.pictures)).collect();
        let (commit, fingerprint) = (self.request.commit.as_deref(), &*self.request.fingerprint);
        let sent = SentFile { commit, fingerprint, text: Some(&self.text), pictures: &pictures, proposal, version };
        if let Some(hash) = self.request.committed.first() {
            db::sources::committed::insert(&mut change.tx, self.design, Some(&self.text), hash).await?;
        }
        Ok(db::sources::set_sent(&mut change.tx, self.design, sent).await?)
    }
}
