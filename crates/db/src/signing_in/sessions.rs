//! Browser sessions.

use model::account::Caller;
use model::ids::{AccountId, ProviderId};
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::Writer;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredSession {
    /// SHA-256 of the id in its cookie.
    pub id: Vec<u8>,
    pub account: AccountId,
    pub user_agent: String,
    /// The client address it was last seen from.
    pub address: String,
    pub created_at: OffsetDateTime,
    pub seen_at: OffsetDateTime,
    pub expires_at: OffsetDateTime,
}

struct SessionRow {
    id: Vec<u8>,
    account: Uuid,
    user_agent: String,
    address: String,
    created_at: OffsetDateTime,
    seen_at: OffsetDateTime,
    expires_at: OffsetDateTime,
}

impl From<SessionRow> for StoredSession {
    fn from(row: SessionRow) -> Self {
        let SessionRow { id, account, user_agent, address, created_at, seen_at, expires_at } = row;
        Self { id, account: AccountId(account), user_agent, address, created_at, seen_at, expires_at }
    }
}

/// `proof` is the provider that signed a new session in, and the time until which that counts. Without one, nothing is stored unless the
/// account may use a password, because passwords may have been switched off since it was checked.
pub async fn upsert(db: impl PgExecutor<'_>, session: &StoredSession, proof: Option<(ProviderId, OffsetDateTime)>) -> sqlx::Result<()> {
    sqlx::query!(
        r#"
        insert into sessions (id, account, user_agent, address, created_at, seen_at, expires_at, provider, proof_ends_at)
        select $1, $2, $3, $4, $5, $6, $7, $8::uuid, $9
        where $8 is not null
            or exists (select from instance, accounts where accounts.id = $2 and password_signs_in(accounts) for share of instance)
        on conflict (id) do update
        set account = excluded.account, user_agent = excluded.user_agent, address = excluded.address, seen_at = excluded.seen_at
        "#,
        session.id,
        session.account.0,
        session.user_agent,
        session.address,
        session.created_at,
        session.seen_at,
        session.expires_at,
        proof.map(|(provider, _)| provider.0),
        proof.map(|(_, end)| end),
    )
    .execute(db)
    .await?;
    Ok(())
}

/// The limit on an account's sessions, small enough to look through before ending one.
const MAX_PER_ACCOUNT: i64 = 100;

/// Deletes the account's least recently seen sessions beyond `MAX_PER_ACCOUNT`.
pub async fn delete_excess(db: impl PgExecutor<'_>, account: AccountId) -> sqlx::Result<()> {
    sqlx::query!(
        "
        delete from sessions
        where id in (select id from sessions where account = $1 order by seen_at desc, created_at desc offset $2)
        ",
        account.0,
        MAX_PER_ACCOUNT,
    )
    .execute(db)
    .await?;
    Ok(())
}

/// Finds a session that has not expired.
pub async fn find(db: impl PgExecutor<'_>, id: &[u8], now: OffsetDateTime) -> sqlx::Result<Option<StoredSession>> {
    sqlx::query_as!(
        SessionRow,
        r#"
        select id, account, user_agent, address, created_at, seen_at, expires_at
        from sessions
        where id = $1 and expires_at > $2
        "#,
        id,
        now,
    )
    .fetch_optional(db)
    .await
    .map(|row| row.map(StoredSession::from))
}

/// Returns a session's caller and when it was last seen, or `None` if it or its proof has expired, it lacks a required second
/// factor, or its account is suspended.
pub async fn find_caller(db: impl PgExecutor<'_>, id: &[u8], now: OffsetDateTime) -> sqlx::Result<Option<(Caller, OffsetDateTime)>> {
    let row = sqlx::query!(
        r#"
        select accounts.id, accounts.name, accounts.email, accounts.operator, sessions.seen_at
        from sessions
        join accounts on accounts.id = sessions.account and accounts.suspended_at is null
        where sessions.id = $1 and sessions.expires_at > $2 and (sessions.proof_ends_at > $2) is not false and not lacks_second_factor(sessions)
        "#,
        id,
        now,
    )
    .fetch_optional(db)
    .await?;
    Ok(row.map(|row| {
        let caller = Caller {
            account: AccountId(row.id),
            name: row.name,
            email: row.email,
            operator: row.operator,
            token: None,
            address: None,
            played_by: None,
        };
        (caller, row.seen_at)
    }))
}

