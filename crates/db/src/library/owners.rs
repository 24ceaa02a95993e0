//! Owners of design sections, and the review requests sent to them.

use std::collections::HashMap;

use model::error::AppError;
use model::ids::{AccountId, DesignId, GroupId, OwnerId, ProposalId, TeamId};
use model::owner::Owner;
use model::request::Party;
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::batch::{column, group};
use crate::{DbError, OnConstraint, Writer};

/// Lists the owners of a design and of its labels, ordered by heading and name. Only accounts that may review can act for an owner.
pub async fn list_by_design(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Vec<Owner>> {
    Ok(list_by_designs(db, &[design]).await?.remove(&design).unwrap_or_default())
}

/// Does the same for many different designs.
pub async fn list_by_designs(db: impl PgExecutor<'_>, designs: &[DesignId]) -> sqlx::Result<HashMap<DesignId, Vec<Owner>>> {
    let rows = sqlx::query!(
        r#"
        select wanted.id as "design!", found.* from unnest((select $1::uuid[])) as wanted (id), lateral (
            select owners.id, coalesce(owners.heading, '#' || owners.label) as "heading!", owners.label is not null as "label!",
                coalesce(accounts.name, '@' || groups.name) as "name!",
                array(
                    select eligible.account
                    from eligible
                    where eligible.team = designs.team and readable(designs, eligible.account) and (eligible.account = owners.account or exists (
                        select from group_members where group_members."group" = owners."group" and group_members.account = eligible.account
                    ))
                ) as "accounts!"
            from designs
            join owners on owners.design = designs.id or owners.team = designs.team and owners.label = any(designs.labels)
            left join accounts on accounts.id = owners.account
            left join groups on groups.id = owners."group"
            where designs.id = wanted.id
            offset 0
        ) as found
        order by lower("heading!"), "name!", found.id
        "#,
        &column(designs, |design| design.0),
    )
    .fetch_all(db)
    .await?;
    let owners = rows.into_iter().map(|row| {
        let accounts = row.accounts.into_iter().map(AccountId).collect();
        (DesignId(row.design), Owner { id: OwnerId(row.id), heading: row.heading, label: row.label, name: row.name, accounts })
    });
    Ok(group(owners))
}

/// Lists the numbers of the first ten designs in which a group owns a section or label. Skips archived designs, which cannot be changed.
pub async fn list_designs_by_group(db: impl PgExecutor<'_>, group: GroupId) -> sqlx::Result<Vec<i32>> {
    sqlx::query_scalar!(
        r#"
        select number from designs
        where archived_at is null and exists (
            select from owners
            where owners."group" = $1 and (owners.design = designs.id or owners.team = designs.team and owners.label = any(designs.labels))
        )
        order by number
        limit 10
        "#,
        group.0,
    )
    .fetch_all(db)
    .await
}

/// Adds an owner to a section. Fails with `duplicate` if they already own it.
pub async fn insert(
    db: &mut Writer,
    design: DesignId,
    (id, heading, party): (OwnerId, &str, Party),
    duplicate: impl FnOnce() -> AppError,
) -> Result<(), DbError> {
    sqlx::query!(
        r#"insert into owners (id, design, heading, account, "group") values ($1, $2, $3, $4, $5)"#,
        id.0,
        design.0,
        heading,
        party.person().map(|account| account.0),
        party.group().map(|group| group.0),
    )
    .execute(&mut **db)
    .await
    .on_constraint("owners_key", duplicate)?;
    Ok(())
}

/// Removes an owner, and returns their account unless they are a group.
pub async fn delete(db: &mut Writer, owner: OwnerId) -> sqlx::Result<Option<AccountId>> {
    let account = sqlx::query_scalar!("delete from owners where id = $1 returning account", owner.0).fetch_optional(&mut **db).await?;
    Ok(account.flatten().map(AccountId))
}

/// Replaces a proposal's review requests to owners. Existing requests keep their time.
pub async fn replace_requests(db: &mut Writer, proposal: ProposalId, owners: &[OwnerId], at: OffsetDateTime) -> sqlx::Result<()> {
    let ids: Vec<Uuid> = owners.iter().map(|owner| owner.0).collect();
    sqlx::query!("delete from review_requests where proposal = $1 and owner is not null and owner <> all($2)", proposal.0, &ids)
        .execute(&mut **db)
        .await?;
    sqlx::query!(
        r#"
        insert into review_requests (proposal, owner, requested_at)
        select $1, owner, $3 from unnest($2::uuid[]) as owner
        on conflict (proposal, account, "group", owner, (components is null)) do nothing
        "#,
        proposal.0,
        &ids,
        at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Replaces a proposal's review requests to the groups that own components, given as pairs such as (`@payments`, `ledger`).
/// Existing requests keep their time.
pub async fn replace_component_requests(
    db: &mut Writer,
    (team, proposal): (TeamId, ProposalId),
    components: &[(String, String)],
    at: OffsetDateTime,
) -> sqlx::Result<()> {
    let (owners, components): (Vec<String>, Vec<String>) = components.iter().cloned().unzip();
    sqlx::query!(
        r#"
        delete from review_requests
        where proposal = $1 and components is not null
            and "group" not in (select id from groups where team = $2 and '@' || name = any($3))
        "#,
        proposal.0,
        team.0,
        &owners,
    )
    .execute(&mut **db)
    .await?;
    sqlx::query!(
        r#"
        insert into review_requests (proposal, "group", components, requested_at)
        select $1::uuid, groups.id, array_agg(owned.component order by owned.component), $5::timestamptz
        from unnest($3::text[], $4::text[]) as owned (owner, component)
        join groups on groups.team = $2 and '@' || groups.name = owned.owner
        group by groups.id
        on conflict (proposal, account, "group", owner, (components is null)) do update set components = excluded.components
        "#,
        proposal.0,
        team.0,
        &owners,
        &components,
        at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}
