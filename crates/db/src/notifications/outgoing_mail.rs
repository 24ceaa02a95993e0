//! The queue of e-mails, and what became of them.

use model::mailing::{Delivery, MailReport};
use serde_json::Value;
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::Writer;

/// How an e-mail left the queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    Sent,
    Refused,
    GivenUp,
}

impl Ending {
    fn as_str(self) -> &'static str {
        match self {
            Self::Sent => "sent",
            Self::Refused => "refused",
            Self::GivenUp => "given_up",
        }
    }
}

pub struct NewMail<'a> {
    pub id: Uuid,
    pub topic: &'a str,
    pub label: &'a str,
    pub recipient: &'a str,
    pub letter: &'a Value,
    pub at: OffsetDateTime,
    pub due: OffsetDateTime,
    pub expires: OffsetDateTime,
}

pub async fn insert(db: &mut Writer, mail: NewMail<'_>) -> sqlx::Result<()> {
    sqlx::query!(
        "
        insert into outgoing_mail (id, topic, label, recipient, letter, created_at, due_at, expires_at)
        values ($1, $2, $3, $4, $5, $6, $7, $8)
        ",
        mail.id,
        mail.topic,
        mail.label,
        mail.recipient,
        mail.letter,
        mail.at,
        mail.due,
        mail.expires,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// An e-mail that this process has claimed.
pub struct ClaimedMail {
    pub id: Uuid,
    pub recipient: String,
    pub letter: Value,
    /// Includes the current attempt.
    pub attempts: i32,
    pub created_at: OffsetDateTime,
    pub expires_at: OffsetDateTime,
}

/// Claims the e-mail `new` if no one has tried it yet, or without `new` the one that has been due longest.
pub async fn claim(
    db: impl PgExecutor<'_>,
    new: Option<Uuid>,
    now: OffsetDateTime,
    lease_until: OffsetDateTime,
) -> sqlx::Result<Option<ClaimedMail>> {
    sqlx::query_as!(
        ClaimedMail,
        r#"
        update outgoing_mail set due_at = $3, attempts = attempts + 1
        where id = (
            select id from outgoing_mail
            where state = 'waiting' and (id = $1 and attempts = 0 or $1::uuid is null and due_at <= $2)
                and not (select mail_paused or is_server_closed() from instance)
            order by due_at
            limit 1
            for update skip locked
        )
        returning id, recipient, letter as "letter!", attempts, created_at, expires_at
        "#,
        new,
        now,
        lease_until,
    )
    .fetch_optional(db)
    .await
}

/// Ends a lease, and sets the time of the next attempt.
pub async fn postpone(db: impl PgExecutor<'_>, id: Uuid, due: OffsetDateTime, error: Option<&str>) -> sqlx::Result<()> {
    sqlx::query!("update outgoing_mail set due_at = $2, error = coalesce($3, error) where id = $1", id, due, error).execute(db).await?;
    Ok(())
}

pub async fn finish(db: impl PgExecutor<'_>, id: Uuid, ending: Ending, error: Option<&str>) -> sqlx::Result<()> {
    sqlx::query!(
        "update outgoing_mail set state = $2, error = coalesce($3, error), letter = null where id = $1",
        id,
        ending.as_str(),
        error
    )
    .execute(db)
    .await?;
    Ok(())
}

pub async fn delete(db: impl PgExecutor<'_>, id: Uuid) -> sqlx::Result<()> {
    sqlx::query!("delete from outgoing_mail where id = $1", id).execute(db).await?;
    Ok(())
}

pub async fn delete_by_topic(db: impl PgExecutor<'_>, topic: &str) -> sqlx::Result<()> {
    sqlx::query!("delete from outgoing_mail where topic = $1", topic).execute(db).await?;
    Ok(())
}

/// Forgets what was sent after a week, and failures after the 90 days that a guest link can last.
pub async fn delete_old(db: impl PgExecutor<'_>, now: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!(
        "delete from outgoing_mail where created_at < $1::timestamptz - case state when 'sent' then interval '7 days' else interval '90 days' end",
        now,
    )
    .execute(db)
    .await?;
    Ok(())
}

pub struct ReportRow {
    pub topic: String,
    pub report: MailReport,
}

/// Lists the newest e-mail of each of these topics.
pub async fn list_newest(db: impl PgExecutor<'_>, topics: &[String]) -> sqlx::Result<Vec<ReportRow>> {
    let rows = sqlx::query!(
        r#"
        select distinct on (topic) topic, label, recipient, state, error, created_at, (select mail_paused from instance) as "paused!"
        from outgoing_mail
        where topic = any($1)
        order by topic, id desc
        "#,
        topics,
    )
    .fetch_all(db)
    .await?;
    let rows = rows.into_iter().map(|row| {
        let delivery = delivery(&row.state, row.error.is_some(), row.paused);
        ReportRow {
            topic: row.topic,
            report: MailReport { what: row.label, to: row.recipient, delivery, at: row.created_at, error: row.error },
        }
    });
    Ok(rows.collect())
}

/// Lists the newest e-mails that have not been sent.
pub async fn list_unsent(db: impl PgExecutor<'_>, limit: i64) -> sqlx::Result<Vec<MailReport>> {
    let rows = sqlx::query!(
        r#"
        select label, recipient, state, error, created_at, (select mail_paused from instance) as "paused!"
        from outgoing_mail
        where state <> 'sent'
        order by id desc
        limit $1
        "#,
        limit,
    )
    .fetch_all(db)
    .await?;
    let reports = rows.into_iter().map(|row| {
        let delivery = delivery(&row.state, row.error.is_some(), row.paused);
        MailReport { what: row.label, to: row.recipient, delivery, at: row.created_at, error: row.error }
    });
    Ok(reports.collect())
}

fn delivery(state: &str, has_failed: bool, paused: bool) -> Delivery {
    match state {
        "sent" => Delivery::Sent,
        "refused" => Delivery::Refused,
        "given_up" => Delivery::GivenUp,
        _ if paused => Delivery::Paused,
        _ if has_failed => Delivery::Delayed,
        _ => Delivery::Queued,
    }
}

pub async fn count_waiting(db: impl PgExecutor<'_>) -> sqlx::Result<i64> {
    sqlx::query_scalar!(r#"select count(*) as "count!" from outgoing_mail where state = 'waiting'"#).fetch_one(db).await
}

/// Returns whether no e-mail may go out, as in a restored copy.
pub async fn is_paused(db: impl PgExecutor<'_>) -> sqlx::Result<bool> {
    sqlx::query_scalar!("select mail_paused from instance").fetch_one(db).await
}

/// Returns whether e-mail was paused.
pub async fn resume(db: &mut Writer) -> sqlx::Result<bool> {
    Ok(sqlx::query!("update instance set mail_paused = false where mail_paused").execute(&mut **db).await?.rows_affected() == 1)
}
