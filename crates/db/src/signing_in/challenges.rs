//! Steps that someone has begun and must finish soon.
//!
//! Mailed codes and passkey requests are stored as rows, so that any process can continue them.

use serde_json::Value;
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::Writer;

/// Stores a challenge in place of an earlier one with this id, whose code then no longer works.
pub async fn upsert(db: &mut Writer, id: &[u8], data: &Value, code_hash: Option<&[u8]>, expires: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!(
        "
        insert into challenges (id, data, code_hash, expires_at) values ($1, $2, $3, $4)
        on conflict (id) do update set data = excluded.data, code_hash = excluded.code_hash, expires_at = excluded.expires_at, tries = 0
        ",
        id,
        data,
        code_hash,
        expires,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Replaces the code of a challenge that is still as it was asked for, and keeps its count of tries. Returns false if there is none.
pub async fn update_code(db: &mut Writer, id: &[u8], data: &Value, code_hash: &[u8], now: OffsetDateTime) -> sqlx::Result<bool> {
    let done = sqlx::query!(
        "update challenges set code_hash = $3 where id = $1 and data = $2 and code_hash is not null and expires_at > $4",
        id,
        data,
        code_hash,
        now,
    )
    .execute(&mut **db)
    .await?;
    Ok(done.rows_affected() == 1)
}

pub async fn find(db: impl PgExecutor<'_>, id: &[u8], now: OffsetDateTime) -> sqlx::Result<Option<Value>> {
    sqlx::query_scalar!("select data from challenges where id = $1 and expires_at > $2", id, now).fetch_optional(db).await
}

/// Counts a try, and returns the challenge with its code's hash if tries were left. It is one statement, so parallel guesses all count.
pub async fn count_try(db: &mut Writer, id: &[u8], limit: i32, now: OffsetDateTime) -> sqlx::Result<Option<(Value, Vec<u8>)>> {
    let row = sqlx::query!(
        r#"
        update challenges set tries = tries + 1
        where id = $1 and code_hash is not null and tries < $2 and expires_at > $3
        returning data, code_hash as "code_hash!"
        "#,
        id,
        limit,
        now,
    )
    .fetch_optional(&mut **db)
    .await?;
    Ok(row.map(|row| (row.data, row.code_hash)))
}

/// Deletes a challenge and returns it. Only one of two concurrent calls gets it.
pub async fn take(db: &mut Writer, id: &[u8], now: OffsetDateTime) -> sqlx::Result<Option<Value>> {
    sqlx::query_scalar!("delete from challenges where id = $1 and expires_at > $2 returning data", id, now).fetch_optional(&mut **db).await
}

/// Deletes the challenges that an account's password had begun.
pub async fn delete_by_account(db: &mut Writer, account: model::ids::AccountId) -> sqlx::Result<()> {
    sqlx::query!("delete from challenges where data ->> 'account' = $1", account.to_string()).execute(&mut **db).await?;
    Ok(())
}

pub async fn delete_expired(db: impl PgExecutor<'_>, now: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!("delete from challenges where expires_at <= $1", now).execute(db).await?;
    Ok(())
}
