-- The threads and draft comments of the proposal $1 that may belong to the edits after its revision $2; see `LaterRow`.
select found.id as "id!", found.anchor_start as "start?", found.anchor_end as "end?", found.quote as "quote!",
    found.quote_before as "before!", found.quote_after as "after!", found.surroundings as "surroundings?: Json<Surroundings>",
    since.is_new as "is_new!", since.is_accepted as "is_accepted!", done.changes as "done?: Json<Vec<Vec<ChosenChange>>>",
    exists (select from comments where thread = found.id and outcome = 'disagree') as "has_disagreement!",
    case when found.kind = 'blocking' and found.resolved_at > sent.created_at and (since.is_accepted or done.is_posted) and not exists (
        select from reviews
        where reviews.proposal = $1 and reviews.revision = $2 and reviews.account = found.created_by and reviews.verdict = 'approve'
            and reviews.at >= found.resolved_at and reviews.withdrawn_at is null
    ) then coalesce((select name from accounts where id = found.created_by), 'former member') end as "satisfied_objector?"
from revisions as sent
cross join (
    select id, kind, anchor_start, anchor_end, quote, quote_before, quote_after, surroundings, revision, created_by, created_at, resolved_at
    from threads where proposal = $1
    union all
    select id, kind, anchor_start, anchor_end, quote, quote_before, quote_after, surroundings, revision, account, created_at, null
    from drafts where proposal = $1 and thread is null
) as found
cross join lateral (
    select found.anchor_start is not null and found.revision is null and found.created_at >= sent.created_at as is_new,
        exists (select from landed where document = $1 and seq > sent.seq and starts_with(cause, 'suggestion ' || found.id)) as is_accepted
) as since
cross join lateral (
    select jsonb_agg(coalesce(changes, '[]')) as changes, bool_or(is_posted) as is_posted
    from (
        -- An answer that was sent with the revision has its time.
        select changes, true as is_posted from comments where thread = found.id and outcome = 'done' and created_at > sent.created_at
        union all
        select changes, false from drafts where proposal = $1 and thread = found.id and outcome = 'done'
    ) as answers
) as done
where sent.proposal = $1 and sent.number = $2 and (since.is_new or since.is_accepted or done.changes is not null)
order by found.created_at, found.id
