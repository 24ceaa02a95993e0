//! The checklists that a team adds to the built-in ones.

use api::practices::{DeleteChecklist, SaveChecklist};
use async_trait::async_trait;
use db::locks::TeamLock;
use model::account::Caller;
use model::ids::{ChecklistId, TeamId};
use model::input::text_fields;
use model::practice::{Checklists, DesignKind};
use platform::clock::fresh_id;
use serde_json::json;

use crate::change::Change;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<SaveChecklist> for Service {
    async fn handle(&self, caller: &Caller, SaveChecklist { team, checklist, name }: SaveChecklist) -> Result<ChecklistId> {
        let grant = self.authorize_admin(caller, &team).await?;
        let (name, id) = (text_fields::short_name(&name)?, checklist.unwrap_or_else(|| ChecklistId(fresh_id())));
        let set_name = |all: &mut Checklists| {
            if all.find(name).is_some_and(|other| other != DesignKind::Own(id)) {
                return Err(Error::invalid("name", "Another checklist has this name."));
            }
            let full =
                format!("This team has reached the limit of {} checklists of its own. Delete one first.", Checklists::MAX_OWN_CHECKLISTS);
            all.set_name(id, name).then_some(()).ok_or_else(|| Error::conflict("too-many-checklists", full))
        };
        self.edit_questions(grant, checklist.map(DesignKind::Own), set_name).await.map(|()| id)
    }
}

#[async_trait]
impl Handle<DeleteChecklist> for Service {
    async fn handle(&self, caller: &Caller, DeleteChecklist { team, checklist }: DeleteChecklist) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        let mut change = self.change_team(grant, TeamLock::Exclusive).await?;
        let mut all = db::practices::find_by_team(&mut *change.tx, grant.team).await?;
        if !all.delete(checklist) {
            return Err(Error::missing("This team has no such checklist."));
        }
        if db::practices::is_in_use(&mut *change.tx, grant.team, checklist).await? {
            return Err(Error::conflict(
                "checklist-in-use",
                "Some designs still use this checklist. Remove it in each design's details first.",
            ));
        }
        db::practices::update_for_team(&mut change.tx, grant.team, &all).await?;
        db::templates::clear_checklist(&mut change.tx, grant.team, DesignKind::Own(checklist)).await?;
        change.audit("questions_changed", json!(all));
        change.commit().await
    }
}

/// Fails if the team has no such checklist.
pub(crate) fn checklist_name(all: &Checklists, kind: DesignKind) -> Result<&str> {
    all.name(kind).ok_or_else(|| Error::invalid("checklist", "This checklist no longer exists. Reload the page."))
}

/// Returns the checklist that a design from another team has in the change's team: the one with the same name, or else a copy.
pub(crate) async fn copy_checklist(change: &mut Change, from: TeamId, kind: Option<DesignKind>) -> Result<Option<DesignKind>> {
    let Some(kind @ DesignKind::Own(_)) = kind else { return Ok(kind) };
    let (team, theirs) = (change.by.team, db::practices::find_by_team(&mut *change.tx, from).await?);
    let (name, mut ours) = (checklist_name(&theirs, kind)?, db::practices::find_by_team(&mut *change.tx, team).await?);
    if let Some(same) = ours.find(name) {
        return Ok(Some(same));
    }
    let id = ChecklistId(fresh_id());
    let fits = ours.set_name(id, name) && theirs.questions_for(kind).into_iter().all(|question| ours.add(DesignKind::Own(id), question));
    if !fits {
        return Err(Error::conflict(
            "too-many-checklists",
            format!("The checklist “{name}” would exceed the other team's limit of checklists or questions. Delete some there first."),
        ));
    }
    db::practices::update_for_team(&mut change.tx, team, &ours).await?;
    change.audit("questions_changed", json!(ours));
    Ok(Some(DesignKind::Own(id)))
}
