//! The gate: what a proposal must meet to merge, each requirement with its state, the reason and who can meet it.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::account::Person;
use super::approval::{Accepted, Covered, Editorial, Fate, Frozen, Given, Held, carried_from, covered, replaced};
use super::ids::AccountId;
use super::owner::Owner;
use super::policy::{Cover, Policy};
use super::practice::Asked;
use super::proposal::ProposalState;

mod approved;
mod architecture;
mod owners;
mod practices;
mod requirements;

/// All requirements of one proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Gate {
    /// In the order people read them.
    pub requirements: Vec<Requirement>,
}

/// One line of the gate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Requirement {
    /// Which one.
    pub name: RequirementName,
    /// Whether it lets the merge through.
    pub state: State,
    /// Why it is so, in a sentence or two. Of one that was overridden: what was missing.
    pub why: String,
    /// One sentence: who can meet it. Empty unless it is not met.
    pub who: String,
    /// The override that an admin gave for this revision, also where it is not needed any more.
    pub overridden: Option<Override>,
}

/// Where a requirement is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum State {
    /// It stands in the way.
    Unmet,
    /// It is not met, and an admin lets the revision through all the same.
    Overridden,
    /// It is met.
    Met,
    /// The team's policy, or the text, does not ask for it.
    NotApplicable,
}

/// What an admin said when they overrode a requirement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Override {
    /// Who.
    pub by: Person,
    /// Why.
    pub reason: String,
    /// When.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

/// The requirements of a proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RequirementName {
    /// It was sent for review and is neither merged nor closed.
    InReview,
    /// Enough people who are not its authors approved what it would change.
    Approved,
    /// Each owner approved what it would change in their sections.
    OwnersApproved,
    /// Nobody's "request changes" stands.
    NoChangesRequested,
    /// No blocking thread is open.
    NoBlockingThread,
    /// What is wrong with the architecture is mended or accepted.
    NoArchitectureError,
    /// The live text is the newest revision.
    TextAsRevised,
    /// The version it stands on is the design's newest.
    BaseCurrent,
    /// Every question of high risk has a good answer.
    PracticesMet,
}

impl RequirementName {
    /// Every requirement, in the order people read them.
    pub const ALL: [Self; 9] = [
        Self::InReview,
        Self::Approved,
        Self::OwnersApproved,
        Self::NoChangesRequested,
        Self::NoBlockingThread,
        Self::NoArchitectureError,
        Self::TextAsRevised,
        Self::BaseCurrent,
        Self::PracticesMet,
    ];

    /// The word in the database, in forms and in REST.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::InReview => "in_review",
            Self::Approved => "approved",
            Self::OwnersApproved => "owners_approved",
            Self::NoChangesRequested => "no_changes_requested",
            Self::NoBlockingThread => "no_blocking_thread",
            Self::NoArchitectureError => "no_architecture_error",
            Self::TextAsRevised => "text_as_revised",
            Self::BaseCurrent => "base_current",
            Self::PracticesMet => "practices_met",
        }
    }

    /// As people read it.
    pub fn title(self) -> &'static str {
        match self {
            Self::InReview => "In review",
            Self::Approved => "Approved",
            Self::OwnersApproved => "Approved by owners",
            Self::NoChangesRequested => "No changes requested",
            Self::NoBlockingThread => "No blocking thread open",
            Self::NoArchitectureError => "No error in the architecture",
            Self::TextAsRevised => "Text as reviewed",
            Self::BaseCurrent => "Up to date with the accepted text",
            Self::PracticesMet => "Practices met",
        }
    }

    /// Whether it is what people think of the text, which an admin may override. That the text is what they judged is nobody's opinion.
    pub fn is_judgement(self) -> bool {
        !matches!(self, Self::InReview | Self::TextAsRevised | Self::BaseCurrent)
    }
}

impl std::str::FromStr for RequirementName {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|name| name.as_str() == word).ok_or_else(|| format!("“{word}” is not a requirement"))
    }
}

