//! Chooses the proposals on somebody's Home by cheap keys, so that only those few are looked at closely.

use model::ids::{AccountId, ProposalId};
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

/// Whose Home it is.
#[derive(Clone, Copy)]
pub struct Scope<'a> {
    pub account: AccountId,
    /// The teams to look in. The account is a member of each.
    pub teams: &'a [Uuid],
    /// How many proposals of each kind to list.
    pub limit: i64,
}

/// Lists the proposals with the account's newest turns, and those with its earliest follow-ups. One may appear twice.
pub async fn list_needing(db: impl PgExecutor<'_>, scope: Scope<'_>) -> sqlx::Result<Vec<ProposalId>> {
    let ids = sqlx::query_scalar!(
        r#"
        select proposal as "proposal!" from (
            (
                select proposal
                -- `offset 0` makes it walk the index and stop early, instead of checking every turn first
                from (
                    select id, proposal, team, at from inbox
                    where account = $1 and done_at is null and reason <> 'watched'
                    order by at desc, id desc
                    offset 0
                ) as own
                where team = any($2) and id = (
                    select id from turns where account = $1 and proposal = own.proposal order by at desc, id desc limit 1
                )
                order by at desc, id desc
                limit $3
            )
            union all
            (select proposal from open_follow_ups where account = $1 and team = any($2) group by proposal order by min(due), proposal limit $3)
        ) as needing
        "#,
        scope.account.0,
        scope.teams,
        scope.limit,
    );
    Ok(ids.fetch_all(db).await?.into_iter().map(ProposalId).collect())
}

/// An open proposal that the account takes part in.
pub struct OpenProposal {
    pub id: ProposalId,
    /// False if it surely does not belong under Needs you, so that the sidebar need not load its next step and its gate.
    pub may_need: bool,
}

