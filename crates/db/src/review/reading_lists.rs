//! The sections that reviewers are asked to read.

use std::collections::HashMap;

use model::ids::{AccountId, ProposalId};
use model::request::ReadingList;
use sqlx::PgExecutor;
use sqlx::types::Json;

use crate::Writer;

/// Stores a list, unless its person or group is not asked to review.
pub async fn upsert(db: &mut Writer, proposal: ProposalId, list: &ReadingList) -> sqlx::Result<()> {
    sqlx::query!(
        r#"
        insert into reading_lists (proposal, account, "group", sections)
        select $1::uuid, $2::uuid, $3::uuid, $4::jsonb
        where exists (select from asked where asked.proposal = $1 and (asked.account = $2 or asked."group" = $3))
        on conflict (proposal, account, "group") do update set sections = excluded.sections
        "#,
        proposal.0,
        list.who.person().map(|account| account.0),
        list.who.group().map(|group| group.0),
        Json(&list.sections) as _,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Returns each reviewer's heading paths: those of their own list, or else those of the groups that they are asked through.
pub async fn load(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<HashMap<AccountId, Vec<Vec<String>>>> {
    let rows = sqlx::query!(
        r#"
        select asked.account as "account!", lists.account is not null as "own!", lists.sections as "sections: Json<Vec<Vec<String>>>"
        from reading_lists as lists
        join asked on asked.proposal = $1 and (asked.account = lists.account or asked."group" = lists."group")
        where lists.proposal = $1
        order by 2, lists."group"
        "#,
        proposal.0,
    )
    .fetch_all(db)
    .await?;
    let mut lists: HashMap<AccountId, Vec<Vec<String>>> = HashMap::new();
    for row in rows {
        let paths = lists.entry(AccountId(row.account)).or_default();
        paths.retain(|path| !row.own && !row.sections.0.contains(path));
        paths.extend(row.sections.0);
    }
    Ok(lists)
}
