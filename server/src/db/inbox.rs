//! Whose turn it is, and what somebody watches. One open entry per account, reason and subject; a second of the same kind renews the first.

use app::error::AppError;
use app::model::ids::{AccountId, InboxId, ProposalId, TeamId, ThreadId};
use app::model::inbox::{Detail, Reason};
use sqlx::types::Json;
use sqlx::{PgConnection, PgExecutor};
use time::OffsetDateTime;
use uuid::Uuid;

use super::{DbError, OnConstraint};
use crate::clock::fresh_id;

mod awaited;
mod lines;
mod lists;
mod others;
mod round;
mod waiting;
mod watching;

pub use awaited::follow_awaited;
pub use lines::{Line, lines};
pub use lists::{Listed, dealt_with, turns, watched};
pub use others::{Owed, owed};
pub use round::{Remarks, fold_remarks};
pub use waiting::{Awaited, waiting};
pub use watching::{Happened, tell, unwatch, watch, watches};

/// An entry for several people.
pub struct Turn<'a> {
    /// Why.
    pub reason: Reason,
    /// In which team.
    pub team: TeamId,
    /// About which proposal.
    pub proposal: ProposalId,
    /// About which of its threads.
    pub thread: Option<ThreadId>,
    /// Who made it their turn.
    pub actor: AccountId,
    /// What the sentence needs.
    pub detail: &'a Detail,
    /// Now.
    pub at: OffsetDateTime,
}

/// Makes it the turn of those of `accounts` who are in the team, and tells whoever watches the proposal; answers whose inboxes changed.
pub async fn put(db: &mut PgConnection, accounts: &[AccountId], turn: Turn<'_>) -> sqlx::Result<Vec<AccountId>> {
    let mut told = match turn.reason.news().filter(|_| turn.detail.reminder.is_none()) {
        Some(news) => {
            let detail = Detail { news: Some(news), ..turn.detail.clone() };
            tell(&mut *db, Happened { proposal: turn.proposal, actor: turn.actor, detail: &detail, at: turn.at }).await?
        }
        None => Vec::new(),
    };
    let accounts: Vec<Uuid> = accounts.iter().map(|account| account.0).collect();
    let ids: Vec<Uuid> = accounts.iter().map(|_| fresh_id()).collect();
    let put = sqlx::query_scalar!(
        "
        insert into inbox (id, account, team, proposal, thread, reason, actor, detail, at, untold_since)
        select rows.id, rows.account, $3, $4, $5, $6, $7, $8, $9, case when tells(rows.account, $6, $7) then $9::timestamptz end
        from unnest($1::uuid[], $2::uuid[]) as rows (id, account)
        join members on members.team = $3 and members.account = rows.account
        on conflict (account, reason, proposal, thread) where done_at is null
            do update set actor = excluded.actor, detail = excluded.detail, at = excluded.at,
                untold_since = case when excluded.untold_since is not null then coalesce(inbox.untold_since, excluded.untold_since) end
        returning account
        ",
        &ids,
        &accounts,
        turn.team.0,
        turn.proposal.0,
        turn.thread.map(|thread| thread.0),
        turn.reason.as_str(),
        turn.actor.0,
        Json(turn.detail) as _,
        turn.at,
    )
    .fetch_all(db)
    .await?;
    told.extend(put.into_iter().map(AccountId));
    Ok(told)
}

/// Which open entries are done with. What is watched goes on being watched.
#[derive(Clone, Copy, Default)]
pub struct Done {
    /// Only this account's.
    pub account: Option<AccountId>,
    /// Only with this reason.
    pub reason: Option<Reason>,
    /// Only about this proposal.
    pub proposal: Option<ProposalId>,
    /// Only about this thread.
    pub thread: Option<ThreadId>,
    /// Only what this account did.
    pub actor: Option<AccountId>,
}

/// Takes them out of the inboxes; answers whose.
pub async fn done(db: impl PgExecutor<'_>, which: Done, at: OffsetDateTime) -> sqlx::Result<Vec<AccountId>> {
    let accounts = sqlx::query_scalar!(
        "
        update inbox set done_at = $6
        where done_at is null and reason <> 'watched'
            and ($1::uuid is null or account = $1)
            and ($2::text is null or reason = $2)
            and ($3::uuid is null or proposal = $3)
            and ($4::uuid is null or thread = $4)
            and ($5::uuid is null or actor = $5)
        returning account
        ",
        which.account.map(|account| account.0),
        which.reason.map(Reason::as_str),
        which.proposal.map(|proposal| proposal.0),
        which.thread.map(|thread| thread.0),
        which.actor.map(|actor| actor.0),
        at,
    )
    .fetch_all(db)
    .await?;
    Ok(accounts.into_iter().map(AccountId).collect())
}

/// Whose inboxes have something open about these proposals.
pub async fn concerned(db: impl PgExecutor<'_>, proposals: &[ProposalId]) -> sqlx::Result<Vec<AccountId>> {
    let ids: Vec<Uuid> = proposals.iter().map(|proposal| proposal.0).collect();
    let accounts = sqlx::query_scalar!("select distinct account from inbox where proposal = any($1) and done_at is null", &ids);
    Ok(accounts.fetch_all(db).await?.into_iter().map(AccountId).collect())
}

/// Puts one of one's own (of `team` only, when given) away; whether there is such a one.
pub async fn put_away(
    db: impl PgExecutor<'_>,
    account: AccountId,
    team: Option<TeamId>,
    item: InboxId,
    at: OffsetDateTime,
) -> sqlx::Result<bool> {
    let done = sqlx::query!(
        "
        update inbox set done_at = coalesce(done_at, $4), put_away = put_away or done_at is null
        where id = $1 and account = $2 and ($3::uuid is null or team = $3)
        ",
        item.0,
        account.0,
        team.map(|team| team.0),
        at,
    )
    .execute(db)
    .await?;
    Ok(done.rows_affected() == 1)
}

/// Brings one back; whether there is such a one. Who does so needs no mail of it. `waits`: there is a newer one of the same kind.
pub async fn bring_back(
    db: impl PgExecutor<'_>,
    account: AccountId,
    team: Option<TeamId>,
    item: InboxId,
    waits: impl FnOnce() -> AppError,
) -> Result<bool, DbError> {
    let done = sqlx::query!(
        "
        update inbox set done_at = null, put_away = false, untold_since = null
        where id = $1 and account = $2 and ($3::uuid is null or team = $3)
        ",
        item.0,
        account.0,
        team.map(|team| team.0),
    )
    .execute(db)
    .await
    .on_constraint("inbox_open_key", waits)?;
    Ok(done.rows_affected() == 1)
}
