//! What was decided about a design, and about those like it.

use api::search::RelatedList;
use api::standing::answers::DesignStanding;
use api::why::answers::PassageList;
use uuid::Uuid;

use super::answers::WithJson;
use super::{Api, DesignRef, query};
use crate::Result;
use crate::name::TextName;

impl Api {
    pub(crate) async fn standing(&self, place: &DesignRef) -> Result<WithJson<DesignStanding>> {
        self.get(&format!("{}/standing", place.path())).await
    }

    /// Compares the named proposal, or else the one that made the design's text.
    pub(crate) async fn related_designs(&self, place: &DesignRef, part: Option<TextName>) -> Result<WithJson<RelatedList>> {
        let id = if matches!(part, Some(TextName::Proposal(_))) {
            self.find_proposal(place, part).await?.id
        } else {
            let all = self.list_proposals(place).await?;
            all.iter().find(|one| one.state == "merged").or(all.first()).ok_or_else(super::unexpected)?.id
        };
        self.related_to_proposal(id).await
    }

    pub(crate) async fn related_to_proposal(&self, proposal: Uuid) -> Result<WithJson<RelatedList>> {
        self.get(&format!("/proposals/{proposal}/related")).await
    }

    /// Of a proposal, it returns only the passages that the proposal changes.
    pub(crate) async fn passages(&self, place: &DesignRef, part: Option<TextName>, quote: Option<&str>) -> Result<WithJson<PassageList>> {
        let (version, proposal) = match part {
            Some(TextName::Version(number)) => (Some(number.to_string()), None),
            Some(TextName::Proposal(number)) => (None, Some(number.to_string())),
            None => (None, None),
        };
        let parameters = query(&[("version", version.as_deref()), ("proposal", proposal.as_deref()), ("quote", quote)]);
        self.get(&format!("{}/why?{parameters}", place.path())).await
    }
}
