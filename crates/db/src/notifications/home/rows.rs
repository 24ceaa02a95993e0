//! What the rows of Home show, loaded in a single query.

use model::account::Person;
use model::ids::{AccountId, ProposalId, ThreadId};
use model::standing::Standing;
use serde::Deserialize;
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::{Date, OffsetDateTime};
use uuid::Uuid;

use crate::decode::{StandingColumn, person};

/// The viewer's earliest open follow-up in a proposal.
#[derive(Debug, Deserialize)]
pub struct FollowUp {
    pub thread: ThreadId,
    /// The start of what is to be done, as Markdown.
    pub words: String,
    /// How many they have in the proposal.
    pub count: usize,
}

pub struct ProposalRow {
    pub id: Uuid,
    pub number: i32,
    pub title: String,
    /// The design's number, as in D-12.
    pub design: i32,
    pub design_title: String,
    /// Where its design stands.
    pub standing: Standing,
    /// The version that it became.
    pub version: Option<i32>,
    /// Whether it changes an accepted text.
    pub is_change: bool,
    pub team: Uuid,
    by: Option<Uuid>,
    by_name: Option<String>,
    /// Today in the team's time zone.
    pub today: Date,
    pub due: Option<Date>,
    pub nudged_at: Option<OffsetDateTime>,
    /// The decision, or else the newest revision, review or comment. For a draft, the last change to its design.
    pub moved_at: OffsetDateTime,
    /// The start of the reason for closing it.
    pub close_reason: Option<String>,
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

impl ProposalRow {
    /// Returns the person who opened it.
    pub fn by(&self) -> Person {
        person(self.by, self.by_name.clone())
    }
}

/// Loads these proposals as `viewer` sees them, in no order.
#[expect(clippy::too_many_lines, reason = "it is one query")]
pub async fn load_rows(
    db: impl PgExecutor<'_>,
    proposals: &[ProposalId],
    viewer: AccountId,
    now: OffsetDateTime,
) -> sqlx::Result<Vec<ProposalRow>> {
    let ids: Vec<Uuid> = proposals.iter().map(|proposal| proposal.0).collect();
    sqlx::query_as!(
        ProposalRow,
        r#"
        select proposals.id as "id!", proposals.number as "number!", proposals.title as "title!", designs.number as "design!",
            designs.title as "design_title!", standing_facts(designs, $2, $3) as "standing!: StandingColumn",
            proposals.merged_version as "version?",
            coalesce(previous_version(designs.id, proposals.merged_version), designs.version) > 0 as "is_change!",
            designs.team as "team!",
            proposals.created_by as "by?", (select name from accounts where id = proposals.created_by) as "by_name?",
            ($3::timestamptz at time zone (select usable_zone(time_zone) from teams where id = designs.team))::date as "today!",
            proposals.due as "due?", proposals.nudged_at as "nudged_at?",
            coalesce(
                case proposals.state
                    when 'in_review' then greatest(
                        (select max(created_at) from revisions where proposal = proposals.id),
                        (select max(at) from reviews where proposal = proposals.id),
                        (
                            select max((select max(created_at) from comments where thread = threads.id))
                            from threads where threads.proposal = proposals.id
                        )
                    )
                    when 'merged' then decisions.merged_at
                    when 'closed' then proposals.closed_at
                end,
                designs.changed_at
            ) as "moved_at!",
            left(proposals.close_reason, 1000) as "close_reason?",
            turns.id as "turn?", turns.at as "turn_at?", turns.count as "turns!", turns.others as "other_turns!",
            follow_up.what as "follow_up?: Json<FollowUp>", follow_up.due as "follow_up_due?"
        from proposals
        join designs on designs.id = proposals.design and readable(designs, $2)
        left join decisions on decisions.design = proposals.design and decisions.version = proposals.merged_version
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
        where proposals.id = any($1)
        "#,
        &ids,
        viewer.0,
        now,
    )
    .fetch_all(db)
    .await
}
