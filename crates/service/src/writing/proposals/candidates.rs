//! Finds possible reviewers.

use api::proposals::answers::{CandidateList, RevisionRef};
use api::proposals::{FindCandidates, ListCandidates, SendForReview, SendToAddresses};
use async_trait::async_trait;
use model::account::Caller;
use model::group::Group;
use model::ids::{ProposalId, TeamId};
use model::request::{Candidate, Party};
use model::role::Permission;
use model::sentence::list_names;
use model::token::Scope;
use model::unsent_answers::Occasion;
use render::search::fold::fold;

use crate::{Handle, Result, Service};

/// People in the reviewer menu; typing more finds the others.
const MAX_PEOPLE: i64 = 20;

/// Groups shown above them.
const MAX_GROUPS: usize = 5;

/// A program cannot type ahead, so it gets what fits on a page.
const MAX_LISTED_PEOPLE: u8 = 50;
const MAX_LISTED_GROUPS: usize = 20;

/// Characters of the query that are used; no name is longer.
const MAX_QUERY_CHARS: usize = 100;

#[async_trait]
impl Handle<FindCandidates> for Service {
    /// Matches groups by name and members by name or e-mail address. People whose approval would not count come last.
    async fn handle(&self, caller: &Caller, FindCandidates { proposal, like: search }: FindCandidates) -> Result<Vec<Candidate>> {
        let team = self.authorize_proposal(caller, proposal, Permission::Write).await?.team;
        let (groups, people) = self.search_candidates((team, proposal), &search, MAX_PEOPLE).await?;
        Ok(groups.into_iter().take(MAX_GROUPS).chain(people).collect())
    }
}

#[async_trait]
impl Handle<ListCandidates> for Service {
    async fn handle(&self, caller: &Caller, ListCandidates { proposal, like }: ListCandidates) -> Result<CandidateList> {
        let team = self.authorize_proposal(caller, proposal, Permission::Read).await?.team;
        let (groups, people) = self.search_candidates((team, proposal), &like.unwrap_or_default(), MAX_LISTED_PEOPLE.into()).await?;
        let more = groups.len() > MAX_LISTED_GROUPS || people.len() == usize::from(MAX_LISTED_PEOPLE);
        Ok(CandidateList { items: groups.into_iter().take(MAX_LISTED_GROUPS).chain(people).map(Into::into).collect(), more })
    }
}

impl Service {
    /// Returns all groups that match, and up to `limit` people.
    async fn search_candidates(
        &self,
        (team, proposal): (TeamId, ProposalId),
        search: &str,
        limit: i64,
    ) -> Result<(Vec<Candidate>, Vec<Candidate>)> {
        let search = &fold(&search.trim().chars().filter(|&char| char != '\0').take(MAX_QUERY_CHARS).collect::<String>());
        let groups = db::groups::list_by_team(&self.db, team).await?;
        let people = db::proposals::search_reviewers(&self.db, team, proposal, search, limit).await?;
        Ok((groups.iter().filter_map(|group| candidate(group, search)).collect(), people))
    }
}

#[async_trait]
impl Handle<SendToAddresses> for Service {
    async fn handle(
        &self,
        caller: &Caller,
        SendToAddresses { proposal, reviewers, due, editorial, note }: SendToAddresses,
    ) -> Result<RevisionRef> {
        let team = self.authorize_author(caller, proposal, Scope::Agent).await?.team;
        let reviewers = self.resolve_reviewers(team, "reviewers", &reviewers).await?;
        let unsent = self.find_unsent_answers(&mut *self.db.acquire().await?, caller, proposal, Occasion::Send).await?;
        let request = SendForReview { proposal, reviewers, due, editorial, note, sections: Vec::new(), answers: None };
        Ok(RevisionRef { revision: self.handle(caller, request).await?, unsent_answers: unsent.map(Into::into) })
    }
}

/// Returns a group as a candidate if it has members and its name matches.
fn candidate(group: &Group, search: &str) -> Option<Candidate> {
    let name = format!("@{}", group.name);
    let offered = !group.members.is_empty() && name.contains(search);
    offered.then(|| Candidate { who: Party::Group(group.id), name, about: list_names(&group.members), wrote: false })
}
