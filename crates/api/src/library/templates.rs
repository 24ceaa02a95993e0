//! A team's templates. [`crate::designs::CreateDesign`] starts a design from one.

use model::practice::{ChecklistSummary, DesignKind};
use model::template::{TemplateList, TemplateSummary, TemplateText};
use serde::{Deserialize, Serialize};

use crate::rest::Route::Get;
use crate::rest::{Answer, ToSchema};

operations! {
    /// Lists the templates and checklists that a team's new design can start with.
    #[derive(ToSchema)]
    ListTeamTemplates {
        /// The team's slug
        team: String,
    } -> TemplateList, rpc: "/rpc/templates/list", rest: {
        route: Get("/teams/{slug}/templates"), id: "list_templates", tag: "designs",
        summary: "List the templates and checklists that a new design can start with.",
        answer: Answer::json::<Self, Templates>(200, "The templates and checklists"),
    };

    /// Returns a template with its text.
    #[derive(ToSchema)]
    GetTemplate {
        /// The team's slug
        team: String,
        /// The template's key or name
        template: String,
    } -> TemplateText, rpc: "/rpc/templates/get", rest: {
        route: Get("/teams/{slug}/templates/{template}"), id: "get_template", tag: "designs",
        summary: "Get a template with its text.",
        answer: Answer::json::<Self, TemplateDetails>(200, "The template"),
    };

    /// Adds a template or replaces one, and returns its key. Role: admin. Conflicts: `template-changed`, `template-deleted`,
    /// `too-many-templates`.
    SaveTemplate {
        team: String,
        /// The key of the template to replace.
        template: Option<String>,
        /// The [`TemplateText::edition`] that is replaced.
        #[serde(default)]
        edition: String,
        name: String,
        text: String,
        checklist: Option<DesignKind>,
    } -> String, rpc: "/rpc/templates/save", limit: LongForm;

    /// Deletes a template. Designs keep their text and their checklist. Role: admin.
    DeleteTemplate { team: String, template: String } -> (), rpc: "/rpc/templates/delete";
}

/// What a new design can start with.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct Templates {
    /// The team's templates by name, and then the built-in ones.
    pub items: Vec<TemplateItem>,
    pub checklists: Vec<ChecklistItem>,
}

#[derive(Serialize, Deserialize, ToSchema)]
pub struct TemplateItem {
    pub key: String,
    pub name: String,
    pub built_in: bool,
    /// The `id` of the checklist that its designs get.
    pub checklist: Option<String>,
    /// The headings of its main sections.
    pub sections: Vec<String>,
}

#[derive(Serialize, Deserialize, ToSchema)]
pub struct ChecklistItem {
    pub id: String,
    pub name: String,
    /// How many it asks.
    pub questions: usize,
}

impl From<TemplateList> for Templates {
    fn from(TemplateList { templates, checklists }: TemplateList) -> Self {
        let item = |TemplateSummary { key, name, built_in, checklist, sections, .. }| TemplateItem {
            key,
            name,
            built_in,
            checklist: Option::map(checklist, String::from),
            sections: sections.into_iter().map(|(heading, _)| heading).collect(),
        };
        let checklist = |ChecklistSummary { id, name, questions }| ChecklistItem { id: id.into(), name, questions };
        Self { items: templates.into_iter().map(item).collect(), checklists: checklists.into_iter().map(checklist).collect() }
    }
}

/// A template with its text.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct TemplateDetails {
    pub key: String,
    pub name: String,
    pub built_in: bool,
    /// The `id` of the checklist that its designs get.
    pub checklist: Option<String>,
    /// Prompts are HTML comments.
    pub markdown: String,
}

impl From<TemplateText> for TemplateDetails {
    fn from(TemplateText { key, name, text, checklist, built_in, .. }: TemplateText) -> Self {
        Self { key, name, built_in, checklist: checklist.map(String::from), markdown: text }
    }
}
