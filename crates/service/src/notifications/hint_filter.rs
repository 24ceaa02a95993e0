//! Decides which hints a caller may receive: their own, and those of their teams.

use bus::Hint;
use model::account::Caller;
use model::ids::{AccountId, TeamId};

use crate::{Result, Service};

/// Valid until the caller's access changes.
#[derive(Clone, Debug)]
pub struct HintFilter {
    account: AccountId,
    /// The sample people as whom the caller can continue, in this tab or another.
    played: Vec<AccountId>,
    teams: Vec<TeamId>,
    /// The teams with designs that the caller cannot read.
    hiding: Vec<TeamId>,
}

impl HintFilter {
    fn is_own(&self, account: AccountId) -> bool {
        account == self.account || self.played.contains(&account)
    }

    /// Returns whether a hint is for the caller or one of their teams.
    fn allows(&self, hint: &Hint) -> bool {
        match hint {
            Hint::Proposal { team, .. } | Hint::Threads { team, .. } | Hint::Designs { team } => self.teams.contains(team),
            Hint::Drafts { account, .. } | Hint::Inbox { account } | Hint::Access { account } => self.is_own(*account),
            Hint::All => true,
        }
    }

    /// Returns whether a hint means that this filter must be loaded again.
    pub fn is_invalidated_by(&self, hint: &Hint) -> bool {
        match hint {
            Hint::Access { account } => self.is_own(*account),
            // The missed hints may include a change of access.
            Hint::All => true,
            _ => false,
        }
    }
}

impl Service {
    /// Loads a caller's filter. A token receives hints only for its own team.
    pub async fn hint_filter(&self, caller: &Caller) -> Result<HintFilter> {
        let mut teams = db::access::list_teams(&self.db, caller.account).await?;
        if let Some(token) = caller.token {
            teams.retain(|(team, _)| *team == token.team);
        }
        let hiding = teams.iter().filter(|(_, hides)| *hides).map(|(team, _)| *team).collect();
        let sample = self.find_sample(caller, None).await?.filter(|sample| sample.is_private);
        let played = sample.into_iter().flat_map(|sample| sample.people).filter_map(|person| person.id).collect();
        Ok(HintFilter { account: caller.account, played, teams: teams.into_iter().map(|(team, _)| team).collect(), hiding })
    }

    /// Returns whether a caller may receive a hint. Even the id of a restricted proposal is for its readers only.
    pub async fn allows_hint(&self, filter: &HintFilter, hint: &Hint) -> Result<bool> {
        match hint {
            Hint::Proposal { team, id } | Hint::Threads { team, id } if filter.hiding.contains(team) => {
                for reader in [filter.account].iter().chain(&filter.played) {
                    if db::access::find_team_by_proposal(&self.db, *id, *reader).await?.is_some() {
                        return Ok(true);
                    }
                }
                Ok(false)
            }
            _ => Ok(filter.allows(hint)),
        }
    }
}
