-- The log of decisions, and a minimum time for comments.

-- Every merge, and every design that was rejected or deferred.
create view decision_log as
select design, proposal, version, 'accepted' as outcome, merged_at as at, merged_by as account, summary, why
from decisions
union all
select design, id, null, closed_as, closed_at, closed_by, close_reason, why
from proposals
where closed_as is not null;

-- the end of the time for comments that the authors were last told of
alter table proposals add column comment_time_told timestamptz;

-- An older page or process writes merge rules without `comment_days`, and must not switch that rule off.
create function keep_comment_days() returns trigger language plpgsql as $$
begin
    new.policy = jsonb_build_object('comment_days', old.policy -> 'comment_days') || new.policy;
    return new;
end
$$;

create trigger teams_comment_days before update of policy on teams
    for each row when (old.policy ? 'comment_days') execute function keep_comment_days();
create trigger designs_comment_days before update of policy on designs
    for each row when (old.policy ? 'comment_days') execute function keep_comment_days();
create trigger labels_comment_days before update of policy on labels
    for each row when (old.policy ? 'comment_days') execute function keep_comment_days();
