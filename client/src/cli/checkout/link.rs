//! What a checkout remembers of one design.

use std::collections::BTreeMap;

use api::designs::answers::ProposalRef;
use serde::{Deserialize, Serialize};

use crate::Result;
use crate::api::{Api, DesignRef};
use crate::cli::connection::Connection;
use crate::cli::files::{JoinedText, LinkedFile};
use crate::cli::history::History;
use crate::name::{DesignName, Name, TextName};

/// Files and their design.
#[derive(Clone, Serialize, Deserialize)]
pub struct Link {
    pub files: Vec<LinkedFile>,
    pub server: String,
    pub team: String,
    pub design: i32,
    /// `None` if the files follow the accepted text.
    pub proposal: Option<ProposalRef>,
    /// The text last exchanged. Both the files and the server's text descend from it.
    pub base: String,
    /// The text of a push that got no answer, and may or may not have arrived.
    pub unconfirmed: Option<String>,
    /// The hash of each picture's file as it was last pushed, by its address.
    #[serde(default)]
    pub pictures: BTreeMap<String, String>,
    /// The addresses and hashes of the pictures that were pushed before those, oldest first.
    #[serde(default)]
    pub replaced_pictures: Vec<(String, String)>,
    #[serde(default)]
    pub history: History,
    /// Identifies each conflict that was last printed.
    #[serde(default)]
    pub shown: Vec<String>,
    /// The hashes of the pictures that the server refused at the last push.
    #[serde(default)]
    pub refused_pictures: Vec<String>,
    /// The id of the repository's first commit, which takes long to find in a large one.
    #[serde(default)]
    pub repository: Option<String>,
    /// The hash of what the server was last told of this link.
    #[serde(default)]
    pub published: String,
    /// What [`Api::last_restore`] returned at the last exchange, if that is known.
    #[serde(default)]
    pub last_restore: Option<String>,
}

impl Link {
    pub fn new(api: &Api, files: Vec<LinkedFile>, place: DesignRef, proposal: Option<ProposalRef>, base: String) -> Self {
        Self {
            files,
            server: api.server.to_string(),
            team: place.team,
            design: place.design,
            proposal,
            base,
            unconfirmed: None,
            pictures: BTreeMap::new(),
            replaced_pictures: Vec::new(),
            history: History::default(),
            shown: Vec::new(),
            refused_pictures: Vec::new(),
            repository: None,
            published: String::new(),
            last_restore: None,
        }
    }

    pub fn place(&self) -> DesignRef {
        DesignRef { team: self.team.clone(), design: self.design }
    }

    pub fn name(&self) -> Name {
        Name {
            team: Some(self.team.clone()),
            design: DesignName::Number(self.design),
            part: self.proposal.map(|proposal| TextName::Proposal(proposal.number)),
        }
    }

    pub fn is_in(&self, api: &Api, team: &str) -> bool {
        self.team == team && self.server == api.server.to_string()
    }

    pub fn connect(&self, connection: &Connection) -> Result<Api> {
        connection.open(Some(&self.server), Some(&self.team))
    }

    /// Finds out whether an unconfirmed push has arrived. If it has, later changes count from its text.
    pub async fn confirm(&mut self, api: &Api) -> Result<()> {
        let Some((pushed, proposal)) = self.unconfirmed.take().zip(self.proposal) else { return Ok(()) };
        let live = api.proposal_text(proposal, None).await?;
        let again = render::merge_texts(&self.base, &pushed, &live);
        if again.conflicts.is_empty() && again.text == live {
            self.pushed(JoinedText::whole(&pushed));
        }
        Ok(())
    }
}
