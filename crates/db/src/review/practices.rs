//! The practice questions that teams ask about designs, and the answers of proposals.

use model::ids::{AccountId, ChecklistId, DesignId, ProposalId, TeamId};
use model::practice::{AnswerChoice, Checklists};
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;

use crate::Writer;

/// Returns a team's checklists.
pub async fn find_by_team(db: impl PgExecutor<'_>, team: TeamId) -> sqlx::Result<Checklists> {
    let stored = sqlx::query_scalar!(r#"select checklists as "checklists: Json<Checklists>" from teams where id = $1"#, team.0);
    Ok(stored.fetch_one(db).await?.map_or_default(|stored| stored.0))
}

/// Sets a team's checklists. The team must be locked.
pub async fn update_for_team(db: &mut Writer, team: TeamId, checklists: &Checklists) -> sqlx::Result<()> {
    sqlx::query!("update teams set checklists = $2 where id = $1", team.0, Json(checklists) as _).execute(&mut **db).await?;
    Ok(())
}

/// Returns whether any of a team's designs, restricted or not, has this checklist.
pub async fn is_in_use(db: impl PgExecutor<'_>, team: TeamId, checklist: ChecklistId) -> sqlx::Result<bool> {
    let query = sqlx::query_scalar!(
        r#"select exists (select from designs where team = $1 and checklist = $2 and moved_to is null) as "used!""#,
        team.0,
        checklist.0,
    );
    query.fetch_one(db).await
}

pub async fn count_answers(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<i64> {
    sqlx::query_scalar!(r#"select count(*) as "count!" from answers where proposal = $1"#, proposal.0).fetch_one(db).await
}

pub struct NewAnswer<'a> {
    pub proposal: ProposalId,
    /// The question's id.
    pub question: &'a str,
    pub choice: AnswerChoice,
    pub reason: &'a str,
    pub evidence: &'a str,
    pub by: AccountId,
    pub at: OffsetDateTime,
}

pub async fn insert_answer(db: &mut Writer, new: NewAnswer<'_>) -> sqlx::Result<()> {
    sqlx::query!(
        "insert into answers (proposal, question, choice, reason, evidence, account, at) values ($1, $2, $3, $4, $5, $6, $7)",
        new.proposal.0,
        new.question,
        new.choice.as_str(),
        new.reason,
        new.evidence,
        new.by.0,
        new.at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Copies the latest answers of the proposal that became `version` to a new proposal.
pub async fn copy_answers(db: &mut Writer, proposal: ProposalId, (design, version): (DesignId, i32)) -> sqlx::Result<()> {
    sqlx::query!(
        "
        insert into answers (proposal, question, choice, reason, evidence, account, at, taken_over)
        select distinct on (answers.question)
            $1, answers.question, answers.choice, answers.reason, answers.evidence, answers.account, answers.at, true
        from proposals
        join answers on answers.proposal = proposals.id
        where proposals.design = $2 and proposals.merged_version = $3
        order by answers.question, answers.nth desc
        ",
        proposal.0,
        design.0,
        version,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}
