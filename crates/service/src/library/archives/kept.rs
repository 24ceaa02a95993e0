//! The files of an archive that are no designs, and where a link to a file leads.

use api::archives::{FindFile, KeepFile};
use async_trait::async_trait;
use db::attachments::Parent;
use db::kept_files::KeptFile;
use db::locks::TeamLock;
use model::account::Caller;
use model::file_path::{self, FileKind};
use model::origin::FileTarget;
use model::role::Permission;
use model::source;
use model::token::Scope;
use render::Targets;
use serde_json::json;
use sqlx::types::Json;

use super::file::{self, check_path, path_taken};
use super::links::{attachment_url, main_texts};
use crate::access::{Grant, require_scope};
use crate::library::references::references_in;
use crate::writing::texts::Audience;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<KeepFile> for Service {
    async fn handle(&self, caller: &Caller, KeepFile { team, path, text, pictures, fingerprint, parent }: KeepFile) -> Result<()> {
        let grant = self.authorize_team(caller, &team, Permission::Administer).await?;
        require_scope(caller, Scope::Admin)?;
        let reader = (grant.team, grant.account);
        check_path(&path, true)?;
        parent.as_deref().map_or(Ok(()), |parent| file::check_word("parent", parent, 1_000))?;
        let (parsed, pictures) = file::read(&text, &pictures, &fingerprint).await?;
        let design = db::sources::find_by_path(&self.db, reader, parent.as_slice()).await?.map(|(design, _)| design);
        if parent.is_some() && design.is_none() {
            return Err(Error::invalid("parent", "The design that this file belongs to was not imported. Import that design first."));
        }
        // A restricted design may have started as a copy of a template.
        if design.is_none() && !archive::is_template(&path) {
            self.refuse_restricted_text(grant.team, &text, &parsed).await?;
        }
        let mut change = self.change_team(grant, TeamLock::Shared).await?;
        let is_design = db::sources::find_by_path(&mut *change.tx, reader, std::slice::from_ref(&path)).await?.is_some();
        let file = KeptFile { path, text, pictures: Json(pictures), design: None };
        if is_design || !db::kept_files::upsert(&mut change.tx, reader, design, &file, &fingerprint).await? {
            return Err(path_taken().into());
        }
        if let Some(design) = design {
            db::pictures::hold(&mut change.tx, design, grant.account, &file.pictures).await?;
        }
        change.audit("file_kept", json!({ "path": file.path, "hash": archive::hash(&file.text) }));
        change.commit().await
    }
}

#[async_trait]
impl Handle<FindFile> for Service {
    async fn handle(&self, caller: &Caller, FindFile { team, path }: FindFile) -> Result<FileTarget> {
        let grant = self.authorize_team(caller, &team, Permission::Read).await?;
        file::check_word("path", &path, 1_000)?;
        let (reader, path) = ((grant.team, grant.account), archive::decode::path(path.trim_matches('/')));
        let paths = main_texts(&path);
        if let Some((_, number)) = db::sources::find_by_path(&self.db, reader, &paths).await? {
            return Ok(FileTarget::Design(number));
        }
        for path in &paths {
            if let Some(kept) = db::kept_files::list(&self.db, reader, None, path, 1).await?.pop().filter(|kept| kept.path == *path) {
                return self.show_kept(grant, team, kept).await;
            }
        }
        if let Some(id) = self.find_attachment_at(reader, &path).await? {
            return Ok(FileTarget::Attachment(attachment_url(&team, id)));
        }
        if let Some(number) = db::sources::find_similar(&self.db, reader, &paths).await? {
            return Ok(FileTarget::Design(number));
        }
        let url = db::sources::find_repository(&self.db, grant.team).await?.map(|start| start + &file_path::encode(&path));
        Ok(FileTarget::Missing { path, url })
    }
}

impl Service {
    async fn show_kept(&self, grant: Grant, slug: String, KeptFile { path, text, pictures, design }: KeptFile) -> Result<FileTarget> {
        let mut text = source::parse(text.as_bytes()).map_err(|error| Error::internal(&error))?.text;
        if FileKind::of(&path) == FileKind::Yaml {
            text = text.split_inclusive('\n').flat_map(|line| ["    ", line]).collect();
        }
        let candidates = references_in([text.as_str()]);
        let linked = self.find_linked(grant, Parent::KeptFile(&path), &candidates.addresses).await?;
        let found = self.find_targets(grant.team, None, candidates).await?;
        let targets = Targets { team: slug, source: Some(path.clone()), linked, pictures: pictures.0, ..found };
        Ok(FileTarget::Kept { path, text: self.texts.render(text, None, Audience::Readers, targets).await?, design })
    }
}
