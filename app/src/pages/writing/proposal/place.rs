//! What an address under a design names.

use leptos_router::params::ParamsMap;
use model::proposal::FIRST_PROPOSAL;

/// The parts of `/teams/TEAM/designs/DESIGN[/proposals/PROPOSAL][/VIEW]`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Place {
    pub team: String,
    /// Its number, or a name such as `KEP-3866`.
    pub design: String,
    pub proposal: Option<i32>,
    pub view: String,
}

impl Place {
    /// Returns `None` for the address of another page.
    pub fn parse(path: &str) -> Option<Self> {
        let segments: Vec<&str> = path.trim_end_matches('/').split('/').collect();
        let ["", "teams", team, "designs", design, rest @ ..] = segments.as_slice() else { return None };
        let (proposal, view) = match rest {
            [] if *design == "new" => return None,
            ["history"] | ["decisions", _] => return None,
            ["timeline"] => (None, "history".to_owned()),
            // No proposal has the number 0.
            ["proposals", number, view @ ..] => (Some(number.parse().unwrap_or(0)), view.join("/")),
            view => (None, view.join("/")),
        };
        Some(Self { team: (*team).to_owned(), design: (*design).to_owned(), proposal, view })
    }

    pub fn is_architecture(&self) -> bool {
        self.view == "architecture"
    }

    /// Returns the proposal to show, or `None` for the design as it is now. A comment, a revision or a review under the design's own address
    /// is the first proposal's, also after the merge.
    pub fn wanted(&self, query: &ParamsMap) -> Option<i32> {
        let is_latest = (matches!(self.view.as_str(), "" | "write" | "read") || self.is_architecture())
            && query.get_str("text").is_none_or(|text| text == "live");
        self.proposal.or((!is_latest || query.get_str("thread").is_some()).then_some(FIRST_PROPOSAL))
    }
}