/// Returns the account of a session that began after `since` and may only add the account's first passkey.
pub async fn find_awaiting_passkey(db: impl PgExecutor<'_>, id: &[u8], since: OffsetDateTime) -> sqlx::Result<Option<Caller>> {
    let row = sqlx::query!(
        "
        select accounts.id, accounts.name, accounts.email
        from sessions
        join accounts on accounts.id = sessions.account and accounts.suspended_at is null
        where sessions.id = $1 and sessions.created_at > $2 and lacks_second_factor(sessions)
            and not exists (select from passkeys where account = accounts.id)
        ",
        id,
        since,
    )
    .fetch_optional(db)
    .await?;
    Ok(row.map(|row| {
        let (account, name, email) = (AccountId(row.id), row.name, row.email);
        Caller { account, name, email, operator: false, token: None, address: None, played_by: None }
    }))
}

/// Marks a session as seen. It then expires after `idle` seconds, but no later than `absolute` seconds after its creation.
pub async fn touch(db: impl PgExecutor<'_>, id: &[u8], address: &str, now: OffsetDateTime, idle: f64, absolute: f64) -> sqlx::Result<()> {
    sqlx::query!(
        r#"
        update sessions
        -- A minute has passed since any renewal, so the sockets have noticed it.
        set seen_at = $3, address = $2, previous_id = null,
            expires_at = least($3::timestamptz + make_interval(secs => $4), created_at + make_interval(secs => $5))
        where id = $1
        "#,
        id,
        address,
        now,
        idle,
        absolute,
    )
    .execute(db)
    .await?;
    Ok(())
}

/// Lists an account's sessions, most recently seen first.
pub async fn list_by_account(db: impl PgExecutor<'_>, account: AccountId, now: OffsetDateTime) -> sqlx::Result<Vec<StoredSession>> {
    sqlx::query_as!(
        SessionRow,
        r#"
        select id, account, user_agent, address, created_at, seen_at, expires_at
        from sessions
        where account = $1 and expires_at > $2
        order by seen_at desc, id
        "#,
        account.0,
        now,
    )
    .fetch_all(db)
    .await
    .map(|rows| rows.into_iter().map(StoredSession::from).collect())
}

/// Returns whether an account has a session from this address.
pub async fn is_known_address(db: impl PgExecutor<'_>, account: AccountId, address: &str, now: OffsetDateTime) -> sqlx::Result<bool> {
    sqlx::query_scalar!(
        r#"select exists (select from sessions where account = $1 and address = $2 and expires_at > $3) as "known!""#,
        account.0,
        address,
        now,
    )
    .fetch_one(db)
    .await
}

/// Deletes a session and returns its account if it existed.
pub async fn delete(db: impl PgExecutor<'_>, id: &[u8]) -> sqlx::Result<Option<AccountId>> {
    let account = sqlx::query_scalar!("delete from sessions where id = $1 returning account", id).fetch_optional(db).await?;
    Ok(account.map(AccountId))
}

/// Deletes one of an account's sessions. Returns false if it has no such session.
pub async fn delete_for_account(db: &mut Writer, account: AccountId, id: &[u8]) -> sqlx::Result<bool> {
    let done = sqlx::query!("delete from sessions where account = $1 and id = $2", account.0, id).execute(&mut **db).await?;
    Ok(done.rows_affected() == 1)
}

/// Deletes all of an account's sessions except `keep`.
pub async fn delete_others(db: &mut Writer, account: AccountId, keep: &[u8]) -> sqlx::Result<()> {
    sqlx::query!("delete from sessions where account = $1 and id <> $2", account.0, keep).execute(&mut **db).await?;
    Ok(())
}

/// Deletes the sessions that began with a password which no longer signs in, of one account or of all, and returns their accounts.
pub async fn delete_by_password_policy(db: &mut Writer, account: Option<AccountId>) -> sqlx::Result<Vec<AccountId>> {
    let accounts = sqlx::query_scalar!(
        "
        delete from sessions using accounts
        where accounts.id = sessions.account and ($1::uuid is null or accounts.id = $1)
            and sessions.provider is null and not password_signs_in(accounts)
        returning sessions.account
        ",
        account.map(|account| account.0),
    )
    .fetch_all(&mut **db)
    .await?;
    Ok(accounts.into_iter().map(AccountId).collect())
}

