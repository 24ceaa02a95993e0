//! What somebody's inbox and follow-ups hold for each proposal on their Home.

use model::ids::{AccountId, ProposalId, ThreadId};
use serde::Deserialize;
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::{Date, OffsetDateTime};
use uuid::Uuid;

/// The viewer's earliest open follow-up in a proposal.
#[derive(Debug, Deserialize)]
pub struct FollowUp {
    pub thread: ThreadId,
    /// The start of what is to be done, as Markdown.
    pub words: String,
    /// How many they have in the proposal.
    pub count: usize,
}

pub struct TurnRow {
    pub proposal: Uuid,
    /// The inbox entry that says best why it is the viewer's turn.
    pub turn: Option<Uuid>,
    /// The time of the viewer's newest entry.
    pub turn_at: Option<OffsetDateTime>,
    /// How many open entries the viewer has.
    pub turns: i64,
    /// How many of those are neither a review nor a reply, such as a mention.
    pub other_turns: i64,
    pub follow_up: Option<Json<FollowUp>>,
    pub follow_up_due: Option<Date>,
}

/// Loads one row for each of these proposals that `viewer` can read, in no order.
pub async fn load_turns(db: impl PgExecutor<'_>, proposals: &[ProposalId], viewer: AccountId) -> sqlx::Result<Vec<TurnRow>> {
    let ids: Vec<Uuid> = proposals.iter().map(|proposal| proposal.0).collect();
    sqlx::query_as!(
        TurnRow,
        r#"
        select proposals.id as "proposal!",
            turns.id as "turn?", turns.at as "turn_at?", turns.count as "turns!", turns.others as "other_turns!",
            follow_up.what as "follow_up?: Json<FollowUp>", follow_up.due as "follow_up_due?"
        from proposals
        join designs on designs.id = proposals.design and readable(designs, $2)
        cross join lateral (
            select (array_agg(
                    id order by detail @> '{"dismissed": true}' desc, reason = 'review_requested' desc, reason = 'conflict' desc,
                        reason = 'verdict' desc, reason = 'recheck' desc, at desc
                ))[1] as id,
                max(at) as at, count(*) as count, count(*) filter (where reason not in ('verdict', 'reply')) as others
            from inbox
            where account = $2 and proposal = proposals.id and done_at is null and reason <> 'watched'
                -- a follow-up's entry only announces it
                and reason <> 'follow_up' and (proposals.state <> 'closed' or detail ->> 'within' in ('closing', 'state'))
                and not is_paused(reason, detail, proposals.state, designs.state)
        ) as turns
        left join (
            select distinct on (own.proposal) own.proposal, own.due,
                jsonb_build_object(
                    'thread', own.id,
                    'count', count(*) over (partition by own.proposal),
                    'words', left(coalesce(
                        threads.follow_up,
                        (select body from comments where thread = own.id and body <> '' order by created_at, id limit 1),
                        threads.quote
                    ), 1000)
                ) as what
            from open_follow_ups as own
            join threads on threads.id = own.id
            where own.account = $2
            order by own.proposal, own.due, own.id
        ) as follow_up on follow_up.proposal = proposals.id
        -- the subquery hides the number of ids from the planner, which would otherwise plan every call anew
        where proposals.id = any((select $1::uuid[])::uuid[])
        "#,
        &ids,
        viewer.0,
    )
    .fetch_all(db)
    .await
}
