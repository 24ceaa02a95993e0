//! The templates for a new design: the team's own, those of its imported archives, and the built-in ones.

use api::templates::{GetTemplate, ListTeamTemplates};
use async_trait::async_trait;
use db::templates::TemplateRow;
use model::account::Caller;
use model::ids::TeamId;
use model::role::Permission;
use model::source;
use model::template::{MAX_TEMPLATES, MAX_TEXT_BYTES, TemplateList, TemplateSummary, TemplateText};
use sample::templates::BuiltInTemplate;
use sqlx::PgConnection;
use uuid::Uuid;

use crate::blocking::run_cpu;
use crate::{Error, Handle, Result, Service};

mod edit;
mod preview;
mod title;

pub(crate) use title::with_title;

#[async_trait]
impl Handle<ListTeamTemplates> for Service {
    async fn handle(&self, caller: &Caller, ListTeamTemplates { team }: ListTeamTemplates) -> Result<TemplateList> {
        let team = self.authorize_team(caller, &team, Permission::Read).await?.team;
        let all = list(&mut *self.db.acquire().await?, team).await?;
        let summary = |TemplateText { key, name, text, checklist, built_in, .. }| TemplateSummary {
            about: sample::templates::find(&key).map_or_default(|one| one.description.to_owned()),
            sections: preview::main_sections(&text),
            key,
            name,
            checklist,
            built_in,
        };
        let templates = run_cpu(all.iter().map(|one| one.text.len()).sum(), move || all.into_iter().map(summary).collect()).await?;
        Ok(TemplateList { templates, checklists: db::practices::find_by_team(&self.db, team).await?.summaries() })
    }
}

#[async_trait]
impl Handle<GetTemplate> for Service {
    async fn handle(&self, caller: &Caller, GetTemplate { team, template }: GetTemplate) -> Result<TemplateText> {
        let team = self.authorize_team(caller, &team, Permission::Read).await?.team;
        self.find_template(team, &template).await?.ok_or_else(|| Error::missing("This team has no such template."))
    }
}

impl Service {
    /// Finds a template by its key, or else by its name in any case.
    pub(crate) async fn find_template(&self, team: TeamId, wanted: &str) -> Result<Option<TemplateText>> {
        if let Some(built_in) = sample::templates::find(wanted) {
            return Ok(Some(from_built_in(built_in)));
        }
        let all = list(&mut *self.db.acquire().await?, team).await?;
        let found = all.iter().find(|one| one.key == wanted).or_else(|| all.iter().find(|one| is_same_name(&one.name, wanted)));
        Ok(found.cloned())
    }
}

/// Lists the team's templates by name, and then the built-in ones.
pub(crate) async fn list(db: &mut PgConnection, team: TeamId) -> Result<Vec<TemplateText>> {
    let mut all = list_own(db, team).await?;
    all.extend(sample::templates::all().iter().map(from_built_in));
    Ok(all)
}

/// An imported template follows its file until an admin edits or deletes it, so a second import adds no copy.
async fn list_own(db: &mut PgConnection, team: TeamId) -> Result<Vec<TemplateText>> {
    let mut rows = db::templates::list(&mut *db, team).await?;
    let mut paths = db::templates::list_kept_paths(&mut *db, team, MAX_TEXT_BYTES).await?;
    paths.retain(|path| archive::template::name(path).is_some() && !rows.iter().any(|row| row.id == id_of_file(path)));
    paths.truncate(MAX_TEMPLATES);
    rows.retain(|row| !row.deleted);
    for (path, text, pictures) in db::templates::list_kept(db, team, &paths).await? {
        let name = archive::template::name(&path).unwrap_or_default();
        let is_taken = |name: &str| rows.iter().any(|row| is_same_name(&row.name, name));
        let numbered = (2..=rows.len() + 2).map(|number| format!("{name} {number}"));
        let name = std::iter::once(name.clone()).chain(numbered).find(|name| !is_taken(name)).unwrap_or_default();
        let text = source::parse(text.as_bytes()).map_err(|error| Error::internal(&error))?.text;
        let text = run_cpu(text.len(), move || archive::template::with_pictures(&text, &pictures)).await?;
        rows.push(TemplateRow { id: id_of_file(&path), name, text, ..TemplateRow::default() });
    }
    rows.sort_by_cached_key(|row| row.name.to_lowercase());
    Ok(rows.into_iter().map(from_row).collect())
}

fn id_of_file(path: &str) -> Uuid {
    archive::hash(path)[..32].parse().expect("32 hex digits are a UUID")
}

fn is_same_name(one: &str, other: &str) -> bool {
    one.to_lowercase() == other.trim().to_lowercase()
}

fn from_row(TemplateRow { id, name, text, checklist, .. }: TemplateRow) -> TemplateText {
    let edition = archive::hash([name.as_str(), &text, &checklist.map_or_default(String::from)].join("\0"));
    TemplateText { key: id.to_string(), name, text, checklist, built_in: false, edition }
}

fn from_built_in(one: &BuiltInTemplate) -> TemplateText {
    TemplateText { key: one.key.into(), name: one.name.into(), text: one.text.into(), built_in: true, ..TemplateText::default() }
}
