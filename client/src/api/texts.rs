//! From a name to its design, its proposal and its text.

use api::designs::answers::{CreatedDesign, DesignGate, ProposalItem, ProposalRef};
use api::designs::record::{DecisionItem, DesignDetails};
use api::tokens::TokenInfo;
use serde_json::json;

use super::answers::{List, WithJson, is_open};
use super::templates::choose;
use super::{Api, Start, query};
use crate::name::{DesignName, Name, TextName};
use crate::{Error, Result};

/// A design in its team.
pub(crate) struct DesignRef {
    pub team: String,
    pub design: i32,
}

impl DesignRef {
    /// The same for its page and in the API.
    pub fn path(&self) -> String {
        format!("/teams/{}/designs/{}", self.team, self.design)
    }
}

impl Api {
    pub(crate) async fn me(&self) -> Result<WithJson<TokenInfo>> {
        self.get("/me").await
    }

    /// Returns the time of the server's last restore, which is empty if it had none.
    pub(crate) async fn last_restore(&self) -> Result<String> {
        // Checkouts store and compare the time as the server spells it.
        Ok(json!(self.me().await?)["restored_at"].as_str().unwrap_or_default().to_owned())
    }

    /// Returns the named team, or else the token's.
    pub(crate) async fn team(&self, named: Option<&str>) -> Result<String> {
        match named {
            Some(team) => Ok(team.into()),
            None => Ok(self.me().await?.team.clone()),
        }
    }

    pub(crate) async fn place(&self, name: &Name) -> Result<DesignRef> {
        let team = self.team(name.team.as_deref()).await?;
        Ok(DesignRef { design: self.design_number(&team, &name.design).await?, team })
    }

    pub(crate) async fn design_number(&self, team: &str, design: &DesignName) -> Result<i32> {
        let name = match design {
            DesignName::Number(number) => return Ok(*number),
            DesignName::Other(name) => name.as_str(),
        };
        let path = format!("/teams/{team}/archive/named?{}", query(&[("name", Some(name))]));
        match self.get::<archive::NamedDesign>(&path).await {
            Err(error) if error.status == Some(404) => Err(Error {
                detail: format!("No design called “{name}” was found. Search for it, or use its number, as in D-12."),
                ..error
            }),
            found => Ok(found?.number),
        }
    }

    /// Without a text or a template, the design is blank.
    pub(crate) async fn create_design(
        &self,
        team: &str,
        title: Option<&str>,
        text: Option<&str>,
        start: &Start,
        key: Option<&str>,
    ) -> Result<CreatedDesign> {
        let (template, notice) = match &start.template {
            Some(word) => {
                let templates = self.list_templates(team).await?;
                let (template, notice) = choose(&templates, word);
                (Some(template.to_owned()), notice)
            }
            None => (text.is_none().then(|| "blank".to_owned()), None),
        };
        let body = json!({
            "title": title.unwrap_or_default(),
            "markdown": text,
            "template": template,
            "checklist": start.checklist,
            "restricted": start.restricted,
        });
        let mut created: CreatedDesign = self.create(&format!("/teams/{team}/designs"), body, key).await?;
        created.warnings.extend(notice);
        Ok(created)
    }

    pub(crate) async fn design_gate(&self, place: &DesignRef, part: Option<TextName>) -> Result<WithJson<DesignGate>> {
        let named = match part {
            Some(TextName::Version(version)) => format!("?version={version}"),
            Some(TextName::Proposal(proposal)) => format!("?proposal={proposal}"),
            None => String::new(),
        };
        self.get(&format!("{}/gate{named}", place.path())).await
    }

    /// Returns the proposal that is named, or else the design's only open one. A design that was never accepted may have only a closed one.
    pub(crate) async fn find_proposal(&self, place: &DesignRef, part: Option<TextName>) -> Result<ProposalRef> {
        let (all, design) = (self.list_proposals(place).await?, place.design);
        let is_meant = |one: &&ProposalItem| part.map_or_else(|| is_open(&one.state), |part| part == TextName::Proposal(one.number));
        match (&all.iter().filter(is_meant).collect::<Vec<_>>()[..], part) {
            ([one], _) => Ok(ProposalRef { id: one.id, number: one.number }),
            ([], Some(TextName::Proposal(number))) => Err(Error::new("not-found", format!("D-{design} has no proposal P-{number}."))),
            ([], None) if !all.is_empty() && all.iter().all(|one| one.state == "closed") => {
                Ok(ProposalRef { id: all[0].id, number: all[0].number })
            }
            ([], None) => Err(Error::new("not-found", format!("D-{design} has no open proposal. Name one, as in D-{design}/P-1."))),
            _ => Err(Error::usage(format!("Name one proposal, as in D-{design}/P-{}.", all.first().map_or(1, |newest| newest.number)))),
        }
    }

    /// Returns the named text, and the proposal if it is one's live text. A design's text is the accepted one, or before that its proposal's.
    pub(crate) async fn find_text(&self, place: &DesignRef, part: Option<TextName>) -> Result<(String, Option<ProposalRef>)> {
        if let Some(TextName::Version(version)) = part {
            let any = self.find_proposal(place, Some(TextName::Proposal(1))).await?;
            return Ok((self.proposal_text(any, Some(&format!("v{version}"))).await?, None));
        }
        if part.is_none() && self.get::<DesignDetails>(&place.path()).await?.version > 0 {
            return Ok((self.accepted_text(place).await?, None));
        }
        let proposal = self.find_proposal(place, part).await?;
        Ok((self.proposal_text(proposal, None).await?, Some(proposal)))
    }

    /// Returns the named text, or a revision of the named proposal.
    pub(crate) async fn read_text(&self, place: &DesignRef, part: Option<TextName>, revision: Option<u32>) -> Result<String> {
        match revision {
            Some(revision) => self.proposal_text(self.find_proposal(place, part).await?, Some(&revision.to_string())).await,
            None => Ok(self.find_text(place, part).await?.0),
        }
    }

    pub(crate) async fn accepted_text(&self, place: &DesignRef) -> Result<String> {
        self.get_text(&format!("{}/text", place.path())).await
    }

    /// Returns the live text, or the revision or version that `of` names.
    pub(crate) async fn proposal_text(&self, proposal: ProposalRef, of: Option<&str>) -> Result<String> {
        self.get_text(&format!("/proposals/{}/text?{}", proposal.id, query(&[("of", of)]))).await
    }

    /// Newest first.
    pub(crate) async fn list_proposals(&self, place: &DesignRef) -> Result<Vec<ProposalItem>> {
        self.get_all_pages(&format!("{}/proposals", place.path())).await
    }

    /// Lists the numbers of the accepted versions, oldest first. A restore leaves gaps in them.
    pub(crate) async fn list_versions(&self, place: &DesignRef) -> Result<Vec<i32>> {
        let decisions: Vec<DecisionItem> = self.get_all_pages(&format!("{}/decisions", place.path())).await?;
        Ok(decisions.into_iter().rev().map(|decision| decision.version).collect())
    }

    async fn get_all_pages<T: serde::de::DeserializeOwned>(&self, path: &str) -> Result<Vec<T>> {
        let (mut all, mut after) = (Vec::new(), None::<String>);
        loop {
            let page: List<T> = self.get(&format!("{path}?{}", query(&[("after", after.as_deref())]))).await?;
            all.extend(page.items);
            after = page.next;
            if after.is_none() {
                return Ok(all);
            }
        }
    }
}