/// Lists the open proposals that the account takes part in, where it is not its turn. Returns whether any was left out.
///
/// Besides the most recently changed ones, it takes those that are approved, and those that are overdue or unchanged since `quiet_since`,
/// so that a busy team's other work does not hide them.
#[expect(clippy::too_many_lines, reason = "one statement")]
pub async fn list_open(
    db: impl PgExecutor<'_>,
    scope: Scope<'_>,
    quiet_since: OffsetDateTime,
    now: OffsetDateTime,
) -> sqlx::Result<(Vec<OpenProposal>, bool)> {
    let rows = sqlx::query!(
        r#"
        with writers as materialized (
            select team, account from members join accounts on accounts.id = members.account and accounts.suspended_at is null
            where team in (select team from members where account = $1 and role = 'admin') and role in ('editor', 'admin')
        ),
        wanted as (
            (
                select id from proposals where created_by = $1 and state in ('draft', 'in_review')
                union all select id from proposals where successor = $1
                union all select document from contributions where account = $1
                union all select proposal from reviews where account = $1
                union all select proposal from drafts where account = $1 and not withdrawn
                union all select proposal from looks where account = $1
                union all
                -- for an admin, the reviews that have no author and no owner left
                select proposals.id from proposals
                cross join lateral (select team, owner from designs where id = proposals.design offset 0) as designs
                where exists (table writers) and proposals.state = 'in_review' and designs.team in (select team from writers)
                    -- `in` hashes the writers once, whereas a join would pair each review with each member
                    and ((designs.team, proposals.created_by) in (table writers)) is not true
                    and ((designs.team, proposals.successor) in (table writers)) is not true
                    and ((designs.team, designs.owner) in (table writers)) is not true
                    and not exists (select from contributions where document = proposals.id and (designs.team, account) in (table writers) offset 0)
                union all select proposal from inbox where account = $1 and reason = 'watched' and done_at is null
                union all select proposal from inbox where account = $1 and reason = 'review_requested' and put_away
                union all
                select unnest(array(select id from proposals where design = designs.id and state = 'in_review')) from designs where owner = $1
            )
            except select proposal from inbox where account = $1 and reason <> 'watched' and done_at is null
        ),
        open as materialized (
            select proposals.id, proposals.state, proposals.due, designs.changed_at
            from wanted
            -- `offset 0` makes it look each up, instead of reading all proposals and designs
            join lateral (
                select id, number, design, state, due from proposals where id = wanted.id and state in ('draft', 'in_review') offset 0
            ) as proposals on true
            cross join lateral (
                select changed_at, imported_at from designs
                where id = proposals.design and team = any($2) and archived_at is null and readable(designs, $1)
                    and state not in ('superseded', 'withdrawn')
                offset 0
            ) as designs
            -- an imported draft waits for nobody until somebody writes in it
            where designs.imported_at is null or proposals.number > 1 or proposals.state <> 'draft' or head(proposals.id) > 1
        )
        select chosen.id as "id!", (select count(*) from open) as "total!",
            (
                select proposals.state = 'draft'
                    or exists (select from drafts where proposal = proposals.id and account = $1 and not withdrawn)
                    or exists (select from threads where proposal = proposals.id and assignee = $1 and due is not null and resolved_at is null)
                    -- without its opener, it may have no author
                    or not exists (
                        select from members join accounts on accounts.id = members.account and accounts.suspended_at is null
                        where team = designs.team and account = proposals.created_by and role in ('editor', 'admin') and readable(designs, account)
                    )
                    -- its authors may merge it, although a late review keeps it from Ready
                    or (
                        exists (select from inbox where proposal = proposals.id and reason = 'review_requested' and done_at is null)
                        or exists (select from inbox where proposal = proposals.id and reason = 'review_requested' and put_away)
                    )
                    and (
                        $1 in (proposals.created_by, proposals.successor)
                        or exists (select from contributions where document = proposals.id and account = $1)
                    )
                    and (
                        proposals.due <= ($5::timestamptz at time zone 'UTC')::date
                        or not exists (select from revisions where proposal = proposals.id and created_at > $4)
                    )
                from proposals
                join designs on designs.id = proposals.design
                where proposals.id = chosen.id
            ) is true as "may_need!"
        from (
            -- the subquery hides the limit from the planner, which would otherwise plan every call anew
            (select id from open order by changed_at desc, id limit (select $3::bigint))
            union
            (
                select id from open
                where state = 'in_review' and (changed_at < $4 or due <= ($5::timestamptz at time zone 'UTC')::date)
                order by changed_at desc, id
                limit (select $3::bigint)
            )
            union
            (
                select id from open
                where state = 'in_review' and exists (select from reviews where reviews.proposal = open.id and reviews.verdict = 'approve')
                order by changed_at desc, id
                limit (select $3::bigint)
            )
        ) as chosen
        "#,
        scope.account.0,
        scope.teams,
        scope.limit,
        quiet_since,
        now,
    )
    .fetch_all(db)
    .await?;
    let more = rows.first().is_some_and(|row| usize::try_from(row.total).is_ok_and(|total| total > rows.len()));
    Ok((rows.into_iter().map(|row| OpenProposal { id: ProposalId(row.id), may_need: row.may_need }).collect(), more))
}

/// Does the same for all open proposals of the teams.
pub async fn list_open_in_teams(
    db: impl PgExecutor<'_>,
    scope: Scope<'_>,
    quiet_since: OffsetDateTime,
    now: OffsetDateTime,
) -> sqlx::Result<(Vec<ProposalId>, bool)> {
    let rows = sqlx::query!(
        r#"
        with open as not materialized (
            select proposals.id, proposals.state, proposals.due, designs.team, designs.changed_at
            from designs
            join proposals on proposals.design = designs.id and proposals.state in ('draft', 'in_review')
            where designs.archived_at is null and readable(designs, $1) and designs.state not in ('superseded', 'withdrawn')
                and (designs.imported_at is null or proposals.number > 1 or proposals.state <> 'draft' or head(proposals.id) > 1)
        )
        select chosen.id as "id!", chosen.is_recent as "is_recent!" from (
            (
                select newest.id, true as is_recent
                from unnest($2::uuid[]) as teams (id),
                    lateral (select id, changed_at from open where team = teams.id order by changed_at desc limit $3) as newest
                order by newest.changed_at desc
                limit $3
            )
            union all
            (
                select quiet.id, false
                from unnest($2::uuid[]) as teams (id), lateral (
                    select id, changed_at from open
                    where team = teams.id and state = 'in_review' and changed_at < $4
                    order by changed_at desc
                    limit $3
                ) as quiet
                order by quiet.changed_at desc
                limit $3
            )
            union all
            (
                select id, false from open
                where team = any($2) and state = 'in_review' and due <= ($5::timestamptz at time zone 'UTC')::date
                order by due desc
                limit $3
            )
            union all
            (
                select id, false from open
                where team = any($2) and state = 'in_review' and id in (select proposal from reviews where verdict = 'approve')
                order by changed_at desc
                limit $3
            )
        ) as chosen
        "#,
        scope.account.0,
        scope.teams,
        scope.limit,
        quiet_since,
        now,
    )
    .fetch_all(db)
    .await?;
    let more = usize::try_from(scope.limit) == Ok(rows.iter().filter(|row| row.is_recent).count());
    Ok((rows.into_iter().map(|row| ProposalId(row.id)).collect(), more))
}

