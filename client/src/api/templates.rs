//! A team's templates and checklists.

use std::fmt;

use clap::Args;
use serde::Deserialize;

use super::Api;
use super::answers::WithJson;
use crate::Result;

/// What a new design starts with, besides its text.
#[derive(Args, Debug, Default)]
pub(crate) struct Start {
    /// A template's name or key. A new design gets its checklist, and its text unless a file gives that
    #[arg(long, value_name = "NAME")]
    pub template: Option<String>,
    /// A checklist's name or id for a new design, in place of the template's
    #[arg(long, value_name = "NAME")]
    pub checklist: Option<String>,
    /// Create the design so that only you can read it, until you add readers on its page
    #[arg(long)]
    pub restricted: bool,
}

#[derive(Deserialize)]
pub(crate) struct Templates {
    items: Vec<ListedTemplate>,
    checklists: Vec<Checklist>,
}

#[derive(Deserialize)]
struct ListedTemplate {
    name: String,
    built_in: bool,
    checklist: Option<String>,
}

#[derive(Deserialize)]
struct Checklist {
    id: String,
    name: String,
    questions: usize,
}

#[derive(Deserialize)]
pub(crate) struct Template {
    pub markdown: String,
}

impl Start {
    pub fn is_named(&self) -> bool {
        self.template.is_some() || self.checklist.is_some()
    }
}

impl Api {
    pub(crate) async fn list_templates(&self, team: &str) -> Result<WithJson<Templates>> {
        self.get(&format!("/teams/{team}/templates")).await
    }

    pub(crate) async fn template(&self, team: &str, name: &str) -> Result<WithJson<Template>> {
        self.get(&format!("/teams/{team}/templates/{}", model::file_path::encode(name).replace('/', "%2F"))).await
    }
}

impl fmt::Display for Templates {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "Templates:")?;
        for ListedTemplate { name, built_in, checklist } in &self.items {
            write!(out, "\n  {name}{}", if *built_in { " (built in)" } else { "" })?;
            if let Some(found) = self.checklists.iter().find(|one| Some(&one.id) == checklist.as_ref()) {
                write!(out, ", with the checklist “{}”", found.name)?;
            }
        }
        write!(out, "\nChecklists:")?;
        for Checklist { name, questions, .. } in &self.checklists {
            write!(out, "\n  {name}: {questions} question{}", if *questions == 1 { "" } else { "s" })?;
        }
        Ok(())
    }
}
