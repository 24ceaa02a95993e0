//! What is stored about a design, and the rules that choose its [`Standing`] from that.

use serde::Deserialize;

use super::{Built, Dissenter, End, LeadingWords, Moment, Recheck, Source, Standing, Successor};
use crate::account::Person;
use crate::design::DesignState;
use crate::erasure::FORMER_MEMBER;
use crate::ids::AccountId;
use crate::lifecycle::{ForeignDesign, is_retired};
use crate::proposal::{ClosedAs, ProposalState};
use crate::references::strip_mentions;

/// The result of the SQL function `standing_facts`. Unknown fields are refused, so that a misspelt one cannot pass for an absent one.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StandingFacts {
    state: DesignState,
    version: i32,
    versions: Vec<i32>,
    archived: bool,
    /// Set while nothing is accepted.
    proposal: Option<ProposalFacts>,
    /// That of the newest version.
    decision: Option<DecisionFacts>,
    /// The writers of the disagreements that stand, oldest first, as the version and the name. A deleted account has no name.
    #[serde(default)]
    disagreed: Vec<(i32, Option<String>)>,
    /// The newest one, while the design is superseded or withdrawn.
    state_change: Option<StateChange>,
    /// `None` also if the viewer cannot read it.
    successor: Option<SuccessorFacts>,
    moved_to: Option<ForeignDesign>,
    /// The version that somebody last declared built here, and when.
    built_version: Option<i32>,
    built_at: Option<Moment>,
    recheck: Option<Recheck>,
}

/// The newest open proposal, or else the last that was rejected or deferred, or else the last that was closed.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct ProposalFacts {
    state: ProposalState,
    closed_as: Option<ClosedAs>,
    close_reason: Option<String>,
    closed_at: Option<Moment>,
    closed_by_import: bool,
}

/// Both summaries have their corrections.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct DecisionFacts {
    /// The merged proposal's title and reason.
    title: String,
    why: String,
    merge_summary: Option<String>,
    /// What somebody said holds after this amendment.
    current_summary: Option<String>,
    merged_at: Moment,
    /// Whether an import or a move wrote the decision.
    is_imported: bool,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct StateChange {
    state: DesignState,
    /// Markdown.
    reason: Option<String>,
    at: Moment,
    /// `None` if the account was deleted.
    account: Option<AccountId>,
    name: Option<String>,
    via: Option<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct SuccessorFacts {
    /// The letters before the team's numbers.
    prefix: String,
    number: i32,
    title: String,
    state: DesignState,
    restricted: bool,
}

impl From<StandingFacts> for Standing {
    fn from(facts: StandingFacts) -> Self {
        let StandingFacts { state, version, versions, archived, proposal, decision, moved_to, recheck, .. } = facts;
        let built = match facts.built_version {
            // An import or a move brings the state without a declaration.
            declared if state == DesignState::Implemented && declared != Some(version) => Some(Built { version, when: None }),
            declared => declared.map(|version| Built { version, when: facts.built_at }),
        };
        Self {
            proposal: proposal.as_ref().map(|proposal| proposal.state),
            closed_as: proposal.as_ref().and_then(|proposal| proposal.closed_as),
            words: match decision {
                Some(decision) => Some(decision.into_words(versions.len() > 1)),
                None => proposal.and_then(ProposalFacts::into_words),
            },
            disagreed: facts.disagreed.into_iter().map(dissenter).collect(),
            end: is_retired(state).then(|| end(state, facts.state_change, facts.successor)),
            state,
            version,
            versions,
            archived,
            moved_to,
            built,
            recheck,
        }
    }
}

impl ProposalFacts {
    /// An import's reason only names its file, and says nothing about the design.
    fn into_words(self) -> Option<LeadingWords> {
        (self.state == ProposalState::Closed).then(|| LeadingWords {
            source: Source::Closing,
            text: self.close_reason.filter(|_| !self.closed_by_import).unwrap_or_default(),
            when: self.closed_at.filter(|_| !self.closed_by_import),
        })
    }
}

impl DecisionFacts {
    fn into_words(self, is_amendment: bool) -> LeadingWords {
        let source = match (is_amendment, &self.current_summary) {
            (false, _) => Source::Decision,
            (true, Some(_)) => Source::Summary,
            (true, None) => Source::Amendment,
        };
        let why = Some(self.why).filter(|why| !why.is_empty() && !self.is_imported);
        // The first proposal's title would only repeat the design's.
        let title = is_amendment.then_some(self.title);
        let text = self.current_summary.or(self.merge_summary).or(why).or(title).unwrap_or_default();
        LeadingWords { source, text, when: (!self.is_imported).then_some(self.merged_at) }
    }
}

fn dissenter((version, name): (i32, Option<String>)) -> Dissenter {
    Dissenter { version, name: name.unwrap_or_else(|| FORMER_MEMBER.into()) }
}

/// An import ends a design without a change of state, so the newest change may be missing, or may have led to another state.
fn end(state: DesignState, change: Option<StateChange>, successor: Option<SuccessorFacts>) -> End {
    let successor = successor.map(|SuccessorFacts { prefix, number, title, state, restricted }| Successor {
        number,
        name: format!("{prefix}-{number}"),
        title: (!restricted).then_some(title),
        has_ended: !restricted && is_retired(state),
    });
    let Some(change) = change.filter(|change| change.state == state) else {
        return End { by: None, when: None, reason: String::new(), successor };
    };
    End {
        by: Some(Person { id: change.account, name: change.name.unwrap_or_else(|| FORMER_MEMBER.into()), via: change.via }),
        when: Some(change.at),
        reason: strip_mentions(&change.reason.unwrap_or_default()),
        successor,
    }
}