/// Lists the proposals that were merged, rejected or deferred last. What an import or a move brought was not decided here.
///
/// It takes `newest` of those, and adds the proposals that the account has reviewed or commented on and that somebody else has ended `since`.
/// It also adds the last proposal of each design of whose end or building the account was told in that time.
#[expect(clippy::too_many_lines, reason = "one statement")]
pub async fn list_decided(db: impl PgExecutor<'_>, scope: Scope<'_>, newest: i64, since: OffsetDateTime) -> sqlx::Result<Vec<ProposalId>> {
    let ids = sqlx::query_scalar!(
        r#"
        (
            select proposal as "proposal!" from (
                (
                    select decisions.proposal, decisions.merged_at as at
                    from decisions
                    join designs on designs.id = decisions.design and designs.team = any($2) and designs.archived_at is null and readable(designs, $1)
                    where decisions.imported is null
                    order by decisions.merged_at desc
                    limit $5
                )
                union all
                (
                    select proposals.id, proposals.closed_at
                    from proposals
                    join designs on designs.id = proposals.design and designs.team = any($2) and designs.archived_at is null and readable(designs, $1)
                    where proposals.closed_as is not null and (proposals.closed_at <= designs.imported_at) is not true
                    order by proposals.closed_at desc
                    limit $5
                )
                union all
                (
                    select (select id from proposals where design = designs.id order by merged_version desc nulls last, number desc limit 1), ended.at
                    from designs
                    cross join lateral (select max(at) as at from history where design = designs.id and verb = 'became') as ended
                    where team = any($2) and changed_at >= $4 and state in ('superseded', 'withdrawn') and archived_at is null and ended.at >= $4
                        and readable(designs, $1)
                    order by ended.at desc
                    limit $5
                )
            ) as decided
            order by at desc
            limit $5
        )
        union
        (
            select ended.id
            from designs
            cross join lateral (
                select proposals.id, coalesce(decisions.merged_at, proposals.closed_at) as at
                from proposals
                left join decisions on decisions.design = proposals.design and decisions.version = proposals.merged_version
                where proposals.design = designs.id and proposals.state in ('merged', 'closed')
                    and coalesce(decisions.merged_by, proposals.closed_by) is distinct from $1
            ) as ended
            where designs.team = any($2) and designs.changed_at >= $4 and designs.archived_at is null and readable(designs, $1) and ended.at >= $4
                and (
                    exists (select from reviews where reviews.proposal = ended.id and reviews.account = $1)
                    or exists (
                        select from threads join comments on comments.thread = threads.id and comments.author = $1
                        where threads.design = designs.id and coalesce(threads.proposal, threads.origin) = ended.id and comments.created_at <= ended.at
                    )
                )
            order by ended.at desc
            limit $3
        )
        union
        (
            select (select id from proposals where design = designs.id order by merged_version desc nulls last, number desc limit 1)
            from inbox
            join proposals on proposals.id = inbox.proposal
            join designs on designs.id = proposals.design and designs.team = any($2) and designs.archived_at is null and readable(designs, $1)
            where inbox.account = $1 and inbox.done_at >= $4 and inbox.reason = 'design_changed'
                and (inbox.detail ->> 'decided' = designs.state or inbox.detail ? 'built' and designs.state = 'implemented')
            order by inbox.done_at desc
            limit $3
        )
        "#,
        scope.account.0,
        scope.teams,
        scope.limit,
        since,
        newest,
    );
    Ok(ids.fetch_all(db).await?.into_iter().map(ProposalId).collect())
}
