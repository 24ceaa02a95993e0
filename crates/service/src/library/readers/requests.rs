//! A member asks for access to a restricted design, and its readers let them in or decline. If none of them can, the admins are told.

use api::readers::{AskForAccess, DeclineAccess};
use async_trait::async_trait;
use bus::Hint;
use db::locks::TeamLock;
use model::account::Caller;
use model::ids::{AccountId, DesignId};
use model::inbox::{InboxDetail, InboxReason, MentionContext};
use model::role::Permission;

use crate::access::require_session;
use crate::change::Change;
use crate::operating::security_events::Action;
use crate::{Handle, Result, Service};

#[async_trait]
impl Handle<AskForAccess> for Service {
    async fn handle(&self, caller: &Caller, AskForAccess { team, number }: AskForAccess) -> Result<()> {
        require_session(caller)?;
        let grant = self.authorize_team(caller, &team, Permission::Read).await?;
        self.charge(caller, crate::people::account_limits::Cost::Comment)?;
        // The same checks and the same answer, so that nobody learns whether the design exists.
        let Some(design) = db::access::find_design_by_number(&self.db, grant.team, number, None).await? else {
            return self.change_team(grant, TeamLock::Shared).await?.commit().await;
        };
        let mut change = self.change_design_in_job(design).await?.confirm(grant, TeamLock::Shared).await?;
        let can_read = db::access::role_in_team(&mut *change.tx, grant.team, Some(design), caller.account).await?.is_some();
        if can_read || !db::access_requests::insert(&mut change.tx, grant.team, design, caller.account, change.at).await? {
            return Ok(());
        }
        let readers = db::access_requests::list_deciders(&mut *change.tx, grant.team, design).await?;
        notify(&mut change, design, &readers, InboxReason::AccessAsked).await?;
        change.log(Action::AccessAsked, caller.account, &format!("D-{number} of {team}"));
        if readers.is_empty() {
            self.ask_admins(&mut change, &team, number).await?;
        }
        change.commit().await
    }
}

impl Service {
    /// An inbox entry would show the design's title, so admins get a notice. Its e-mail names nobody, because it outlasts an erasure.
    async fn ask_admins(&self, change: &mut Change, team: &str, number: i32) -> Result<()> {
        for account in db::access_requests::list_admins(&mut *change.tx, change.by.team).await? {
            change.broadcast(Hint::Inbox { account });
        }
        let addresses = db::connections::list_admin_addresses(&mut *change.tx, change.by.team).await?;
        let text = format!(
            "A member of the team {team} asks for access to the restricted design D-{number}, but none of its readers is an editor.\n\n\
             To answer, add yourself to its readers at {}",
            self.config.links.page(&format!("/teams/{team}/settings/access")),
        );
        for address in addresses {
            change.mail_notice(&address, &format!("A request for access to D-{number} needs an admin"), &text).await?;
        }
        Ok(())
    }
}

#[async_trait]
impl Handle<DeclineAccess> for Service {
    async fn handle(&self, caller: &Caller, DeclineAccess { team, number, account }: DeclineAccess) -> Result<()> {
        let (mut change, design) = self.change_readers(caller, &team, number).await?;
        db::access_requests::delete(&mut change.tx, design, account).await?;
        end_if_answered(&mut change, design).await?;
        change.commit().await
    }
}

/// Tells those who asked, and can read the design now.
pub(super) async fn announce_granted(change: &mut Change, design: DesignId) -> Result<()> {
    let granted = db::access_requests::take_granted(&mut change.tx, design).await?;
    notify(change, design, &granted, InboxReason::AccessGiven).await?;
    end_if_answered(change, design).await
}

async fn end_if_answered(change: &mut Change, design: DesignId) -> Result<()> {
    if db::access_requests::list(&mut *change.tx, design).await?.is_empty() {
        for account in db::access_requests::end_notifications(&mut change.tx, design, change.at).await? {
            change.broadcast(Hint::Inbox { account });
        }
    }
    Ok(())
}

async fn notify(change: &mut Change, design: DesignId, people: &[AccountId], reason: InboxReason) -> Result<()> {
    // An inbox entry always belongs to a proposal, and the first one has the design's title.
    let Some(first) = db::proposals::find_by_number(&mut *change.tx, design, 1).await? else { return Ok(()) };
    let detail = InboxDetail { within: Some(MentionContext::State), ..InboxDetail::default() };
    change.notify(people, change.notification(first, reason, &detail)).await
}
