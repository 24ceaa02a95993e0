//! Queries for accounts.

use std::collections::HashMap;

use model::account::{Membership, Person};
use model::ids::{AccountId, TeamId};
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::Writer;
use crate::access::parse_role;
use crate::decode::{parse_enum, person};

mod credentials;
mod summaries;

pub use credentials::{
    confirm_email, is_email_by_operator, lock_email, mark_operator_email, mark_operator_link, mark_operator_reset, unmark_operator_email,
    unmark_operator_reset, update_email, update_password, upgrade_hash,
};
pub use summaries::list_summaries;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AccountKind {
    Person,
    /// Only follows shared links.
    Guest,
    /// Only uses tokens.
    Machine,
}

impl AccountKind {
    fn as_str(self) -> &'static str {
        match self {
            Self::Person => "person",
            Self::Guest => "guest",
            Self::Machine => "machine",
        }
    }
}

impl std::str::FromStr for AccountKind {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        [Self::Person, Self::Guest, Self::Machine]
            .into_iter()
            .find(|kind| kind.as_str() == word)
            .ok_or_else(|| format!("“{word}” is no kind of account"))
    }
}

/// An account, as used by sign-in and the command line.
#[derive(Clone, Debug)]
pub struct Account {
    pub id: AccountId,
    /// As typed at sign-up.
    pub email: String,
    pub name: String,
    pub kind: AccountKind,
    /// In PHC format. `None` if it has no password.
    pub password_hash: Option<String>,
    /// Whether the account operates this instance.
    pub operator: bool,
    pub suspended: bool,
    /// Whether its owner has proved that the address is theirs.
    pub confirmed: bool,
}

struct AccountRow {
    id: Uuid,
    email: String,
    name: String,
    kind: String,
    password_hash: Option<String>,
    operator: bool,
    suspended: bool,
    confirmed: bool,
}

impl AccountRow {
    fn into_account(self) -> sqlx::Result<Account> {
        let Self { id, email, name, kind, password_hash, operator, suspended, confirmed } = self;
        Ok(Account { id: AccountId(id), email, name, kind: parse_enum(&kind)?, password_hash, operator, suspended, confirmed })
    }
}

#[derive(Clone, Debug)]
pub struct NewAccount<'a> {
    pub email: &'a str,
    pub name: &'a str,
    pub kind: AccountKind,
    /// In PHC format.
    pub password_hash: Option<&'a str>,
    pub operator: bool,
    pub confirmed: bool,
    /// Whether a guest who has the address becomes this account.
    pub replaces_guest: bool,
}

