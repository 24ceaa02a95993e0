//! What sets a sample team apart: its invented people, Continue as, and its removal.

use db::accounts::{AccountKind, NewAccount};
use db::locks::TeamLock;
use model::account::Caller;
use model::ids::TeamId;
use model::role::Role;

use super::accounts::insert_account;
use super::teams::add_member;
use crate::operating::audit::MemberEvent;
use crate::{Result, Service};

pub(crate) mod continue_as;
pub(crate) mod limits;
mod removal;

impl Service {
    /// Invents an editor of a sample team. The account is always a new one, so that nobody has ever had a way into it.
    pub(crate) async fn add_sample_person(&self, team: TeamId, name: &str, mailbox: &str) -> Result<Caller> {
        let mut change = self.change_without_role().await?;
        db::locks::team(&mut *change.tx, team, TeamLock::Members).await?;
        // Another operator's sample, or that of an earlier release, may have the address.
        let (mut email, mut nth) = (format!("{mailbox}@sample.invalid"), 1);
        while db::accounts::find_by_email(&mut *change.tx, &email).await?.is_some() {
            nth += 1;
            email = format!("{mailbox}{nth}@sample.invalid");
        }
        let kind = AccountKind::Machine;
        let new = NewAccount { email: &email, name, kind, password_hash: None, operator: false, confirmed: false, replaces_guest: false };
        let account = insert_account(&mut change, new).await?;
        db::samples::insert_person(&mut change.tx, team, account).await?;
        add_member(&mut change, MemberEvent { team, account, by: None }, Role::Editor).await?;
        change.commit().await?;
        Ok(Caller { account, name: name.into(), email, operator: false, token: None, address: None, played_by: None })
    }
}
