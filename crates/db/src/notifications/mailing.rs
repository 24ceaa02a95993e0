//! Inbox e-mails: each account's preference, and who is due an e-mail. The inbox entries themselves are the queue.

use model::ids::{AccountId, ProposalId};
use model::mailing::EmailPreference;
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::Writer;
use crate::decode::parse_enum;
use crate::inbox::InboxPosition;

pub async fn find_preference(db: impl PgExecutor<'_>, account: AccountId) -> sqlx::Result<EmailPreference> {
    parse_enum(&sqlx::query_scalar!("select mail from accounts where id = $1", account.0).fetch_one(db).await?)
}

/// Direct messages stay as the settings showed them, although their default depends on this preference.
pub async fn update_preference(db: &mut Writer, account: AccountId, mailing: EmailPreference) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "update accounts set mail = $2, chat = case when has_bot(id) then chat_choice(accounts) else chat end where id = $1",
        account.0,
        mailing.as_str(),
    );
    query.execute(&mut **db).await.map(drop)
}

/// Turns off e-mail for the account with this key, and leaves its direct messages as they are. Returns false if there is none.
pub async fn unsubscribe(db: &mut Writer, key: Uuid) -> sqlx::Result<bool> {
    let query = sqlx::query!(
        "update accounts set mail = 'never', chat = case when has_bot(id) then chat_choice(accounts) else chat end where mail_key = $1",
        key,
    );
    Ok(query.execute(&mut **db).await?.rows_affected() == 1)
}

/// The times that decide whether an e-mail is due.
#[derive(Clone, Copy)]
pub struct MailSchedule {
    pub now: OffsetDateTime,
    /// An e-mail is due if no entry is newer than this.
    pub quiet_since: OffsetDateTime,
    /// An e-mail is also due if the oldest entry has waited since this time.
    pub waiting_since: OffsetDateTime,
    /// No other process sends the e-mail until this time.
    pub lease_until: OffsetDateTime,
    /// An entry is left to the direct message that replaces it, if that was queued after this time.
    pub chat_after: OffsetDateTime,
}

/// An account that is due an e-mail.
pub struct MailRecipient {
    pub account: Uuid,
    pub email: String,
    /// The secret in the unsubscribe link.
    pub key: Uuid,
}

/// Claims an account that is due an e-mail, so that only one process sends it.
pub async fn claim_recipient(db: impl PgExecutor<'_>, schedule: MailSchedule) -> sqlx::Result<Option<MailRecipient>> {
    sqlx::query_as!(
        MailRecipient,
        "
        update accounts set mail_after = $4
        where id = (
            select accounts.id
            from (
                select account, max(at) as last, min(untold_since) as first
                from inbox
                where (done_at is null or detail ? 'decided') and untold_since is not null
                    and (chat_since is null or not waits_for_chat(inbox, $5))
                group by account
            ) as untold
            join accounts on accounts.id = untold.account
            where (untold.last <= $2 or untold.first <= $3) and (accounts.mail_after is null or accounts.mail_after <= $1)
                and accounts.mail <> 'never' and accounts.suspended_at is null and not (select mail_paused or is_server_closed() from instance)
                and not is_reassigned(accounts.id)
            order by untold.first
            limit 1
            -- another process is writing to them
            for no key update of accounts skip locked
        )
        returning id as account, email, mail_key as key
        ",
        schedule.now,
        schedule.quiet_since,
        schedule.waiting_since,
        schedule.lease_until,
        schedule.chat_after,
    )
    .fetch_optional(db)
    .await
}

/// An inbox entry that has not been e-mailed yet.
pub struct UnsentEntry {
    /// The entry's position. Its `at` identifies the state of the entry that is e-mailed.
    pub position: InboxPosition,
    pub proposal: ProposalId,
    pub since: OffsetDateTime,
    /// Whether it is still the account's turn (or it watches the proposal) and the account wants this e-mail.
    pub is_relevant: bool,
}

/// Lists an account's entries that have not been e-mailed, oldest first.
pub async fn list_unsent(db: impl PgExecutor<'_>, account: Uuid, chat_after: OffsetDateTime) -> sqlx::Result<Vec<UnsentEntry>> {
    let rows = sqlx::query!(
        r#"
        select inbox.id, inbox.at, inbox.proposal, inbox.untold_since as "since!",
            coalesce(tells(inbox.account, inbox.reason, inbox.actor), false) and case
                when inbox.reason = 'watched'
                then exists (select from active_members as members where members.team = inbox.team and members.account = inbox.account)
                when inbox.detail ? 'decided' then decision_stands(inbox)
                else exists (select from turns where turns.id = inbox.id)
            end as "matters!"
        from inbox
        where inbox.account = $1 and (inbox.done_at is null or inbox.detail ? 'decided') and inbox.untold_since is not null
            and not waits_for_chat(inbox, $2)
        order by inbox.at, inbox.id
        "#,
        account,
        chat_after,
    )
    .fetch_all(db)
    .await?;
    let unsent = rows.into_iter();
    Ok(unsent
        .map(|row| UnsentEntry {
            position: InboxPosition { id: row.id, at: row.at },
            proposal: ProposalId(row.proposal),
            since: row.since,
            is_relevant: row.matters,
        })
        .collect())
}

/// Marks an entry as e-mailed, unless it was updated in the meantime. `mail` is the id of an e-mail in its proposal's thread.
/// It takes one entry at a time, because a batch could deadlock with a merge that closes the same entries.
pub async fn mark_sent(db: impl PgExecutor<'_>, entry: &UnsentEntry, mail: Option<Uuid>) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        update inbox set untold_since = case when at > $2 then at end, mailed_as = coalesce(mailed_as, $3)
        where id = $1 and untold_since is not null
        ",
        entry.position.id,
        entry.position.at,
        mail,
    );
    query.execute(db).await.map(drop)
}

/// Returns the id of an earlier e-mail to this account about a proposal.
pub async fn find_earlier_mail(db: impl PgExecutor<'_>, account: AccountId, proposal: ProposalId) -> sqlx::Result<Option<Uuid>> {
    let query = sqlx::query_scalar!(
        "select mailed_as from inbox where account = $1 and proposal = $2 and mailed_as is not null order by at limit 1",
        account.0,
        proposal.0,
    );
    Ok(query.fetch_optional(db).await?.flatten())
}

/// Sets the earliest time for the account's next e-mail.
pub async fn update_next_send(db: impl PgExecutor<'_>, account: Uuid, after: Option<OffsetDateTime>) -> sqlx::Result<()> {
    sqlx::query!("update accounts set mail_after = $2 where id = $1", account, after).execute(db).await?;
    Ok(())
}
