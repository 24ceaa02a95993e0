//! Reads the words of the few designs and remarks that are shown. The caller has checked that the viewer can read them.

use model::account::Person;
use model::ids::{TeamId, ThreadId};
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;
use uuid::Uuid;

use super::IndexedText;
use crate::decode::person;

pub struct IndexedDesign {
    pub id: Uuid,
    pub number: i32,
    pub title: String,
    pub texts: Json<Vec<IndexedText>>,
}

pub async fn list_designs(db: impl PgExecutor<'_>, team: TeamId, numbers: &[i32]) -> sqlx::Result<Vec<IndexedDesign>> {
    sqlx::query_as!(
        IndexedDesign,
        r#"
        select designs.id, designs.number, designs.title, search_texts.texts as "texts: Json<Vec<IndexedText>>"
        from designs
        join search_texts on search_texts.design = designs.id
        where designs.team = $1 and designs.number = any($2)
        "#,
        team.0,
        numbers,
    )
    .fetch_all(db)
    .await
}

pub struct IndexedRemark {
    pub id: i32,
    /// The id of the comment or review.
    pub source: Uuid,
    /// `None` for a review.
    pub thread: Option<ThreadId>,
    /// The number of its proposal, and whether that is merged.
    pub proposal: Option<(i32, bool)>,
    pub by: Person,
    pub body: String,
    pub quote: String,
    pub at: OffsetDateTime,
}

pub async fn list_remarks(db: impl PgExecutor<'_>, ids: &[i32]) -> sqlx::Result<Vec<IndexedRemark>> {
    let rows = sqlx::query!(
        r#"
        select indexed.id as "id!", indexed.source as "source!", remark.thread as "thread?", remark.via as "via?", remark.body as "body!",
            remark.quote as "quote!", remark.at as "at!", proposals.number as "proposal?", proposals.state = 'merged' as "is_merged?",
            accounts.id as "by?", accounts.name as "by_name?"
        from search_remarks as indexed
        cross join lateral (select thread, proposal, author, via, body, quote, at from remarks where id = indexed.source offset 0) as remark
        left join proposals on proposals.id = remark.proposal
        left join accounts on accounts.id = remark.author
        where indexed.id = any($1)
        "#,
        ids,
    )
    .fetch_all(db)
    .await?;
    let remarks = rows.into_iter().map(|row| IndexedRemark {
        id: row.id,
        source: row.source,
        thread: row.thread.map(ThreadId),
        proposal: row.proposal.zip(row.is_merged),
        by: person(row.by, row.by_name).via(row.via),
        body: row.body,
        quote: row.quote,
        at: row.at,
    });
    Ok(remarks.collect())
}

/// A design with its founding decision or, while nothing is accepted or open, its last rejection or deferral.
pub struct DecisionLine {
    pub design: Uuid,
    pub number: i32,
    pub title: String,
    /// `None` while it is undecided.
    pub decided: Option<OffsetDateTime>,
    /// The decision as Markdown, if somebody wrote one.
    pub words: Option<String>,
    pub opening: String,
    /// The date that its imported file gave; see [`model::origin::Origin::date`].
    pub dated: Option<String>,
    /// Whether an import decided it, and the file gave no date.
    pub is_undated: bool,
}

pub async fn list_decision_lines(db: impl PgExecutor<'_>, team: TeamId, numbers: &[i32]) -> sqlx::Result<Vec<DecisionLine>> {
    let query = sqlx::query_as!(
        DecisionLine,
        r#"
        select designs.id as design, designs.number, designs.title, decided.at as "decided?", decided.words as "words?",
            coalesce((select opening from search_texts where design = designs.id), '') as "opening!",
            (select origin ->> 'date' from sources where design = designs.id) as "dated?",
            (designs.dated_at is null and decided.at <= designs.imported_at) is true as "is_undated!"
        from designs
        left join lateral (
            select at, nullif(coalesce(summary, why), '') as words
            from written_decisions
            where design = designs.id and (version is not null or not exists (
                select from proposals where design = designs.id and state in ('draft', 'in_review')
            ))
            order by version nulls last, at desc
            limit 1
        ) as decided on true
        where designs.team = $1 and designs.number = any($2)
        "#,
        team.0,
        numbers,
    );
    query.fetch_all(db).await
}
