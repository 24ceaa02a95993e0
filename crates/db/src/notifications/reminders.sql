-- The reminders that are due at $1, of the design $2 or of all. The first comes at 08:00 in the team's time zone, $3 days before a re-check or
-- one day before a follow-up. The second comes at 08:00 on the day after, and replaces a first one that was not sent in time.
with dates as (
    select designs.team, designs.id as design, main_proposal(designs.id) as proposal, null::uuid as thread, review_by as due, $3::integer as days,
        responsible.account
    from designs
    -- the owner, or else the admins
    cross join lateral (
        select members.account, rank() over (order by members.account is not distinct from designs.owner desc)
        from members
        join active_members using (team, account)
        where members.team = designs.team and readable(designs, members.account)
            and (members.role = 'admin' or members.role = 'editor' and members.account = designs.owner)
            and exists (select from accounts where id = members.account and suspended_at is null)
    ) as responsible
    where review_by <= ($1::timestamptz at time zone 'UTC')::date + $3 + 1 and archived_at is null and responsible.rank = 1
    union all
    select own.team, threads.design, own.proposal, own.id, own.due, 1, own.account
    from open_follow_ups as own
    join threads on threads.id = own.id
    join accounts on accounts.id = own.account and accounts.suspended_at is null
    where own.due <= ($1 at time zone 'UTC')::date + 2
), timed as (
    select dates.*, case
        when local.now >= due + 1 + time '08:00' then true
        when local.now >= due - days + time '08:00' and local.now < due + 1 then false
    end as has_passed
    from dates
    join teams on teams.id = dates.team
    cross join lateral (select $1 at time zone usable_zone(time_zone) as now offset 0) as local
    where $2::uuid is null or design = $2
)
select account as "account!", design as "design!", proposal as "proposal!", thread as "thread?", due as "due!", has_passed as "has_passed!"
from timed
where has_passed is not null and not exists (
    select from reminders as sent
    where sent.design = timed.design and sent.thread is not distinct from timed.thread and sent.account = timed.account
        and sent.due = timed.due and sent.has_passed >= timed.has_passed
)
order by account, due, design
