//! Corrected summaries. The newest words stand beside the first ones, and the history has every correction.

use std::ops::RangeInclusive;

use model::decision::Correction;
use model::ids::DesignId;
use sqlx::PgExecutor;

use crate::Writer;
use crate::decode::person;

/// Returns what somebody wrote for a version's merge, with its corrections.
pub async fn find_merge_summary(db: impl PgExecutor<'_>, design: DesignId, version: i32) -> sqlx::Result<Option<String>> {
    let query = sqlx::query_scalar!(
        "
        select coalesce(summary, nullif(why, ''), (select title from proposals where id = proposal and previous_version($1, version) > 0))
        from written_decisions
        where design = $1 and version = $2
        ",
        design.0,
        version,
    );
    Ok(query.fetch_optional(db).await?.flatten())
}

pub async fn correct_merge_summary(db: &mut Writer, design: DesignId, version: i32, words: &str) -> sqlx::Result<()> {
    let query = sqlx::query!("update decisions set corrected_summary = $3 where design = $1 and version = $2", design.0, version, words);
    query.execute(&mut **db).await.map(drop)
}

/// Corrects what was said to hold after these amendments.
pub async fn correct_summaries(db: &mut Writer, design: DesignId, versions: RangeInclusive<i32>, words: &str) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "update summaries set corrected_words = $4 where design = $1 and version between $2 and $3",
        design.0,
        versions.start(),
        versions.end(),
        words,
    );
    query.execute(&mut **db).await.map(drop)
}

/// Lists a design's corrections, oldest first.
pub async fn list_corrections(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Vec<Correction>> {
    let query = sqlx::query!(
        r#"
        select (detail ->> 'version')::integer as "version!", detail ->> 'earlier' as "earlier!", detail ->> 'words' as "words!", at, via,
            accounts.id as "by?", accounts.name as "by_name?"
        from history
        left join accounts on accounts.id = history.account
        where design = $1 and verb = 'summary_corrected'
        order by at, history.id
        "#,
        design.0,
    );
    let corrections = query.fetch_all(db).await?.into_iter().map(|row| Correction {
        version: row.version,
        earlier: row.earlier,
        words: row.words,
        by: person(row.by, row.by_name).via(row.via),
        at: row.at,
    });
    Ok(corrections.collect())
}
