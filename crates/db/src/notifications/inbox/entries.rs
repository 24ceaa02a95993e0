//! The details of inbox entries, loaded in a single query.

use model::account::Person;
use model::ids::{InboxId, ProposalId, ThreadId};
use model::inbox::{InboxDetail, InboxReason, QuestionTurn};
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;
use uuid::Uuid;

use super::InboxPosition;
use crate::decode::{parse_enum, person};

/// An entry with the names of what it is about.
pub struct InboxRow {
    pub id: InboxId,
    pub reason: InboxReason,
    /// Who made it their turn.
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
    /// The list's sort key.
    pub at: OffsetDateTime,
}

/// Loads these entries in the order given, without those whose account can no longer read the design.
pub async fn load_entries(db: impl PgExecutor<'_>, positions: &[InboxPosition]) -> sqlx::Result<Vec<InboxRow>> {
    let (ids, times): (Vec<Uuid>, Vec<OffsetDateTime>) = positions.iter().map(|positions| (positions.id, positions.at)).unzip();
    let rows = sqlx::query!(
        r#"
        select inbox.id, inbox.proposal as proposal_id, inbox.reason, inbox.thread, inbox.detail as "detail: Json<InboxDetail>", asked.at as "at!",
            actors.id as "actor?", actors.name as "actor_name?", left(coalesce(revisions.note, question.words), 2000) as "note?",
            question.is_asked as "is_asked?", question.is_settled as "is_settled?",
            proposals.number as proposal, designs.number as design, designs.restricted, teams.slug, teams.name as team,
            case when proposals.base > 0 and inbox.detail ->> 'within' is distinct from 'state' and question.is_asked is null
                then proposals.title else designs.title end as "title!"
        from unnest($1::uuid[], $2::timestamptz[]) with ordinality as asked (id, at, place)
        join inbox on inbox.id = asked.id
        join teams on teams.id = inbox.team
        join proposals on proposals.id = inbox.proposal
        join designs on designs.id = proposals.design and readable(designs, inbox.account)
        left join accounts as actors on actors.id = inbox.actor
        left join revisions on inbox.reason = 'review_requested' and revisions.proposal = inbox.proposal
            and revisions.number = (inbox.detail ->> 'revision')::integer and not inbox.detail ? 'nudged'
        -- after the merge a comment asks, or answers the recipient's question, except in a point that the merge left open
        left join lateral (
            select own.asks as is_asked, threads.created_at <= versions.created_at as is_settled, own.body as words
            from threads
            join versions on versions.design = proposals.design and versions.number = proposals.merged_version
            join lateral (
                select body, created_at, created_at <= threads.created_at or body ~ $3 as asks
                from comments
                where thread = threads.id and author is not distinct from inbox.actor and created_at > versions.created_at
                order by created_at > inbox.at, created_at desc limit 1
            ) as own on true
            where threads.id = inbox.thread and inbox.reason in ('reply', 'mentioned', 'watched') and inbox.at > versions.created_at
                and (threads.proposal is not null or threads.created_at > versions.created_at or threads.resolved_at <= versions.created_at)
                and (own.asks or exists (
                    select from comments
                    where thread = threads.id and author = inbox.account and created_at > versions.created_at
                        and created_at < own.created_at and (created_at <= threads.created_at or body ~ $3)
                ))
        ) as question on true
        order by asked.place
        "#,
        &ids,
        &times,
        crate::debates::QUESTION_MARK,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter()
        .map(|row| {
            let question = row.is_asked.map(|is_asked| if is_asked { QuestionTurn::Asked } else { QuestionTurn::Answered });
            // A settled thread quotes words that its own review may have replaced.
            let quote = row.detail.0.quote.clone().filter(|_| row.is_settled != Some(true));
            Ok(InboxRow {
                id: InboxId(row.id),
                reason: parse_enum(&row.reason)?,
                actor: person(row.actor, row.actor_name),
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
