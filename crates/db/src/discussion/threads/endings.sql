select threads.id as "id!", threads.kind as "kind!", starters.id as "starter?", starters.name as "starter_name?",
    coalesce((
        -- A suggestion can begin without a comment.
        select case when author is not distinct from threads.created_by and outcome is null then left(body, 1000) end from comments
        where thread = threads.id
        order by created_at, id
        limit 1
    ), '') as "opening!",
    suggestions.state as "suggestion?", deciders.id as "decider?", deciders.name as "decider_name?",
    -- A dismissal no longer matters once the starter has resolved the thread, and the decision then keeps no objection.
    case when decisions.version is null and threads.resolved_at is null
        or decisions.disagreements @> jsonb_build_array(jsonb_build_object('thread', threads.id))
        then threads.dismiss_reason
    end as "overruled?",
    admins.id as "admin?", admins.name as "admin_name?",
    (
        select max(at) from reviews
        where proposal = threads.proposal and account = threads.created_by and verdict = 'approve' and withdrawn_at is null
    ) as "approved?",
    decisions.version is not null as "is_merged!", threads.proposal is null as "was_open!",
    (
        select outcome -> 'fate' from jsonb_array_elements(decisions.outcomes) as outcome where outcome ->> 'thread' = threads.id::text limit 1
    ) as "fate?: Json<Fate>",
    exists (select from reviews where point = threads.id and verdict = 'request_changes') as "is_summary!",
    threads.due is not null as "is_due!", threads.answered_at is not null as "is_answered!",
    threads.resolved_at is not null as "is_resolved!"
from threads
left join decisions on decisions.design = threads.design and decisions.proposal = coalesce(threads.proposal, threads.origin)
left join accounts as starters on starters.id = threads.created_by
left join accounts as admins on admins.id = threads.dismissed_by
left join suggestions on suggestions.thread = threads.id
left join accounts as deciders on deciders.id = case
    when suggestions.state = 'accepted' then (
        select landed.account from landed
        where landed.document = coalesce(threads.proposal, threads.origin) and landed.cause like 'suggestion ' || threads.id || ' %'
        order by landed.seq desc
        limit 1
    )
    -- Rejecting resolves a thread unless it is blocking, and a satisfied starter then takes the resolver's place.
    when threads.kind <> 'blocking' and threads.resolved_by <> threads.created_by then threads.resolved_by
    else coalesce(threads.answered_by, threads.resolved_by)
end
where threads.id = any($1) and threads.kind not in ('praise', 'note') and threads.created_at <= coalesce(decisions.merged_at, 'infinity')
