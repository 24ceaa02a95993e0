//! Merge policies of teams and of individual designs.

use std::collections::HashMap;

use model::ids::{DesignId, TeamId};
use model::policy::{EffectivePolicy, Policy};
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;

use crate::Writer;
use crate::batch::column;

pub async fn find_by_team(db: impl PgExecutor<'_>, team: TeamId) -> sqlx::Result<Policy> {
    let policy = sqlx::query_scalar!(r#"select policy as "policy: Json<Policy>" from teams where id = $1"#, team.0).fetch_one(db).await?;
    Ok(policy.map_or_else(Policy::default, |policy| policy.0))
}

/// Returns the policy in effect for a design.
pub async fn find_by_design(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<EffectivePolicy> {
    load_by_designs(db, &[design]).await?.remove(&design).ok_or(sqlx::Error::RowNotFound)
}

/// Does the same for many.
pub async fn load_by_designs(db: impl PgExecutor<'_>, designs: &[DesignId]) -> sqlx::Result<HashMap<DesignId, EffectivePolicy>> {
    let rows = sqlx::query!(
        r#"
        select wanted.id as "design!", found.* from unnest((select $1::uuid[])) as wanted (id), lateral (
            select designs.policy as "own: Json<Policy>", teams.policy as "team: Json<Policy>",
                coalesce((
                    select jsonb_agg(jsonb_build_array(labels.name, labels.policy) order by labels.name)
                    from labels
                    where labels.team = designs.team and labels.name = any(designs.labels) and labels.policy is not null
                ), '[]') as "labels!: Json<Vec<(String, Policy)>>"
            from designs
            join teams on teams.id = designs.team
            where designs.id = wanted.id
            offset 0
        ) as found
        "#,
        &column(designs, |design| design.0),
    )
    .fetch_all(db)
    .await?;
    let policies = rows.into_iter().map(|row| {
        (DesignId(row.design), EffectivePolicy::resolve(row.own.map(|policy| policy.0), row.labels.0, row.team.map(|policy| policy.0)))
    });
    Ok(policies.collect())
}

/// Sets a team's policy. The policy must be locked.
pub async fn update_for_team(db: &mut Writer, team: TeamId, policy: Policy) -> sqlx::Result<()> {
    sqlx::query!("update teams set policy = $2 where id = $1", team.0, Json(policy) as _).execute(&mut **db).await?;
    Ok(())
}

/// Sets a design's own policy. With `None` the team's policy applies. The design must be locked.
pub async fn update_for_design(db: &mut Writer, design: DesignId, policy: Option<Policy>, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!(
        "update designs set policy = $2, changed_at = greatest(changed_at, $3) where id = $1",
        design.0,
        policy.map(Json) as _,
        at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}
