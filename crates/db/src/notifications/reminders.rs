//! The reminders of follow-ups and re-checks. They are found by their dates, so they follow every change of a date, a person or a time zone.

use model::ids::{AccountId, DesignId, ProposalId, ThreadId};
use model::inbox::{InboxDetail, InboxReason};
use model::standing::RECHECK_NOTICE_DAYS;
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::{Date, OffsetDateTime};

use crate::Writer;

/// A reminder whose time has come, and that was not sent yet.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct DueReminder {
    pub account: AccountId,
    pub design: DesignId,
    /// The proposal that its inbox entry belongs to.
    pub proposal: ProposalId,
    /// `None` for a re-check.
    pub thread: Option<ThreadId>,
    pub due: Date,
    pub has_passed: bool,
}

/// Lists them person by person, for one design or for all.
pub async fn list_due(db: impl PgExecutor<'_>, design: Option<DesignId>, now: OffsetDateTime) -> sqlx::Result<Vec<DueReminder>> {
    let query = sqlx::query_file!("src/notifications/reminders.sql", now, design.map(|design| design.0), RECHECK_NOTICE_DAYS);
    let reminders = query.fetch_all(db).await?.into_iter().map(|row| DueReminder {
        account: AccountId(row.account),
        design: DesignId(row.design),
        proposal: ProposalId(row.proposal),
        thread: row.thread.map(ThreadId),
        due: row.due,
        has_passed: row.has_passed,
    });
    Ok(reminders.collect())
}

/// Records a reminder as sent, and adds its inbox entry. The entry has no actor, so that it is also e-mailed to whoever chose the date.
pub async fn send(db: &mut Writer, reminder: DueReminder, detail: &InboxDetail, at: OffsetDateTime) -> sqlx::Result<()> {
    let reason = if reminder.thread.is_some() { InboxReason::FollowUp } else { InboxReason::Recheck };
    let query = sqlx::query!(
        "
        with sent as (
            insert into reminders (design, thread, account, due, has_passed) values ($1, $2, $3, $4, $5) on conflict do nothing returning design
        )
        insert into inbox (id, account, team, proposal, thread, reason, detail, at, untold_since)
        select gen_random_uuid(), $3, designs.team, $6, $2, $9, $7, $8, case when tells($3, $9, null) then $8::timestamptz end
        from sent join designs on designs.id = sent.design
        on conflict (account, reason, proposal, thread) where done_at is null
            do update set actor = null, detail = excluded.detail, at = excluded.at, untold_since = coalesce(inbox.untold_since, excluded.untold_since)
        ",
        reminder.design.0,
        reminder.thread.map(|thread| thread.0),
        reminder.account.0,
        reminder.due,
        reminder.has_passed,
        reminder.proposal.0,
        Json(detail) as _,
        at,
        reason.as_str(),
    );
    query.execute(&mut **db).await.map(drop)
}

/// Forgets the reminders of a design's earlier re-check dates and ends their entries. Returns whose inboxes changed.
pub async fn restart_for_recheck(db: &mut Writer, design: DesignId, at: OffsetDateTime) -> sqlx::Result<Vec<AccountId>> {
    let query = sqlx::query_scalar!(
        "
        with date as (select review_by from designs where id = $1),
        forgotten as (delete from reminders where design = $1 and thread is null and due is distinct from (select review_by from date))
        update inbox set done_at = $2
        where proposal = main_proposal($1) and reason = 'recheck' and done_at is null
            and (detail ->> 'due')::date is distinct from (select review_by from date)
        returning account
        ",
        design.0,
        at,
    );
    Ok(query.fetch_all(&mut **db).await?.into_iter().map(AccountId).collect())
}

/// Forgets the reminders of a follow-up's earlier dates. If it is due tomorrow or earlier, getting it counts as the reminder.
pub(crate) async fn restart_for_follow_up(db: &mut Writer, thread: ThreadId, at: OffsetDateTime) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        with forgotten as (delete from reminders where thread = $1 and due <> (select due from threads where id = $1))
        insert into reminders (design, thread, account, due, has_passed)
        select design, threads.id, assignee, due, due < local.today
        from threads
        join teams on teams.id = threads.team
        cross join lateral (select ($2::timestamptz at time zone usable_zone(time_zone))::date as today) as local
        where threads.id = $1 and due - 1 <= local.today
        on conflict do nothing
        ",
        thread.0,
        at,
    );
    query.execute(&mut **db).await.map(drop)
}
