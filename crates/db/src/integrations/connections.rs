//! A team's connections.

use model::account::Person;
use model::ids::{AccountId, ConnectionId, TeamId, TokenId};
use model::integration::ConnectionKind;
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::decode::{parse_enum, person};
use crate::{Writer, readings};

mod keys;
mod settings;

pub use keys::{list_key_addresses, list_sealed};
pub use settings::{update_address, update_choices, update_name};

#[derive(Clone, Debug)]
pub struct ConnectionRow {
    pub id: ConnectionId,
    pub team: TeamId,
    /// The team's slug.
    pub slug: String,
    pub kind: ConnectionKind,
    pub label: String,
    /// Sealed.
    pub secrets: Vec<u8>,
    pub types: Option<Vec<String>>,
    pub requires_design: bool,
    pub off: Option<String>,
    pub failing_since: Option<OffsetDateTime>,
    /// The outcome of its last failure, while it is failing or a status cannot be set.
    pub problem: Option<String>,
    /// Whether Quorum switched it off.
    pub is_broken: bool,
    pub name: Option<String>,
    pub added_by: Option<Person>,
    pub taken_over_by: Option<Person>,
    /// Since when its keeper is no admin of the team, or the keeper's token is revoked.
    pub orphaned_at: Option<OffsetDateTime>,
    pub last_event_at: Option<OffsetDateTime>,
    pub last_pull_request_at: Option<OffsetDateTime>,
}

impl ConnectionRow {
    /// Returns the admin who answers for it, if that is known.
    pub fn keeper(&self) -> Option<AccountId> {
        self.taken_over_by.as_ref().or(self.added_by.as_ref())?.id
    }
}

pub struct NewConnection<'a> {
    pub id: ConnectionId,
    pub team: TeamId,
    pub kind: ConnectionKind,
    pub name: Option<&'a str>,
    pub added_by: AccountId,
    /// The API token that adds it.
    pub token: Option<TokenId>,
    pub label: &'a str,
    pub secrets: &'a [u8],
    pub types: Option<&'a [String]>,
    pub requires_design: bool,
}

/// Inserts a connection, which gets the events from now on by the database's clock, as they are dated by it.
pub async fn insert(db: &mut Writer, new: NewConnection<'_>) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        insert into connections (id, team, kind, label, secrets, types, requires_design, name, added_by, token, created_at)
        values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, now())
        ",
        new.id.0,
        new.team.0,
        new.kind.as_str(),
        new.label,
        new.secrets,
        new.types,
        new.requires_design,
        new.name,
        new.added_by.0,
        new.token.map(|token| token.0),
    );
    query.execute(&mut **db).await.map(drop)
}

/// Lists connections, oldest first. Filters that are `None` match all.
pub async fn list(db: impl PgExecutor<'_>, team: Option<TeamId>, id: Option<ConnectionId>) -> sqlx::Result<Vec<ConnectionRow>> {
    let query = sqlx::query!(
        "
        select connections.id, team, teams.slug, kind, label, secrets, types, requires_design, off, failing_since,
            coalesce(problem, (select reason from unset_statuses where connection = connections.id order by since desc limit 1)) as problem,
            is_broken, connections.name, orphaned_at, added_by, (select name from accounts where id = added_by) as adder,
            taken_over_by, (select name from accounts where id = taken_over_by) as taker, last_event_at, last_pull_request_at
        from connections join teams on teams.id = connections.team
        where ($1::uuid is null or team = $1) and ($2::uuid is null or connections.id = $2)
        order by connections.id
        ",
        team.map(|team| team.0),
        id.map(|id| id.0),
    );
    let rows = query.fetch_all(db).await?.into_iter().map(|row| {
        Ok(ConnectionRow {
            id: ConnectionId(row.id),
            team: TeamId(row.team),
            slug: row.slug,
            kind: parse_enum(&row.kind)?,
            label: row.label,
            secrets: row.secrets,
            types: row.types,
            requires_design: row.requires_design,
            off: row.off,
            failing_since: row.failing_since,
            problem: row.problem,
            is_broken: row.is_broken,
            name: row.name,
            added_by: row.added_by.map(|id| person(Some(id), row.adder)),
            taken_over_by: row.taken_over_by.map(|id| person(Some(id), row.taker)),
            orphaned_at: row.orphaned_at,
            last_event_at: row.last_event_at,
            last_pull_request_at: row.last_pull_request_at,
        })
    });
    rows.collect()
}

