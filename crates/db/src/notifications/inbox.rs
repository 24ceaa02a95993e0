//! Inbox entries: turns and watched proposals. There is one open entry per account, reason and subject, and a repeat updates it.

use model::ids::{AccountId, ProposalId, TeamId, ThreadId};
use model::inbox::{InboxDetail, InboxReason};
use platform::clock::fresh_id;
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::Writer;

mod decisions;
mod entries;
mod feedback;
mod open_turns;
mod review_requests;
mod watching;

pub use decisions::insert_decision;
pub use entries::{InboxPosition, InboxRow, load_entries};
pub use feedback::{FeedbackCounts, end_answers, end_checked_answers, fold_feedback};
pub use open_turns::{OpenTurn, list_open_turns};
pub use review_requests::sync_review_requests;
pub use watching::{WatcherUpdate, is_watching, notify_watchers, unwatch, watch};

/// A "Your turn" entry to add for several accounts.
pub struct Notification<'a> {
    pub reason: InboxReason,
    pub team: TeamId,
    pub proposal: ProposalId,
    pub thread: Option<ThreadId>,
    /// Who made it their turn.
    pub actor: AccountId,
    /// The values for the entry's sentence.
    pub detail: &'a InboxDetail,
    pub at: OffsetDateTime,
}

/// Adds the entry for those of `accounts` that are members who can read the design, and notifies the proposal's watchers. Returns whose inboxes changed.
pub async fn upsert(db: &mut Writer, accounts: &[AccountId], turn: Notification<'_>) -> sqlx::Result<Vec<AccountId>> {
    let is_news = turn.detail.reminder.is_none() && !turn.detail.nudged && turn.detail.answers.is_none();
    let mut notified = match turn.reason.watch_event().filter(|_| is_news) {
        Some(event) => {
            let detail = InboxDetail { news: Some(event), ..turn.detail.clone() };
            notify_watchers(db, WatcherUpdate { proposal: turn.proposal, actor: turn.actor, detail: &detail, at: turn.at }).await?
        }
        None => Vec::new(),
    };
    let accounts: Vec<Uuid> = accounts.iter().map(|account| account.0).collect();
    let ids: Vec<Uuid> = accounts.iter().map(|_| fresh_id()).collect();
    let upserted = sqlx::query_scalar!(
        "
        insert into inbox (id, account, team, proposal, thread, reason, actor, detail, at, untold_since)
        select rows.id, rows.account, $3, $4, $5, $6, $7, $8, $9, case when tells(rows.account, $6, $7) then $9::timestamptz end
        from unnest($1::uuid[], $2::uuid[]) as rows (id, account)
        join members on members.team = $3 and members.account = rows.account
        join proposals on proposals.id = $4
        join designs on designs.id = proposals.design and readable(designs, rows.account)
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
    .fetch_all(&mut **db)
    .await?;
    notified.extend(upserted.into_iter().map(AccountId));
    Ok(notified)
}

/// A filter for open entries to mark as done. Fields that are `None` match everything. Watch entries never match.
#[derive(Clone, Copy, Default)]
pub struct DoneFilter {
    pub account: Option<AccountId>,
    pub reason: Option<InboxReason>,
    pub proposal: Option<ProposalId>,
    pub thread: Option<ThreadId>,
    pub actor: Option<AccountId>,
}

/// Marks the matching entries as done and returns their accounts.
pub async fn mark_done(db: &mut Writer, filter: DoneFilter, at: OffsetDateTime) -> sqlx::Result<Vec<AccountId>> {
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
        filter.account.map(|account| account.0),
        filter.reason.map(InboxReason::as_str),
        filter.proposal.map(|proposal| proposal.0),
        filter.thread.map(|thread| thread.0),
        filter.actor.map(|actor| actor.0),
        at,
    )
    .fetch_all(&mut **db)
    .await?;
    Ok(accounts.into_iter().map(AccountId).collect())
}

/// Lists the accounts that these proposals may need: those with an open entry, the writers of a draft, and those with unsent comments.
pub async fn list_affected_accounts(db: impl PgExecutor<'_>, proposals: &[ProposalId]) -> sqlx::Result<Vec<AccountId>> {
    let ids: Vec<Uuid> = proposals.iter().map(|proposal| proposal.0).collect();
    let accounts = sqlx::query_scalar!(
        r#"
        select account as "account!" from (
            select account from inbox where proposal = any($1) and done_at is null
            union select created_by from proposals where id = any($1) and state = 'draft'
            union select account from contributions join proposals on proposals.id = document where document = any($1) and state = 'draft'
            union select account from drafts where proposal = any($1)
        ) as affected
        where account is not null
        "#,
        &ids,
    );
    Ok(accounts.fetch_all(db).await?.into_iter().map(AccountId).collect())
}
