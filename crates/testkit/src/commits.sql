-- Notes which transactions write more than bookkeeping, and stops one of them at its commit.
create schema probe;
create table probe.writes (xid xid8 default pg_current_xact_id(), relation name, primary key (xid, relation));
create table probe.stop (nth int not null, fails boolean not null);

-- Columns that only cache something, or say when something was last used.
create function probe.kept(whole jsonb) returns jsonb language sql immutable
return whole - array[
    'used_at', 'committer', 'indexed', 'anchor_start', 'anchor_end', 'surroundings', 'detached',
    'failing_since', 'problem', 'attempts', 'feed_floor'
];

create function probe.note() returns trigger language plpgsql as $$
begin
    if tg_op <> 'UPDATE' or probe.kept(to_jsonb(old)) <> probe.kept(to_jsonb(new)) then
        insert into probe.writes (relation) values (tg_table_name) on conflict do nothing;
    end if;
    return null;
end
$$;

create function probe.interrupt() returns trigger language plpgsql as $$
begin
    case (select fails from probe.stop where nth <= (select count(distinct xid) from probe.writes))
        when true then raise 'interrupted';
        when false then perform pg_advisory_xact_lock_shared(hashtext('probe'));
        else null;
    end case;
    return null;
end
$$;
create constraint trigger interrupt after insert on probe.writes initially deferred for each row execute function probe.interrupt();

-- Every table but bookkeeping, which is: limits and keys of requests, sessions, indexes and the feed, and what e-mails,
-- deliveries and idle rooms store in the background.
create view probe.tables as
select tablename from pg_tables
where schemaname = 'public' and tablename not like 'search\_%' and tablename not in (
    '_sqlx_migrations', 'rate_limits', 'idempotency_keys', 'sessions', 'backlinks', 'events', 'feeds', 'changes', 'invitation_links',
    'deliveries', 'snapshots', 'checkpoints'
);

do $$
declare
    watched name;
begin
    for watched in select tablename from probe.tables loop
        -- Queues are written by a request, and then worked off in the background.
        execute format(
            'create trigger probe after insert %s on %I for each row %s execute function probe.note()',
            case when watched not in ('jobs', 'outgoing_mail') then 'or update or delete' end, watched,
            -- Numbering the feed queues this job.
            case when watched = 'jobs' then $when$when (new.kind <> 'gates')$when$ end
        );
    end loop;
end
$$;
