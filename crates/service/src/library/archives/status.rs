//! Supersedes a design whose file says so. The review of that sentence is the authority, so the scope `agent` is enough.

use api::archives::{FollowStatus, Superseded};
use async_trait::async_trait;
use db::designs::LockedDesign;
use model::account::Caller;
use model::design::DesignState;
use model::ids::DesignId;
use model::lifecycle::is_in_effect;
use model::role::Permission;
use model::token::Scope;

use crate::access::{Grant, require_scope};
use crate::blocking::run_cpu;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<FollowStatus> for Service {
    async fn handle(&self, caller: &Caller, FollowStatus { team, number }: FollowStatus) -> Result<Superseded> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Propose).await?;
        require_scope(caller, Scope::Agent)?;
        self.charge(caller, Cost::Analysis)?;
        let named = self.find_named_successor(grant, design).await?;
        let (version, successor) = named.ok_or_else(|| refusal("No merged amendment names a design of this team as its successor."))?;
        let (mut change, current, successor) = self.change_designs(grant, design, Some(successor)).await?;
        let is_in_force = |design: &LockedDesign| is_in_effect(design.state) && !design.archived;
        // Only an admin restores a design, and that must last.
        if current.version != version || !is_in_force(&current) || db::sources::ties::was_superseded(&mut *change.tx, design).await? {
            return Err(refusal("Its state was changed in Quorum."));
        }
        let successor = successor.filter(is_in_force).ok_or_else(|| refusal("Its successor is not accepted."))?;
        change.set_state(&current, DesignState::Superseded, Some(&successor), &format!("Version {version} says so.")).await?;
        change.commit().await.map(|()| Superseded { successor: successor.number })
    }
}

impl Service {
    /// Returns the latest version and the successor that it names. What the first version names, an import has judged already.
    async fn find_named_successor(&self, grant: Grant, design: DesignId) -> Result<Option<(i32, DesignId)>> {
        let all = db::sources::list_designs(&self.db, (grant.team, grant.account), 1..=i32::MAX, false, None).await?;
        let own = all.iter().find(|row| row.id == design.0).and_then(|row| Some((row.version, row.path.clone()?)));
        let Some((version, path)) = own else { return Ok(None) };
        let Some(&first) = db::versions::list_numbers(&self.db, design).await?.first() else { return Ok(None) };
        let first = db::versions::find_by_number(&self.db, design, first).await?;
        let Some((first, latest)) = first.zip(db::versions::find_by_number(&self.db, design, version).await?) else { return Ok(None) };
        run_cpu(first.text.len() + latest.text.len(), move || {
            let files: Vec<(i32, &str)> = all.iter().map(|row| (row.number, row.path.as_deref().unwrap_or_default())).collect();
            let [before, now] = [first.text, latest.text].map(|text| archive::find_successor(&path, &text, &files));
            let found = all.iter().find(|row| Some(row.number) == now && now != before && row.id != design.0)?;
            Some((version, DesignId(found.id)))
        })
        .await
    }
}

fn refusal(reason: &str) -> Error {
    Error::conflict("not-superseded", reason)
}
