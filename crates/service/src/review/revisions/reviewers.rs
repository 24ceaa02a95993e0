//! Who can be asked to review, and asking more people without sending the text.

use api::proposals::AddReviewers;
use async_trait::async_trait;
use model::account::Caller;
use model::ids::{AccountId, ProposalId, TeamId};
use model::inbox::InboxDetail;
use model::proposal::ProposalState;
use model::request::Party;
use model::role::Permission;

use super::requests;
use crate::{Error, Handle, Result, Service};

/// Reviewers per request; more is a mistake or a mailing list.
const MAX_REVIEWERS: usize = 100;

#[async_trait]
impl Handle<AddReviewers> for Service {
    async fn handle(&self, caller: &Caller, AddReviewers { proposal, reviewers }: AddReviewers) -> Result<()> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        let reviewers = self.validate_reviewers(grant.team, proposal, reviewers).await?;
        if reviewers.is_empty() {
            return Err(Error::invalid("reviewers", "Choose a person or a group."));
        }
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        let newest = db::revisions::find_latest(&mut *change.tx, proposal).await?.filter(|_| context.state == ProposalState::InReview);
        let newest =
            newest.ok_or_else(|| Error::conflict("not-in-review", "There is no revision to review yet. Send it for review first."))?;
        requests::ask(&mut change, proposal, &reviewers).await?;
        let detail = InboxDetail { revision: Some(newest.number), due: context.due.map(|due| due.to_string()), ..InboxDetail::default() };
        requests::notify_reviewers(&mut change, proposal, false, &detail).await?;
        change.commit().await
    }
}

impl Service {
    /// Removes duplicates, and checks that every person can review and every group has members.
    pub(super) async fn validate_reviewers(&self, team: TeamId, proposal: ProposalId, mut named: Vec<Party>) -> Result<Vec<Party>> {
        named.sort_unstable();
        named.dedup();
        if named.len() > MAX_REVIEWERS {
            return Err(Error::invalid("reviewers", "Choose at most 100 reviewers at once."));
        }
        let people: Vec<AccountId> = named.iter().filter_map(|party| party.person()).collect();
        let able = db::context::filter_eligible_reviewers(&self.db, proposal, &people).await?;
        if able.len() < people.len() {
            let unable = "Only this team's commenters, editors and admins can review. For a restricted design, they must also \
                          be its readers. Choose someone else, or ask an admin to change their role.";
            return Err(Error::invalid("reviewers", unable));
        }
        if people.len() < named.len() {
            let groups = db::groups::list_by_team(&self.db, team).await?;
            let able = |group| groups.iter().any(|known| known.id == group && !known.members.is_empty());
            if !named.iter().filter_map(|party| party.group()).all(able) {
                return Err(Error::invalid("reviewers", "One of these groups has no members. An admin can add some under People."));
            }
        }
        Ok(named)
    }
}
