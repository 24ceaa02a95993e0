//! Stores, serves and exports the PDFs and pictures that imported texts link to.

use api::archives::{AttachFile, ExportedAttachment, ExportedFiles, RemoveAttachment, StoredAttachment};
use archive::attachment;
use archive::export::default_path;
use async_trait::async_trait;
use db::attachments::{AttachmentRow, NewAttachment, Parent};
use db::locks::TeamLock;
use model::account::Caller;
use model::file_path;
use model::ids::{AccountId, TeamId};
use model::role::Permission;
use model::token::Scope;
use platform::clock::fresh_id;
use serde_json::json;
use uuid::Uuid;

use super::file::check_word;
use crate::access::require_scope;
use crate::blocking::run_cpu;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<AttachFile> for Service {
    async fn handle(&self, caller: &Caller, AttachFile { team, parent, address, path, content }: AttachFile) -> Result<()> {
        let grant = self.authorize_team(caller, &team, Permission::Administer).await?;
        require_scope(caller, Scope::Admin)?;
        check(&parent, &address, &path)?;
        let (hash, bytes) = run_cpu(content.len(), move || read(&content)).await??;
        self.require_room(grant.team, bytes.len() as u64).await?;
        let reader = (grant.team, grant.account);
        let (mut change, parent, number) = if let Some((_, number)) =
            db::sources::find_by_path(&self.db, reader, std::slice::from_ref(&parent)).await?
        {
            let (grant, design) = self.authorize_design(caller, &team, number, Permission::Administer).await?;
            (self.change_design(grant, design).await?.0, Parent::Design(design), Some(number))
        } else {
            let mut change = self.change_team(grant, TeamLock::Shared).await?;
            let kept = db::kept_files::list(&mut *change.tx, reader, None, &parent, 1).await?.pop().filter(|kept| kept.path == parent);
            let kept =
                kept.ok_or_else(|| Error::invalid("parent", "The text that links to this file was not imported. Import that text first."))?;
            (change, Parent::KeptFile(&parent), kept.design)
        };
        if db::attachments::would_disclose(&mut *change.tx, grant.team, &hash, number).await? {
            return Err(Error::conflict(
                "restricted-copy",
                "A restricted design has this file. It was not imported, because the whole team could read the copy.",
            ));
        }
        let new = NewAttachment { id: fresh_id(), parent, address: &address, path: &path, hash: &hash, bytes: &bytes };
        db::attachments::replace(&mut change.tx, grant.team, new).await?;
        change.audit("file_attached", json!({ "number": number, "path": path, "hash": hash }));
        change.commit().await
    }
}

fn check(parent: &str, address: &str, path: &str) -> Result<()> {
    if !attachment::is_safe(path) {
        return Err(Error::invalid("path", "Give the path of a PDF or a picture inside the archive, with “/” between its folders."));
    }
    if file_path::link_key(address).is_none() || attachment::media_type(address) != attachment::media_type(path) {
        return Err(Error::invalid("address", "Give the address by which the text links to this file."));
    }
    // In bytes, because an index has both.
    if address.len() > 1_000 || address.contains(char::is_control) {
        return Err(Error::invalid("address", "Use at most 1,000 bytes, on one line."));
    }
    check_word("parent", parent, 1_000)
}

/// Returns a file's hash and bytes.
fn read(content: &str) -> Result<(String, Vec<u8>)> {
    let bytes = attachment::decode(content).ok_or_else(|| Error::invalid("content", "Give the file in base64."))?;
    if bytes.len() > attachment::MAX_BYTES {
        return Err(Error::too_large("This file is larger than the limit of 5 MB."));
    }
    if bytes.starts_with(b"version https://git-lfs.") {
        return Err(Error::invalid("content", "This is only a Git LFS pointer. Run “git lfs pull” to get the file."));
    }
    Ok((archive::hash(&bytes), bytes))
}

#[async_trait]
impl Handle<RemoveAttachment> for Service {
    async fn handle(&self, caller: &Caller, RemoveAttachment { team, attachment }: RemoveAttachment) -> Result<()> {
        let grant = self.authorize_team(caller, &team, Permission::Administer).await?;
        require_scope(caller, Scope::Admin)?;
        let mut change = self.change_team(grant, TeamLock::Shared).await?;
        let row = db::attachments::find(&mut *change.tx, (grant.team, grant.account), attachment).await?.ok_or_else(no_file)?;
        db::attachments::delete(&mut change.tx, row.id).await?;
        change.audit("attachment_removed", json!({ "number": row.number, "path": row.path, "hash": row.hash }));
        change.commit().await
    }
}

impl Service {
    /// Returns an attachment's path and bytes. One that the caller may not read does not exist.
    pub async fn get_attachment(&self, caller: &Caller, team: &str, id: &str) -> Result<(String, Vec<u8>)> {
        let grant = self.authorize_team(caller, team, Permission::Read).await?;
        let row =
            db::attachments::find(&self.db, (grant.team, grant.account), id.parse().map_err(|_| no_file())?).await?.ok_or_else(no_file)?;
        let bytes = db::attachments::find_bytes(&self.db, &row).await?.ok_or_else(no_file)?;
        Ok((row.path, bytes))
    }

    pub(super) async fn list_attachments(&self, reader: (TeamId, AccountId)) -> Result<Vec<StoredAttachment>> {
        let rows = db::attachments::list(&self.db, reader, None, Uuid::nil(), None).await?;
        Ok(rows
            .into_iter()
            .map(|row| StoredAttachment { id: row.id, parent: parent_of(&row), address: row.address, hash: row.hash })
            .collect())
    }

    pub(super) async fn find_attachment_at(&self, reader: (TeamId, AccountId), path: &str) -> Result<Option<Uuid>> {
        if attachment::media_type(path).is_none() {
            return Ok(None);
        }
        let rows = db::attachments::list(&self.db, reader, None, Uuid::nil(), None).await?;
        Ok(rows.iter().rfind(|row| path_of(row) == path).map(|row| row.id))
    }

    /// Returns a page of an export with one attachment, because it may have 5 MB.
    pub(super) async fn export_attachment(&self, reader: (TeamId, AccountId), only: Option<i32>, first: Uuid) -> Result<ExportedFiles> {
        let rows = db::attachments::list(&self.db, reader, only, first, Some(2)).await?;
        let mut page = ExportedFiles { next: rows.get(1).map(|row| row.id.to_string()), ..ExportedFiles::default() };
        if let Some(row) = rows.first()
            && let Some(bytes) = db::attachments::find_bytes(&self.db, row).await?
        {
            page.attachments.push(ExportedAttachment { path: path_of(row), content: attachment::encode(&bytes) });
        }
        Ok(page)
    }
}

fn parent_of(row: &AttachmentRow) -> String {
    row.parent.clone().unwrap_or_else(|| default_path(row.number.unwrap_or_default(), row.title.as_deref().unwrap_or_default()))
}

/// Returns where its link leads from the place that its text has now, or else where the import found it.
fn path_of(row: &AttachmentRow) -> String {
    let linked = archive::decode::path(&file_path::join(&parent_of(row), &row.address));
    if !file_path::is_remote(&row.address) && attachment::is_safe(&linked) { linked } else { row.path.clone() }
}

fn no_file() -> Error {
    Error::not_found("file")
}
