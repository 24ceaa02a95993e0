//! Templates: the texts that new designs start from, each with an optional checklist.

use serde::{Deserialize, Serialize};

use crate::practice::{ChecklistSummary, DesignKind};

/// The dialog that offers them stays a list to look through.
pub const MAX_TEMPLATES: usize = 50;

/// Six times the template of Kubernetes. Every list of templates reads all their texts.
pub const MAX_TEXT_BYTES: usize = 200_000;

/// A template's or a checklist's name fits one row.
pub const MAX_NAME_CHARS: u16 = 80;

/// A template with its text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TemplateText {
    /// A word for a built-in template, and a UUID for a team's.
    pub key: String,
    pub name: String,
    pub text: String,
    pub checklist: Option<DesignKind>,
    pub built_in: bool,
    /// Changes with the name, the text and the checklist.
    pub edition: String,
}

/// A template in a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TemplateSummary {
    pub key: String,
    pub name: String,
    /// One sentence on what a built-in template is for.
    pub about: String,
    pub checklist: Option<DesignKind>,
    pub built_in: bool,
    /// The heading of each main section, and the first words under it.
    pub sections: Vec<(String, String)>,
}

/// What a team's new design can start with.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TemplateList {
    /// The team's by name, and then the built-in ones.
    pub templates: Vec<TemplateSummary>,
    pub checklists: Vec<ChecklistSummary>,
}

impl TemplateList {
    pub fn checklist_of(&self, template: &TemplateSummary) -> Option<&ChecklistSummary> {
        self.checklists.iter().find(|checklist| Some(checklist.id) == template.checklist)
    }
}
