//! The tools that change something.

use api::designs::answers::ProposalRef;
use api::proposals::answers::ProposalDetails;
use api::texts::TextEdit;
use serde::{Deserialize, Deserializer, de};
use serde_json::{Value, json};
use uuid::Uuid;

use super::{find_proposal, parse_name};
use crate::api::points::NewPoint;
use crate::api::{Api, Start};
use crate::{Error, Result, decided_before, report, reviewers};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Create {
    markdown: Option<String>,
    title: Option<String>,
    template: Option<String>,
    checklist: Option<String>,
    design: Option<String>,
    #[serde(default)]
    why: String,
    #[serde(default)]
    restricted: bool,
}

pub async fn create(api: &Api, Create { markdown, title, template, checklist, design, why, restricted }: Create) -> Result<String> {
    let start = Start { template, checklist, restricted };
    let markdown = markdown.filter(|text| !text.is_empty() || design.is_none() && start.template.is_none());
    let (proposal, warnings) = match (design, markdown, title) {
        (None, markdown, title) if markdown.is_some() || start.template.is_some() => {
            let created = api.create_design(&api.me().await?.team, title.as_deref(), markdown.as_deref(), &start, None).await?;
            (created.proposal, created.warnings)
        }
        (Some(_), ..) if restricted => {
            return Err(Error::usage("Only a new design can be `restricted`. A proposal has the same readers as its design."));
        }
        (Some(_), ..) if start.is_named() => return Err(Error::usage("Only a new design takes a `template` or a `checklist`.")),
        (Some(design), None, Some(title)) => {
            let path = format!("{}/proposals", api.place(&parse_name(&design)?).await?.path());
            (api.post::<ProposalRef>(&path, json!({ "title": title, "why": why })).await?, Vec::new())
        }
        _ => return Err(Error::usage("Give `markdown` or `template` for a new design, or `design` and `title` for a change.")),
    };
    let proposal: ProposalDetails = api.get(&format!("/proposals/{}", proposal.id)).await?;
    let (earlier, _) = decided_before::look_up(api, proposal.id).await;
    Ok(report::paragraphs([report::proposal(&proposal)].into_iter().chain(warnings).chain(earlier), ""))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Edits {
    proposal: String,
    edits: Vec<TextEdit>,
}

pub async fn edit(api: &Api, Edits { proposal, edits }: Edits) -> Result<String> {
    let id = find_proposal(api, &proposal).await?.1.id;
    api.patch(&format!("/proposals/{id}/text"), json!({ "edits": edits })).await?;
    Ok("Changed. Reviewers see it once you `send`.".into())
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Comment {
    proposal: String,
    #[serde(default)]
    quote: String,
    #[serde(default)]
    body: String,
    kind: Option<String>,
    replacement: Option<String>,
    #[serde(default)]
    comments: Vec<NewPoint>,
}

pub async fn comment(api: &Api, Comment { proposal, quote, body, kind, replacement, mut comments }: Comment) -> Result<String> {
    if comments.is_empty() || !quote.is_empty() || !body.is_empty() || replacement.as_ref().is_some_and(|new| !new.is_empty()) {
        comments.push(NewPoint { quote, body, kind, replacement });
    } else {
        for point in comments.iter_mut().filter(|point| point.kind.is_none() && point.replacement.is_none()) {
            point.kind.clone_from(&kind);
        }
    }
    // Some clients fill in every argument, so an empty replacement deletes words only where a suggestion can be meant.
    for point in &mut comments {
        let is_comment = point.quote.is_empty() || point.kind.as_deref().is_some_and(|kind| kind != "suggestion");
        point.replacement.take_if(|new| new.is_empty() && is_comment);
    }
    Ok(report::started(&api.post_points(find_proposal(api, &proposal).await?.1.id, &comments).await?))
}

/// The error of `Uuid` describes characters, and does not say where an id comes from.
fn whole_id<'de, D: Deserializer<'de>>(id: D) -> std::result::Result<Uuid, D::Error> {
    Uuid::deserialize(id).map_err(|_| de::Error::custom("copy the whole id from an earlier result"))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Withdraw {
    #[serde(deserialize_with = "whole_id")]
    id: Uuid,
    #[serde(default)]
    disagreement: bool,
}

pub async fn withdraw(api: &Api, Withdraw { id, disagreement }: Withdraw) -> Result<String> {
    api.withdraw(id, disagreement).await?;
    Ok("Withdrawn.".into())
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Answer {
    #[serde(deserialize_with = "whole_id")]
    thread: Uuid,
    #[serde(default)]
    body: String,
    outcome: Option<String>,
    accept: Option<Value>,
    #[serde(default)]
    changes: Vec<String>,
}

pub async fn answer(api: &Api, Answer { thread, body, outcome, accept, changes }: Answer) -> Result<String> {
    // Editions start at 1, and some clients fill in 0 or false for an argument that they do not mean.
    let Some(edition) = accept.filter(|edition| edition.as_i64() != Some(0) && edition.as_bool() != Some(false)) else {
        let reply = api.reply(thread, &body, outcome.as_deref(), &changes).await?;
        return Ok(report::replied("Posted.", &reply));
    };
    // Taking the newest edition could apply words that the caller has not read.
    if !edition.is_i64() {
        return Err(Error::usage(
            "`accept` takes the number of the edition that you read. If `points` says “suggests (edition 1, …)”, give 1.",
        ));
    }
    if !body.is_empty() || outcome.is_some() || !changes.is_empty() {
        return Err(Error::usage("`accept` answers the point by itself. To add a reply, make a separate call."));
    }
    api.post::<()>(&format!("/threads/{thread}/accept"), json!({ "edition": edition })).await?;
    Ok("The suggestion was applied to the text.".into())
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Resolve {
    proposal: String,
    #[serde(deserialize_with = "whole_id")]
    conflict: Uuid,
    resolution: String,
    text: Option<String>,
}

pub async fn resolve_conflict(api: &Api, Resolve { proposal, conflict, resolution, text }: Resolve) -> Result<String> {
    let id = find_proposal(api, &proposal).await?.1.id;
    api.post::<()>(&format!("/proposals/{id}/conflicts/{conflict}/resolve"), json!({ "resolution": resolution, "text": text })).await?;
    Ok("Resolved. The proposal needs a new revision, so `send` it again.".into())
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Sending {
    proposal: String,
    #[serde(default)]
    to: Vec<String>,
    #[serde(default)]
    note: String,
    #[serde(default)]
    due: String,
}

pub async fn send(api: &Api, Sending { proposal, to, note, due }: Sending) -> Result<String> {
    let id = find_proposal(api, &proposal).await?.1.id;
    let (text, sent) = reviewers::send(api, id, json!({ "reviewers": to, "note": note, "due": due }), "`to`").await?;
    Ok(if sent["awaited"] == json!([]) { text } else { format!("{text}\n\nCall `turn` with `wait` to hear back.") })
}
