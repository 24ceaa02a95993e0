-- The rows of the gates of the proposals $1, whose newest revisions are $2 and whose bases are $3. `Wanted` explains $4 and $5.
select wanted.id as "id!", newest.created_at as "sent_at?",
    array(
        select id from accounts
        where id in (select account from contributions where document = wanted.id and first_seq <= newest.seq)
        order by lower(name), id
    ) as "authors!",
    conflicts.open as "conflicts!", conflicts.resolved_after as "resolved_after!",
    counting.revisions as "revisions?: Json<Vec<Outline>>",
    (
        select json_agg(json_build_object(
            'number', number, 'title', title, 'sections', sections, 'rules', coalesce((sections -> 0 -> 'rules')::int, 1)
        ) order by number)
        from versions
        where wanted.with_bases and design = own.design and number = any(counting.bases || wanted.base)
    ) as "versions?: Json<Vec<Outline>>",
    (
        select json_agg(json_build_array(
            revisions.number,
            (select max(number) from revisions as earlier where earlier.proposal = wanted.id and earlier.number < revisions.number),
            json_build_array(accounts.id, accounts.name)
        ) order by revisions.number)
        from revisions
        left join accounts on accounts.id = revisions.created_by
        where revisions.proposal = wanted.id
            and revisions.number > (select max(number) from revisions where proposal = wanted.id and not editorial)
            -- One on a newer accepted version than the revision before it is never editorial: the same words may now undo that version.
            and revisions.number > (
                select min(number) from revisions
                where proposal = wanted.id and base = (select max(base) from revisions where proposal = wanted.id)
            )
    ) as "editorial?: Json<Vec<(i32, i32, Who)>>",
    (
        select json_agg(json_build_object(
            'requirement', overrides.requirement, 'reason', overrides.reason, 'at', overrides.at,
            'by', json_build_array(accounts.id, accounts.name)
        ))
        from overrides
        left join accounts on accounts.id = overrides.account
        where overrides.proposal = wanted.id and overrides.revision = wanted.revision
    ) as "overrides?: Json<Vec<OverrideColumns>>",
    (
        select json_agg(json_build_object(
            'by', json_build_array(id, name), 'email', email, 'last_seq', last_seq, 'outsiders', outsiders
        ) order by lower(name), id)
        from (
            select accounts.id, accounts.name, accounts.email, max(returned_edits.seq) as last_seq,
                case when bool_or(outsiders is not null) then array_remove(array_agg(distinct outsider), null) end as outsiders
            from returned_edits
            left join unnest(returned_edits.outsiders) as outsider on true
            left join accounts on accounts.id = returned_edits.account
            where returned_edits.document = wanted.id and not returned_edits.named
            group by accounts.id, returned_edits.outsiders is null
        ) as senders
    ) as "senders?: Json<Vec<SenderColumns>>",
    (
        select json_agg(json_build_array(accounts.id, accounts.name) order by awaited.since, accounts.id)
        from awaited
        join accounts on accounts.id = awaited.account
        where awaited.proposal = wanted.id
    ) as "awaited?: Json<Vec<Who>>",
    (
        select json_agg(json_build_array(json_build_array(accounts.id, accounts.name), begun.count) order by begun.first, accounts.id)
        from (
            select created_by, count(*), min(created_at) as first
            from threads
            where proposal = wanted.id and resolved_at is null and kind = 'blocking' and dismissed_at is null
            group by created_by
        ) as begun
        left join accounts on accounts.id = begun.created_by
    ) as "blocking?: Json<Vec<(Who, usize)>>",
    (
        select json_agg(json_build_object(
            'thread', threads.id, 'starter', json_build_array(starters.id, starters.name),
            'by', json_build_array(admins.id, admins.name), 'reason', threads.dismiss_reason, 'at', threads.dismissed_at
        ) order by threads.dismissed_at, threads.id)
        from threads
        left join accounts as starters on starters.id = threads.created_by
        left join accounts as admins on admins.id = threads.dismissed_by
        where threads.proposal = wanted.id and threads.resolved_at is null and threads.dismissed_at is not null
    ) as "dismissed?: Json<Vec<DismissalColumns>>",
    own.checklists as "checklists!: Json<Checklists>",
    (
        select json_agg(json_build_object(
            'question', answers.question, 'choice', answers.choice, 'reason', answers.reason, 'evidence', answers.evidence,
            'at', answers.at, 'taken_over', answers.taken_over, 'by', json_build_array(accounts.id, accounts.name)
        ) order by answers.nth desc)
        from answers
        left join accounts on accounts.id = answers.account
        where answers.proposal = wanted.id
    ) as "answers?: Json<Vec<AnswerColumns>>"
from unnest((select $1::uuid[]), (select $2::int[]), (select $3::int[]), (select $4::bool[]), (select $5::bool[]))
    as wanted (id, revision, base, with_approved, with_bases)
cross join lateral (
    select proposals.design,
        coalesce(teams.checklists, '{"own": [], "chosen": {}}') as checklists
    from proposals
    join designs on designs.id = proposals.design
    join teams on teams.id = designs.team
    where proposals.id = wanted.id
    offset 0
) as own
left join lateral (
    select seq, content_hash, created_at from revisions where proposal = wanted.id and number = wanted.revision offset 0
) as newest on true
cross join lateral (
    select count(*) filter (where resolution is null) as open, coalesce(max(resolved_after), 0) as resolved_after
    from conflicts where proposal = wanted.id
) as conflicts
cross join lateral (
    select array_agg(base) as bases, json_agg(json_build_object(
        'number', number, 'base', base, 'title', title, 'content_hash', encode(content_hash, 'hex'), 'sections', sections,
        'rules', coalesce((sections -> 0 -> 'rules')::int, 1)
    ) order by number) as revisions
    from revisions
    where proposal = wanted.id and number <= wanted.revision and (
        content_hash = newest.content_hash
        or wanted.with_approved and number in (select revision from reviews where proposal = wanted.id and verdict = 'approve')
    )
) as counting
