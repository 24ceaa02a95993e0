//! Reads what the index is made from.

use model::ids::{DesignId, ProposalId, TeamId};
use sqlx::PgExecutor;
use uuid::Uuid;

pub struct DesignSource {
    pub id: DesignId,
    pub team: TeamId,
    pub number: i32,
    pub title: String,
}

/// Also keeps the design from being deleted until the transaction ends. No other change waits for this lock.
pub async fn find_design(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Option<DesignSource>> {
    let row = sqlx::query!("select team, number, title from designs where id = $1 for key share", design.0).fetch_optional(db).await?;
    Ok(row.map(|row| DesignSource { id: design, team: TeamId(row.team), number: row.number, title: row.title }))
}

pub struct ProposalSource {
    pub id: ProposalId,
    pub number: i32,
    pub title: String,
    pub is_closed: bool,
    /// The size of its log.
    pub bytes: i64,
}

/// Lists the unmerged proposals that have been edited, the open ones first.
pub async fn list_proposals(db: impl PgExecutor<'_>, design: DesignId, limit: i64) -> sqlx::Result<Vec<ProposalSource>> {
    let rows = sqlx::query!(
        r#"
        select id, number, title, state = 'closed' as "is_closed!", log_bytes(id) as "bytes!"
        from proposals
        where design = $1 and state <> 'merged' and (select head from logs where logs.id = proposals.id) > 0
        order by state = 'closed', number desc
        limit $2
        "#,
        design.0,
        limit,
    )
    .fetch_all(db)
    .await?;
    Ok(rows
        .into_iter()
        .map(|row| ProposalSource {
            id: ProposalId(row.id),
            number: row.number,
            title: row.title,
            is_closed: row.is_closed,
            bytes: row.bytes,
        })
        .collect())
}

pub struct DecisionSource {
    /// `None` for a rejection or deferral.
    pub version: Option<i32>,
    pub proposal: i32,
    /// Its summary and reason, and the words of its risks and follow-ups, as Markdown.
    pub words: String,
    /// Names that must not be shown or found.
    pub erased_names: Vec<String>,
}

pub async fn list_decisions(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Vec<DecisionSource>> {
    sqlx::query_as!(
        DecisionSource,
        r#"
        select decided.version, proposals.number as proposal, decided.erased_names as "erased_names!",
            concat_ws(
                E'\n\n', decided.summary, decided.why, case when previous_version($1, decided.version) > 0 then proposals.title end,
                (select coalesce(corrected_words, words) from summaries where design = $1 and version = decided.version),
                (select string_agg(outcome ->> 'words', E'\n\n') from jsonb_array_elements(decided.outcomes) as outcome)
            ) as "words!"
        from written_decisions as decided
        join proposals on proposals.id = decided.proposal
        where decided.design = $1
        order by decided.at desc, proposals.number desc
        "#,
        design.0,
    )
    .fetch_all(db)
    .await
}

pub struct RemarkSource {
    pub id: Uuid,
    pub body: String,
    /// The words that its thread is on.
    pub quote: String,
    pub hash: i64,
}

/// Lists a design's remarks that are not in the index, oldest first.
pub async fn list_new_remarks(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Vec<RemarkSource>> {
    sqlx::query_as!(
        RemarkSource,
        r#"
        select id as "id!", body as "body!", quote as "quote!", hashtextextended(body || quote, 0) as "hash!"
        from remarks
        where design = $1 and id not in (select source from search_remarks where design = $1)
        order by at, id
        "#,
        design.0,
    )
    .fetch_all(db)
    .await
}

/// The design of a proposal for which related designs are sought.
pub struct DraftSource {
    /// The team's slug.
    pub slug: String,
    pub number: i32,
    /// The design's title and, for a change, the proposal's.
    pub title: String,
}

pub async fn find_draft(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Option<DraftSource>> {
    sqlx::query_as!(
        DraftSource,
        r#"
        select teams.slug, designs.number,
            concat_ws(' ', designs.title, case when proposals.number > 1 then proposals.title end) as "title!"
        from proposals
        join designs on designs.id = proposals.design
        join teams on teams.id = designs.team
        where proposals.id = $1
        "#,
        proposal.0,
    )
    .fetch_optional(db)
    .await
}
