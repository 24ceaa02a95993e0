-- What was decided in the decider's words, what became of the open threads, and "no" as a decision.

alter table decisions
    -- what was decided and why, as plain text
    add column summary text check (length(summary) between 1 and 2000),
    -- [{thread, fate, words, person, due}] for the points that were open; people by id only, so that a name can be erased
    add column outcomes jsonb;

-- A follow-up is an assigned thread with a date. Resolving the thread completes it.
alter table threads
    -- a date in the team's time zone
    add column due date,
    -- what is to be done; null: what the thread's first comment says
    add column follow_up text check (length(follow_up) between 1 and 500);

alter table proposals add column closed_as text check (closed_as in ('rejected', 'deferred'));

-- A proposal that is reopened is no longer rejected or deferred.
create function proposal_reopened() returns trigger language plpgsql as $$
begin
    new.closed_as := null;
    return new;
end
$$;

create trigger proposals_reopened before update of state on proposals
for each row when (new.state <> 'closed' and new.closed_as is not null) execute function proposal_reopened();
