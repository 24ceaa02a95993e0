-- What the next steps of the open proposals among $1 depend on, as the account $2 may know it at the time $3.
select proposals.id as "id!", coalesce(newest.number, 0) as "revision!", proposals.revision_floor as "revision_floor!",
    conflicts.open as "conflicts!",
    coalesce(newest.base < designs.version or newest.number <= conflicts.resolved_after, false) as "is_outdated!",
    coalesce(proposals.due < ($3::timestamptz at time zone usable_zone(teams.time_zone))::date, false) as "is_overdue!",
    case when (newest.seq, newest.title) <> (logs.head, proposals.title)
        or not (newest.pictures @> proposals.pictures and (coalesce(base.pictures, '{}') || proposals.pictures) @> newest.pictures)
        then concat_ws(' ', newest.number, proposals.base, logs.head, md5(proposals.title || proposals.pictures::text))
    end as "edit_stamp?",
    coalesce(viewer.role in ('editor', 'admin'), false) as "may_edit!",
    case when viewer.role <> 'viewer' then drafts.count else 0 end as "drafts!", drafts.answers > 0 as "has_answers!",
    exists (select from shared_answers where proposal = proposals.id and sees_answer(shared_answers, $2)) as "sees_answers!",
    greatest(
        newest.created_at,
        (select max(at) from reviews where proposal = proposals.id),
        (select max((select max(created_at) from comments where thread = threads.id)) from threads where threads.proposal = proposals.id)
    ) as "moved_at?",
    (
        select count(*) from looks
        join invitations on invitations.id = looks.invitation and invitations.role <> 'viewer'
        where looks.proposal = proposals.id and is_review and used_at is null and revoked_at is null and expires_at > $3
    ) as "invited!",
    authors.people as "authors?: Json<Vec<Person>>",
    case when authors.people is null then (
        select jsonb_agg(jsonb_build_object('id', id, 'name', name) order by name, id) from (
            select accounts.id, accounts.name, rank() over (order by accounts.id is not distinct from designs.owner desc)
            from members
            join accounts on accounts.id = members.account and accounts.suspended_at is null
            where members.team = designs.team and readable(designs, accounts.id)
                and (members.role = 'admin' or members.role = 'editor' and accounts.id = designs.owner)
        ) as ranked
        where rank = 1
    ) end as "stand_ins?: Json<Vec<Person>>",
    (
        select jsonb_agg(jsonb_build_object('id', id, 'name', name) order by name, id) from accounts where id = any(awaited.first)
    ) as "awaited?: Json<Vec<Person>>",
    awaited.count as "awaited_count!",
    case when awaited.count = 1 then (
        select min(groups.name) from asked join groups on groups.id = asked."group"
        where asked.proposal = proposals.id and asked.account = awaited.first[1]
    ) end as "awaited_for?",
    (
        select jsonb_agg(
            jsonb_build_object(
                'by', jsonb_build_object('id', accounts.id, 'name', accounts.name), 'verdict', reviews.verdict, 'revision', reviews.revision,
                'has_ended', num_nonnulls(reviews.withdrawn_at, reviews.dismissed_at, reviews.lapsed_at) > 0,
                'is_uncounted', accounts.kind = 'machine' and is_uncounted_machine(designs, accounts.id),
                'can_review', exists (select from eligible where team = designs.team and account = accounts.id) and readable(designs, accounts.id),
                'is_answered', reviews.verdict = 'request_changes' and reviews.revision = newest.number and exists (
                    select from threads
                    where threads.proposal = proposals.id and threads.created_by = accounts.id and threads.kind not in ('praise', 'note')
                        and greatest(threads.answered_at, threads.resolved_at) > reviews.at
                )
            )
            order by reviews.at, reviews.id
        )
        from reviews
        join accounts on accounts.id = reviews.account
        where reviews.proposal = proposals.id
    ) as "verdicts?: Json<Vec<VerdictColumns>>",
    (
        select jsonb_agg(
            jsonb_build_object(
                'by', (
                    select jsonb_build_object('id', accounts.id, 'name', accounts.name) from eligible join accounts on accounts.id = eligible.account
                    where eligible.team = designs.team and eligible.account = points.created_by and readable(designs, accounts.id)
                ),
                'assignee', (
                    select jsonb_build_object('id', accounts.id, 'name', accounts.name) from eligible join accounts on accounts.id = eligible.account
                    where eligible.team = designs.team and eligible.account = points.assignee and readable(designs, accounts.id)
                ),
                'is_answered', points.is_answered, 'is_blocking', points.is_blocking, 'count', points.count,
                'has_own_answer', points.has_own_answer, 'has_shared_answer', points.has_shared_answer
            )
            order by points.first
        )
        from (
            select created_by, assignee, answered_at is not null as is_answered, kind = 'blocking' and dismissed_at is null as is_blocking,
                exists (select from drafts where thread = threads.id and account = $2 and outcome in ('done', 'wont_do')) as has_own_answer,
                exists (select from shared_answers where thread = threads.id and sees_answer(shared_answers, $2)) as has_shared_answer,
                count(*), min(created_at) as first
            from threads
            where threads.proposal = proposals.id and resolved_at is null and kind <> 'praise' and due is null
                -- a reply to an undecided suggestion leaves nothing to check
                and (answered_at is null or not exists (select from suggestions where thread = threads.id and state = 'open'))
            group by 1, 2, 3, 4, 5, 6
        ) as points
    ) as "points?: Json<Vec<PointColumns>>"