pub async fn delete(db: &mut Writer, id: ConnectionId) -> sqlx::Result<()> {
    sqlx::query!("delete from connections where id = $1", id.0).execute(&mut **db).await.map(drop)
}

/// A code host is then read again, because the old token or secret may have lost events.
pub async fn update_secrets(db: &mut Writer, id: ConnectionId, secrets: &[u8]) -> sqlx::Result<()> {
    sqlx::query!("update connections set secrets = $2 where id = $1", id.0, secrets).execute(&mut **db).await?;
    readings::queue_urgent(db, Some(id)).await.map(drop)
}

/// Notes that a code host has sent an event with the right secret.
pub async fn note_event(db: impl PgExecutor<'_>, id: ConnectionId, is_about_pull_request: bool, now: OffsetDateTime) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "update connections set last_event_at = $2, last_pull_request_at = coalesce($3, last_pull_request_at) where id = $1",
        id.0,
        now,
        is_about_pull_request.then_some(now),
    );
    query.execute(db).await.map(drop)
}

/// Makes an admin answer for a connection. If they act with a token, that lasts until the token is revoked.
pub async fn update_keeper(db: &mut Writer, id: ConnectionId, admin: AccountId, token: Option<TokenId>) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "update connections set taken_over_by = nullif($2, added_by), token = $3, orphaned_at = null where id = $1",
        id.0,
        admin.0,
        token.map(|token| token.0),
    );
    query.execute(&mut **db).await.map(drop)
}

/// Switches a connection on with a clean slate, or off with a reason. Returns false if it was so already.
pub async fn update_off(db: &mut Writer, id: ConnectionId, off: Option<&str>, is_broken: bool) -> sqlx::Result<bool> {
    let query = sqlx::query!(
        "
        update connections set off = $2, is_broken = $3, failing_since = null, problem = null
        where id = $1 and ((off is null) <> ($2::text is null) or is_broken and not $3)
        ",
        id.0,
        off,
        is_broken,
    );
    let is_changed = query.execute(&mut **db).await?.rows_affected() == 1;
    if is_changed && off.is_none() {
        readings::queue_urgent(db, Some(id)).await?;
    }
    Ok(is_changed)
}

/// Keeps a connection from being removed. It comes before any lock on its rows, because a removal takes them in that order.
pub async fn hold(db: &mut Writer, id: ConnectionId) -> sqlx::Result<()> {
    sqlx::query!("select id from connections where id = $1 for key share", id.0).fetch_optional(&mut **db).await.map(drop)
}

/// Notes how an attempt went. Without a `problem` it succeeded.
pub async fn update_health(db: impl PgExecutor<'_>, id: ConnectionId, problem: Option<&str>, now: OffsetDateTime) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        update connections set problem = $2, failing_since = case when $2::text is not null then coalesce(failing_since, $3) end
        where id = $1 and problem is distinct from $2
        ",
        id.0,
        problem,
        now,
    );
    query.execute(db).await.map(drop)
}

/// Lists the connections that have failed since before a time, and in which a delivery has used up its `attempts` meanwhile.
pub async fn list_given_up(db: impl PgExecutor<'_>, before: OffsetDateTime, attempts: i32) -> sqlx::Result<Vec<ConnectionId>> {
    let query = sqlx::query_scalar!(
        r#"
        select id as "id!" from active_connections as active
        where failing_since <= $1
            and exists (select from deliveries where connection = active.id and state = 'failed' and attempts >= $2 and due_at >= failing_since)
        "#,
        before,
        attempts,
    );
    Ok(query.fetch_all(db).await?.into_iter().map(ConnectionId).collect())
}

/// Lists the addresses of a team's admins, who hear of a connection's trouble. An archived team's do too, as its code hosts go on.
pub async fn list_admin_addresses(db: impl PgExecutor<'_>, team: TeamId) -> sqlx::Result<Vec<String>> {
    let query = sqlx::query_scalar!(
        "
        select email from accounts join members on members.account = accounts.id
        where team = $1 and role = 'admin' and suspended_at is null and kind = 'person' and not is_reassigned(accounts.id)
        ",
        team.0,
    );
    query.fetch_all(db).await
}