pub async fn any_exist(db: impl PgExecutor<'_>) -> sqlx::Result<bool> {
    sqlx::query_scalar!(r#"select exists (select from accounts) as "any!""#).fetch_one(db).await
}

/// Blocks other inserts until the transaction ends, so that only one account can be the first.
pub async fn lock_table(db: impl PgExecutor<'_>) -> sqlx::Result<()> {
    sqlx::query!("lock table accounts in share row exclusive mode").execute(db).await?;
    Ok(())
}

/// Inserts an account. Returns `None` if the e-mail address is in use.
pub async fn insert(db: &mut Writer, account: NewAccount<'_>, now: OffsetDateTime) -> sqlx::Result<Option<AccountId>> {
    let id = sqlx::query_scalar!(
        "
        insert into accounts (id, email, name, kind, password_hash, operator, created_at, email_confirmed_at)
        values ($1, $2, $3, $4, $5, $6, $7, $8)
        on conflict (lower(email)) do update
        set name = excluded.name, kind = excluded.kind, password_hash = excluded.password_hash, email_confirmed_at = excluded.email_confirmed_at
        where $9 and accounts.kind = 'guest' and accounts.suspended_at is null
        returning id
        ",
        platform::clock::fresh_id(),
        account.email,
        account.name,
        account.kind.as_str(),
        account.password_hash,
        account.operator,
        now,
        account.confirmed.then_some(now),
        account.replaces_guest,
    )
    .fetch_optional(&mut **db)
    .await?;
    Ok(id.map(AccountId))
}

/// Finds an account by e-mail address, ignoring case.
pub async fn find_by_email(db: impl PgExecutor<'_>, email: &str) -> sqlx::Result<Option<Account>> {
    sqlx::query_as!(
        AccountRow,
        r#"
        select id, email, name, kind, password_hash, operator, suspended_at is not null as "suspended!", email_confirmed_at is not null as "confirmed!"
        from accounts
        where lower(email) = lower($1)
        "#,
        email,
    )
    .fetch_optional(db)
    .await?
    .map(AccountRow::into_account)
    .transpose()
}

pub async fn find_by_id(db: impl PgExecutor<'_>, account: AccountId) -> sqlx::Result<Option<Account>> {
    sqlx::query_as!(
        AccountRow,
        r#"
        select id, email, name, kind, password_hash, operator, suspended_at is not null as "suspended!", email_confirmed_at is not null as "confirmed!"
        from accounts
        where id = $1
        "#,
        account.0,
    )
    .fetch_optional(db)
    .await?
    .map(AccountRow::into_account)
    .transpose()
}

/// Returns those of `accounts` that exist and are not erased.
pub async fn filter_existing(db: impl PgExecutor<'_>, accounts: &[AccountId]) -> sqlx::Result<Vec<AccountId>> {
    let ids: Vec<Uuid> = accounts.iter().map(|account| account.0).collect();
    let found = sqlx::query_scalar!("select id from accounts where id = any($1) and erased_at is null", &ids).fetch_all(db).await?;
    Ok(found.into_iter().map(AccountId).collect())
}

pub async fn update_name(db: &mut Writer, account: AccountId, name: &str) -> sqlx::Result<()> {
    sqlx::query!("update accounts set name = $2 where id = $1", account.0, name).execute(&mut **db).await?;
    Ok(())
}

/// Suspends or reinstates an account. Returns false if it does not exist.
pub async fn update_suspension(db: &mut Writer, account: AccountId, since: Option<OffsetDateTime>) -> sqlx::Result<bool> {
    let done = sqlx::query!("update accounts set suspended_at = $2 where id = $1", account.0, since).execute(&mut **db).await?;
    Ok(done.rows_affected() == 1)
}

/// Makes a person an operator, or ends that. Returns false if there is no such person.
pub async fn update_operator(db: &mut Writer, account: AccountId, operator: bool) -> sqlx::Result<bool> {
    let done =
        sqlx::query!("update accounts set operator = $2 where id = $1 and kind = 'person'", account.0, operator).execute(&mut **db).await?;
    Ok(done.rows_affected() == 1)
}

/// Lists an account's teams and then the open ones, each ordered by name.
pub async fn list_memberships(db: impl PgExecutor<'_>, account: AccountId) -> sqlx::Result<Vec<Membership>> {
    let rows = sqlx::query!(
        r#"
        select teams.id, teams.slug, teams.name, teams.device_copies, teams.prefix, roles.role as "role!", roles.is_member as "is_member!",
            team_state(teams) as "state!", array(select slug from team_slugs where team = teams.id and slug <> teams.slug) as "former_slugs!",
            not teams.open and not exists (select from members where team = teams.id and account <> $1) as "is_alone!"
        from roles
        join teams on teams.id = roles.team
        where roles.account = $1
        order by not roles.is_member, lower(teams.name), teams.id
        "#,
        account.0,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter()
        .map(|row| {
            Ok(Membership {
                team: TeamId(row.id),
                slug: row.slug,
                name: row.name,
                role: parse_role(&row.role)?,
                is_member: row.is_member,
                device_copies: row.device_copies,
                prefix: row.prefix,
                state: parse_enum(&row.state)?,
                former_slugs: row.former_slugs,
                is_alone: row.is_alone,
            })
        })
        .collect()
}

/// Loads the public names of these accounts.
pub async fn load_people(db: impl PgExecutor<'_>, accounts: &[AccountId]) -> sqlx::Result<HashMap<AccountId, Person>> {
    let ids: Vec<Uuid> = accounts.iter().map(|account| account.0).collect();
    let rows = sqlx::query!("select id, name from accounts where id = any($1)", &ids).fetch_all(db).await?;
    Ok(rows.into_iter().map(|row| (AccountId(row.id), person(Some(row.id), Some(row.name)))).collect())
}
