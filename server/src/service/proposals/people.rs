//! Whom one can ask to review.

use app::error::Result;
use app::model::account::Caller;
use app::model::group::Group;
use app::model::ids::ProposalId;
use app::model::request::{Candidate, Party};
use app::model::role::Act;
use app::model::sentence::names;

use crate::db;
use crate::fold::fold;
use crate::service::Service;
use crate::service::fault::Shown;

/// How many people the chooser shows; who is not among them is found by typing on.
const SHOWN: i64 = 20;

/// How many groups it shows above them.
const GROUPS: usize = 5;

/// Characters of what is typed that count; no name has more.
const TYPED: usize = 100;

impl Service {
    /// Groups with somebody in them whose name contains `like`, then members who may review and whose name or address does; those whose approval
    /// would not count last.
    pub(super) async fn possible_reviewers(&self, caller: &Caller, proposal: ProposalId, like: &str) -> Result<Vec<Candidate>> {
        let team = self.in_proposal(caller, proposal, Act::Write).await?.team;
        let like = &fold(&like.trim().chars().filter(|&char| char != '\0').take(TYPED).collect::<String>());
        let groups = db::groups::of_team(&self.db, team).await.shown()?;
        let people = db::proposals::matching(&self.db, team, proposal, like, SHOWN).await.shown()?;
        Ok(groups.iter().filter_map(|group| candidate(group, like)).take(GROUPS).chain(people).collect())
    }
}

/// A group that can be asked, when it is called like that.
fn candidate(group: &Group, like: &str) -> Option<Candidate> {
    let name = format!("@{}", group.name);
    let offered = !group.members.is_empty() && name.contains(like);
    offered.then(|| Candidate { who: Party::Group(group.id), name, about: names(&group.members), wrote: false })
}
