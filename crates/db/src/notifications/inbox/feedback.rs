//! Folding of a round of review into a single entry in an author's inbox.

use model::ids::{AccountId, ProposalId};
use time::OffsetDateTime;
use uuid::Uuid;

use crate::Writer;

/// What a reviewer posted before their review that no author has handled yet.
pub struct FeedbackCounts {
    /// Threads that they started or replied to.
    pub comments: usize,
    pub suggestions: usize,
}

/// Closes the authors' entries for a reviewer's comments and suggestions, which the review's entry replaces.
pub async fn fold_feedback(
    db: &mut Writer,
    proposal: ProposalId,
    reviewer: AccountId,
    authors: &[AccountId],
    at: OffsetDateTime,
) -> sqlx::Result<FeedbackCounts> {
    let authors: Vec<Uuid> = authors.iter().map(|author| author.0).collect();
    let row = sqlx::query!(
        r#"
        with folded as (
            update inbox set done_at = $4
            where proposal = $1 and actor = $2 and account = any($3) and done_at is null and thread is not null and not detail ? 'handed'
            returning thread, at, detail ? 'suggested' as suggested
        )
        select (select count(distinct thread) from folded where not suggested) as "comments!",
            -- several that were sent in one go have one entry
            (
                select count(*) from threads join suggestions on suggestions.thread = threads.id
                where threads.proposal = $1 and threads.created_by = $2 and suggestions.state = 'open'
                    and threads.created_at >= (select min(at) from folded where suggested)
            ) as "suggestions!"
        "#,
        proposal.0,
        reviewer.0,
        &authors,
        at,
    )
    .fetch_one(&mut **db)
    .await?;
    let count = |count: i64| usize::try_from(count).unwrap_or_default();
    Ok(FeedbackCounts { comments: count(row.comments), suggestions: count(row.suggestions) })
}
