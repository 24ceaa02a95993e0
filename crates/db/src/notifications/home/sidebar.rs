//! What leads to somebody's work from every page, and to a team if they have none.

use model::account::{Person, RecentDesign};
use model::ids::AccountId;
use sqlx::PgExecutor;

use crate::decode::person;

/// Lists the four designs in which the account acted last. Restricted ones are left out, because devices keep copies of pages.
pub async fn list_recent(db: impl PgExecutor<'_>, account: AccountId) -> sqlx::Result<Vec<RecentDesign>> {
    sqlx::query_as!(
        RecentDesign,
        r#"
        select designs.title as "title!",
            '/teams/' || teams.slug || '/designs/' || designs.number as "link!"
        from (
            select design, max(at) as at
            from (
                (
                    select design, at from history
                    -- importing an archive is no work on its designs
                    where account = $1 and at is distinct from (select imported_at from designs where id = history.design)
                    order by at desc
                    limit 50
                )
                union all
                (select (select design from proposals where id = reviews.proposal), at from reviews where account = $1 order by at desc limit 20)
            ) as acts
            group by design
        ) as acted
        join designs on designs.id = acted.design and designs.archived_at is null and not designs.restricted
        join active_members as members on members.team = designs.team and members.account = $1
        join teams on teams.id = designs.team
        order by acted.at desc, designs.id
        limit 4
        "#,
        account.0,
    )
    .fetch_all(db)
    .await
}

/// Lists the first operators by name.
pub async fn list_operators(db: impl PgExecutor<'_>) -> sqlx::Result<Vec<Person>> {
    let rows = sqlx::query!("select id, name from accounts where operator and suspended_at is null order by name, id limit 3");
    Ok(rows.fetch_all(db).await?.into_iter().map(|row| person(Some(row.id), Some(row.name))).collect())
}
