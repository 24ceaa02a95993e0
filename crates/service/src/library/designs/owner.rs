//! The owner of a whole design, who hears of changes to it.

use api::hand_over::SetDesignOwner;
use async_trait::async_trait;
use bus::Hint;
use db::locks::TeamLock;
use model::account::Caller;
use model::ids::{DesignId, TeamId};
use model::role::Permission;

use crate::access::require_session;
use crate::change::Change;
use crate::library::history::Event;
use crate::people::picker::Purpose;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<SetDesignOwner> for Service {
    async fn handle(&self, caller: &Caller, SetDesignOwner { team, number, email }: SetDesignOwner) -> Result<()> {
        require_session(caller)?;
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Write).await?;
        let named = self.identify_member(grant, Purpose::Any, "email", &email).await;
        let (mut change, _) = self.change_design(grant, design).await?;
        let owner = db::designs::find(&mut *change.tx, design).await?.and_then(|design| design.owner.id);
        if owner != Some(caller.account) && !change.by.role.may(Permission::Administer) {
            return Err(Error::forbidden("Only this design’s owner or a team admin can give it another owner."));
        }
        // Somebody who may not do this is told so first, whatever they typed.
        let (_, email) = named?;
        set_owner(&mut change, grant.team, design, &email).await?;
        change.commit().await
    }
}

impl Service {
    /// Changes a design's owner on the command line.
    pub async fn set_owner_by_slug(&self, slug: &str, number: i32, email: &str) -> Result<()> {
        let team = self.team_by_slug(slug).await?;
        let design = db::access::find_design_by_number(&self.db, team, number, None).await?;
        let design = design.ok_or_else(|| Error::missing(format!("There is no D-{number} in the team {slug}.")))?;
        let mut change = self.change_design_in_job(design).await?;
        db::locks::team(&mut *change.tx, team, TeamLock::Shared).await?;
        set_owner(&mut change, team, design, email).await?;
        change.broadcast(Hint::Designs { team });
        change.commit().await
    }
}

async fn set_owner<By>(change: &mut Change<By>, team: TeamId, design: DesignId, email: &str) -> Result<()> {
    let no_member = || Error::invalid("email", "Enter the e-mail address of a member of this team who is not suspended.");
    let owner = db::accounts::find_by_email(&mut *change.tx, email.trim()).await?.ok_or_else(no_member)?;
    db::locks::own_membership(&mut *change.tx, team, owner.id).await?;
    db::access::role_in_team(&mut *change.tx, team, None, owner.id).await?.filter(|(_, is_member)| *is_member).ok_or_else(no_member)?;
    if db::access::role_in_team(&mut *change.tx, team, Some(design), owner.id).await?.is_none() {
        return Err(Error::invalid("email", "They cannot read this restricted design. Add them as a reader first."));
    }
    db::designs::update_owner(&mut change.tx, design, owner.id).await?;
    change.record_in(team, design.into(), &Event::OwnerSet { account: owner.id, name: owner.name });
    Ok(())
}
