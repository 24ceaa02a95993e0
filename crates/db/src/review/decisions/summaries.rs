//! What people said holds after each amendment. A row is added once, and only a correction is added to it.

use model::decision::Summary;
use model::ids::{AccountId, DesignId};
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::Writer;
use crate::decode::person;

/// Returns false if the version has a summary already.
pub async fn insert_summary(
    db: &mut Writer,
    design: DesignId,
    version: i32,
    words: &str,
    by: AccountId,
    at: OffsetDateTime,
) -> sqlx::Result<bool> {
    let query = sqlx::query!(
        "insert into summaries (design, version, words, account, at) values ($1, $2, $3, $4, $5) on conflict do nothing",
        design.0,
        version,
        words,
        by.0,
        at,
    );
    Ok(query.execute(&mut **db).await?.rows_affected() == 1)
}

/// Lists the first decision's words and the later summaries, oldest first. Words that are repeated keep their writer.
pub async fn list_summaries(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Vec<Summary>> {
    let query = sqlx::query!(
        r#"
        select said.version as "version!", said.words as "words!", said.at as "at!", said.via as "via?",
            accounts.id as "by?", accounts.name as "by_name?"
        from (
            select version, coalesce(corrected_words, words) as words, account, via, at from summaries where design = $1
            union all
            -- a merge without a summary leads with the proposer's reason
            select first.version, coalesce(first.summary, first.why),
                case when decisions.summary is null then proposals.created_by else decisions.merged_by end, null, first.at
            from written_decisions as first
            join decisions on decisions.design = $1 and decisions.version = first.version
            join proposals on proposals.id = decisions.proposal
            where first.design = $1 and first.version = (select min(number) from versions where design = $1)
        ) as said
        left join accounts on accounts.id = said.account
        where said.words <> ''
        order by said.version
        "#,
        design.0,
    );
    let mut summaries: Vec<Summary> = Vec::new();
    for row in query.fetch_all(db).await? {
        let own = person(row.by, row.by_name).via(row.via);
        let (by, confirmed_by) = match summaries.last() {
            Some(before) if before.words == row.words => (before.by.clone(), Some(own)),
            _ => (own, None),
        };
        summaries.push(Summary { version: row.version, words: row.words, by, confirmed_by, at: row.at });
    }
    Ok(summaries)
}
