//! Labels of designs, and the policies and owners that teams attach to labels.

use model::error::AppError;
use model::ids::{AccountId, DesignId, OwnerId, TeamId};
use model::label::Label;
use model::owner::Owner;
use model::policy::Policy;
use model::request::Party;
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;

use crate::{DbError, OnConstraint, Writer};

pub async fn list_by_design(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Vec<String>> {
    sqlx::query_scalar!("select labels from designs where id = $1", design.0).fetch_one(db).await
}

/// Replaces a design's labels. The design must be locked.
pub async fn update_for_design(db: &mut Writer, design: DesignId, labels: &[String], at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!("update designs set labels = $2, changed_at = greatest(changed_at, $3) where id = $1", design.0, labels, at)
        .execute(&mut **db)
        .await?;
    Ok(())
}

/// Lists a team's labels that have a policy or an owner, ordered by name.
pub async fn list_by_team(db: impl PgExecutor<'_>, team: TeamId) -> sqlx::Result<Vec<Label>> {
    let rows = sqlx::query!(
        r#"
        select labels.name, labels.policy as "policy: Json<Policy>",
            coalesce((
                select jsonb_agg(
                    jsonb_build_object(
                        'id', owners.id, 'heading', '#' || owners.label, 'label', true, 'name', coalesce(accounts.name, '@' || groups.name)
                    )
                    order by coalesce(accounts.name, '@' || groups.name), owners.id
                )
                from owners
                left join accounts on accounts.id = owners.account
                left join groups on groups.id = owners."group"
                where owners.team = labels.team and owners.label = labels.name
            ), '[]') as "owners!: Json<Vec<Owner>>"
        from labels
        where labels.team = $1
        order by labels.name
        "#,
        team.0,
    )
    .fetch_all(db)
    .await?;
    let labels = rows.into_iter();
    Ok(labels.map(|row| Label { name: row.name, policy: row.policy.map(|policy| policy.0), owners: row.owners.0 }).collect())
}

/// Counts the designs of each label in use, among those that the viewer can read and that are not archived.
pub async fn count_designs(db: impl PgExecutor<'_>, team: TeamId, viewer: AccountId) -> sqlx::Result<Vec<(String, usize)>> {
    let rows = sqlx::query!(
        r#"
        select label as "label!", count(*) as "designs!"
        from designs, unnest(designs.labels) as label
        where designs.team = $1 and designs.archived_at is null and readable(designs, $2)
        group by label
        order by label
        "#,
        team.0,
        viewer.0,
    )
    .fetch_all(db)
    .await?;
    Ok(rows.into_iter().map(|row| (row.label, row.designs.try_into().unwrap_or_default())).collect())
}

/// Sets a label's policy. With `None` the team's policy applies.
pub async fn update_policy(db: &mut Writer, team: TeamId, label: &str, policy: Option<Policy>) -> sqlx::Result<()> {
    sqlx::query!(
        "insert into labels (team, name, policy) values ($1, $2, $3) on conflict (team, name) do update set policy = excluded.policy",
        team.0,
        label,
        policy.map(Json) as _,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Adds an owner to a label. Fails with `duplicate` if they already own it.
pub async fn add_owner(
    db: &mut Writer,
    team: TeamId,
    (id, label, party): (OwnerId, &str, Party),
    duplicate: impl FnOnce() -> AppError,
) -> Result<(), DbError> {
    sqlx::query!("insert into labels (team, name) values ($1, $2) on conflict do nothing", team.0, label).execute(&mut **db).await?;
    sqlx::query!(
        r#"insert into owners (id, team, label, account, "group") values ($1, $2, $3, $4, $5)"#,
        id.0,
        team.0,
        label,
        party.person().map(|account| account.0),
        party.group().map(|group| group.0),
    )
    .execute(&mut **db)
    .await
    .on_constraint("owners_key", duplicate)?;
    Ok(())
}

/// Removes a label's owner. Returns the label if the owner existed.
pub async fn remove_owner(db: &mut Writer, team: TeamId, owner: OwnerId) -> sqlx::Result<Option<String>> {
    let label = sqlx::query_scalar!(r#"delete from owners where team = $1 and id = $2 returning label as "label!""#, team.0, owner.0);
    label.fetch_optional(&mut **db).await
}

/// Deletes labels that have neither a policy nor an owner.
pub async fn delete_unused(db: &mut Writer, team: TeamId) -> sqlx::Result<()> {
    sqlx::query!(
        "
        delete from labels
        where team = $1 and policy is null
            and not exists (select from owners where owners.team = labels.team and owners.label = labels.name)
        ",
        team.0,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}