/// Everything the gate depends on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Facts {
    /// What is asked for.
    pub policy: Policy,
    /// Where the proposal is.
    pub state: ProposalState,
    /// The version it became.
    pub merged_version: Option<i32>,
    /// The newest revision, last, and before it, oldest first, at least those that an approval of what it says can have been given on. Empty when
    /// never sent.
    pub revisions: Vec<Frozen>,
    /// The newest revisions that change only wording, as their senders say; oldest first.
    pub editorial: Vec<Editorial>,
    /// The accepted texts that these and the proposal stand on; needed only where sections are approved one by one, or have owners.
    pub accepted: Vec<Accepted>,
    /// Who owns which section of the design.
    pub owners: Vec<Owner>,
    /// All verdicts on all revisions, oldest first.
    pub given: Vec<Given>,
    /// Who has written in the newest revision.
    pub authors: Vec<AccountId>,
    /// Whom the newest revision waits for.
    pub asked: Vec<Person>,
    /// Who began open blocking threads, and how many each.
    pub blocking: Vec<(Person, usize)>,
    /// The questions that are asked of the design; none: it is of no kind.
    pub practices: Option<Vec<Asked>>,
    /// Errors in the newest revision's architecture that are neither mended nor accepted, as a sentence names them; none: it describes none.
    pub architecture_errors: Option<Vec<String>>,
    /// What an admin overrode for the newest revision.
    pub overrides: Vec<(RequirementName, Override)>,
    /// The committed text at the proposal's head is the newest revision's.
    pub text_as_revised: bool,
    /// The accepted version the proposal stands on.
    pub base: i32,
    /// The design's newest accepted version.
    pub version: i32,
}

impl Facts {
    /// The newest revision's number.
    pub fn newest(&self) -> Option<i32> {
        self.revisions.last().map(|revision| revision.number)
    }

    /// Whether an account has written in the newest revision.
    pub fn wrote(&self, account: Option<AccountId>) -> bool {
        account.is_some_and(|account| self.authors.contains(&account))
    }

    /// The revision from which somebody can carry their approval forward to the newest.
    pub fn carried_from(&self, account: AccountId) -> Option<i32> {
        carried_from(&self.given, &self.editorial, &self.authors, account)
    }

    /// What of the newest revision needs approval, and what was given for it.
    pub fn covered(&self) -> Vec<Covered<'_>> {
        self.covered_by(self.policy.cover)
    }

    /// The same by section, whatever the policy; where it asks for approvals of the whole revision, only those count for each.
    pub fn sections(&self) -> Vec<Covered<'_>> {
        let mut sections = self.covered_by(Cover::BySection);
        if self.policy.cover == Cover::Whole {
            let whole: Vec<usize> = self.covered().into_iter().flat_map(|whole| whole.by).collect();
            for section in &mut sections {
                section.by.clone_from(&whole);
            }
        }
        sections
    }

    /// Whose approval would stand if they could review, as sentences with a space before each.
    fn barred(&self) -> String {
        let mut sentences = Vec::new();
        for (index, given) in self.given.iter().enumerate() {
            if let Fate::Barred(why) = given.fate
                && !replaced(&self.given, index)
            {
                sentences.push(format!(" {} is {} now, so their approval does not count.", given.by.name, why.words()));
            }
        }
        sentences.concat()
    }

    fn covered_by(&self, cover: Cover) -> Vec<Covered<'_>> {
        let Self { revisions, accepted, authors, base, .. } = self;
        covered(&self.given, Held { cover, revisions, accepted, base: *base, authors })
    }
}

impl Gate {
    /// The gate of a proposal.
    pub fn of(facts: &Facts) -> Self {
        let judged = [
            requirements::in_review(facts),
            approved::approved(facts),
            owners::owners_approved(facts),
            requirements::no_changes_requested(facts),
            requirements::no_blocking_thread(facts),
            architecture::no_architecture_error(facts),
            requirements::text_as_revised(facts),
            requirements::base_current(facts),
            practices::practices_met(facts),
        ];
        Self { requirements: judged.into_iter().map(|requirement| requirement.or_overridden(facts)).collect() }
    }

    /// Whether nothing stands in the way.
    pub fn met(&self) -> bool {
        self.requirements.iter().all(Requirement::passes)
    }

    /// The requirements that are not met, as one paragraph: what a refused merge says.
    pub fn missing(&self) -> String {
        let unmet = self.requirements.iter().filter(|requirement| !requirement.passes());
        unmet.map(|requirement| requirement.why.as_str()).collect::<Vec<_>>().join(" ")
    }
}

impl Requirement {
    /// Whether it lets the merge through.
    pub fn passes(&self) -> bool {
        self.state != State::Unmet
    }

    /// The same, with what an admin said to it.
    fn or_overridden(mut self, facts: &Facts) -> Self {
        let said = facts.overrides.iter().find(|(name, _)| *name == self.name && name.is_judgement());
        self.overridden = said.map(|(_, said)| said.clone());
        if self.overridden.is_some() && self.state == State::Unmet {
            self.state = State::Overridden;
            self.who.clear();
        }
        self
    }
}

#[cfg(test)]
mod tests;
