//! The settings and the state of the whole instance.

use model::ids::AccountId;
use model::sign_in::PasswordPolicy;
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::Writer;
use crate::decode::parse_enum;

pub async fn find_password_policy(db: impl PgExecutor<'_>) -> sqlx::Result<PasswordPolicy> {
    parse_enum(&sqlx::query_scalar!("select passwords from instance").fetch_one(db).await?)
}

/// Returns whether others than operators may have a password.
pub async fn allows_passwords(db: impl PgExecutor<'_>) -> sqlx::Result<bool> {
    Ok(find_password_policy(db).await? != PasswordPolicy::Operators)
}

/// Returns whether the policy lets an account sign in with a password.
pub async fn password_signs_in(db: impl PgExecutor<'_>, account: AccountId) -> sqlx::Result<bool> {
    sqlx::query_scalar!(r#"select password_signs_in(accounts) as "signs_in!" from accounts where id = $1"#, account.0).fetch_one(db).await
}

/// Keeps other changes of providers and passwords waiting, so that one way to sign in always remains.
pub async fn lock(db: impl PgExecutor<'_>) -> sqlx::Result<()> {
    sqlx::query!("select one from instance for update").fetch_one(db).await?;
    Ok(())
}

pub async fn update_passwords(db: &mut Writer, policy: PasswordPolicy) -> sqlx::Result<()> {
    sqlx::query!("update instance set passwords = $1", policy.as_str()).execute(&mut **db).await?;
    Ok(())
}

/// Returns whether a password must be followed by a passkey.
pub async fn requires_passkey(db: impl PgExecutor<'_>) -> sqlx::Result<bool> {
    sqlx::query_scalar!("select requires_passkey from instance").fetch_one(db).await
}

pub async fn update_requires_passkey(db: &mut Writer, required: bool) -> sqlx::Result<()> {
    sqlx::query!("update instance set requires_passkey = $1", required).execute(&mut **db).await?;
    Ok(())
}

pub async fn update_mail_error(db: impl PgExecutor<'_>, error: &str, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!("update instance set mail_error = $1, mail_error_at = $2", error, at).execute(db).await?;
    Ok(())
}

/// The people who have no identity at a provider, and the tokens whose owners have not proved one lately. Operators are left out.
pub struct PasswordUsers {
    pub people: Vec<String>,
    pub tokens: Vec<String>,
}

pub async fn list_password_users(db: impl PgExecutor<'_>, limit: i64, now: OffsetDateTime) -> sqlx::Result<PasswordUsers> {
    sqlx::query_as!(
        PasswordUsers,
        r#"
        with people as (
            select id, name, email, (select max(proved_at) from identities where account = accounts.id) as proved_at
            from accounts
            where kind = 'person' and not operator and suspended_at is null
        )
        select
            array(select name || ', ' || email from people where proved_at is null order by lower(name) limit $1) as "people!",
            array(
                select format('“%s” of %s', tokens.name, people.name)
                from tokens
                join people on people.id = tokens.account
                where revoked_at is null and (expires_at > $2) is not false and (proved_at > $2 - interval '7 days') is not true
                order by lower(people.name), tokens.id
                limit $1
            ) as "tokens!"
        "#,
        limit,
        now,
    )
    .fetch_one(db)
    .await
}

pub struct InstanceRow {
    pub database_bytes: i64,
    pub backed_up_at: Option<OffsetDateTime>,
    pub restored_at: Option<OffsetDateTime>,
    pub restored_from: Option<OffsetDateTime>,
    pub disputes: i64,
    pub failing_jobs: i64,
    pub mail_queue: i64,
    pub mail_error: Option<String>,
    pub mail_error_at: Option<OffsetDateTime>,
}

pub async fn load_status(db: impl PgExecutor<'_>) -> sqlx::Result<InstanceRow> {
    sqlx::query_as!(
        InstanceRow,
        r#"
        select pg_database_size(current_database()) as "database_bytes!", backed_up_at, restored_at, restored_from, mail_error, mail_error_at,
            (select count(*) from address_disputes) as "disputes!",
            (select count(*) from jobs where done_at is null and last_error is not null) as "failing_jobs!",
            (select count(distinct account) from inbox where (done_at is null or detail ? 'decided') and untold_since is not null) as "mail_queue!"
        from instance
        "#,
    )
    .fetch_one(db)
    .await
}
