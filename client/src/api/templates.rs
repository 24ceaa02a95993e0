//! A team's templates and checklists.

use api::templates::{TemplateDetails, Templates};
use clap::Args;

use super::Api;
use super::answers::WithJson;
use crate::Result;

/// What a new design starts with, besides its text.
#[derive(Args, Debug, Default)]
pub(crate) struct Start {
    /// Name or key of the template for a new design. The design gets the template's checklist, and also its text unless you push a file.
    /// The team's templates take precedence over built-in ones
    #[arg(long, value_name = "NAME")]
    pub template: Option<String>,
    /// Name or id of the checklist for a new design, instead of the template's checklist
    #[arg(long, value_name = "NAME")]
    pub checklist: Option<String>,
    /// Create the design so that only you can read it, until you add readers on its page
    #[arg(long)]
    pub restricted: bool,
}

impl Start {
    pub fn is_named(&self) -> bool {
        self.template.is_some() || self.checklist.is_some()
    }
}

/// Returns what to ask the server for, with a notice if `word` names both a team's template and a built-in one.
///
/// The server takes a built-in key first, which would drop the checklist of a team's template with that name.
pub(super) fn choose<'a>(templates: &'a Templates, word: &'a str) -> (&'a str, Option<String>) {
    let name = word.trim().to_lowercase();
    let find = |built_in: bool| {
        templates.items.iter().find(|one| one.built_in == built_in && (one.key == word || one.name.to_lowercase() == name))
    };
    let (Some(own), Some(built_in)) = (find(false), find(true)) else { return (word, None) };
    (own.key.as_str(), Some(format!("Using the team's template “{}”, not the built-in “{}”.", own.name, built_in.name)))
}

impl Api {
    pub(crate) async fn list_templates(&self, team: &str) -> Result<WithJson<Templates>> {
        self.get(&format!("/teams/{team}/templates")).await
    }

    /// Returns a template, with a notice if a built-in one has that name too.
    pub(crate) async fn template(&self, team: &str, name: &str) -> Result<(WithJson<TemplateDetails>, Option<String>)> {
        let templates = self.list_templates(team).await?;
        let (chosen, notice) = choose(&templates, name);
        let path = format!("/teams/{team}/templates/{}", model::file_path::encode(chosen).replace('/', "%2F"));
        Ok((self.get(&path).await?, notice))
    }
}
