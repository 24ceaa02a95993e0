//! Corrects what an import made of a file, as long as nobody has built on it.

use api::archives::{CorrectImport, ImportState, ImportedDesign, ImportedDesigns, ListImports};
use archive::correction;
use async_trait::async_trait;
use db::decode::parse_enum;
use db::imports::ImportRow;
use model::account::Caller;
use model::design::DesignState;
use model::ids::DesignId;
use model::input::text_fields;
use model::proposal::{ClosedAs, FIRST_PROPOSAL};
use model::role::Permission;
use model::sentence::join_with_others;
use model::token::Scope;
use serde_json::json;

use self::rewrite::Rewrite;
use super::import::check_date;
use crate::access::require_scope;
use crate::change::Change;
use crate::jobs::Job;
use crate::library::designs::set_archived;
use crate::library::history::Event;
use crate::operating::audit::IMPORT_CORRECTED;
use crate::{Error, Handle, Result, Service};

mod rewrite;

#[async_trait]
impl Handle<ListImports> for Service {
    async fn handle(&self, caller: &Caller, ListImports { team, design }: ListImports) -> Result<ImportedDesigns> {
        let grant = self.authorize_team(caller, &team, Permission::Administer).await?;
        require_scope(caller, Scope::Admin)?;
        let rows = db::imports::list(&self.db, (grant.team, grant.account), design).await?;
        Ok(ImportedDesigns { items: rows.iter().map(|row| describe(row, caller)).collect::<Result<_>>()? })
    }
}

#[async_trait]
impl Handle<CorrectImport> for Service {
    async fn handle(&self, caller: &Caller, request: CorrectImport) -> Result<()> {
        let (grant, design) = self.authorize_design(caller, &request.team, request.number, Permission::Administer).await?;
        require_scope(caller, Scope::Admin)?;
        request.title.as_deref().map(text_fields::title).transpose()?;
        check_date(request.date.as_deref().map(str::trim).filter(|date| !date.is_empty()))?;
        let authors = self.match_authors(grant.team, request.authors.as_deref().unwrap_or_default(), &[]).await?;
        let proposal =
            db::proposals::find_by_number(&self.db, design, FIRST_PROPOSAL).await?.ok_or_else(|| Error::not_found("proposal"))?;
        // Before the locks, which the room may wait for. It is used only if the text is still unedited under them.
        let text = self.rooms.read(proposal).await?;

        let (mut change, current) = self.change_import(grant, design, proposal).await?;
        let row = db::imports::list(&mut *change.tx, (grant.team, grant.account), Some(request.number)).await?.pop();
        let row = row.ok_or_else(|| {
            Error::conflict("not-imported", "This design was not imported from an archive, so there is no import to correct.")
        })?;
        let before = describe(&row, caller)?;
        let after = correction::apply(&before, &request);
        if after == before {
            return Ok(());
        }
        if let Some((code, message)) = correction::refusal(&before, &after) {
            return Err(Error::conflict(code, message));
        }
        let changes = join_with_others(correction::changes(&before, &after), 0);
        if !changes.is_empty() {
            let successor = find_successor(&mut change, design, &before, &after).await?;
            let replaces =
                Rewrite { design, proposal, row, before: &before, after: &after, successor, authors, text }.store(&mut change).await?;
            change.audit(
                IMPORT_CORRECTED,
                json!({ "design": design, "number": after.number, "state": after.state, "changes": changes, "replaces": replaces }),
            );
            change.record(design, &Event::ImportCorrected { changes });
            change.queue(Job::Index { design });
            change.refresh_inboxes(&[proposal]).await?;
        }
        if after.archived {
            change.record(design, &Event::ImportUndone);
            set_archived(&mut change, &request.team, &current, true).await?;
        }
        change.commit().await?;
        self.rooms.catch_up(proposal).await;
        Ok(())
    }
}

fn describe(row: &ImportRow, caller: &Caller) -> Result<ImportedDesign> {
    let state = match (parse_enum(&row.state)?, row.closed_as.as_deref().map(parse_enum).transpose()?) {
        (DesignState::Proposed, None) => ImportState::Proposed,
        (DesignState::Proposed, Some(ClosedAs::Rejected)) => ImportState::Rejected,
        (DesignState::Proposed, Some(ClosedAs::Deferred)) => ImportState::Deferred,
        (DesignState::Accepted, _) => ImportState::Accepted,
        (DesignState::Implemented, _) => ImportState::Implemented,
        (DesignState::Superseded, _) => ImportState::Superseded,
        (DesignState::Withdrawn, _) => ImportState::Withdrawn,
    };
    Ok(ImportedDesign {
        number: row.number,
        title: row.title.clone(),
        state,
        date: row.origin.date.clone(),
        authors: row.origin.authors.clone(),
        successor: row.successor,
        archived: row.archived,
        is_edited: row.is_edited,
        has_moved_on: row.has_moved_on,
        is_own: row.importer == Some(caller.account.0),
        obstacle: row.obstacle.as_ref().map(|words| format!("It {words}, so its import can no longer be corrected.")),
    })
}

/// As in an import, the successor may be in any state. One that the design has already may be hidden from the caller.
async fn find_successor(
    change: &mut Change,
    design: DesignId,
    before: &ImportedDesign,
    after: &ImportedDesign,
) -> Result<Option<DesignId>> {
    let Some(number) = after.successor else { return Ok(None) };
    let reader = (before.successor != after.successor).then_some(change.by.account);
    let successor = db::access::find_design_by_number(&mut *change.tx, change.by.team, number, reader).await?;
    let successor = successor.filter(|successor| *successor != design);
    let successor = successor.ok_or_else(|| Error::invalid("successor", format!("There is no other design D-{number} in this team.")))?;
    if db::imports::is_succeeded_by(&mut *change.tx, successor, design).await? {
        return Err(Error::invalid("successor", format!("This design supersedes D-{number}. Correct that one first.")));
    }
    Ok(Some(successor))
}
