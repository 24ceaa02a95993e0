//! The sample team as its loader sees it, and Continue as.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::account::{Me, Person};
use crate::ids::AccountId;
use crate::role::Role;

/// The cookie that says as whom the next page is loaded. It is only a wish: the server checks it each time.
pub const COOKIE: &str = "continue-as";

/// The query parameter by which a page's requests and sockets name the person as whom the page was loaded.
pub const PARAMETER: &str = "as";

/// The sample team that the user loaded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Sample {
    /// The team's slug.
    pub team: String,
    /// Its invented members, by name.
    pub people: Vec<Person>,
    /// Whether the user has the team to themselves, which Continue as needs.
    pub is_private: bool,
    /// As whom this page acts in that team. `None` for the user themselves.
    pub acting: Option<Acting>,
}

/// An invented person as whom a page acts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Acting {
    pub account: AccountId,
    pub name: String,
    pub role: Role,
}

impl Me {
    /// Returns who the user is on the pages of a team's designs: the person as whom they continue, or else themselves.
    #[must_use]
    pub fn in_team(mut self, slug: &str) -> Self {
        let Some(acting) = self.sample.as_ref().filter(|sample| sample.team == slug).and_then(|sample| sample.acting.clone()) else {
            return self;
        };
        if let Some(team) = self.teams.iter_mut().find(|team| team.slug == slug) {
            team.role = acting.role;
        }
        Self { account: acting.account, name: acting.name, ..self }
    }
}

/// What a request is about, which decides whether it concerns a sample team.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Topic {
    /// A team's slug.
    Team(String),
    /// The id of a proposal, or of a thread, comment, unsent comment or review.
    Part(Uuid),
}

/// What goes with the sample team, beside the sample itself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Removal {
    /// The designs that were added after it was loaded, as `D-11 Title`. A restricted one may have only its number.
    pub added: Vec<String>,
    /// The names of its real members, but for the loader.
    pub others: Vec<String>,
    /// Whether another real person has ever joined or commented. Deleting the team can then be undone, as for any other.
    pub was_shared: bool,
}
