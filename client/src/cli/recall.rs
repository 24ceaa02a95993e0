//! `quorum decision`, `diff`, `related` and `why`.

use clap::Args;

use super::connection::Connection;
use super::output::Output;
use super::subject::Subject;
use crate::comparison::{self, Sides};
use crate::paging::Paging;
use crate::{Result, overview, report};

#[derive(Args, Debug)]
pub struct Named {
    /// A name such as `D-12`, `D-12@v3` or `D-12/P-4`, or a file that was pushed
    #[arg(value_name = "NAME")]
    subject: String,
}

pub async fn decision(connection: &Connection, Named { subject }: Named) -> Result<Output> {
    let Subject { api, place, part, .. } = Subject::find(connection, &subject).await?;
    let (text, data) = overview::describe_decision(&api, &place, part).await?;
    Ok(Output::new(text, data))
}

pub async fn related(connection: &Connection, Named { subject }: Named) -> Result<Output> {
    let Subject { api, place, part, .. } = Subject::find(connection, &subject).await?;
    let designs = api.related_designs(&place, part).await?;
    Ok(Output::new(report::search::related(&designs), &designs))
}

#[derive(Args, Debug)]
pub struct Diff {
    #[command(flatten)]
    named: Named,
    #[command(flatten)]
    sides: Sides,
    #[command(flatten)]
    paging: Paging,
}

pub async fn diff(connection: &Connection, Diff { named, sides, paging }: Diff) -> Result<Output> {
    let Subject { api, place, part, .. } = Subject::find(connection, &named.subject).await?;
    let (text, data) = comparison::describe(&api, &place, part, sides).await?;
    Ok(Output::new(paging.choose(&text)?.to_report(), data))
}

#[derive(Args, Debug)]
pub struct Why {
    #[command(flatten)]
    named: Named,
    /// Show only the passages of the accepted text that contain these words
    #[arg(long, allow_hyphen_values = true)]
    quote: Option<String>,
    #[command(flatten)]
    paging: Paging,
}

pub async fn why(connection: &Connection, Why { named, quote, paging }: Why) -> Result<Output> {
    let Subject { api, place, part, .. } = Subject::find(connection, &named.subject).await?;
    let passages = api.passages(&place, part, quote.as_deref()).await?;
    Ok(Output::new(paging.choose(&report::history::passages(&passages.items))?.to_report(), &passages))
}
