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
    -- whether the host has failed to answer since then, so that its events may be missing too
    add column was_away boolean not null default false;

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

-- Queues a reading of each repository in place of the last, and another attempt at the statuses that could not be set.
create function queue_readings(host uuid, moment timestamptz, is_urgent boolean) returns void language plpgsql as $$
declare
    -- An urgent reading goes before the statuses, which may rest on old words. Any other lets them pass.
    due timestamptz = case when is_urgent then timestamptz 'epoch' - interval '1 second' else moment end;
begin
    update connections set read_at = moment, was_away = false where id = host and off is null and kind in ('github', 'gitea', 'gitlab');
    if not found then
        return;
    end if;
    delete from deliveries where connection = host and type = 'reading';
    insert into deliveries (connection, type, subject, page, created_at, due_at)
    select host, 'reading', pull_request, 1, now(), due from known_repositories where connection = host;
    insert into deliveries (connection, type, subject, created_at, due_at)
    select host, 'reading', id, now(), due from pull_requests where connection = host and state = 'open' and repository_id is null;

    with hastened as (
        update deliveries set attempts = least(attempts, 1), due_at = 'epoch'
        where connection = host and state = 'waiting' and type = 'status'
            and subject in (select pull_request from unset_statuses where connection = host)
        returning subject
    )
    insert into deliveries (connection, type, subject, created_at, due_at)
    select host, 'status', pull_request, now(), 'epoch' from unset_statuses
    where connection = host and pull_request not in (select subject from hastened);
end
$$;

create function connection_readings() returns trigger language plpgsql as $$
begin
    perform queue_readings(new.id, now(), true);
    return null;
end
$$;

create trigger connections_readings after update of off, secrets on connections
    for each row when (new.off is null) execute function connection_readings();

-- It changes with every way back in time: a snapshot or a standby is another start of PostgreSQL, and a dump makes new tables.
create function database_fingerprint() returns bytea language sql stable as $$
    select sha256(
        timestamptz_send(pg_postmaster_start_time()) || oidsend(pg_database.oid) || oidsend('instance'::regclass)
            || timestamptz_send(coalesce(restored_at, 'epoch'))
    )
    from pg_database, instance
    where datname = current_database()
$$;

-- Assumes that data was lost if the fingerprint has changed. After a mere restart of PostgreSQL that does no harm.
create function notice_restore() returns void language plpgsql as $$
declare
    is_first_look boolean;
begin
    select fingerprint is null and restored_at is null into is_first_look
    from instance where fingerprint is distinct from database_fingerprint()
    for no key update;
    if not found then
        return;
    end if;
    update instance set fingerprint = database_fingerprint();
    if is_first_look then
        return;
    end if;
    -- The clock's milliseconds are above whatever was lost, also if one backup is restored twice, and far below JavaScript's 2^53.
    update instance set feed_floor = greatest(feed_floor, extract(epoch from clock_timestamp()) * 1000);
    perform queue_readings(id, now(), true) from connections order by id;
    -- The host may have a newer status than the database knows.
    with named as (
        update pull_requests set posted = null where state = 'open' and id in (select pull_request from named_designs) returning id, connection
    )
    insert into deliveries (connection, type, subject, created_at, due_at) select connection, 'status', id, now(), 'epoch' from named;
end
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
