with entries as (
    select inbox.account, inbox.proposal, inbox.thread, inbox.reason, inbox.actor, inbox.detail, inbox.at, untold.since
    from unnest($1::uuid[], $2::timestamptz[]) as untold (id, since)
    join inbox on inbox.id = untold.id
), own_threads as (
    select id, kind, coalesce(surroundings ->> 'part', quote) as quote, created_by, created_at, via, exists (select from reviews where point = threads.id) as is_summary,
        created_by = any($3::uuid[]) and kind <> 'praise' and resolved_at is null and answered_at is null and due is null as is_point
    from threads
    where design = (select design from proposals where id = (select proposal from entries limit 1))
        and (coalesce(proposal, origin) in (select proposal from entries) or id in (select thread from entries))
)
select threads.id as "thread!", threads.kind as "kind!", threads.quote as "quote!", point.is_it as "is_point!",
    accounts.id as "account?", accounts.name as "name?", said.via as "via?", said.outcome as "outcome?", said.body as "body!",
    array(
        select unnest(array[left(original, 1000), left(replacement, 1000)])
        from (
            select original, replacement from suggested_edits where thread = threads.id and said.body = '' and said.outcome is null order by nth
        ) as edits
    ) as "edits!"
from own_threads as threads
cross join lateral (
    select author, via, outcome, body, at,
        -- a point is its last "Not yet", or else its first words
        row_number() over (order by case when outcome = 'not_yet' and author = threads.created_by then at end desc nulls last, at, id) as rank
    from (
        select id, author, via, outcome, body, created_at as at from comments
        -- a review's summary is quoted with its verdict
        where thread = threads.id and not exists (select from reviews where point = threads.id and reviews.id = comments.id)
            -- and a note with its revision
            and (threads.kind <> 'note' or comments.id <> threads.id)
        union all
        select thread, threads.created_by, threads.via, null, '', threads.created_at from suggestions where thread = threads.id and state = 'open'
    ) as everything
) as said
cross join lateral (select (threads.is_point and said.rank = 1 and (not threads.is_summary or said.outcome = 'not_yet')) is true as is_it) as point
left join accounts on accounts.id = said.author
where point.is_it or exists (
    select from entries
    where said.at between entries.since and entries.at and said.author is distinct from entries.account and (
        entries.thread = threads.id or entries.reason = 'watched' or said.author = any($3)
        -- comments that were posted together have one entry
        or entries.reason = 'reply' and entries.detail ?| array['comments', 'suggested'] and said.author = entries.actor and said.at = entries.at
        or entries.detail ? 'answers' and (said.author = entries.actor or said.outcome in ('done', 'wont_do')) and (
            threads.created_by = entries.account or exists (select from comments where thread = threads.id and author = entries.account)
        )
    )
)
order by threads.kind <> 'blocking', threads.kind in ('nit', 'praise'), threads.created_at, threads.id, said.at
limit 2000
