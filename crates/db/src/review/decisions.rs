//! Accepted versions and their decisions, written by a merge. Nothing that a hash covers is ever updated.

use model::account::Person;
use model::decision::{DecisionSummary, Disagreement, OpenRisk, ResolvedThread, ThreadOutcome, Vote};
use model::gate::Requirement;
use model::ids::{AccountId, DesignId, ProposalId};
use model::origin::Origin;
use model::picture::PictureMap;
use model::practice::QuestionStatus;
use model::section::Section;
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;

use crate::Writer;
use crate::decode::person;

mod corrections;
mod disagreements;
mod exchanges;
mod follow_ups;
mod gate;
mod leading;
mod resolved_threads;
mod retired_risks;
mod summaries;

pub use corrections::{correct_merge_summary, correct_summaries, find_merge_summary, list_corrections};
pub use disagreements::{DisputedDecision, StoredDisagreement, StoredOverride, list_disputed};
pub use exchanges::{list_conclusions, list_exchanges, list_meeting_days};
pub use follow_ups::{
    NewFollowUp, cancel_follow_ups, find_follow_up, is_follow_up, list_agreed_follow_ups, list_assignable, list_follow_up_answers,
    list_follow_ups, save_follow_up,
};
pub use leading::{DecisionBrief, find_refusal, find_state_reason, list_approvers, list_briefs, list_people};
pub use resolved_threads::save_resolved_threads;
pub use retired_risks::{list_retirements, retire_risk};
pub use summaries::{insert_summary, list_summaries};

pub struct NewVersion<'a> {
    pub design: DesignId,
    pub number: i32,
    pub title: &'a str,
    pub text: &'a str,
    /// SHA-256 over title and text.
    pub content_hash: &'a [u8],
    /// The pictures that the text names by a path, and their hash unless there are none.
    pub pictures: (&'a PictureMap, Option<&'a [u8]>),
    pub sections: &'a [Section],
    /// The Yjs update from the previous version.
    pub update: &'a [u8],
    /// The full Yjs state.
    pub state: &'a [u8],
    pub at: OffsetDateTime,
}

