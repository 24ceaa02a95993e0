//! What the statuses of many proposals depend on, short of their gates.

use model::ids::ProposalId;
use model::status::Status;
use sqlx::PgExecutor;
use uuid::Uuid;

use crate::decode::parse_enum;

pub struct StatusRow {
    pub proposal: ProposalId,
    /// The status without regard to reviews.
    pub status: Status,
    pub changes_requested: bool,
    /// Whether a review is awaited. It is known only where there is a stamp.
    pub is_awaited: bool,
    /// `None` if the gate cannot be met. Otherwise a text that changes with the design, the proposal, its text and the team's audit log.
    pub stamp: Option<String>,
}

/// Loads the rows in the order given. The caller has checked access.
#[expect(clippy::too_many_lines, reason = "it is one query")]
pub async fn load(db: impl PgExecutor<'_>, proposals: &[ProposalId]) -> sqlx::Result<Vec<StatusRow>> {
    let ids: Vec<Uuid> = proposals.iter().map(|proposal| proposal.0).collect();
    let rows = sqlx::query!(
        r#"
        select proposals.id as "id!", proposals.state as "state!", proposals.closed_as as "closed_as?",
            -- as `model::approval::current_verdicts` has it
            exists (
                select from reviews
                where reviews.proposal = proposals.id and reviews.revision = newest.number and reviews.verdict = 'request_changes'
                    and reviews.withdrawn_at is null and reviews.dismissed_at is null and reviews.lapsed_at is null
                    and reviews.account is not null
                    and not exists (
                        select from reviews as later
                        where later.proposal = reviews.proposal and later.account = reviews.account
                            and (later.at, later.id) > (reviews.at, reviews.id)
                            and (later.verdict = 'request_changes' or later.verdict = 'approve' and later.revision >= reviews.revision)
                    )
            ) as "changes_requested!",
            case when gate.may_be_met then exists (select from awaited where awaited.proposal = proposals.id) else false end as "is_awaited!",
            case when gate.may_be_met then (
                select concat_ws(
                    ' ', designs.xmin, proposals.xmin, (select head from logs where logs.id = proposals.id),
                    (select max(audit.nth) from audit where audit.team = designs.team)
                )
                from designs
                where designs.id = proposals.design
            ) end as "stamp?"
        -- the subquery hides the number of ids from the planner, which would otherwise plan every call anew
        from unnest((select $1::uuid[])) with ordinality as asked (id, place)
        join proposals on proposals.id = asked.id
        left join lateral (
            select revisions.number, revisions.content_hash, revisions.sections
            from revisions
            where revisions.proposal = proposals.id and proposals.state = 'in_review'
            order by revisions.number desc
            limit 1
        ) as newest on true
        -- a gate needs an approval, an override, or a revision that changes nothing
        cross join lateral (
            select newest.number is not null and (
                (select true from reviews where reviews.proposal = proposals.id and reviews.verdict = 'approve' limit 1)
                or (select true from overrides where overrides.proposal = proposals.id limit 1)
                or (
                    select versions.content_hash = newest.content_hash or versions.sections = newest.sections
                    from versions
                    where versions.design = proposals.design and versions.number = proposals.base
                )
            ) as may_be_met
            offset 0
        ) as gate
        order by asked.place
        "#,
        &ids,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter()
        .map(|row| {
            Ok(StatusRow {
                proposal: ProposalId(row.id),
                status: Status::of(parse_enum(&row.state)?, row.closed_as.as_deref().map(parse_enum).transpose()?),
                changes_requested: row.changes_requested,
                is_awaited: row.is_awaited,
                stamp: row.stamp,
            })
        })
        .collect()
}
