//! Publishing of drafts.

use model::ids::{AccountId, CommentId, ProposalId, ThreadId};
use model::thread::{Kind, Outcome};
use sqlx::types::Json;
use time::OffsetDateTime;

use crate::decode::parse_enum;
use crate::suggestions::EditRow;
use crate::{Writer, suggestions};

/// A draft that has just been published.
pub struct PublishedDraft {
    /// The thread that it started or replied to.
    pub thread: ThreadId,
    /// The kind of thread that it started. `None` for a reply.
    pub new_thread_kind: Option<Kind>,
    pub is_suggestion: bool,
    pub outcome: Option<Outcome>,
}

/// Which of an account's drafts to publish.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Selection<'a> {
    All,
    Replies,
    /// These shared answers, which somebody else may be sending.
    Shared(&'a [CommentId]),
    One(ThreadId),
}

impl Selection<'_> {
    fn ids(self) -> Option<Vec<uuid::Uuid>> {
        match self {
            Self::One(draft) => Some(vec![draft.0]),
            Self::Shared(answers) => Some(answers.iter().map(|answer| answer.0).collect()),
            Self::All | Self::Replies => None,
        }
    }
}

/// Turns an account's drafts in a proposal into threads, comments and suggestions.
pub async fn publish(
    db: &mut Writer,
    proposal: ProposalId,
    account: AccountId,
    selection: Selection<'_>,
    at: OffsetDateTime,
) -> sqlx::Result<Vec<PublishedDraft>> {
    let only = selection.ids();
    let rows = sqlx::query!(
        r#"
        with kept as (
            delete from drafts
            where proposal = $1 and account = $2 and ($4::uuid[] is null or id = any($4))
                and (not $5 or thread is not null) and (not $6 or is_shared)
            returning *
        ), published as (
            select * from kept where not withdrawn
        ), begun as (
            insert into threads (
                id, team, design, proposal, origin, kind, anchor_start, anchor_end, quote, quote_before, quote_after, revision,
                created_by, created_at, surroundings
            )
            select published.id, designs.team, designs.id, $1, $1, published.kind, published.anchor_start, published.anchor_end,
                published.quote, published.quote_before, published.quote_after, published.revision, $2, $3, published.surroundings
            from published
            join proposals on proposals.id = published.proposal
            join designs on designs.id = proposals.design
            where published.thread is null
            -- the order of their numbers
            order by published.created_at, published.id
        ), said as (
            insert into comments (id, thread, author, body, outcome, changes, created_at, via)
            select id, coalesce(thread, id), $2, body, outcome, changes, $3, case when not $6 then current_via() else (
                -- only the sample's loader can have written as one of its people
                select accounts.name from samples join accounts on accounts.id = samples.loader where samples.team = sample_team_of($2)
            ) end
            from published
            where body is not null
        )
        select coalesce(thread, id) as "thread!", kind as "kind?", outcome as "outcome?", edition as "edition!", edits as "edits?: Json<Vec<EditRow>>"
        from published
        order by created_at, id
        "#,
        proposal.0,
        account.0,
        at,
        only.as_deref(),
        selection == Selection::Replies,
        matches!(selection, Selection::Shared(_)),
    )
    .fetch_all(&mut **db)
    .await?;
    let mut published = Vec::with_capacity(rows.len());
    for row in rows {
        let thread = ThreadId(row.thread);
        if let Some(Json(edits)) = &row.edits {
            suggestions::insert(db, thread, row.edition, edits).await?;
        }
        let (new_thread_kind, outcome) =
            (row.kind.as_deref().map(parse_enum).transpose()?, row.outcome.as_deref().map(parse_enum).transpose()?);
        published.push(PublishedDraft { thread, new_thread_kind, is_suggestion: row.edits.is_some(), outcome });
    }
    Ok(published)
}
