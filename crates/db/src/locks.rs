//! The row locks that a write takes before it reads the role and the state. To avoid deadlocks, every write takes them in this order:
//!
//! 1. designs, by id: a merge sees every review and thread, or comes before it;
//! 2. a proposal's document, then the proposal, as an append to the log takes them;
//! 3. the team;
//! 4. the caller's membership, then the memberships that the write changes, and a sample team's mark;
//! 5. whatever else the rule needs, and last the team's audit log.

use model::ids::{AccountId, ProposalId, TeamId};
use sqlx::{PgConnection, PgExecutor};

/// How much of a team a write keeps to itself.
#[derive(Clone, Copy, Debug)]
pub enum TeamLock {
    /// The team's rules stay as they are. Any number of writes can hold this.
    Shared,
    /// Also excludes other writes that change the members or the team's row: "the last admin" is a rule about several rows.
    Members,
    /// Excludes every other write in the team, to change what a merge needs.
    Exclusive,
}

/// Locks a proposal's design, but not its key, so rows that only refer to it can still be written.
pub async fn design_of(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<()> {
    sqlx::query!("select id from designs where id = (select design from proposals where id = $1) for no key update", proposal.0)
        .fetch_optional(db)
        .await?;
    Ok(())
}

/// Stops edits of a proposal's text.
pub async fn text(db: &mut PgConnection, proposal: ProposalId) -> sqlx::Result<()> {
    sqlx::query!("select id from documents where id = $1 for update", proposal.0).fetch_optional(&mut *db).await?;
    sqlx::query!("select id from proposals where id = $1 for no key update", proposal.0).fetch_optional(db).await?;
    Ok(())
}

pub async fn team(db: impl PgExecutor<'_>, team: TeamId, lock: TeamLock) -> sqlx::Result<()> {
    match lock {
        TeamLock::Shared => sqlx::query_scalar!("select id from teams where id = $1 for key share", team.0).fetch_one(db).await?,
        TeamLock::Members => sqlx::query_scalar!("select id from teams where id = $1 for no key update", team.0).fetch_one(db).await?,
        TeamLock::Exclusive => sqlx::query_scalar!("select id from teams where id = $1 for update", team.0).fetch_one(db).await?,
    };
    Ok(())
}

/// Keeps the caller's role as it is. Their other requests can run at the same time.
pub async fn own_membership(db: impl PgExecutor<'_>, team: TeamId, account: AccountId) -> sqlx::Result<()> {
    sqlx::query!("select account from members where team = $1 and account = $2 for share", team.0, account.0).fetch_optional(db).await?;
    Ok(())
}

/// Waits for an account's running writes in one team, or in all of its teams, and holds back its next ones.
pub async fn memberships(db: impl PgExecutor<'_>, account: AccountId, team: Option<TeamId>) -> sqlx::Result<()> {
    sqlx::query!(
        "select team from members where account = $1 and ($2::uuid is null or team = $2) order by team for no key update",
        account.0,
        team.map(|team| team.0),
    )
    .fetch_all(db)
    .await?;
    Ok(())
}
