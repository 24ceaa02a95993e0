//! What a proposal or a version changes.

use api::designs::record::{DecisionRecord, DesignDetails};
use api::proposals::answers::ProposalDetails;
use api::texts::TextDiff;
use clap::Args;
use serde_json::{Value, json};

use crate::api::answers::WithJson;
use crate::api::{Api, DesignRef, query};
use crate::name::TextName;
use crate::{Error, Result, report};

/// Which texts to compare.
#[derive(Args, Debug)]
pub struct Sides {
    /// The old text: `accepted`, a revision such as `2`, or a version such as `v3`. Default: the accepted text that the change starts from
    #[arg(long, value_name = "TEXT")]
    pub from: Option<String>,
    /// The new text: `live`, or any value that `--from` takes. Default: the latest text
    #[arg(long, value_name = "TEXT")]
    pub to: Option<String>,
}

/// Returns the comparison as Markdown and as JSON.
pub async fn describe(api: &Api, place: &DesignRef, part: Option<TextName>, Sides { from, to }: Sides) -> Result<(String, Value)> {
    let found = api.find_proposal(place, find_part(api, place, part, from.as_deref()).await?).await?;
    let proposal: ProposalDetails = api.get(&format!("/proposals/{}", found.id)).await?;
    // A merged proposal is shown as it was merged, whatever has been accepted since.
    let from = from.unwrap_or_else(|| proposal.merged_version.map_or_else(|| "accepted".into(), |_| format!("v{}", proposal.base)));
    let to = to.unwrap_or_else(|| proposal.merged_version.map_or_else(|| "live".into(), |version| format!("v{version}")));
    let sides = query(&[("from", Some(from.as_str())), ("to", Some(to.as_str()))]);
    let answer: WithJson<TextDiff> = api.get(&format!("/proposals/{}/comparison?{sides}", found.id)).await?;
    let text = api.proposal_text(found, Some(&to)).await?;

    let mut data = json!(answer);
    (data["proposal"], data["from"], data["to"]) = (json!(found), json!(from), json!(to));
    // In the server, parsing a long text must not hold up other requests.
    let write = move || report::changes::all(&proposal, (&from, &to), (&answer.diff, &text));
    Ok((tokio::task::spawn_blocking(write).await.map_err(|error| Error::new("internal", error.to_string()))?, data))
}

/// A version stands for the proposal that made it. So does the newest version, where a bare design is compared with an earlier one.
async fn find_part(api: &Api, place: &DesignRef, part: Option<TextName>, from: Option<&str>) -> Result<Option<TextName>> {
    let version = match part {
        Some(TextName::Version(version)) => version,
        None if from.is_some_and(|from| from.starts_with('v')) => api.get::<DesignDetails>(&place.path()).await?.version,
        _ => return Ok(part),
    };
    let record: DecisionRecord = api.get(&format!("{}/decisions/{version}", place.path())).await?;
    Ok(Some(TextName::Proposal(record.proposal)))
}
