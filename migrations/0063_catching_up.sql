-- Statuses follow their repository, open pull requests are read again after an outage, and a restore repeats no number of an event.

alter table pull_requests
    -- the host's id of the repository that it is to be merged into; null if only the name is known, and 0 if that name leads elsewhere now
    add column repository_id bigint,
    -- when an event or a reading last described it
    add column seen_at timestamptz,
    -- since when its status cannot be set, and why
    add column unset_since timestamptz,
    add column unset_reason text;

alter table connections
    -- when a reading of its pull requests was last queued
    add column read_at timestamptz not null default now(),
    -- whether the host has failed to answer since then, or has sent a wrong secret, so that events may be missing
    add column was_away boolean not null default false,
    -- when a reading was last queued for that reason
    add column caught_up_at timestamptz;

-- the page of open pull requests that a reading asks for; null if it asks for its subject alone
alter table deliveries add column page integer;

alter table instance
    -- what database_fingerprint() returned at the last look
    add column fingerprint bytea,
    -- every new position in a feed is above it
    add column feed_floor bigint not null default 0;

-- Takes acme/ledger from acme/ledger#7 or acme/ledger!7.
create function repository_of(name text) returns text language sql immutable as $$
    select split_part(split_part(name, '#', 1), '!', 1)
$$;

-- Whether a pull request is open on a commit. Two repositories can have had the same name, but GitLab's place of a status is an id already.
create function is_open_on(pull pull_requests, repository text, repository_id bigint, sha text) returns boolean language sql immutable as $$
    select pull.state = 'open' and pull.head = $4
        and coalesce(case when $2 like '%/%' then pull.repository_id = $3 end, pull.repository = $2)
$$;

-- The repositories that have sent events, each by its newest pull request.
create view known_repositories as
select distinct on (connection, coalesce(repository_id::text, repository_of(name))) connection, id as pull_request
from pull_requests
where repository_id is distinct from 0
order by connection, coalesce(repository_id::text, repository_of(name)), changed_at desc;

-- The statuses that admins are warned of. A warning ends after a week, because nobody can mend a repository that was deleted.
create view unset_statuses as
select connection, id as pull_request, unset_since as since, unset_reason as reason
from pull_requests
where state = 'open' and unset_since > now() - interval '7 days';

-- It changes with every way back in time: a snapshot or a standby is another start of PostgreSQL, and a dump makes new tables.
create function database_fingerprint() returns bytea language sql stable as $$
    select sha256(
        timestamptz_send(pg_postmaster_start_time()) || oidsend(pg_database.oid) || oidsend('instance'::regclass)
            || timestamptz_send(coalesce(restored_at, 'epoch'))
    )
    from pg_database, instance
    where datname = current_database()
$$;

-- The id follows from the event, so a receiver also recognises one that had no position in a backup and is numbered a second time.
create or replace function queue_deliveries() returns trigger language plpgsql as $$
begin
    insert into deliveries (id, connection, position, type, created_at, due_at)
    select encode(substr(sha256(uuid_send(id) || int8send(new.id) || timestamptz_send(new.at)), 1, 16), 'hex')::uuid,
        id, new.position, new.type, new.at, 'epoch'
    from connections
    where team = new.team and created_at <= new.at and (types is null or new.type = any(types))
    -- This passes over a connection that is being removed, where the foreign key would fail.
    for key share;
    return null;
end
$$;
