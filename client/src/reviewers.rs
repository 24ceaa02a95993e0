//! Who can be asked for a review, and who was.

use api::proposals::answers::{CandidateItem, CandidateList, ProposalDetails, RevisionRef};
use api::reviews::answers::ReviewList;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::api::answers::{WithJson, newest_revision};
use crate::api::{Api, query};
use crate::{Error, Result, report};

/// Returns those whose name or address contains `like`, as Markdown and as JSON.
pub async fn list(api: &Api, proposal: Uuid, like: Option<&str>) -> Result<(String, Value)> {
    let path = format!("/proposals/{proposal}/candidates?{}", query(&[("like", like)]));
    let found: WithJson<CandidateList> = api.get(&path).await?;
    let row = |CandidateItem { address, name, author }: &CandidateItem| {
        format!("- {address}: {name}{}", if *author { " (an author, whose approval does not count)" } else { "" })
    };
    let advice = match (found.more, found.items.iter().all(|one| one.author), like) {
        (true, ..) => Some("There may be more. To narrow the list, use `reviewers` with part of a name as `like`."),
        (_, true, None) => Some("Nobody else can review it. A person must first invite somebody, or add a reader to a restricted design."),
        _ => found.items.is_empty().then_some("No reviewer matches."),
    };
    Ok((found.items.iter().map(row).chain(advice.map(str::to_owned)).collect::<Vec<_>>().join("\n"), json!(found)))
}

/// Sends a proposal for review and says whom it waits for, as Markdown and as JSON. `to` names the argument that asks people.
pub async fn send(api: &Api, proposal: Uuid, request: Value, to: &str) -> Result<(String, Value)> {
    let path = format!("/proposals/{proposal}");
    let (me, before) = (api.me().await?.id, api.get::<ProposalDetails>(&path).await?);
    let revision: WithJson<RevisionRef> = api.post(&format!("{path}/revisions"), request).await.map_err(point_to_list)?;
    let ReviewList { items: reviews, mut awaited, .. } = api.get(&format!("{path}/reviews")).await?;
    awaited.retain(|person| person.id != Some(me));

    let (number, mut data) = (revision.revision, json!(revision));
    data["awaited"] = json!(awaited);
    let same = if newest_revision(&before) == number { "The text has not changed, so there is no new revision. " } else { "" };
    if !awaited.is_empty() {
        return Ok((format!("{same}Revision {number} is in review. It waits for {}.", report::names(&awaited)), data));
    }
    let is_judged = reviews.iter().any(|review| review.stands && review.revision == number && review.verdict != "comment");
    let lead = if is_judged { "Nobody was asked again" } else { "Nobody was asked" };
    // The revision is sent, so a missing list must not look like a failure.
    let choice = list(api, proposal, None).await.map_or_else(|error| error.detail, |(text, _)| text);
    Ok((format!("{same}{lead} to review revision {number}. To ask somebody, send it again with {to}:\n{choice}"), data))
}

fn point_to_list(mut error: Error) -> Error {
    if error.field.as_deref() == Some("reviewers") {
        error.detail.push_str(" `reviewers` lists who can be asked.");
    }
    error
}
