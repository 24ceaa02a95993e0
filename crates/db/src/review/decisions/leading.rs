//! What a design's page needs of its decisions, without their texts.

use model::account::Person;
use model::decision::{OpenRisk, Refusal, ThreadOutcome, Vote};
use model::gate::Requirement;
use model::ids::{AccountId, DesignId};
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;

use super::gate::StoredRequirement;
use crate::decode::{parse_enum, person};

pub struct DecisionBrief {
    pub version: i32,
    /// The proposal's number.
    pub proposal: i32,
    /// The proposal's title.
    pub title: String,
    /// The corrected summary or, without one, the proposal's rationale.
    pub summary: String,
    /// The person who merged, with their token, if they wrote a summary.
    pub summary_by: Option<Person>,
    pub votes: Vec<Vote>,
    /// The gate at the time of the merge.
    pub gate: Vec<Requirement>,
    pub authors: Vec<Person>,
    /// The asked reviewers whose verdict the merge did not wait for.
    pub awaited: Vec<AccountId>,
    /// The threads that were still open.
    pub open: Vec<OpenRisk>,
    pub outcomes: Vec<ThreadOutcome>,
    /// The names in it that must not be shown.
    pub erased_names: Vec<String>,
    pub imported: bool,
    pub proposer: Person,
    pub merger: Person,
    pub at: OffsetDateTime,
}

/// Lists a design's decisions, oldest first, or only that of one version.
pub async fn list_briefs(db: impl PgExecutor<'_>, design: DesignId, only: Option<i32>) -> sqlx::Result<Vec<DecisionBrief>> {
    let rows = sqlx::query!(
        r#"
        select decisions.version as "version!", proposals.number as "number!", proposals.title as "title!",
            decisions.merged_at as "merged_at!", decisions.erased_names as "erased_names!",
            coalesce(decisions.corrected_summary, decisions.summary, without_authors(decisions.why, decisions.erased_names)) as "summary!",
            decisions.summary is not null as "has_summary!", decisions.gate as "gate!: Json<Vec<StoredRequirement>>",
            case when mergers.erased_at is null and decisions.via <> all(decisions.erased_names) then decisions.via end as "via?",
            decisions.authors as "authors!: Json<Vec<Person>>", decisions.awaited,
            decisions.votes as "votes!: Json<Vec<Vote>>", decisions.risks as "risks!: Json<Vec<OpenRisk>>",
            coalesce(decisions.outcomes, '[]') as "outcomes!: Json<Vec<ThreadOutcome>>", decisions.imported is not null as "imported!",
            proposers.id as "proposer?", proposers.name as "proposer_name?", mergers.id as "merger?", mergers.name as "merger_name?"
        from decisions
        join proposals on proposals.id = decisions.proposal
        left join accounts as proposers on proposers.id = proposals.created_by
        left join accounts as mergers on mergers.id = decisions.merged_by
        where decisions.design = $1 and ($2::integer is null or decisions.version = $2)
        order by decisions.version
        "#,
        design.0,
        only,
    )
    .fetch_all(db)
    .await?;
    let briefs = rows.into_iter().map(|row| DecisionBrief {
        version: row.version,
        proposal: row.number,
        title: row.title,
        summary: row.summary,
        summary_by: row.has_summary.then(|| person(row.merger, row.merger_name.clone()).via(row.via)),
        votes: row.votes.0,
        gate: row.gate.0.into_iter().map(StoredRequirement::into_requirement).collect(),
        authors: row.authors.0,
        awaited: row.awaited.into_iter().flatten().map(AccountId).collect(),
        open: row.risks.0,
        outcomes: row.outcomes.0,
        erased_names: row.erased_names,
        imported: row.imported,
        proposer: person(row.proposer, row.proposer_name),
        merger: person(row.merger, row.merger_name),
        at: row.merged_at,
    });
    Ok(briefs.collect())
}

/// Returns the reason that was given for a design's latest change of state.
pub async fn find_state_reason(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Option<String>> {
    let query = sqlx::query_scalar!(
        "select nullif(detail ->> 'reason', '') from history where design = $1 and verb = 'became' order by at desc, id desc limit 1",
        design.0,
    );
    Ok(query.fetch_optional(db).await?.flatten())
}

/// Finds the latest rejection or deferral of a design that has no accepted text and no open proposal.
pub async fn find_refusal(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Option<Refusal>> {
    let row = sqlx::query!(
        r#"
        select proposals.number, proposals.closed_as as "closed_as!", coalesce(proposals.close_reason, '') as "reason!",
            proposals.closed_at as "at!", accounts.id as "by?", accounts.name as "by_name?", proposals.closed_by_import
        from proposals
        left join accounts on accounts.id = proposals.closed_by
        where proposals.design = $1 and proposals.closed_as is not null
            and not exists (select from proposals as other where other.design = $1 and other.state <> 'closed')
        order by proposals.closed_at desc, proposals.number desc
        limit 1
        "#,
        design.0,
    )
    .fetch_optional(db)
    .await?;
    row.map(|row| {
        let by = person(row.by, row.by_name);
        Ok(Refusal {
            closed_as: parse_enum(&row.closed_as)?,
            proposal: row.number,
            reason: row.reason,
            by,
            at: row.at,
            imported: row.closed_by_import,
        })
    })
    .transpose()
}

/// Returns those of `accounts` that exist, with today's names.
pub async fn list_people(db: impl PgExecutor<'_>, accounts: &[AccountId]) -> sqlx::Result<Vec<Person>> {
    let ids: Vec<_> = accounts.iter().map(|account| account.0).collect();
    let rows = sqlx::query!("select id, name from accounts where id = any($1) order by name, id", &ids).fetch_all(db).await?;
    Ok(rows.into_iter().map(|row| Person { id: Some(AccountId(row.id)), name: row.name, via: None }).collect())
}

/// Lists by name the members whose approvals counted in any merge of a design, and who can still review it.
pub async fn list_approvers(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Vec<Person>> {
    let query = sqlx::query!(
        "
        select accounts.id, accounts.name
        from designs
        join eligible on eligible.team = designs.team and eligible.account in (select approvers($1)) and readable(designs, eligible.account)
        join accounts on accounts.id = eligible.account
        where designs.id = $1
        order by accounts.name, accounts.id
        ",
        design.0,
    );
    Ok(query.fetch_all(db).await?.into_iter().map(|row| person(Some(row.id), Some(row.name))).collect())
}