from proposals
join designs on designs.id = proposals.design and designs.archived_at is null and readable(designs, $2)
    and designs.state not in ('superseded', 'withdrawn')
join teams on teams.id = designs.team
left join versions as base on base.design = proposals.design and base.number = proposals.base
left join logs on logs.id = proposals.id
left join members as viewer on viewer.team = designs.team and viewer.account = $2
left join lateral (
    select account from members join accounts on accounts.id = members.account and accounts.suspended_at is null
    where members.team = designs.team and account = proposals.successor and role in ('editor', 'admin') and readable(designs, account)
    limit 1
) as successor on true
left join lateral (
    select number, base, seq, title, pictures, created_at from revisions where proposal = proposals.id order by number desc limit 1
) as newest on true
cross join lateral (
    select jsonb_agg(
        jsonb_build_object('id', accounts.id, 'name', accounts.name)
        order by accounts.id is not distinct from coalesce(successor.account, proposals.created_by) desc, accounts.name, accounts.id
    )
    from (
        select proposals.created_by as account union select successor.account
        union select account from contributions where document = proposals.id
    ) as writers
    join members on members.team = designs.team and members.account = writers.account and members.role in ('editor', 'admin')
    join accounts on accounts.id = writers.account and accounts.suspended_at is null
    where readable(designs, accounts.id)
        -- Nobody waits for an opener who has handed over, but they can still take their steps.
        and (successor.account is null or accounts.id is distinct from proposals.created_by or accounts.id = $2)
) as authors (people)
cross join lateral (
    select count(*) filter (where resolution is null) as open, coalesce(max(resolved_after), 0) as resolved_after
    from conflicts where proposal = proposals.id
) as conflicts
cross join lateral (
    select count(*), count(*) filter (where outcome in ('done', 'wont_do')) as answers
    from drafts where proposal = proposals.id and account = $2 and not withdrawn
) as drafts
-- Requests for review mirror the view `awaited`, which costs too much for a list.
cross join lateral (
    select (array_agg(account order by account = $2 desc, account))[1:4] as first, count(*)
    from (
        select account from inbox where proposal = proposals.id and reason = 'review_requested' and done_at is null
        union
        select account from inbox where proposal = proposals.id and reason = 'review_requested' and put_away
    ) as requests
    -- A job ends a leaver's requests, and may not have run yet.
    where exists (select from eligible where team = designs.team and account = requests.account) and readable(designs, requests.account)
) as awaited
where proposals.id = any($1) and proposals.state in ('draft', 'in_review')
