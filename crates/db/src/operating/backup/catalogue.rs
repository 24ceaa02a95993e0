//! What a database holds, according to PostgreSQL's catalogue.

use serde::{Deserialize, Serialize};
use sqlx::PgConnection;
use uuid::Uuid;

use super::quote;
use crate::MIGRATIONS;

/// The tables that a backup leaves out. A restore runs the migrations itself, `changes` and `restore_mark` hold transaction numbers that
/// mean nothing in another cluster, rate limits expire within hours, and the server builds the large search index again.
pub const LEFT_OUT: [&str; 8] =
    ["_sqlx_migrations", "changes", "rate_limits", "restore_mark", "search_postings", "search_queue", "search_remarks", "search_texts"];

/// The column types whose binary form means the same in every cluster and version of PostgreSQL.
pub const PORTABLE_TYPES: [&str; 14] =
    ["bool", "bytea", "date", "float8", "int2", "int4", "int8", "_int8", "jsonb", "text", "_text", "timestamptz", "uuid", "_uuid"];

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Table {
    pub name: String,
    /// Sorted by name, without the generated ones.
    pub columns: Vec<Column>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Column {
    pub name: String,
    #[serde(rename = "type")]
    pub kind: String,
}

/// The newest entry of a team's audit log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, sqlx::FromRow)]
pub struct Head {
    pub team: Uuid,
    pub nth: i64,
    /// In hex.
    pub hash: String,
}

/// Returns whether a migration of this release creates a table, view or function of this name. Others belong to someone else.
pub fn is_ours(name: &str) -> bool {
    let phrases = [format!("create table {name} "), format!("view {name} "), format!("function {name}("), format!("rename to {name};")];
    name == LEFT_OUT[0] || MIGRATIONS.iter().any(|migration| phrases.iter().any(|phrase| migration.sql.as_str().contains(phrase)))
}

/// Lists the tables of the current schema by name, except those that a backup leaves out and those of extensions.
pub async fn list_tables(db: &mut PgConnection) -> sqlx::Result<Vec<Table>> {
    let rows: Vec<(String, Vec<String>, Vec<String>)> = sqlx::query_as(
        "select relname::text, array_agg(attname::text order by attname), array_agg(typname::text order by attname)
         from pg_class
         join pg_namespace on pg_namespace.oid = relnamespace and nspname = current_schema()
         join pg_attribute on attrelid = pg_class.oid and attnum > 0 and not attisdropped and attgenerated = ''
         join pg_type on pg_type.oid = atttypid
         where relkind = 'r' and relname::text <> all($1)
             and not exists (select from pg_depend where classid = 'pg_class'::regclass and objid = pg_class.oid and deptype = 'e')
         group by relname
         order by relname",
    )
    .bind(&LEFT_OUT[..])
    .fetch_all(db)
    .await?;
    let table = |(name, names, kinds): (String, Vec<String>, Vec<String>)| Table {
        name,
        columns: names.into_iter().zip(kinds).map(|(name, kind)| Column { name, kind }).collect(),
    };
    Ok(rows.into_iter().map(table).collect())
}

/// Lists the tables, views and functions of the current schema, each with the statement that drops it.
pub async fn list_objects(db: &mut PgConnection) -> sqlx::Result<Vec<(String, String)>> {
    sqlx::query_as(
        "select relname::text,
             format('drop %s if exists %I.%I cascade;', case relkind when 'v' then 'view' else 'table' end, nspname, relname)
         from pg_class join pg_namespace on pg_namespace.oid = relnamespace
         where nspname = current_schema() and relkind in ('r', 'v')
         union all
         select proname::text,
             format('drop function if exists %I.%I(%s) cascade;', nspname, proname, pg_get_function_identity_arguments(pg_proc.oid))
         from pg_proc join pg_namespace on pg_namespace.oid = pronamespace
         where nspname = current_schema() and prokind = 'f'",
    )
    .fetch_all(db)
    .await
}

/// Lists the newest audit entry of each team that has one.
pub async fn list_heads(db: &mut PgConnection) -> sqlx::Result<Vec<Head>> {
    sqlx::query_as(
        "select teams.id as team, newest.nth, encode(newest.hash, 'hex') as hash
         from teams, lateral (select nth, hash from audit where team = teams.id order by nth desc limit 1) as newest
         order by teams.id",
    )
    .fetch_all(db)
    .await
}

/// Joins the names of tables for a statement.
pub(super) fn names(tables: &[Table]) -> String {
    tables.iter().map(|table| quote(&table.name)).collect::<Vec<_>>().join(", ")
}
