-- A risk that no longer applies. A row is never changed, and the decision stays as it was.
create table retired_risks (
    design uuid not null,
    version integer not null,
    -- `thread` in the decision's `outcomes` or `risks`
    risk uuid not null,
    retired_by uuid references accounts on delete set null,
    reason text not null check (length(reason) <= 500),
    at timestamptz not null,
    primary key (design, risk),
    foreign key (design, version) references decisions (design, version) on delete cascade
);

-- Until now a risk was shown as over once its thread was resolved.
insert into retired_risks (design, version, risk, retired_by, reason, at)
select decisions.design, decisions.version, threads.id, threads.resolved_by, '', threads.resolved_at
from decisions
cross join jsonb_array_elements(decisions.risks) as open (point)
join threads on threads.id = (point ->> 'thread')::uuid and threads.resolved_at is not null
where coalesce(
    (select outcome ->> 'fate' = 'risk' from jsonb_array_elements(decisions.outcomes) as outcome where outcome ->> 'thread' = point ->> 'thread'),
    point ->> 'kind' not in ('nit', 'praise')
)
on conflict do nothing;
