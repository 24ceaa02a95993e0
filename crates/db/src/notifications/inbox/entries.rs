//! The details of inbox entries, loaded in a single query.

use model::account::Person;
use model::ids::{InboxId, ProposalId, ThreadId};
use model::inbox::{InboxDetail, InboxReason, QuestionTurn};
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::decode::{parse_enum, person};

/// An entry, and when its event happened. A repeated event keeps the id and changes the time.
#[derive(Clone, Copy, Debug)]
pub struct InboxPosition {
    pub id: Uuid,
    pub at: OffsetDateTime,
}

/// An entry with the names of what it is about.
pub struct InboxRow {
    pub id: InboxId,
    pub reason: InboxReason,
    /// Who made it their turn. Quorum itself reminds of a follow-up or a re-check.
    pub actor: Person,
    /// The values for the entry's sentence.
    pub detail: InboxDetail,
    pub thread: Option<ThreadId>,
    /// For a request for review, the start of its revision's note. For a question about the accepted text, of the actor's comment.
    pub note: Option<String>,
    pub proposal_id: ProposalId,
    /// The proposal's number.
    pub proposal: i32,
    /// The design's number, as in D-12.
    pub design: i32,
    /// A change's own title, or else the design's. A question about the accepted text is about the design.
    pub title: String,
    pub restricted: bool,
    /// The team's slug.
    pub slug: String,
    /// The team's name.
    pub team: String,
    /// The time of its position.
    pub at: OffsetDateTime,
}

impl InboxRow {
    /// Returns whether a date has brought it, and no person.
    pub fn is_automatic(&self) -> bool {
        is_automatic(self.reason, &self.detail)
    }
}

fn is_automatic(reason: InboxReason, detail: &InboxDetail) -> bool {
    detail.reminder.is_some() && reason != InboxReason::ReviewRequested
}

/// Loads these entries in the order given, without those whose account can no longer read the design.
pub async fn load_entries(db: impl PgExecutor<'_>, positions: &[InboxPosition]) -> sqlx::Result<Vec<InboxRow>> {
    let (ids, times): (Vec<Uuid>, Vec<OffsetDateTime>) = positions.iter().map(|positions| (positions.id, positions.at)).unzip();
    let rows = sqlx::query_file!("src/notifications/inbox/entries.sql", &ids, &times, crate::debates::QUESTION_MARK).fetch_all(db).await?;
    rows.into_iter()
        .map(|row| {
            let question = row.is_asked.map(|is_asked| if is_asked { QuestionTurn::Asked } else { QuestionTurn::Answered });
            // A settled thread quotes words that its own review may have replaced.
            let quote = row.detail.0.quote.clone().filter(|_| row.is_settled != Some(true));
            let reason = parse_enum(&row.reason)?;
            Ok(InboxRow {
                id: InboxId(row.id),
                reason,
                actor: if is_automatic(reason, &row.detail) {
                    Person { id: None, name: "Quorum".into(), via: None }
                } else {
                    person(row.actor, row.actor_name)
                },
                detail: InboxDetail { quote, question, ..row.detail.0 },
                thread: row.thread.map(ThreadId),
                note: row.note,
                proposal_id: ProposalId(row.proposal_id),
                proposal: row.proposal,
                design: row.design,
                title: row.title,
                restricted: row.restricted,
                slug: row.slug,
                team: row.team,
                at: row.at,
            })
        })
        .collect()
}
