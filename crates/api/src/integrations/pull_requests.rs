//! The check of a pull request by a job in its pipeline, where the code host cannot reach Quorum.

use model::pull_request::{CodeGate, PullRequest};
use serde::{Deserialize, Serialize};

use crate::rest::Route::Post;
use crate::rest::{Answer, ToSchema};

operations! {
    /// Returns whether the team's designs that a pull request names let it proceed. It stores nothing.
    #[derive(ToSchema)]
    CheckPullRequest {
        /// The team's slug
        team: String,
        texts: PullRequestTexts,
        /// Whether it fails if it names no design.
        #[serde(default)]
        requires_design: bool,
    } -> CodeGate, limit: LongForm, rest: {
        route: Post("/teams/{slug}/gate"), id: "pull_request_gate", tag: "designs",
        summary: "Check whether the designs that a pull request names let it proceed.",
        answer: Answer::json::<Self, PullRequestGate>(200, "The result is in `passes`"),
        is_strict: true,
    };
}

/// The words of a pull request.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PullRequestTexts {
    pub title: Option<String>,
    /// Its description, in Markdown.
    pub body: Option<String>,
    /// The branch that it comes from.
    pub branch: Option<String>,
}

/// Whether a pull request may proceed.
#[derive(Serialize, ToSchema)]
pub struct PullRequestGate {
    /// True if all of the team's designs that it names pass their gates.
    passes: bool,
    /// The reason, in a sentence or two.
    why: String,
    /// The page of what holds it, or else of what it names first, or else of the team.
    url: String,
}

impl From<CodeGate> for PullRequestGate {
    fn from(CodeGate { passes, why, url }: CodeGate) -> Self {
        Self { passes, why, url }
    }
}

/// A pull request that names a design.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct PullRequestItem {
    /// Such as `acme/ledger#7`.
    pub name: String,
    pub title: String,
    /// Its page at the code host.
    pub url: Option<String>,
    /// `open`, `merged` or `closed`.
    pub state: String,
}

impl From<PullRequest> for PullRequestItem {
    fn from(PullRequest { name, title, url, state, .. }: PullRequest) -> Self {
        Self { name, title, url, state: state.as_str().into() }
    }
}
