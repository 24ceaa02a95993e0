//! The risks and disagreements that no longer apply. A row is added once, and never updated.

use model::decision::Retirement;
use model::ids::{AccountId, DesignId, RiskId};
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::Writer;
use crate::decode::person;

/// Returns false if it was retired already. `version` is the one whose merge kept it.
pub async fn retire_risk(
    db: &mut Writer,
    design: DesignId,
    (risk, version): (RiskId, i32),
    reason: &str,
    by: AccountId,
    at: OffsetDateTime,
) -> sqlx::Result<bool> {
    let query = sqlx::query!(
        "insert into retired_risks (design, version, risk, reason, retired_by, at) values ($1, $2, $3, $4, $5, $6) on conflict do nothing",
        design.0,
        version,
        risk.0,
        reason,
        by.0,
        at,
    );
    Ok(query.execute(&mut **db).await?.rows_affected() == 1)
}

pub async fn list_retirements(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Vec<(RiskId, Retirement)>> {
    let rows = sqlx::query!(
        r#"
        select retired_risks.risk as "risk!", retired_risks.reason as "reason!", retired_risks.at as "at!",
            accounts.id as "by?", accounts.name as "by_name?"
        from retired_risks
        left join accounts on accounts.id = retired_risks.retired_by
        where retired_risks.design = $1
        "#,
        design.0,
    )
    .fetch_all(db)
    .await?;
    let retirements =
        rows.into_iter().map(|row| (RiskId(row.risk), Retirement { by: person(row.by, row.by_name), reason: row.reason, at: row.at }));
    Ok(retirements.collect())
}
