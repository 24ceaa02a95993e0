select inbox.id, inbox.proposal as proposal_id, inbox.reason as "reason!", inbox.thread, inbox.detail as "detail: Json<InboxDetail>", asked.at as "at!",
    actors.id as "actor?", actors.name as "actor_name?", left(coalesce(revisions.note, question.words), 2000) as "note?",
    question.is_asked as "is_asked?", question.is_settled as "is_settled?",
    proposals.number as proposal, designs.number as design, designs.restricted, teams.slug, teams.name as team,
    case when proposals.base > 0 and inbox.detail ->> 'within' is distinct from 'state' and question.is_asked is null
        then proposals.title else designs.title end as "title!"
-- the subqueries hide the number of entries from the planner, which would otherwise plan every call anew
from unnest((select $1::uuid[]), (select $2::timestamptz[])) with ordinality as asked (id, at, place)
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
