//! API bearer tokens.

use model::account::Caller;
use model::ids::{AccountId, TeamId, TokenId};
use model::token::{ApiToken, Scope, UsedToken};
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::Writer;

#[derive(Clone, Debug)]
pub struct NewTokenRow<'a> {
    pub id: TokenId,
    pub account: AccountId,
    pub team: TeamId,
    pub name: &'a str,
    /// SHA-256 of the secret.
    pub token_hash: &'a [u8],
    /// The secret's first characters.
    pub hint: &'a str,
    pub scope: Scope,
    pub created_at: OffsetDateTime,
    pub expires_at: Option<OffsetDateTime>,
}

/// The limit on an account's valid tokens, small enough to look through before revoking one.
const MAX_ACTIVE: i64 = 100;

/// Inserts a token. Returns false if the account already has `MAX_ACTIVE` valid tokens.
pub async fn insert(db: &mut Writer, token: NewTokenRow<'_>) -> sqlx::Result<bool> {
    let done = sqlx::query!(
        r#"
        insert into tokens (id, account, team, name, token_hash, hint, scope, created_at, expires_at)
        select $1, $2, $3, $4, $5, $6, $7, $8, $9
        where (
            select count(*) from tokens where account = $2 and revoked_at is null and (expires_at is null or expires_at > $8)
        ) < $10
        "#,
        token.id.0,
        token.account.0,
        token.team.0,
        token.name,
        token.token_hash,
        token.hint,
        token.scope.as_str(),
        token.created_at,
        token.expires_at,
        MAX_ACTIVE,
    )
    .execute(&mut **db)
    .await?;
    Ok(done.rows_affected() == 1)
}

/// Returns a token's caller and when it was last used.
/// Returns `None` if it is unknown, revoked, expired or asleep, or if its account is suspended or has left the team.
pub async fn find_caller(
    db: impl PgExecutor<'_>,
    token_hash: &[u8],
    now: OffsetDateTime,
) -> sqlx::Result<Option<(Caller, Option<OffsetDateTime>)>> {
    let row = sqlx::query!(
        r#"
        select accounts.id, accounts.name, accounts.email, accounts.operator, tokens.id as token, tokens.team, tokens.scope, tokens.used_at
        from tokens
        join accounts on accounts.id = tokens.account and accounts.suspended_at is null
        join members on members.team = tokens.team and members.account = tokens.account
        where token_hash = $1 and revoked_at is null and (expires_at is null or expires_at > $2) and not tokens_asleep(accounts, $2)
        "#,
        token_hash,
        now,
    )
    .fetch_optional(db)
    .await?;
    row.map(|row| {
        let token = Some(UsedToken { id: TokenId(row.token), team: TeamId(row.team), scope: parse_scope(&row.scope)? });
        let caller = Caller {
            account: AccountId(row.id),
            name: row.name,
            email: row.email,
            operator: row.operator,
            token,
            address: None,
            played_by: None,
        };
        Ok((caller, row.used_at))
    })
    .transpose()
}

/// Returns whether a token is neither revoked nor expired.
pub async fn is_valid(db: impl PgExecutor<'_>, token: TokenId, now: OffsetDateTime) -> sqlx::Result<bool> {
    let query = sqlx::query_scalar!(
        r#"select exists (select from tokens where id = $1 and revoked_at is null and (expires_at is null or expires_at > $2)) as "valid!""#,
        token.0,
        now,
    );
    query.fetch_one(db).await
}

/// Makes the revocation of a token wait for this transaction. Returns false if it is revoked already.
pub async fn hold(db: &mut Writer, token: TokenId) -> sqlx::Result<bool> {
    let query = sqlx::query!("select id from tokens where id = $1 and revoked_at is null for share", token.0);
    Ok(query.fetch_optional(&mut **db).await?.is_some())
}

/// Makes the rows that this transaction writes name the token, in their column `via`.
pub async fn sign_rows(db: &mut Writer, token: TokenId) -> sqlx::Result<()> {
    sqlx::query!("select set_config('quorum.via', name, true) from tokens where id = $1", token.0).fetch_optional(&mut **db).await?;
    Ok(())
}

/// Marks a token as used.
pub async fn touch(db: impl PgExecutor<'_>, token_hash: &[u8], now: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!("update tokens set used_at = $2 where token_hash = $1", token_hash, now).execute(db).await?;
    Ok(())
}

/// Lists an account's valid tokens, newest first.
pub async fn list_by_account(db: impl PgExecutor<'_>, account: AccountId, now: OffsetDateTime) -> sqlx::Result<Vec<ApiToken>> {
    let rows = sqlx::query!(
        r#"
        select tokens.id, tokens.name, hint, teams.slug, scope, tokens.created_at, expires_at, used_at
        from tokens
        join teams on teams.id = tokens.team
        where account = $1 and revoked_at is null and (expires_at is null or expires_at > $2)
        order by tokens.created_at desc, tokens.id desc
        "#,
        account.0,
        now,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter()
        .map(|row| {
            Ok(ApiToken {
                id: TokenId(row.id),
                name: row.name,
                hint: row.hint,
                team: row.slug,
                scope: parse_scope(&row.scope)?,
                created: row.created_at,
                expires: row.expires_at,
                used: row.used_at,
            })
        })
        .collect()
}

/// Revokes one of an account's tokens, and returns its name if the account has it.
pub async fn revoke(db: &mut Writer, account: AccountId, token: TokenId, now: OffsetDateTime) -> sqlx::Result<Option<String>> {
    sqlx::query_scalar!(
        "update tokens set revoked_at = coalesce(revoked_at, $3) where account = $1 and id = $2 returning name",
        account.0,
        token.0,
        now
    )
    .fetch_optional(&mut **db)
    .await
}

/// Revokes all of an account's tokens, in one team or in all, and returns how many.
pub async fn revoke_all(db: &mut Writer, team: Option<TeamId>, account: AccountId, now: OffsetDateTime) -> sqlx::Result<u64> {
    let done = sqlx::query!(
        "update tokens set revoked_at = $3 where ($1::uuid is null or team = $1) and account = $2 and revoked_at is null",
        team.map(|team| team.0),
        account.0,
        now,
    )
    .execute(&mut **db)
    .await?;
    Ok(done.rows_affected())
}

/// Returns whether an account's tokens wait for its next company sign-in.
pub async fn are_asleep(db: impl PgExecutor<'_>, account: AccountId, now: OffsetDateTime) -> sqlx::Result<bool> {
    sqlx::query_scalar!(r#"select tokens_asleep(accounts, $2) as "asleep!" from accounts where id = $1"#, account.0, now)
        .fetch_one(db)
        .await
}

/// Returns whether that is all that keeps a token from working.
pub async fn is_asleep(db: impl PgExecutor<'_>, token_hash: &[u8], now: OffsetDateTime) -> sqlx::Result<bool> {
    sqlx::query_scalar!(
        r#"
        select exists (
            select from tokens
            join accounts on accounts.id = tokens.account and accounts.suspended_at is null
            join members on members.team = tokens.team and members.account = tokens.account
            where token_hash = $1 and revoked_at is null and (expires_at is null or expires_at > $2) and tokens_asleep(accounts, $2)
        ) as "asleep!"
        "#,
        token_hash,
        now,
    )
    .fetch_one(db)
    .await
}

/// Parses the `scope` column. The schema allows only valid values.
fn parse_scope(column: &str) -> sqlx::Result<Scope> {
    column.parse().map_err(|reason: String| sqlx::Error::Decode(reason.into()))
}
