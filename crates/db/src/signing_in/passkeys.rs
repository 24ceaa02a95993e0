//! Passkeys, the second factor after a password.

use model::ids::{AccountId, PasskeyId};
use platform::clock::fresh_id;
use serde_json::Value;
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::Writer;

pub struct PasskeyRow {
    pub id: Uuid,
    pub name: String,
    pub credential: Value,
    pub used_at: Option<OffsetDateTime>,
    /// The host name that it works at. `None` for an older passkey, until the server starts.
    pub host: Option<String>,
}

/// Lists an account's passkeys, oldest first.
pub async fn list(db: impl PgExecutor<'_>, account: AccountId) -> sqlx::Result<Vec<PasskeyRow>> {
    sqlx::query_as!(PasskeyRow, "select id, name, credential, used_at, host from passkeys where account = $1 order by id", account.0,)
        .fetch_all(db)
        .await
}

/// Inserts a passkey. Returns false if some account has it already.
pub async fn insert(
    db: &mut Writer,
    account: AccountId,
    name: &str,
    host: &str,
    (id, passkey): (&[u8], &Value),
    now: OffsetDateTime,
) -> sqlx::Result<bool> {
    let done = sqlx::query!(
        "
        insert into passkeys (id, account, name, credential_id, credential, created_at, host) values ($1, $2, $3, $4, $5, $6, $7)
        on conflict do nothing
        ",
        fresh_id(),
        account.0,
        name,
        id,
        passkey,
        now,
        host,
    )
    .execute(&mut **db)
    .await?;
    Ok(done.rows_affected() == 1)
}

/// Stores a passkey's new counter after a use, and the host name at which it has just worked.
pub async fn touch(db: &mut Writer, id: Uuid, passkey: &Value, host: &str, now: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!("update passkeys set credential = $2, used_at = $3, host = $4 where id = $1", id, passkey, now, host)
        .execute(&mut **db)
        .await?;
    Ok(())
}

/// Gives this host name to the passkeys that have none.
pub async fn fill_hosts(db: &mut Writer, host: &str) -> sqlx::Result<()> {
    sqlx::query!("update passkeys set host = $1 where host is null", host).execute(&mut **db).await.map(drop)
}

/// Somebody who cannot sign in, because their passkeys work only at another host name.
pub struct LockedOut {
    pub email: String,
    /// The host name of their newest passkey.
    pub host: String,
}

/// Lists the active people who sign in with a password, and have passkeys, but none for `host`.
pub async fn list_locked_out(db: impl PgExecutor<'_>, host: &str) -> sqlx::Result<Vec<LockedOut>> {
    sqlx::query_as!(
        LockedOut,
        r#"
        select email, (array_agg(host order by passkeys.created_at desc))[1] as "host!"
        from accounts join passkeys on passkeys.account = accounts.id
        where suspended_at is null and password_signs_in(accounts)
        group by accounts.id
        having every(coalesce(host, $1) <> $1)
        order by lower(email)
        "#,
        host,
    )
    .fetch_all(db)
    .await
}

/// Deletes one of an account's passkeys, or all of them, and returns their names.
pub async fn delete(db: &mut Writer, account: AccountId, only: Option<PasskeyId>) -> sqlx::Result<Vec<String>> {
    sqlx::query_scalar!(
        "delete from passkeys where account = $1 and ($2::uuid is null or id = $2) returning name",
        account.0,
        only.map(|id| id.0)
    )
    .fetch_all(&mut **db)
    .await
}
