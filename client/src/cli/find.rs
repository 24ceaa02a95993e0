//! `quorum list`, `search`, `show` and `open`.

use clap::Args;
use serde_json::json;

use super::connection::Connection;
use super::output::Output;
use super::subject::Subject;
use crate::api::search::{Filter, Matching};
use crate::io::warn;
use crate::name::{TextName, slug};
use crate::overview::Lead;
use crate::{Result, invisible, report};

#[derive(Args, Debug)]
pub struct Filters {
    /// The team's slug. Default: the token's team
    #[arg(long, value_name = "SLUG", value_parser = |text: &str| slug(text).ok_or("use the slug from the team's URL"))]
    team: Option<String>,
    #[command(flatten)]
    filter: Filter,
}

#[derive(Args, Debug)]
pub struct Search {
    /// Words or a question. To require an exact phrase, put it in quotation marks, as in '"two zones"'
    #[arg(required = true)]
    words: Vec<String>,
    /// Do not correct spelling mistakes
    #[arg(long)]
    exact: bool,
    /// Only designs that have every word in one place
    #[arg(long, conflicts_with = "exact")]
    every_word: bool,
    #[command(flatten)]
    filters: Filters,
}

pub async fn list(connection: &Connection, filters: Filters) -> Result<Output> {
    search(connection, Search { words: Vec::new(), exact: false, every_word: false, filters }).await
}

pub async fn search(connection: &Connection, Search { words, exact, every_word, filters }: Search) -> Result<Output> {
    let Filters { team, filter } = filters;
    let api = connection.open(None, team.as_deref())?;
    let matching = match (every_word, exact) {
        (true, _) => Matching::EveryWord,
        (false, true) => Matching::Exact,
        (false, false) => Matching::Ranked,
    };
    let designs = api.find_designs(&api.team(team.as_deref()).await?, (&words.join(" "), matching), filter).await?;
    Ok(Output::new(report::search::designs(&designs), &designs))
}

#[derive(Args, Debug)]
pub struct Show {
    /// A name such as `D-12`, `D-12@v3` or `D-12/P-4`. If you name a file, its text on the server is printed
    #[arg(value_name = "NAME")]
    subject: String,
    /// Print this revision of the proposal instead of its live text
    #[arg(long, value_name = "N")]
    revision: Option<u32>,
}

pub async fn show(connection: &Connection, Show { subject, revision }: Show) -> Result<Output> {
    let subject = Subject::find(connection, &subject).await?;
    let text = match revision {
        Some(revision) => subject.api.proposal_text(subject.proposal().await?, Some(&revision.to_string())).await?,
        None => subject.api.find_text(&subject.place, subject.part).await?.0,
    };
    let lead = Lead::load(&subject.api, &subject.place, subject.part, revision).await?;
    if let Some(notice) = invisible::notice(&text) {
        warn(&notice);
    }
    let data = json!({ "markdown": text, "state": lead.state, "standing": lead.standing });
    Ok(Output { is_document: true, lead: Some(lead.text), ..Output::new(&text, data) })
}

#[derive(Args, Debug)]
pub struct Open {
    /// A file, or a name such as `D-12` or `D-12/P-4`
    #[arg(value_name = "FILE")]
    subject: String,
}

pub async fn open(connection: &Connection, Open { subject }: Open) -> Result<Output> {
    let Subject { api, place, part, .. } = Subject::find(connection, &subject).await?;
    let rest = match part {
        Some(TextName::Proposal(number)) => format!("/proposals/{number}"),
        Some(TextName::Version(version)) => format!("/decisions/{version}"),
        None => String::new(),
    };
    let url = format!("{}{}{rest}", api.server, place.path());
    if open::that_detached(&url).is_err() {
        warn("No browser could be started. Open this URL yourself.");
    }
    Ok(Output::new(&url, json!({ "url": url })))
}
