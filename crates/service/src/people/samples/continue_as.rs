//! Continue as: whoever loaded the sample acts as one of its invented people.
//!
//! No session ever belongs to such a person. A request names one, and is checked here each time and again inside its write.

use db::Writer;
use db::locks::TeamLock;
use model::account::Caller;
use model::ids::{AccountId, TeamId};
use model::role::Permission;
use model::sample::{Sample, Topic};
use serde_json::json;
use sqlx::PgExecutor;

use crate::access::require_session;
use crate::operating::audit::{self, MemberEvent};
use crate::{Error, Result, Service};

impl Service {
    /// Returns who acts in a request that names `person`: that person in their sample team, and anywhere else the caller. Fails if the
    /// caller cannot continue as them, because what was meant to be one person's must never become another's.
    pub async fn acting_caller(&self, caller: &Caller, person: AccountId, topic: &Topic) -> Result<Caller> {
        if person == caller.account {
            return Ok(caller.clone());
        }
        let Some(team) = db::samples::find_team(&self.db, topic).await? else { return Ok(caller.clone()) };
        let is_meant = match db::samples::find_home(&self.db, person).await? {
            Some(home) => home == team,
            // An old tab may name a person of a removed sample, whose address the new sample has now.
            None => db::samples::is_loader(&self.db, team, caller.account).await?,
        };
        if is_meant { self.play(caller, person).await } else { Ok(caller.clone()) }
    }

    /// Returns the caller as an invented person, who is a member of the sample team and reads no other.
    pub async fn play(&self, caller: &Caller, person: AccountId) -> Result<Caller> {
        require_session(caller)?;
        require_playable(&self.db, caller.account, person).await?;
        let account = db::accounts::find_by_id(&self.db, person).await?.ok_or_else(refusal)?;
        let (name, email, address) = (account.name, account.email, caller.address);
        Ok(Caller { account: person, name, email, operator: false, token: None, address, played_by: Some(caller.account) })
    }

    /// Returns the sample that the caller loaded, with `person` as the one who acts if the caller can continue as them.
    pub async fn find_sample(&self, caller: &Caller, person: Option<AccountId>) -> Result<Option<Sample>> {
        if caller.token.is_some() {
            return Ok(None);
        }
        Ok(db::samples::find_by_loader(&self.db, caller.account, person).await?)
    }

    /// Checks that the caller can continue as `person`, and notes in the team's audit log that they do.
    pub async fn continue_as(&self, caller: &Caller, person: AccountId) -> Result<()> {
        require_session(caller)?;
        let sample = require_playable(&self.db, caller.account, person).await?;
        let grant = self.authorize_team(caller, &sample.team, Permission::Read).await?;
        let mut change = self.change_team(grant, TeamLock::Shared).await?;
        audit::log_member(
            &mut change,
            MemberEvent { team: grant.team, account: person, by: Some(caller.account) },
            "continued_as",
            json!({}),
        );
        change.commit().await
    }
}

/// Checks the conditions again inside a write, keeps them true until its commit, and makes its rows name the player.
pub(crate) async fn confirm(tx: &mut Writer, team: TeamId, player: AccountId, person: AccountId) -> Result<()> {
    db::samples::lock(tx, team).await?;
    require_playable(&mut **tx, player, person).await?;
    Ok(db::samples::sign_rows(tx, player).await?)
}

async fn require_playable(db: impl PgExecutor<'_>, player: AccountId, person: AccountId) -> Result<Sample> {
    db::samples::find_by_loader(db, player, Some(person)).await?.filter(|sample| sample.acting.is_some()).ok_or_else(refusal)
}

fn refusal() -> Error {
    Error::forbidden(
        "You can continue as a sample person only while the sample team is yours alone. Load this page again to go on as yourself.",
    )
}
