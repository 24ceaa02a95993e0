//! `quorum templates` and `quorum new`.

use clap::Args;
use serde_json::json;

use super::connection::Connection;
use super::output::Output;
use crate::api::Start;
use crate::io::warn;
use crate::name::slug;
use crate::{Result, report};

#[derive(Args, Debug)]
pub struct Templates {
    /// Print the text of the template with this name or key. The team's templates take precedence over built-in ones
    name: Option<String>,
    /// The team's slug. Default: the token's team
    #[arg(long, value_name = "SLUG", value_parser = |text: &str| slug(text).ok_or("use the slug from the team's URL"))]
    team: Option<String>,
}

pub async fn show(connection: &Connection, Templates { name, team }: Templates) -> Result<Output> {
    let api = connection.open(None, team.as_deref())?;
    let team = api.team(team.as_deref()).await?;
    let Some(name) = name else {
        let list = api.list_templates(&team).await?;
        return Ok(Output::new(report::templates::list(&list), &list));
    };
    let (template, notice) = api.template(&team, &name).await?;
    if let Some(notice) = notice {
        warn(&notice);
    }
    Ok(Output { is_document: true, ..Output::new(&template.markdown, &template) })
}

#[derive(Args, Debug)]
pub struct New {
    /// The design's title
    title: String,
    #[command(flatten)]
    start: Start,
    /// The team's slug. Default: the token's team
    #[arg(long, value_name = "SLUG", value_parser = |text: &str| slug(text).ok_or("use the slug from the team's URL"))]
    team: Option<String>,
}

pub async fn create(connection: &Connection, New { title, start, team }: New) -> Result<Output> {
    let api = connection.open(None, team.as_deref())?;
    let team = api.team(team.as_deref()).await?;
    let created = api.create_design(&team, Some(&title), None, &start, None).await?;
    for warning in &created.warnings {
        warn(warning);
    }
    let (number, url) = (created.number, format!("{}/teams/{team}/designs/{}", api.server, created.number));
    let text = format!("Created D-{number}: {url}\nTo write it in a file, run “quorum pull FILE --from {team}/D-{number}”.");
    Ok(Output::new(text, json!({ "design": number, "proposal": created.proposal, "url": url })))
}
