//! What the rows of Home show, loaded in a single query.

use model::account::Person;
use model::ids::{AccountId, ProposalId};
use model::standing::Standing;
use sqlx::PgExecutor;
use time::{Date, OffsetDateTime};
use uuid::Uuid;

use crate::decode::{StandingColumn, person};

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
}

impl ProposalRow {
    /// Returns the person who opened it.
    pub fn by(&self) -> Person {
        person(self.by, self.by_name.clone())
    }
}

/// Loads these proposals as `viewer` sees them, in no order.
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
            left(proposals.close_reason, 1000) as "close_reason?"
        from proposals
        join designs on designs.id = proposals.design and readable(designs, $2)
        left join decisions on decisions.design = proposals.design and decisions.version = proposals.merged_version
        where proposals.id = any($1)
        "#,
        &ids,
        viewer.0,
        now,
    )
    .fetch_all(db)
    .await
}
