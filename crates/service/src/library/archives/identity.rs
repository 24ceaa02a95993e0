//! Remembers which files a design has, so that every clone and every command finds the same design.

use api::archives::{ExchangedText, ExchangedTexts, ListExchanges, MoveFile, RecordExchange, RememberChoices, UnlinkFiles};
use async_trait::async_trait;
use db::OnConstraint;
use db::locks::TeamLock;
use db::sources::{choices, exchanges, names};
use model::account::Caller;
use model::file_path;
use model::ids::{DesignId, ProposalId};
use model::role::Permission;
use model::token::Scope;

use super::file::{check_path, check_word, path_taken};
use crate::access::require_scope;
use crate::people::account_limits::Cost;
use crate::writing::state::require_open;
use crate::{Error, Handle, Result, Service};

/// Far more files than anybody joins into one design.
const MAX_PATHS: usize = 200;
/// As many as a text can name.
const MAX_PICTURES: usize = 1_000;

#[async_trait]
impl Handle<MoveFile> for Service {
    async fn handle(&self, caller: &Caller, MoveFile { team, number, path }: MoveFile) -> Result<()> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Propose).await?;
        require_scope(caller, Scope::Agent)?;
        check_path(&path, false)?;
        let (mut change, ..) = self.change_designs(grant, design, None).await?;
        // Other branches still have the file under its old name.
        if let Some(old) = db::sources::find(&mut *change.tx, design).await?.filter(|old| old.path != path) {
            names::insert(&mut change.tx, design, None, &[old.path]).await?;
        }
        db::sources::set_path(&mut change.tx, grant.team, design, &path).await.on_constraint("sources_path_key", path_taken)?;
        change.commit().await
    }
}

#[async_trait]
impl Handle<RecordExchange> for Service {
    async fn handle(&self, caller: &Caller, exchange: RecordExchange) -> Result<()> {
        let RecordExchange { team, number, paths, repository, proposal, text, pictures, committed } = exchange;
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Propose).await?;
        check_paths(&paths)?;
        check_list("pictures", &pictures, MAX_PICTURES, 64)?;
        check_word("repository", repository.as_deref().unwrap_or_default(), 64)?;
        check_word("committed", committed.as_deref().unwrap_or_default(), 64)?;
        self.charge(caller, Cost::Placement)?;
        let exchanged = match proposal.zip(text) {
            Some((proposal, text)) if self.is_credible(caller, design, proposal, &text).await? => Some((proposal, text)),
            _ => None,
        };
        let (mut change, ..) = self.change_designs(grant, design, None).await?;
        names::insert(&mut change.tx, design, repository.as_deref(), &paths).await?;
        if let Some((proposal, text)) = &exchanged {
            exchanges::insert(&mut change.tx, *proposal, text, &pictures, false).await?;
        }
        if let Some(hash) = committed.filter(|_| exchanged.is_some() || proposal.is_none()) {
            db::sources::committed::insert(&mut change.tx, design, exchanged.as_ref().map(|(_, text)| text.as_str()), &hash).await?;
        }
        change.commit().await
    }
}

impl Service {
    /// `sync` never proposes an exchanged text again, so the proposal must have the text, or the caller must be able to write it there.
    async fn is_credible(&self, caller: &Caller, design: DesignId, proposal: ProposalId, text: &str) -> Result<bool> {
        let info = db::proposals::find_info(&self.db, proposal).await?.filter(|info| info.design == design);
        let info = info.ok_or_else(|| Error::not_found("proposal"))?;
        model::source::parse(text.as_bytes()).map_err(|refusal| Error::invalid("text", refusal.to_string()))?;
        let may_write = require_open(info.state).is_ok() && self.authorize_author(caller, proposal, Scope::Draft).await.is_ok();
        Ok(may_write || self.rooms.read(proposal).await?.text == text)
    }
}

#[async_trait]
impl Handle<ListExchanges> for Service {
    async fn handle(&self, caller: &Caller, ListExchanges { team, number }: ListExchanges) -> Result<ExchangedTexts> {
        let (_, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        self.charge(caller, Cost::Placement)?;
        let describe = |row: exchanges::ExchangeRow| {
            let (proposal, number) = row.proposal.zip(row.number).filter(|_| row.version.is_none()).unzip();
            ExchangedText { text: row.text, pictures: row.pictures, committed: row.committed, proposal, number }
        };
        Ok(ExchangedTexts { items: exchanges::list(&self.db, design).await?.into_iter().map(describe).collect() })
    }
}

#[async_trait]
impl Handle<UnlinkFiles> for Service {
    async fn handle(&self, caller: &Caller, UnlinkFiles { team, number, paths }: UnlinkFiles) -> Result<()> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Propose).await?;
        require_scope(caller, Scope::Agent)?;
        check_paths(&paths)?;
        let (mut change, ..) = self.change_designs(grant, design, None).await?;
        names::unlink(&mut change.tx, design, &paths).await?;
        choices::skip(&mut change.tx, grant.team, &paths).await?;
        change.commit().await
    }
}

#[async_trait]
impl Handle<RememberChoices> for Service {
    async fn handle(&self, caller: &Caller, RememberChoices { team, folder, skipped }: RememberChoices) -> Result<()> {
        let grant = self.authorize_team(caller, &team, Permission::Propose).await?;
        // Other people's syncs follow these choices.
        require_scope(caller, Scope::Agent)?;
        check_list("skipped", &skipped, archive::MAX_ENTRIES, 1_000)?;
        self.charge(caller, Cost::Analysis)?;
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        if let Some(folder) = folder.map(|folder| format!("{}/", folder.trim_end_matches('/'))) {
            if !file_path::is_safe(&format!("{folder}a.md")) {
                return Err(Error::invalid("folder", "Give a folder inside the repository that is not hidden."));
            }
            choices::insert_folder(&mut change.tx, grant.team, &folder).await?;
        }
        choices::skip(&mut change.tx, grant.team, &skipped).await?;
        change.commit().await
    }
}

/// A pushed file can have any extension, and be in a hidden folder.
fn check_paths(paths: &[String]) -> Result<()> {
    if paths.is_empty() || paths.iter().any(|path| path.split('/').any(|part| matches!(part, "" | "." | ".."))) {
        return Err(Error::invalid("paths", "Give at least one path inside the checkout, with “/” between its folders."));
    }
    check_list("paths", paths, MAX_PATHS, 1_000)
}

pub(super) fn check_list(field: &str, values: &[String], max_count: usize, max_chars: usize) -> Result<()> {
    if values.len() > max_count {
        return Err(Error::invalid(field, format!("Give at most {max_count} entries.")));
    }
    values.iter().try_for_each(|value| check_word(field, value, max_chars))
}
