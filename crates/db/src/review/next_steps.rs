//! What the next steps of many proposals depend on, short of their gates and live texts.

use model::account::Person;
use model::approval::{SubmittedVerdict, VerdictOutcome};
use model::ids::{AccountId, ProposalId};
use model::next_step::{GivenVerdict, Obstacle, OpenPoints, STUCK_AFTER, StepFacts, Viewer};
use model::review::Verdict;
use serde::Deserialize;
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;
use uuid::Uuid;

pub struct StepRow {
    pub proposal: ProposalId,
    /// As if an approval were missing, none were uncounted and the text were unedited. The caller corrects all three.
    pub facts: StepFacts,
    /// `None` if the text cannot differ from the newest revision. Otherwise a text that changes with either.
    pub edit_stamp: Option<String>,
}

#[derive(Debug, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
struct VerdictColumns {
    by: Person,
    verdict: Verdict,
    revision: i32,
    has_ended: bool,
    /// Whether the reviewer is a machine whose approvals do not count.
    is_uncounted: bool,
    can_review: bool,
    is_answered: bool,
}

#[derive(Debug, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
struct PointColumns {
    by: Option<Person>,
    assignee: Option<Person>,
    is_answered: bool,
    is_blocking: bool,
    has_own_answer: bool,
    has_shared_answer: bool,
    count: usize,
}

/// Loads those of the proposals that are open, not archived, not paused and readable for `viewer`, in no order.
pub async fn load(db: impl PgExecutor<'_>, proposals: &[ProposalId], viewer: AccountId, now: OffsetDateTime) -> sqlx::Result<Vec<StepRow>> {
    let ids: Vec<Uuid> = proposals.iter().map(|proposal| proposal.0).collect();
    let rows = sqlx::query_file!("src/review/next_steps.sql", &ids, viewer.0, now).fetch_all(db).await?;
    let rows = rows.into_iter().map(|row| {
        let awaited = list(row.awaited);
        let facts = StepFacts {
            viewer: Viewer {
                account: viewer,
                may_edit: row.may_edit,
                drafts: usize::try_from(row.drafts).unwrap_or_default(),
                has_answers: row.has_answers,
            },
            revision: row.revision,
            revision_floor: row.revision_floor,
            authors: list(row.authors),
            stand_ins: list(row.stand_ins),
            is_stuck: row.moved_at.is_some_and(|at| now - at >= STUCK_AFTER),
            is_edited: false,
            is_outdated: row.is_outdated,
            conflicts: usize::try_from(row.conflicts).unwrap_or_default(),
            obstacle: Some(Obstacle::Approval),
            verdicts: list(row.verdicts).into_iter().map(given_verdict).collect(),
            uncounted: Vec::new(),
            points: list(row.points).into_iter().map(open_points).collect(),
            more_awaited: usize::try_from(row.awaited_count).unwrap_or_default().saturating_sub(awaited.len()),
            awaited,
            awaited_for: row.awaited_for,
            invited: usize::try_from(row.invited).unwrap_or_default(),
            has_shared_answers: row.sees_answers,
            is_overdue: row.is_overdue && row.awaited_count > 0,
        };
        StepRow { proposal: ProposalId(row.id), facts, edit_stamp: row.edit_stamp }
    });
    Ok(rows.collect())
}

fn list<T>(column: Option<Json<Vec<T>>>) -> Vec<T> {
    column.map_or_default(|json| json.0)
}

/// The next step does not ask why a verdict no longer counts.
fn given_verdict(
    VerdictColumns { by, verdict, revision, has_ended, is_uncounted, can_review, is_answered }: VerdictColumns,
) -> GivenVerdict {
    let counts = !has_ended && (can_review && !is_uncounted || verdict != Verdict::Approve);
    let outcome = if counts { VerdictOutcome::Active } else { VerdictOutcome::Withdrawn };
    GivenVerdict { submitted: SubmittedVerdict { by, verdict, revision, outcome }, is_answered, can_review }
}

fn open_points(
    PointColumns { by, assignee, is_answered, is_blocking, has_own_answer, has_shared_answer, count }: PointColumns,
) -> OpenPoints {
    OpenPoints { by, assignee, is_answered, is_blocking, has_own_answer, has_shared_answer, count }
}
