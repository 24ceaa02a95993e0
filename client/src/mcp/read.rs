//! The tools that read a text and follow its review.

use std::time::Duration;

use api::conflicts::answers::ConflictList;
use api::home::answers::HomeList;
use api::threads::answers::{ThreadItem, ThreadList};
use serde::Deserialize;
use serde_json::json;
use tokio::time::timeout;

use super::{Reply, find_proposal, parse_name, sections};
use crate::api::Api;
use crate::overview::Lead;
use crate::turn::{self, ReviewState};
use crate::{Error, Result, report, reviewers};

/// Clients give up on a call after a minute.
pub const MAX_WAIT_SECONDS: u64 = 50;

/// Two or three pages. A longer text is read by section unless all of it is asked for.
const MAX_UNASKED_BYTES: usize = 40_000;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Read {
    name: String,
    revision: Option<u32>,
    section: Option<String>,
    #[serde(default)]
    outline: bool,
}

pub(super) async fn read(api: &Api, Read { name, revision, section, outline: wants_outline }: Read) -> Result<Reply> {
    let name = parse_name(&name)?;
    let place = api.place(&name).await?;
    let text = api.read_text(&place, name.part, revision).await?;
    let lead = if section.is_none() { Some(Lead::load(api, &place, name.part, revision).await?.text) } else { None };
    // In the server, parsing a long text must not hold up other requests.
    let choose = move || match section.as_deref() {
        None if wants_outline => Ok(sections::outline(&text)),
        None if text.len() > MAX_UNASKED_BYTES => Ok(format!(
            "This text is long: {}. Read one `section`, which includes its subsections, or give * for the whole text.\n\n{}",
            sections::size(&text),
            sections::outline(&text)
        )),
        None | Some("*") => Ok(text),
        Some(heading) => sections::find(&text, heading),
    };
    let text = tokio::task::spawn_blocking(choose).await.map_err(|error| Error::new("internal", error.to_string()))??;
    Ok(Reply::Document { lead, text })
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Templates {
    name: Option<String>,
}

pub(super) async fn templates(api: &Api, Templates { name }: Templates) -> Result<Reply> {
    let team = api.team(None).await?;
    Ok(match name {
        Some(name) => {
            let (template, lead) = api.template(&team, &name).await?;
            Reply::Document { lead, text: template.markdown.clone() }
        }
        None => Reply::Report(report::templates::list(&*api.list_templates(&team).await?)),
    })
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Points {
    proposal: String,
    #[serde(default)]
    resolved: bool,
}

pub async fn points(api: &Api, Points { proposal, resolved }: Points) -> Result<String> {
    let id = find_proposal(api, &proposal).await?.1.id;
    let threads: ThreadList = api.get(&format!("/proposals/{id}/threads")).await?;
    let conflicts: ConflictList = api.get(&format!("/proposals/{id}/conflicts")).await?;
    let threads =
        threads.items.iter().filter(|thread| resolved || thread.state != "resolved" || thread.is_note_with_replies()).map(describe_thread);
    let conflicts = conflicts.items.iter().map(|conflict| report::conflict(&conflict.id.to_string(), conflict));
    Ok(report::paragraphs(threads.chain(conflicts), "There are no open threads and no conflicts."))
}

fn describe_thread(thread: &ThreadItem) -> String {
    report::thread(&format!("Thread {}", thread.id), thread.line.map(|line| format!("line {line}")).as_deref(), thread)
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Turn {
    proposal: Option<String>,
    #[serde(default)]
    wait: u64,
    #[serde(default)]
    until_merged: bool,
}

pub async fn turn(api: &Api, Turn { proposal, wait, until_merged }: Turn) -> Result<String> {
    let Some(proposal) = proposal else {
        return Ok(report::home(&api.server.to_string(), &api.get::<HomeList>("/home").await?.items));
    };
    let (place, proposal) = find_proposal(api, &proposal).await?;
    let mut standing = ReviewState::load(api, proposal.id).await?;
    // Every answer shows the reviews, so those that are there already end no wait.
    let seen: Vec<_> = standing.reviews.iter().map(|review| review.id).collect();
    let is_over = |standing: &ReviewState| if until_merged { standing.has_ended() } else { standing.has_news(&seen) };
    if wait > 0 && !is_over(&standing) {
        let waiting = turn::wait(api, (&place.team, proposal.id), &is_over, |_| {});
        standing = match timeout(Duration::from_secs(wait.min(MAX_WAIT_SECONDS)), waiting).await {
            Ok(standing) => standing?,
            Err(_) => ReviewState::load(api, proposal.id).await?,
        };
    }
    let lead = match (standing.is_my_turn(&seen), until_merged) {
        _ if standing.proposal.paused => "The review is paused, so nothing is asked of you.",
        _ if standing.has_ended() => "The review has ended.",
        (true, true) => "Not yet. It is not merged, and it is your turn.",
        (true, false) => "It is your turn.",
        (false, false) if standing.is_asked => "Only the verdict is left, so tell the user. To wait for replies, call again with `wait`.",
        (false, false) if standing.has_news(&seen) => "It is the authors' turn, not yours.",
        (false, _) => "Not yet. Call again with `wait`.",
    };
    Ok(format!("{lead}\n\n{}", report::turn::standing(&standing, standing.points.iter().map(|thread| describe_thread(thread)).collect())))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Reviewers {
    proposal: String,
    like: Option<String>,
}

pub async fn reviewers(api: &Api, Reviewers { proposal, like }: Reviewers) -> Result<String> {
    Ok(reviewers::list(api, find_proposal(api, &proposal).await?.1.id, like.as_deref()).await?.0)
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Analyse {
    proposal: Option<String>,
    markdown: Option<String>,
}

#[derive(Deserialize)]
struct Findings {
    lead: Vec<String>,
    report: Report,
}

#[derive(Deserialize)]
struct Report {
    findings: Vec<Finding>,
    problems: Vec<Problem>,
}

#[derive(Deserialize)]
struct Finding {
    id: String,
    severity: String,
    line: usize,
    says: String,
    mend: String,
    accepted: Option<String>,
}

#[derive(Deserialize)]
struct Problem {
    place: Line,
    says: String,
}

#[derive(Deserialize)]
struct Line {
    line: usize,
}

pub async fn findings(api: &Api, arguments: Analyse) -> Result<String> {
    let Findings { lead, report } = match (arguments.proposal, arguments.markdown) {
        (Some(name), None) => api.get(&format!("/proposals/{}/findings", find_proposal(api, &name).await?.1.id)).await?,
        (None, Some(text)) => api.post(&format!("/teams/{}/findings", api.me().await?.team), json!({ "markdown": text })).await?,
        _ => return Err(Error::usage("Give either `proposal` or `markdown`.")),
    };
    let problems = report.problems.iter().map(|Problem { place, says }| format!("- Line {} cannot be read: {says}", place.line));
    let (notes, others): (Vec<_>, Vec<_>) =
        report.findings.iter().filter(|one| one.accepted.is_none()).partition(|one| one.severity == "note");
    let others =
        others.iter().map(|Finding { id, severity, line, says, mend, .. }| format!("- Line {line}, {severity} {id}: {says} {mend}"));
    let notes = (!notes.is_empty()).then(|| format!("Notes and questions, which block nothing: {}.", notes.len()));
    let lines: Vec<String> = lead.into_iter().chain(problems).chain(others).chain(notes).collect();
    Ok(if lines.is_empty() { "Nothing was found. Only `architecture` blocks are analysed.".into() } else { lines.join("\n") })
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Gate {
    name: String,
}

pub async fn gate(api: &Api, Gate { name }: Gate) -> Result<String> {
    let name = parse_name(&name)?;
    Ok(report::design_gate(&name, &*api.design_gate(&api.place(&name).await?, name.part).await?))
}
