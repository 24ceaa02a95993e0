//! Queries for groups and their members.

use model::account::Person;
use model::error::AppError;
use model::group::Group;
use model::ids::{AccountId, GroupId, TeamId};
use sqlx::PgExecutor;
use sqlx::types::Json;

use crate::{DbError, OnConstraint, Writer};

/// Lists a team's groups with their members, both ordered by name.
pub async fn list_by_team(db: impl PgExecutor<'_>, team: TeamId) -> sqlx::Result<Vec<Group>> {
    let rows = sqlx::query!(
        r#"
        select groups.id, groups.name,
            (
                select jsonb_agg(
                    jsonb_build_object('id', accounts.id, 'name', accounts.name) order by lower(accounts.name), accounts.id
                )
                from group_members
                join accounts on accounts.id = group_members.account
                where group_members."group" = groups.id
            ) as "members: Json<Vec<Person>>"
        from groups
        where groups.team = $1
        order by groups.name
        "#,
        team.0,
    )
    .fetch_all(db)
    .await?;
    let groups = rows.into_iter();
    Ok(groups.map(|row| Group { id: GroupId(row.id), name: row.name, members: row.members.map_or_default(|Json(all)| all) }).collect())
}

/// Inserts an empty group. Fails with `taken` if the team already has a group of that name.
pub async fn insert(
    db: &mut Writer,
    team: TeamId,
    group: GroupId,
    name: &str,
    on_conflict: impl FnOnce() -> AppError,
) -> Result<(), DbError> {
    sqlx::query!("insert into groups (id, team, name) values ($1, $2, $3)", group.0, team.0, name)
        .execute(&mut **db)
        .await
        .on_constraint("groups_name_key", on_conflict)?;
    Ok(())
}

/// Renames a group. Fails with `taken` as [`insert`] does.
pub async fn update_name(db: &mut Writer, group: GroupId, name: &str, on_conflict: impl FnOnce() -> AppError) -> Result<(), DbError> {
    sqlx::query!("update groups set name = $2 where id = $1", group.0, name)
        .execute(&mut **db)
        .await
        .on_constraint("groups_name_key", on_conflict)?;
    Ok(())
}

pub async fn delete(db: &mut Writer, group: GroupId) -> sqlx::Result<()> {
    sqlx::query!("delete from groups where id = $1", group.0).execute(&mut **db).await?;
    Ok(())
}

/// Adds an account to a group if it is a member of the team.
pub async fn add_member(db: &mut Writer, team: TeamId, group: GroupId, account: AccountId, by_rule: bool) -> sqlx::Result<()> {
    sqlx::query!(
        r#"
        insert into group_members (team, "group", account, by_rule)
        select team, $2, account, $4 from members where team = $1 and account = $3
        on conflict do nothing
        "#,
        team.0,
        group.0,
        account.0,
        by_rule,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

pub async fn remove_member(db: &mut Writer, group: GroupId, account: AccountId) -> sqlx::Result<()> {
    sqlx::query!(r#"delete from group_members where "group" = $1 and account = $2"#, group.0, account.0).execute(&mut **db).await?;
    Ok(())
}
