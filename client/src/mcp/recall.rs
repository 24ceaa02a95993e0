//! The tools that tell what was decided, what changes, and why.

use serde::Deserialize;

use super::parse_name;
use crate::api::Api;
use crate::api::search::{Filter, Matching};
use crate::comparison::{self, Sides};
use crate::{Result, overview, report};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Find {
    query: Option<String>,
    #[serde(default)]
    exact: bool,
    state: Option<String>,
    after: Option<String>,
}

pub async fn find(api: &Api, Find { query, exact, state, after }: Find) -> Result<String> {
    let words = (query.as_deref().unwrap_or_default(), if exact { Matching::Exact } else { Matching::Ranked });
    let designs = api.find_designs(&api.team(None).await?, words, Filter { state, after, ..Filter::default() }).await?;
    Ok(report::search::designs(&designs))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Named {
    name: String,
}

pub async fn decision(api: &Api, Named { name }: Named) -> Result<String> {
    let name = parse_name(&name)?;
    Ok(overview::describe_decision(api, &api.place(&name).await?, name.part).await?.0)
}

pub async fn related(api: &Api, Named { name }: Named) -> Result<String> {
    let name = parse_name(&name)?;
    let designs = api.related_designs(&api.place(&name).await?, name.part).await?;
    Ok(report::search::related(&designs))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Compare {
    name: String,
    from: Option<String>,
    to: Option<String>,
}

pub async fn compare(api: &Api, Compare { name, from, to }: Compare) -> Result<String> {
    let name = parse_name(&name)?;
    Ok(comparison::describe(api, &api.place(&name).await?, name.part, Sides { from, to }).await?.0)
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Why {
    name: String,
    quote: Option<String>,
}

pub async fn why(api: &Api, Why { name, quote }: Why) -> Result<String> {
    let name = parse_name(&name)?;
    Ok(report::history::passages(&api.passages(&api.place(&name).await?, name.part, quote.as_deref()).await?.items))
}
