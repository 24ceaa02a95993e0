//! Who can be asked for a review, and who was.

use api::proposals::answers::{CandidateItem, CandidateList, ProposalDetails, RevisionRef};
use api::rest::PersonRef;
use api::reviews::answers::{ReviewItem, ReviewList};
use serde_json::{Value, json};
use uuid::Uuid;

use crate::api::answers::{WithJson, newest_revision};
use crate::api::{Api, query};
use crate::{Error, Result, decided_before, report};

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

/// Sends a proposal for review, and says whom it waits for, which answers stayed behind and what was decided before, as Markdown and as
/// JSON. `to` names the argument that asks people.
pub async fn send(api: &Api, proposal: Uuid, request: Value, to: &str) -> Result<(String, Value)> {
    let path = format!("/proposals/{proposal}");
    let (me, before) = (api.me().await?.id, api.get::<ProposalDetails>(&path).await?);
    let revision: WithJson<RevisionRef> = api.post(&format!("{path}/revisions"), request).await.map_err(point_to_list)?;
    let ReviewList { items: reviews, mut awaited, .. } = api.get(&format!("{path}/reviews")).await?;
    awaited.retain(|person| person.id != Some(me));

    let same = if newest_revision(&before) == revision.revision { "The text has not changed, so there is no new revision. " } else { "" };
    let lead = format!("{same}{}", describe_awaited(api, (proposal, revision.revision), &awaited, &reviews, to).await);
    let unsent = revision.unsent_answers.as_ref().map(|unsent| unsent.message.clone());
    let (earlier, related) = decided_before::look_up(api, proposal).await;
    let mut data = json!(revision);
    data["awaited"] = json!(awaited);
    data["decided_before"] = related;
    Ok((report::paragraphs([lead].into_iter().chain(unsent).chain(earlier), ""), data))
}

async fn describe_awaited(api: &Api, (proposal, number): (Uuid, i32), awaited: &[PersonRef], reviews: &[ReviewItem], to: &str) -> String {
    if !awaited.is_empty() {
        return format!("Revision {number} is in review. It waits for {}.", report::names(awaited));
    }
    let is_judged = reviews.iter().any(|review| review.stands && review.revision == number && review.verdict != "comment");
    let lead = if is_judged { "Nobody was asked again" } else { "Nobody was asked" };
    // The revision is sent, so a missing list must not look like a failure.
    let choice = list(api, proposal, None).await.map_or_else(|error| error.detail, |(text, _)| text);
    format!("{lead} to review revision {number}. To ask somebody, send it again with {to}:\n{choice}")
}

fn point_to_list(mut error: Error) -> Error {
    if error.field.as_deref() == Some("reviewers") {
        error.detail.push_str(" `reviewers` lists who can be asked.");
    }
    error
}
