//! Authorisation. The role is read from the database for every request, so a change takes effect immediately.

use std::net::IpAddr;

use db::access::TeamAccess;
use model::account::Caller;
use model::ids::{AccountId, DesignId, ProposalId, TeamId, TokenId};
use model::role::{Permission, Role};
use model::token::Scope;
use sqlx::PgExecutor;

use super::{Actor, Error, Result, Service};

/// Proof that a caller had a permission in a team when it was checked. A write checks it again under its locks.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Grant {
    pub account: AccountId,
    pub team: TeamId,
    pub role: Role,
    /// Whether the team is archived, which makes everybody a viewer.
    is_archived: bool,
    pub token: Option<TokenId>,
    /// Who really acts, if the account is a sample person.
    pub played_by: Option<AccountId>,
    /// The design that the caller could read.
    pub design: Option<DesignId>,
    address: Option<IpAddr>,
    permission: Permission,
    /// What the caller asked for, to name in a 404.
    subject: &'static str,
}

impl Grant {
    /// Reads the role again, and fails if it no longer has the permission. Only members change anything.
    pub(super) async fn recheck(self, db: impl PgExecutor<'_>) -> Result<Self> {
        let found = db::access::role_in_team(db, self.team, self.design, self.account).await?;
        let (role, is_member) = found.ok_or_else(|| Error::not_found(self.subject))?;
        require(role, self.permission)?;
        if !is_member {
            return Err(Error::forbidden("You can read this team, but only its members can do this. Ask a team admin for an invitation."));
        }
        Ok(Self { role, ..self })
    }

    pub(super) fn actor(self) -> Actor {
        Actor { account: Some(self.account), address: self.address }
    }
}

impl Service {
    /// Checks a permission in a team. For someone who cannot read it, the team does not exist (404).
    pub(crate) async fn authorize_team(&self, caller: &Caller, slug: &str, permission: Permission) -> Result<Grant> {
        grant(caller, db::access::find_team_by_slug(&self.db, slug, caller.account).await?, permission, "team")
    }

    /// Checks that the caller is an admin of the team, in a browser: tokens cannot manage people or rules.
    pub(super) async fn authorize_admin(&self, caller: &Caller, slug: &str) -> Result<Grant> {
        require_session(caller)?;
        self.authorize_team(caller, slug, Permission::Administer).await
    }

    pub(crate) async fn authorize_design(
        &self,
        caller: &Caller,
        slug: &str,
        number: i32,
        permission: Permission,
    ) -> Result<(Grant, DesignId)> {
        let team = self.authorize_team(caller, slug, Permission::Read).await?;
        let design = db::access::find_design_by_number(&self.db, team.team, number, Some(caller.account)).await?;
        let access =
            design.map(|design| TeamAccess { team: team.team, role: team.role, is_archived: team.is_archived, design: Some(design) });
        Ok((grant(caller, access, permission, "design")?, design.ok_or_else(|| Error::not_found("design"))?))
    }

    pub(crate) async fn authorize_proposal(&self, caller: &Caller, proposal: ProposalId, permission: Permission) -> Result<Grant> {
        self.authorize_part(caller, proposal, permission, "proposal").await
    }

    /// Checks [`Permission::Write`], which a token from the scope `least` on also has in the proposals that its account opened.
    pub(crate) async fn authorize_author(&self, caller: &Caller, proposal: ProposalId, least: Scope) -> Result<Grant> {
        if has_scope(caller, Scope::Write) {
            return self.authorize_proposal(caller, proposal, Permission::Write).await;
        }
        let grant = self.authorize_proposal(caller, proposal, Permission::Propose).await?;
        require_scope(caller, least)?;
        if db::context::find(&self.db, proposal).await?.is_none_or(|context| context.by.id != Some(caller.account)) {
            return Err(Error::forbidden(
                "This token can do this only in proposals that you opened. Suggest a change, or use the “write” scope.",
            ));
        }
        Ok(grant)
    }

    /// Checks a permission for a thread, comment or review of a proposal. A 404 names that `subject`, so it does not reveal the proposal.
    pub(super) async fn authorize_part(
        &self,
        caller: &Caller,
        proposal: ProposalId,
        permission: Permission,
        subject: &'static str,
    ) -> Result<Grant> {
        grant(caller, db::access::find_team_by_proposal(&self.db, proposal, caller.account).await?, permission, subject)
    }
}

/// Checks the role, and a token's team and scope.
fn grant(caller: &Caller, access: Option<TeamAccess>, permission: Permission, subject: &'static str) -> Result<Grant> {
    let access = access.filter(|access| caller.token.is_none_or(|token| token.team == access.team));
    let TeamAccess { team, role, is_archived, design } = access.ok_or_else(|| Error::not_found(subject))?;
    if is_archived && !role.may(permission) {
        return Err(Error::forbidden("This team is archived, so it is read-only. An admin can change that in the team’s settings."));
    }
    require_scope(caller, Scope::needed_for(permission)).and_then(|()| require(role, permission)).inspect_err(|_| log_forbidden(caller))?;
    let token = caller.token.map(|token| token.id);
    let Caller { account, played_by, address, .. } = *caller;
    Ok(Grant { account, team, role, is_archived, token, played_by, design, address, permission, subject })
}

/// Only logs it, because a row for each would let anyone fill the database.
fn log_forbidden(caller: &Caller) {
    tracing::info!(target: "security", action = "forbidden", actor = %caller.account, address = caller.address.map(tracing::field::display));
}

pub(super) fn require(role: Role, permission: Permission) -> Result<()> {
    if role.may(permission) {
        return Ok(());
    }
    let needed = match permission {
        Permission::Read | Permission::Discuss | Permission::Judge => "commenter",
        Permission::Propose | Permission::Write => "editor",
        Permission::Administer => "admin",
    };
    Err(Error::forbidden(format!("You need the {needed} role for this, and your role is {role}. Ask a team admin to change it.")))
}

/// A browser has every scope.
pub(super) fn has_scope(caller: &Caller, needed: Scope) -> bool {
    caller.token.is_none_or(|token| token.scope >= needed)
}

/// Refuses a token with a lesser scope.
pub(super) fn require_scope(caller: &Caller, needed: Scope) -> Result<()> {
    let limit = match caller.token.map(|token| token.scope).filter(|scope| *scope < needed) {
        Some(Scope::Read) => "is read-only",
        Some(Scope::Draft) => "can only propose and comment",
        Some(Scope::Agent) => "leaves approving, resolving and merging to people",
        Some(Scope::Write) => "cannot change what a merge needs",
        Some(Scope::Admin) | None => return Ok(()),
    };
    Err(Error::forbidden(format!("This token {limit}. This needs the “{}” scope.", needed.as_str())))
}

/// Refuses every token.
pub(super) fn require_session(caller: &Caller) -> Result<()> {
    if caller.token.is_some() {
        return Err(Error::forbidden("You cannot do this with a token. Sign in with a browser."));
    }
    Ok(())
}

/// Refuses everyone but the operator of the instance, in a browser.
pub(super) fn require_operator(caller: &Caller) -> Result<()> {
    require_session(caller)?;
    if !caller.operator {
        log_forbidden(caller);
        return Err(Error::forbidden("Only the operator of this Quorum can do this."));
    }
    Ok(())
}
