//! Which proposals have a time for comments, and whether their authors know that it has passed.

use model::ids::{ProposalId, TeamId};
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::Writer;

/// Lists the proposals in review, of a team or the one given, where a rule of the team, the design or a label has a time for comments.
pub async fn list_affected(db: impl PgExecutor<'_>, team: Option<TeamId>, proposal: Option<ProposalId>) -> sqlx::Result<Vec<ProposalId>> {
    let ids = sqlx::query_scalar!(
        r#"
        select proposals.id as "id!"
        from proposals
        join designs on designs.id = proposals.design
        join teams on teams.id = designs.team
        where proposals.state = 'in_review'
            and proposals.id in (select $2::uuid union all select own.id from proposals as own join designs on designs.id = own.design where designs.team = $1)
            and 0 < any (
                select (policy ->> 'comment_days')::integer
                from (
                    select teams.policy
                    union all select designs.policy
                    union all select labels.policy from labels where labels.team = teams.id and labels.name = any(designs.labels)
                ) as policies
            )
        "#,
        team.map(|team| team.0),
        proposal.map(|proposal| proposal.0),
    );
    Ok(ids.fetch_all(db).await?.into_iter().map(ProposalId).collect())
}

/// Records that the authors are told of the time that ended at `end`. Returns false if they were told before.
pub async fn mark_told(db: &mut Writer, proposal: ProposalId, end: OffsetDateTime) -> sqlx::Result<bool> {
    let done = sqlx::query!(
        "update proposals set comment_time_told = $2 where id = $1 and (comment_time_told is null or comment_time_told < $2)",
        proposal.0,
        end,
    );
    Ok(done.execute(&mut **db).await?.rows_affected() == 1)
}
