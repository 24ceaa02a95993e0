//! The reports of moved text that are stored with a document's log.

use model::ids::{AccountId, ProposalId};
use sqlx::PgExecutor;

/// A report that a room has checked.
#[derive(Clone, Debug)]
pub struct NewReport {
    /// The client and clock of the first copied character.
    pub copy: (u64, u32),
    pub account: AccountId,
    pub report: Vec<u8>,
    pub weight: i32,
    pub origins: Vec<u8>,
}

/// Stores reports in their order. A report that is sent again changes nothing.
pub async fn insert(db: impl PgExecutor<'_>, document: ProposalId, reports: &[&NewReport]) -> sqlx::Result<()> {
    let clients: Vec<i64> = reports.iter().map(|new| new.copy.0.cast_signed()).collect();
    let clocks: Vec<i64> = reports.iter().map(|new| i64::from(new.copy.1)).collect();
    let accounts: Vec<uuid::Uuid> = reports.iter().map(|new| new.account.0).collect();
    let bytes: Vec<Vec<u8>> = reports.iter().map(|new| new.report.clone()).collect();
    let weights: Vec<i32> = reports.iter().map(|new| new.weight).collect();
    let origins: Vec<Vec<u8>> = reports.iter().map(|new| new.origins.clone()).collect();
    sqlx::query!(
        "
        insert into move_reports (document, client, clock, account, report, weight, origins)
        select $1, client, clock, account, report, weight, origins
        from unnest($2::bigint[], $3::bigint[], $4::uuid[], $5::bytea[], $6::integer[], $7::bytea[])
            with ordinality as given (client, clock, account, report, weight, origins, place)
        order by place
        on conflict do nothing
        ",
        document.0,
        &clients,
        &clocks,
        &accounts,
        &bytes,
        &weights,
        &origins,
    )
    .execute(db)
    .await?;
    Ok(())
}

/// Deletes each account's oldest reports beyond a number and a size. So nobody can push out a colleague's reports.
pub async fn delete_oldest(db: impl PgExecutor<'_>, document: ProposalId, count: i64, bytes: i64) -> sqlx::Result<()> {
    sqlx::query!(
        "
        delete from move_reports
        where document = $1 and (client, clock) in (
            select client, clock
            from (
                select client, clock, count(*) over newer as number, sum(octet_length(report) + octet_length(origins)) over newer as size
                from move_reports
                where document = $1
                window newer as (partition by account order by nth desc)
            ) as counted
            where number > $2::bigint or size > $3::bigint
        )
        ",
        document.0,
        count,
        bytes,
    )
    .execute(db)
    .await?;
    Ok(())
}

/// Lists the newest reports with their weights, up to a number and a total weight, oldest first.
pub async fn list_newest(db: impl PgExecutor<'_>, document: ProposalId, count: i64, weight: i64) -> sqlx::Result<Vec<(Vec<u8>, i32)>> {
    let query = sqlx::query!(
        r#"
        select report as "report!", weight as "weight!"
        from (
            select nth, report, weight, sum(weight) over (order by nth desc) as total
            from move_reports
            where document = $1 and weight <= $3::bigint
            order by nth desc
            limit $2::bigint
        ) as newest
        where total <= $3::bigint
        order by nth
        "#,
        document.0,
        count,
        weight,
    );
    Ok(query.fetch_all(db).await?.into_iter().map(|row| (row.report, row.weight)).collect())
}

pub async fn list_origins(db: impl PgExecutor<'_>, document: ProposalId) -> sqlx::Result<Vec<Vec<u8>>> {
    sqlx::query_scalar!("select origins from move_reports where document = $1 order by nth", document.0).fetch_all(db).await
}
