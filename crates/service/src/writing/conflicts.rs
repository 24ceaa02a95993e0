//! Lists and resolves the conflicts between a proposal and the accepted text.

use api::conflicts::{ChooseResolution, ListConflicts, ResolveConflict};
use async_trait::async_trait;
use db::context::ProposalContext;
use model::account::Caller;
use model::conflict::{Conflict, Resolution};
use model::ids::{ConflictId, ProposalId};
use model::picture::PictureMap;
use model::role::Permission;
use model::token::Scope;
use rooms::RoomError;

pub(crate) use self::refusal::require_no_conflicts;
use super::pictures::PictureChanges;
use crate::change::Change;
use crate::change::edit::{EditRows, EditWithRows};
use crate::library::history::Event;
use crate::{Error, Handle, Result, Service};

mod locate;
mod refusal;
mod replace;
mod source;

#[async_trait]
impl Handle<ListConflicts> for Service {
    async fn handle(&self, caller: &Caller, ListConflicts { proposal }: ListConflicts) -> Result<Vec<Conflict>> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        let rows = db::conflicts::list_open(&self.db, proposal).await?;
        if rows.is_empty() {
            return Ok(Vec::new());
        }
        Ok(self.locate_conflicts(proposal, rows).await?.1.into_iter().map(|located| located.conflict).collect())
    }
}

#[async_trait]
impl Handle<ChooseResolution> for Service {
    async fn handle(
        &self,
        caller: &Caller,
        ChooseResolution { proposal, conflict, resolution, text, mine }: ChooseResolution,
    ) -> Result<()> {
        let resolution = match (resolution.as_str(), text) {
            ("mine", None) => Resolution::Mine,
            ("theirs", None) => Resolution::Theirs,
            ("new", Some(text)) => Resolution::New(text),
            ("mine" | "theirs" | "new", _) => {
                return Err(Error::invalid("text", "The resolution “new” needs a text. With “mine” or “theirs”, leave the text out."));
            }
            (other, _) => return Err(Error::invalid("resolution", format!("“{other}” is not a resolution. Choose mine, theirs or new."))),
        };
        self.handle(caller, ResolveConflict { proposal, conflict, resolution, mine }).await
    }
}

#[async_trait]
impl Handle<ResolveConflict> for Service {
    async fn handle(&self, caller: &Caller, ResolveConflict { proposal, conflict, resolution, mine }: ResolveConflict) -> Result<()> {
        let grant = self.authorize_author(caller, proposal, Scope::Agent).await?;
        if resolution.new_text().is_some_and(|text| text.contains('\0')) {
            return Err(Error::invalid("text", "This contains a null character (U+0000). Remove it."));
        }
        let mut rows = db::conflicts::list_open(&self.db, proposal).await?;
        let Some((version, group)) = rows.iter().find(|row| row.id == conflict).map(|row| (row.version, row.group)) else {
            // A program that works through a list comes to conflicts that its first choice has resolved too.
            let is_repeated = db::conflicts::is_resolved_in_group(&self.db, proposal, conflict, resolution.as_str()).await?;
            let is_repeated = is_repeated.ok_or_else(|| Error::not_found("conflict"))? && resolution.new_text().is_none();
            return if is_repeated { Ok(()) } else { Err(already_resolved()) };
        };
        let group = group.filter(|_| resolution.new_text().is_none());
        rows.retain(|row| row.id == conflict || (group.is_some() && row.group == group));
        let mut resolved = Resolved { conflict, linked: Vec::new(), resolution: resolution.as_str(), version };
        if resolution == Resolution::Mine {
            if group.is_some() {
                let located = self.locate_conflicts(proposal, rows).await?.1;
                resolved
                    .linked
                    .extend(located.into_iter().filter(|other| other.conflict.id == conflict).flat_map(|own| own.conflict.linked));
            }
            let (mut change, context) = self.change_proposal(grant, proposal).await?;
            resolved.write(&mut change, &context).await?;
            return change.commit().await;
        }
        self.require_editable(proposal).await?;
        let (live, mut located) = self.locate_conflicts(proposal, rows).await?;
        let chosen = located.iter().map(|located| &located.conflict).find(|other| other.id == conflict);
        let chosen = chosen.filter(|chosen| mine.is_none() || chosen.mine == mine).ok_or_else(passage_changed)?.clone();
        resolved.linked = chosen.linked;
        located.retain(|other| other.conflict.id == conflict || resolved.linked.contains(&other.conflict.id));
        let edit = match &chosen.picture {
            Some(path) if resolution == Resolution::Theirs => self.take_picture(proposal, version, path).await?,
            Some(_) => return Err(Error::invalid("resolution", "To use a third picture, replace this one and then keep yours.")),
            None => self.replace_passages(proposal, &live, &located, &resolution).await?,
        };
        match self.edit_text(grant, proposal, edit.with(resolved)).await {
            Err(RoomError::Outdated) => Err(passage_changed()),
            edited => Ok(edited.map(drop)?),
        }
    }
}

/// The resolution of a conflict and of the conflicts that are linked to it.
struct Resolved {
    conflict: ConflictId,
    linked: Vec<ConflictId>,
    resolution: &'static str,
    version: i32,
}

#[async_trait]
impl EditRows for Resolved {
    async fn write(&self, change: &mut Change, context: &ProposalContext) -> Result<()> {
        let Self { conflict, ref linked, resolution, version } = *self;
        if !db::conflicts::resolve(&mut change.tx, conflict, resolution).await? {
            return Err(already_resolved());
        }
        for other in linked {
            db::conflicts::resolve(&mut change.tx, *other, resolution).await?;
        }
        if db::conflicts::find_facts(&mut *change.tx, context.proposal).await?.open == 0 {
            change.announce_last_resolution(context, version).await?;
        }
        change.record(context, &Event::ConflictResolved { version, resolution: resolution.into() });
        Ok(())
    }
}

impl Service {
    /// Returns the edit that gives a path the picture that it has in an accepted version.
    async fn take_picture(&self, proposal: ProposalId, version: i32, path: &str) -> Result<EditWithRows> {
        let accepted = db::versions::find_by_proposal(&self.db, proposal, version).await?.ok_or_else(|| Error::not_found("version"))?;
        let theirs: PictureMap = accepted.pictures.0.into_iter().filter(|(key, _)| key == path).collect();
        Ok(EditWithRows::without_words().with(PictureChanges::setting(theirs)))
    }
}

fn already_resolved() -> Error {
    Error::conflict("already-resolved", "This conflict has already been resolved.")
}

fn passage_changed() -> Error {
    Error::conflict("passage-changed", "This passage has changed in the meantime. Check it, then choose again.")
}