/// Deletes the sessions that lack a required second factor, of one account or of all, and returns their accounts.
pub async fn delete_without_second_factor(db: &mut Writer, account: Option<AccountId>) -> sqlx::Result<Vec<AccountId>> {
    let accounts = sqlx::query_scalar!(
        "delete from sessions where ($1::uuid is null or account = $1) and lacks_second_factor(sessions) returning account",
        account.map(|account| account.0),
    )
    .fetch_all(&mut **db)
    .await?;
    Ok(accounts.into_iter().map(AccountId).collect())
}

/// Gives a session a new id. Returns its account and the time of its sign-in, if it exists.
pub async fn renew(db: &mut Writer, old: &[u8], new: &[u8], now: OffsetDateTime) -> sqlx::Result<Option<(AccountId, OffsetDateTime)>> {
    let row = sqlx::query!(
        "update sessions set id = $2, previous_id = $1, seen_at = $3 where id = $1 returning account, created_at",
        old,
        new,
        now,
    )
    .fetch_optional(&mut **db)
    .await?;
    Ok(row.map(|row| (AccountId(row.account), row.created_at)))
}

/// Returns whether a session had this id until it was renewed, after `since`.
pub async fn was_renewed(db: impl PgExecutor<'_>, id: &[u8], since: OffsetDateTime) -> sqlx::Result<bool> {
    sqlx::query_scalar!(r#"select exists (select from sessions where previous_id = $1 and seen_at > $2) as "renewed!""#, id, since)
        .fetch_one(db)
        .await
}

/// A company session that its provider must confirm again.
pub struct LapsedSession {
    pub account: Uuid,
    pub email: String,
    /// The provider's slug.
    pub provider: String,
}

pub async fn find_lapsed(db: impl PgExecutor<'_>, id: &[u8], now: OffsetDateTime) -> sqlx::Result<Option<LapsedSession>> {
    sqlx::query_as!(
        LapsedSession,
        "
        select sessions.account, accounts.email, providers.slug as provider
        from sessions
        join accounts on accounts.id = sessions.account and accounts.suspended_at is null
        join providers on providers.id = sessions.provider
        where sessions.id = $1 and sessions.expires_at > $2 and sessions.proof_ends_at <= $2
        ",
        id,
        now,
    )
    .fetch_optional(db)
    .await
}

/// Moves the end of a session's proof, if it is this account's and this provider's, and returns whether it did.
pub async fn update_proof(db: &mut Writer, id: &[u8], who: (AccountId, ProviderId), [now, end]: [OffsetDateTime; 2]) -> sqlx::Result<bool> {
    let done = sqlx::query!(
        "update sessions set proof_ends_at = $5, proof_extended = false where id = $1 and account = $2 and provider = $3 and expires_at > $4",
        id,
        who.0.0,
        who.1.0,
        now,
        end,
    )
    .execute(&mut **db)
    .await?;
    Ok(done.rows_affected() == 1)
}

/// Turns a session that began with a password into a session of a provider, whose proof counts until `end`.
pub async fn update_provider(db: &mut Writer, id: &[u8], provider: ProviderId, end: OffsetDateTime) -> sqlx::Result<()> {
    let query =
        sqlx::query!("update sessions set provider = $2, proof_ends_at = $3 where id = $1 and provider is null", id, provider.0, end);
    query.execute(&mut **db).await.map(drop)
}

/// Extends a lapsed proof without the provider, unless that was done since its last proof. Returns the account if it did.
pub async fn extend_proof(
    db: &mut Writer,
    id: &[u8],
    provider: ProviderId,
    [now, end]: [OffsetDateTime; 2],
) -> sqlx::Result<Option<AccountId>> {
    let account = sqlx::query_scalar!(
        "
        update sessions set proof_ends_at = $4, proof_extended = true
        where id = $1 and provider = $2 and proof_ends_at <= $3 and expires_at > $3 and not proof_extended
        returning account
        ",
        id,
        provider.0,
        now,
        end,
    )
    .fetch_optional(&mut **db)
    .await?;
    Ok(account.map(AccountId))
}
