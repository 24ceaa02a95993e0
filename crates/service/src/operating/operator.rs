//! The operator's commands. They need no session, because access to the database is the authorisation.

use db::accounts::{AccountKind, NewAccount};
use db::locks::TeamLock;
use model::ids::{AccountId, TeamId};
use model::lifecycle::Clearance;
use model::role::Role;
use model::token::Scope;

use crate::input::identifiers;
use crate::library::designs::clearance::Viewer;
use crate::people::accounts::insert_account;
use crate::people::samples::limits::require_gate;
use crate::people::tokens::insert_token;
use crate::{Actor, Error, Result, Service};

impl Service {
    pub async fn account_by_email(&self, email: &str) -> Result<AccountId> {
        let found = db::accounts::find_by_email(&self.db, email.trim()).await?;
        let not_found = || Error::missing(format!("There is no account {email}. Create it with “quorum account create”."));
        found.map(|account| account.id).ok_or_else(not_found)
    }

    /// Creates an account. Returns false if an identical one exists.
    pub async fn ensure_account(&self, name: &str, email: &str, password: &str) -> Result<bool> {
        let found = db::accounts::find_by_email(&self.db, email.trim()).await?;
        let Some(account) = found.filter(|account| account.kind != AccountKind::Guest) else {
            self.create_account(name, email, password).await?;
            return Ok(true);
        };
        let same = self.config.passwords.verify(password, account.password_hash.as_deref()).await?;
        if same && account.name == name.trim() {
            return Ok(false);
        }
        Err(Error::conflict(
            "account-exists",
            format!("{email} already has an account with a different name or password. To set its password, use “quorum account reset”."),
        ))
    }

    /// Creates an account that cannot sign in and only uses tokens. Returns false if it exists.
    pub async fn ensure_machine(&self, name: &str, email: &str) -> Result<bool> {
        let (name, email, kind) = (identifiers::name("name", name)?, identifiers::email(email)?, AccountKind::Machine);
        if db::accounts::find_by_email(&self.db, email).await?.is_some_and(|account| account.kind == kind) {
            return Ok(false);
        }
        if !db::accounts::any_exist(&self.db).await? {
            return Err(Error::conflict(
                "not-set-up",
                "The first account must be the operator's. Create it before you create a machine account.",
            ));
        }
        let mut change = self.change_without_role().await?;
        let machine = NewAccount { email, name, kind, password_hash: None, operator: false, confirmed: false, replaces_guest: false };
        insert_account(&mut change, machine).await?;
        change.commit().await.map(|()| true)
    }

    /// Creates a team. Returns false if an identical one exists.
    pub async fn ensure_team(&self, slug: &str, name: &str, admin: &str) -> Result<bool> {
        let admin = self.account_by_email(admin).await?;
        let Some(team) = db::teams::find_by_slug(&self.db, slug).await? else {
            self.create_team_with_admin(slug, name, "", admin, Actor::default()).await?;
            return Ok(true);
        };
        let role = db::teams::find_role(&self.db, team.id, admin).await?;
        if team.name == name.trim() && role == Some(Role::Admin) {
            return Ok(false);
        }
        Err(Error::conflict(
            "team-exists",
            format!("The team {slug} already exists with a different name or admin. To add an admin, use “quorum team add --role admin”."),
        ))
    }

    /// Adds an account to a team, or changes its role.
    pub async fn ensure_member(&self, slug: &str, email: &str, role: Role) -> Result<()> {
        let (team, account) = (self.team_by_slug(slug).await?, self.account_by_email(email).await?);
        self.set_member(team, account, role, Actor::default()).await
    }

    /// Creates a token for a member of a team.
    pub async fn create_member_token(&self, email: &str, slug: &str, name: &str, scope: Scope, days: Option<u16>) -> Result<String> {
        let (team, account) = (self.team_by_slug(slug).await?, self.account_by_email(email).await?);
        let mut change = self.change_without_role().await?;
        // A removal revokes the member's tokens, so it must see this one or come first.
        db::locks::team(&mut *change.tx, team, TeamLock::Shared).await?;
        db::locks::own_membership(&mut *change.tx, team, account).await?;
        if db::teams::find_role(&mut *change.tx, team, account).await?.is_none() {
            let reason = format!("{email} is not in the team {slug}. Add it with “quorum team add”.");
            return Err(Error::conflict("not-a-member", reason));
        }
        insert_token(change, account, team, name, scope, days).await
    }

    /// Returns whether code that depends on a design may proceed.
    pub async fn clearance_by_slug(&self, slug: &str, number: i32, version: Option<i32>, proposal: Option<i32>) -> Result<Clearance> {
        let team = self.team_by_slug(slug).await?;
        let not_found = || Error::missing(format!("There is no D-{number} in the team {slug}."));
        let design = db::access::find_design_by_number(&self.db, team, number, None).await?.ok_or_else(not_found)?;
        require_gate(&self.db, team).await?;
        self.load_clearance(design, number, version, proposal, Viewer::Operator).await
    }

    pub(crate) async fn team_by_slug(&self, slug: &str) -> Result<TeamId> {
        let found = db::teams::find_by_slug(&self.db, slug).await?;
        let not_found = || Error::missing(format!("There is no team {slug}. Create it with “quorum team create”."));
        found.map(|team| team.id).ok_or_else(not_found)
    }
}