pub async fn insert_version(db: &mut Writer, new: NewVersion<'_>) -> sqlx::Result<()> {
    sqlx::query!(
        "
        insert into versions (design, number, title, text, content_hash, sections, update, state, created_at, pictures, pictures_hash)
        values ($1, $2, $3, $4, $5, jsonb_set($6, '{0,rules}', '2'), $7, $8, $9, $10, $11)
        ",
        new.design.0,
        new.number,
        new.title,
        new.text,
        new.content_hash,
        Json(new.sections) as _,
        new.update,
        new.state,
        new.at,
        Json(new.pictures.0) as _,
        new.pictures.1,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

pub struct NewDecision<'a> {
    pub design: DesignId,
    /// The version that the merge creates.
    pub version: i32,
    pub proposal: ProposalId,
    pub revision: i32,
    /// The proposal's rationale.
    pub why: &'a str,
    /// Who wrote in it.
    pub authors: &'a [Person],
    /// Whose suggestions were accepted.
    pub suggesters: &'a [Person],
    /// Every vote on every revision.
    pub votes: &'a [Vote],
    /// The gate at the time of the merge.
    pub gate: &'a [Requirement],
    /// The practice questions and their answers.
    pub practices: &'a [QuestionStatus],
    /// The threads that are still open.
    pub risks: &'a [OpenRisk],
    /// What was decided and why; can be empty.
    pub summary: &'a str,
    pub outcomes: &'a [ThreadOutcome],
    pub disagreements: &'a [Disagreement],
    /// Set if an import accepts the text, and no review.
    pub imported: Option<&'a Origin>,
    /// The asked reviewers whose verdict the merge did not wait for.
    pub awaited: &'a [AccountId],
    pub by: AccountId,
    pub at: OffsetDateTime,
}

pub async fn insert(db: &mut Writer, new: NewDecision<'_>) -> sqlx::Result<()> {
    sqlx::query!(
        "
        insert into decisions (
            design, version, proposal, revision, why, authors, suggesters, votes, gate, practices, risks, merged_by, merged_at,
            summary, outcomes, imported, awaited, disagreements
        )
        values (
            $1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13,
            nullif($14, ''), nullif($15::jsonb, '[]'), $16, nullif($17::uuid[], '{}'), nullif($18::jsonb, '[]')
        )
        ",
        new.design.0,
        new.version,
        new.proposal.0,
        new.revision,
        new.why,
        Json(new.authors) as _,
        Json(new.suggesters) as _,
        Json(new.votes) as _,
        Json(new.gate.iter().map(gate::StoredRequirement::new).collect::<Vec<_>>()) as _,
        Json(new.practices) as _,
        Json(new.risks) as _,
        new.by.0,
        new.at,
        new.summary,
        Json(new.outcomes) as _,
        new.imported.map(Json) as _,
        &new.awaited.iter().map(|account| account.0).collect::<Vec<_>>(),
        Json(new.disagreements.iter().map(StoredDisagreement::new).collect::<Vec<_>>()) as _,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Lists a design's decisions, newest first, with versions below `before`.
pub async fn list(db: impl PgExecutor<'_>, design: DesignId, before: Option<i32>, limit: i64) -> sqlx::Result<Vec<DecisionSummary>> {
    let rows = sqlx::query!(
        r#"
        select decisions.version, versions.title, decisions.merged_at, accounts.id as "by?", accounts.name as "by_name?",
            case when accounts.erased_at is null and decisions.via <> all(decisions.erased_names) then decisions.via end as via,
            (select title from proposals where id = decisions.proposal and previous_version($1, decisions.version) > 0) as "amendment?"
        from decisions
        join versions on versions.design = decisions.design and versions.number = decisions.version
        left join accounts on accounts.id = decisions.merged_by
        where decisions.design = $1 and ($2::integer is null or decisions.version < $2)
        order by decisions.version desc
        limit $3
        "#,
        design.0,
        before,
        limit,
    )
    .fetch_all(db)
    .await?;
    Ok(rows
        .into_iter()
        .map(|row| DecisionSummary {
            version: row.version,
            title: row.title,
            amendment: row.amendment,
            by: person(row.by, row.by_name).via(row.via),
            at: row.merged_at,
        })
        .collect())
}

/// A decision with the text it accepted.
pub struct DecisionRow {
    pub title: String,
    pub text: String,
    /// SHA-256 over title and text.
    pub content_hash: Vec<u8>,
    pub pictures: PictureMap,
    pub pictures_hash: Option<Vec<u8>>,
    pub imported: Option<Origin>,
    /// The proposal's rationale.
    pub why: String,
    /// Who wrote in it.
    pub authors: Vec<Person>,
    /// Whose suggestions were accepted.
    pub suggesters: Vec<Person>,
    /// The proposal's number.
    pub proposal: i32,
    pub revision: i32,
    /// Every vote on every revision.
    pub votes: Vec<Vote>,
    /// The gate at the time of the merge.
    pub gate: Vec<Requirement>,
    /// The practice questions and their answers.
    pub practices: Vec<QuestionStatus>,
    /// The threads that were still open.
    pub risks: Vec<OpenRisk>,
    /// The threads that were resolved before the merge.
    pub settled: Vec<ResolvedThread>,
    pub summary: Option<String>,
    pub outcomes: Vec<ThreadOutcome>,
    pub awaited: Vec<AccountId>,
    /// The names in it that must not be shown.
    pub erased_names: Vec<String>,
    /// Who merged.
    pub by: Person,
    pub at: OffsetDateTime,
}

/// Finds the decision that created a version.
pub async fn find(db: impl PgExecutor<'_>, design: DesignId, version: i32) -> sqlx::Result<Option<DecisionRow>> {
    let row = sqlx::query!(
        r#"
        select versions.title, versions.text, versions.content_hash, decisions.revision, decisions.merged_at,
            without_authors(decisions.why, decisions.erased_names) as "why!",
            case when accounts.erased_at is null and decisions.via <> all(decisions.erased_names) then decisions.via end as via, decisions.erased_names,
            versions.pictures as "pictures: Json<PictureMap>", versions.pictures_hash, decisions.imported as "imported: Json<Origin>",
            decisions.authors as "authors: Json<Vec<Person>>", decisions.suggesters as "suggesters: Json<Vec<Person>>",
            decisions.votes as "votes: Json<Vec<Vote>>", decisions.gate as "gate: Json<Vec<gate::StoredRequirement>>",
            decisions.practices as "practices: Json<Vec<QuestionStatus>>", decisions.risks as "risks: Json<Vec<OpenRisk>>",
            decisions.settled as "settled: Json<Vec<ResolvedThread>>", coalesce(decisions.corrected_summary, decisions.summary) as summary, decisions.awaited,
            coalesce(decisions.outcomes, '[]') as "outcomes!: Json<Vec<ThreadOutcome>>",
            proposals.number as proposal, accounts.id as "by?", accounts.name as "by_name?"
        from decisions
        join versions on versions.design = decisions.design and versions.number = decisions.version
        join proposals on proposals.id = decisions.proposal
        left join accounts on accounts.id = decisions.merged_by
        where decisions.design = $1 and decisions.version = $2
        "#,
        design.0,
        version,
    )
    .fetch_optional(db)
    .await?;
    Ok(row.map(|row| DecisionRow {
        title: row.title,
        text: row.text,
        content_hash: row.content_hash,
        pictures: row.pictures.0,
        pictures_hash: row.pictures_hash,
        imported: row.imported.map(|origin| origin.0),
        why: row.why,
        proposal: row.proposal,
        revision: row.revision,
        authors: row.authors.0,
        suggesters: row.suggesters.0,
        votes: row.votes.0,
        gate: row.gate.0.into_iter().map(gate::StoredRequirement::into_requirement).collect(),
        practices: row.practices.0,
        risks: row.risks.0,
        settled: row.settled.0,
        summary: row.summary,
        outcomes: row.outcomes.0,
        awaited: row.awaited.into_iter().flatten().map(AccountId).collect(),
        erased_names: row.erased_names,
        by: person(row.by, row.by_name).via(row.via),
        at: row.merged_at,
    }))
}
