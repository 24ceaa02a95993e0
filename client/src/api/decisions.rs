//! What was decided about a design, and about those like it.

use serde::Deserialize;

use super::answers::{Comment, List, Person, WithJson, state_word};
use super::{Api, DesignRef, query};
use crate::Result;
use crate::name::TextName;

/// What holds today.
#[derive(Deserialize)]
pub struct Standing {
    #[serde(rename = "standing")]
    pub today: Option<Today>,
    pub title: String,
    pub state: String,
    pub state_reason: Option<String>,
    pub successor: Option<i32>,
    pub moved_to: Option<String>,
    pub archived: bool,
    pub decision: Option<FirstDecision>,
    pub current_summary: Option<Summary>,
    pub earlier_summary: Option<Summary>,
    pub refusal: Option<Refusal>,
    /// Oldest first.
    pub risks: Vec<Risk>,
    pub follow_ups: Vec<FollowUp>,
    /// Newest first.
    pub amendments: Vec<Amendment>,
}

/// Where a design stands, as every answer that names the design has it.
#[derive(Deserialize)]
pub struct Today {
    /// Why its words no longer hold.
    pub notice: Option<String>,
    pub version: i32,
    pub end: Option<End>,
    pub built: Option<Built>,
    pub review_by: Option<String>,
    pub overdue: bool,
}

#[derive(Deserialize)]
pub struct End {
    pub by: Option<Person>,
    pub at: Option<String>,
    pub successor: Option<i32>,
}

#[derive(Deserialize)]
pub struct Built {
    pub version: i32,
}

#[derive(Deserialize)]
pub struct Correction {
    pub earlier: String,
    pub by: String,
    pub at: String,
}

#[derive(Deserialize)]
pub struct FirstDecision {
    pub version: i32,
    pub summary: String,
    pub approvers: Vec<String>,
    pub imported: bool,
    pub at: String,
}

#[derive(Deserialize)]
pub struct Summary {
    pub words: String,
    pub version: i32,
    pub by: String,
    pub at: String,
}

#[derive(Deserialize)]
pub struct Refusal {
    pub closed_as: String,
    pub proposal: i32,
    pub reason: String,
    pub by: String,
    pub imported: bool,
    pub at: String,
}

#[derive(Deserialize)]
pub struct Risk {
    pub words: String,
    pub by: String,
    pub at: String,
    pub retired: Option<Retirement>,
}

#[derive(Deserialize)]
pub struct Retirement {
    pub by: String,
    pub reason: String,
    pub at: String,
}

#[derive(Deserialize)]
pub struct FollowUp {
    pub words: String,
    pub person: Option<Person>,
    pub due: String,
    pub overdue: bool,
    pub done: bool,
}

#[derive(Deserialize)]
pub struct Amendment {
    pub version: i32,
    pub title: String,
    pub summary: String,
    pub by: String,
    pub at: String,
}

/// The record of one merge.
#[derive(Deserialize)]
pub struct Merge {
    pub standing: Option<Today>,
    #[serde(default)]
    pub corrections: Vec<Correction>,
    pub version: i32,
    pub title: String,
    pub proposal: i32,
    pub summary: Option<String>,
    pub imported: Option<String>,
    pub votes: Vec<Vote>,
    pub open_threads: Vec<OpenThread>,
    #[serde(default)]
    pub risks: Vec<Risk>,
    pub by: Person,
    pub at: String,
    pub current_summary: Option<Summary>,
}

#[derive(Deserialize)]
pub struct Vote {
    pub by: Person,
    pub revision: i32,
    pub verdict: String,
    pub summary: String,
}

#[derive(Deserialize)]
pub struct OpenThread {
    pub quote: String,
    pub fate: Option<String>,
    pub words: Option<String>,
}

#[derive(Deserialize)]
pub struct RelatedDesign {
    pub standing: Option<Today>,
    pub number: i32,
    pub title: String,
    state: String,
    closed_as: Option<String>,
    pub decision: String,
    pub today: Option<String>,
}

impl RelatedDesign {
    pub fn state(&self) -> &str {
        state_word(&self.state, self.closed_as.as_deref(), false)
    }
}

#[derive(Deserialize)]
pub struct Passage {
    /// `None` for the whole text.
    pub line: Option<usize>,
    #[serde(rename = "passage")]
    pub words: Option<String>,
    /// What is still open, and then the rest, newest first.
    pub history: Vec<PassageEvent>,
}

#[derive(Deserialize)]
pub struct PassageEvent {
    pub kind: String,
    pub by: Person,
    pub at: String,
    pub proposal: i32,
    pub reason: Option<String>,
    pub before: Option<String>,
    pub after: Option<String>,
    pub outdated: bool,
    pub comments: Vec<Comment>,
}

impl Api {
    pub(crate) async fn standing(&self, place: &DesignRef) -> Result<WithJson<Standing>> {
        self.get(&format!("{}/standing", place.path())).await
    }

    /// Compares the named proposal, or else the one that made the design's text.
    pub(crate) async fn related_designs(&self, place: &DesignRef, part: Option<TextName>) -> Result<WithJson<List<RelatedDesign>>> {
        let id = if matches!(part, Some(TextName::Proposal(_))) {
            self.find_proposal(place, part).await?.id
        } else {
            let all = self.list_proposals(place).await?;
            all.iter().find(|one| one.state == "merged").or(all.first()).ok_or_else(super::unexpected)?.id
        };
        self.get(&format!("/proposals/{id}/related")).await
    }

    /// Of a proposal, it returns only the passages that the proposal changes.
    pub(crate) async fn passages(&self, place: &DesignRef, part: Option<TextName>, quote: Option<&str>) -> Result<WithJson<List<Passage>>> {
        let (version, proposal) = match part {
            Some(TextName::Version(number)) => (Some(number.to_string()), None),
            Some(TextName::Proposal(number)) => (None, Some(number.to_string())),
            None => (None, None),
        };
        let parameters = query(&[("version", version.as_deref()), ("proposal", proposal.as_deref()), ("quote", quote)]);
        self.get(&format!("{}/why?{parameters}", place.path())).await
    }
}
