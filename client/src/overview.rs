//! A design's state and decisions, which come before its text.

use api::designs::answers::ProposalItem;
use api::designs::record::DecisionRecord;
use api::proposals::answers::ProposalDetails;
use api::standing::answers::DesignStanding;
use serde_json::{Value, json};

use crate::Result;
use crate::api::answers::{WithJson, is_open, state_word};
use crate::api::{Api, DesignRef};
use crate::name::TextName;
use crate::report::decision::{self, Detail};

pub struct Overview {
    pub number: i32,
    pub standing: WithJson<DesignStanding>,
    /// Newest first.
    pub proposals: Vec<ProposalItem>,
    /// The one that is named or, while nothing is accepted, the newest.
    pub proposal: Option<ProposalDetails>,
}

impl Overview {
    async fn load(api: &Api, place: &DesignRef, part: Option<TextName>) -> Result<Self> {
        let (standing, proposals) = (api.standing(place).await?, api.list_proposals(place).await?);
        let id = match part {
            Some(TextName::Proposal(_)) => Some(api.find_proposal(place, part).await?.id),
            _ => proposals.first().filter(|_| standing.decision.is_none()).map(|newest| newest.id),
        };
        let proposal = match id {
            Some(id) => Some(api.get(&format!("/proposals/{id}")).await?),
            None => None,
        };
        Ok(Self { number: place.design, standing, proposals, proposal })
    }

    pub fn state(&self) -> &str {
        let closed_as = self.standing.refusal.as_ref().map(|refusal| refusal.closed_as.as_str());
        state_word(&self.standing.state, closed_as, !self.proposals.iter().any(|one| is_open(&one.state)))
    }
}

/// What a reader must know before reading one of a design's texts.
pub struct Lead {
    pub text: String,
    /// Such as `accepted` or `rejected`.
    pub state: String,
    /// The server's answer.
    pub standing: Value,
}

impl Lead {
    pub async fn load(api: &Api, place: &DesignRef, part: Option<TextName>, revision: Option<u32>) -> Result<Self> {
        // A revision belongs to a proposal, also where only the design is named.
        let part = if revision.is_some() { Some(TextName::Proposal(api.find_proposal(place, part).await?.number)) } else { part };
        let overview = Overview::load(api, place, part).await?;
        Ok(Self {
            text: format!("{}\n\n{}", decision::overview(&overview, Detail::Brief), decision::text_below(&overview, part, revision)),
            state: overview.state().into(),
            standing: json!(overview.standing),
        })
    }
}

/// Returns all that holds today or, for a version or a merged proposal, the record of that merge: as Markdown and as JSON.
pub async fn describe_decision(api: &Api, place: &DesignRef, part: Option<TextName>) -> Result<(String, Value)> {
    let version = if let Some(TextName::Version(version)) = part {
        version
    } else {
        let overview = Overview::load(api, place, part).await?;
        let Some(version) = overview.proposal.as_ref().and_then(|proposal| proposal.merged_version) else {
            return Ok((decision::overview(&overview, Detail::Full), json!(overview.standing)));
        };
        version
    };
    let merge: WithJson<DecisionRecord> = api.get(&format!("{}/decisions/{version}", place.path())).await?;
    Ok((decision::merge(place.design, &merge), json!(merge)))
}
