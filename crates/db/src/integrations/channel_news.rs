//! What a channel is told of an event, read when the message is sent.

use model::ids::TeamId;
use model::standing::Standing;
use sqlx::PgExecutor;
use time::{Date, OffsetDateTime};

use crate::decode::StandingColumn;

pub struct News {
    /// The event's type.
    pub kind: String,
    pub design: i32,
    /// Where the design stands, without a restricted successor.
    pub standing: Standing,
    /// The state that the event gave the design. Restoring it from the archive gives none.
    pub state: Option<String>,
    pub proposal: Option<i32>,
    /// A change's own title, or else the design's.
    pub title: String,
    pub actor: Option<String>,
    pub revision: Option<i32>,
    /// The start of the revision's note, as Markdown.
    pub note: Option<String>,
    /// The people and `@groups` that the revision still waits for.
    pub awaited: Vec<String>,
    pub due: Option<Date>,
    /// In the team's time zone.
    pub today: Date,
    /// The version that a merge made, and its summary.
    pub version: Option<i32>,
    pub summary: Option<String>,
    /// Whether somebody has corrected that summary.
    pub is_corrected: bool,
    /// `rejected` or `deferred`, and why.
    pub closed_as: Option<String>,
    pub close_reason: Option<String>,
}

/// Returns `None` if the design is restricted, gone, or no longer this team's.
pub async fn find(db: impl PgExecutor<'_>, team: TeamId, position: i64, now: OffsetDateTime) -> sqlx::Result<Option<News>> {
    let query = sqlx::query_as!(
        News,
        r#"
        select events.type as "kind!", designs.number as "design!", proposals.number as "proposal?",
            standing_facts(designs, null, $3) as "standing!: StandingColumn",
            case when events.data ->> 'from' <> 'archived' then events.data ->> 'to' end as "state?",
            case when proposals.base > 0 then proposals.title else designs.title end as "title!",
            actors.name as "actor?", revisions.number as "revision?", left(revisions.note, 4000) as "note?",
            array(
                select distinct coalesce('@' || groups.name, accounts.name)
                from awaited
                join asked on asked.proposal = awaited.proposal and asked.account = awaited.account
                join accounts on accounts.id = awaited.account
                left join groups on groups.id = asked."group"
                where awaited.proposal = proposals.id and proposals.state = 'in_review'
                    and revisions.number = (select max(number) from revisions as newest where newest.proposal = proposals.id)
            ) as "awaited!",
            proposals.due as "due?", ($3::timestamptz at time zone usable_zone(teams.time_zone))::date as "today!",
            decisions.version as "version?", coalesce(decisions.corrected_summary, decisions.summary) as "summary?",
            decisions.corrected_summary is not null as "is_corrected!",
            proposals.closed_as as "closed_as?", proposals.close_reason as "close_reason?"
        from events
        join teams on teams.id = events.team
        join designs on designs.id = events.design and designs.team = events.team and not designs.restricted
        left join proposals on proposals.id = events.proposal
        left join accounts as actors on actors.id = events.actor
        left join revisions on revisions.proposal = proposals.id and revisions.number = (events.data ->> 'revision')::integer
        left join decisions on decisions.design = designs.id and decisions.version = proposals.merged_version and decisions.imported is null
        where events.team = $1 and events.position = $2
        "#,
        team.0,
        position,
        now,
    );
    query.fetch_optional(db).await
}
