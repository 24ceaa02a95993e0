//! Saves and deletes a team's templates, one admin at a time.

use api::templates::{DeleteTemplate, SaveTemplate};
use async_trait::async_trait;
use db::locks::TeamLock;
use db::templates::TemplateRow;
use model::account::Caller;
use model::input::text_fields;
use model::source;
use model::template::{MAX_TEMPLATES, MAX_TEXT_BYTES, TemplateText};
use platform::clock::fresh_id;
use serde_json::json;
use uuid::Uuid;

use super::{is_same_name, list_own};
use crate::review::practices::checklist_name;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<SaveTemplate> for Service {
    async fn handle(
        &self,
        caller: &Caller,
        SaveTemplate { team, template, edition, name, text, checklist }: SaveTemplate,
    ) -> Result<String> {
        let grant = self.authorize_admin(caller, &team).await?;
        let (name, text) = (text_fields::short_name(&name)?.to_owned(), validate_text(&text)?);
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        let all = list_own(&mut change.tx, grant.team).await?;
        let id = match &template {
            Some(key) => require_unchanged(&all, key, &edition)?,
            None if all.len() < MAX_TEMPLATES => fresh_id(),
            None => {
                let message = format!("This team has reached the limit of {MAX_TEMPLATES} templates. Delete one first.");
                return Err(Error::conflict("too-many-templates", message));
            }
        };
        if all.iter().any(|other| Some(&other.key) != template.as_ref() && is_same_name(&other.name, &name)) {
            return Err(Error::invalid("name", "Another template has this name."));
        }
        if let Some(checklist) = checklist {
            checklist_name(&db::practices::find_by_team(&mut *change.tx, grant.team).await?, checklist)?;
        }
        if !db::templates::share_pictures(&mut change.tx, grant.team, &text).await? {
            let message =
                "A picture in this text belongs to a restricted design or to another team, so not everybody could see it. Remove it.";
            return Err(Error::invalid("text", message));
        }
        change.audit("template_saved", json!({ "template": id, "hash": archive::hash(&text), "checklist": checklist }));
        db::templates::upsert(&mut change.tx, grant.team, &TemplateRow { id, name, text, checklist, deleted: false }).await?;
        change.commit().await.map(|()| id.to_string())
    }
}

#[async_trait]
impl Handle<DeleteTemplate> for Service {
    async fn handle(&self, caller: &Caller, DeleteTemplate { team, template }: DeleteTemplate) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        let all = list_own(&mut change.tx, grant.team).await?;
        let (id, _) = find(&all, &template).ok_or_else(|| Error::missing("This team has no such template."))?;
        db::templates::upsert(&mut change.tx, grant.team, &TemplateRow { id, deleted: true, ..TemplateRow::default() }).await?;
        change.audit("template_deleted", json!({ "template": id }));
        change.commit().await
    }
}

fn find<'a>(all: &'a [TemplateText], key: &str) -> Option<(Uuid, &'a TemplateText)> {
    Some((key.parse().ok()?, all.iter().find(|one| one.key == key)?))
}

/// Returns the template's id, unless saving would overwrite what the admin has not seen.
fn require_unchanged(all: &[TemplateText], key: &str, edition: &str) -> Result<Uuid> {
    match find(all, key) {
        Some((id, stored)) if stored.edition == edition => Ok(id),
        Some(_) => Err(Error::conflict("template-changed", "Somebody changed this template while you were editing it.")),
        None => Err(Error::conflict("template-deleted", "Somebody deleted this template while you were editing it.")),
    }
}

fn validate_text(text: &str) -> Result<String> {
    if text.len() > MAX_TEXT_BYTES {
        let message = format!("A template can have {} KB, and this one has {} KB.", MAX_TEXT_BYTES / 1000, text.len().div_ceil(1000));
        return Err(Error::invalid("text", message));
    }
    Ok(source::parse(text.as_bytes()).map_err(|refusal| Error::invalid("text", refusal.to_string()))?.text)
}
