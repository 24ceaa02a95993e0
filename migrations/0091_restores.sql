-- The server notices a restore by itself, stays closed until an operator opens it, and gives out no lost number again.

-- One row, which holds the id of the transaction that wrote it. A restart, a failover, pg_upgrade and a copy from a template keep a row's
-- xmin, but a restored dump writes the row in another transaction. So does a migration that rewrites this table: delete the row first.
create table restore_mark (
    one boolean primary key default true check (one),
    written_by xid not null,
    -- instance.restored_at when the row was written, so that setting that column declares a restore
    restored_at timestamptz
);

-- the restored_at of the last restore after which an operator has opened the server
alter table instance add column opened_restore timestamptz;

-- A restore after which nothing has happened yet is still to be opened.
update instance set opened_restore = restored_at
where exists (select from sessions where seen_at > restored_at)
    or exists (select from tokens where used_at > restored_at)
    or exists (select from history where at > restored_at)
    or exists (select from security_events where at > restored_at and action <> 'restored');

-- Who may come in besides the operators, while the server is closed.
create table admitted (account uuid primary key references accounts on delete cascade);

create function is_server_closed() returns boolean language sql stable as $$
    select exists (select from instance where restored_at is not null and restored_at is distinct from opened_restore)
        or exists (select from restore_mark where xmin <> written_by)
$$;

create or replace view active_connections as
select id, team, failing_since, greatest(busy_until, paused_until, 'epoch') as ready_at
from connections
where off is null
    and exists (
        select from teams
        where teams.id = connections.team and deleted_at is null and (archived_at is null or kind in ('github', 'gitea', 'gitlab'))
    )
    and not exists (select from instance where mail_paused or is_server_closed());

-- The lowest number that the next version or revision may have. A restore raises it.
alter table designs add column version_floor integer not null default 1;
alter table proposals add column revision_floor integer not null default 1;

-- The version that another one replaced, or 0 for a design's first.
create function previous_version(of_design uuid, of_version integer) returns integer language sql stable strict as $$
    select coalesce(max(number), 0) from versions where design = of_design and number < of_version
$$;

create or replace function leading_words(amended designs) returns table (words text, amended_on date) language sql stable as $$
    select coalesce(summaries.words, nullif(coalesce(decided.summary, decided.why), ''), proposals.title),
        case when summaries.words is null then (decided.at at time zone usable_zone(teams.time_zone))::date end
    from written_decisions as decided
    join proposals on proposals.id = decided.proposal
    join teams on teams.id = amended.team
    left join summaries on summaries.design = amended.id and summaries.version = amended.version
    where previous_version(amended.id, amended.version) > 0 and decided.design = amended.id and decided.version = amended.version
$$;

create or replace function standing(subject designs, viewer uuid, seen_at timestamptz) returns jsonb language plpgsql stable as $$
declare
    zone text := (select usable_zone(time_zone) from teams where id = subject.team);
    numbers integer[] := array(select number from versions where design = subject.id and number <= subject.version order by number);
    decided jsonb;
    ending jsonb;
    moved jsonb;
    built_version integer := case when subject.state = 'implemented' then subject.version else subject.built_version end;
begin
    if subject.version = 0 then
        select jsonb_build_object('proposal', state, 'closed_as', closed_as, 'words', case
            when state <> 'closed' then null
            when subject.imported_at is not null and starts_with(close_reason, 'Imported from ') then '{"source": "closing", "text": ""}'
            else jsonb_build_object('source', 'closing', 'text', coalesce(close_reason, ''), 'when', moment(closed_at, zone))
        end) into decided
        from proposals
        where design = subject.id
        order by state = 'closed', closed_as is null, closed_at desc, number desc
        limit 1;
    else
        select jsonb_build_object('words', jsonb_build_object(
            'source', case when cardinality(numbers) = 1 then 'decision' when summaries.words is null then 'amendment' else 'summary' end,
            'text', coalesce(
                summaries.corrected_words, summaries.words, decisions.corrected_summary, decisions.summary,
                case when decisions.imported is null then nullif(without_authors(decisions.why, decisions.erased_names), '') end,
                (select title from proposals where id = decisions.proposal and cardinality(numbers) > 1), ''
            ),
            'when', case when decisions.imported is null then moment(decisions.merged_at, zone) end
        )) into decided
        from decisions
        left join summaries on summaries.design = decisions.design and summaries.version = decisions.version
        where decisions.design = subject.id and decisions.version = subject.version;
    end if;
    if subject.state in ('superseded', 'withdrawn') then
        select jsonb_build_object(
            'by', case when ended.at is not null then (
                jsonb_build_object('id', accounts.id, 'name', coalesce(accounts.name, 'former member'), 'via', ended.via)
            ) end,
            'when', moment(ended.at, zone),
            -- A mention reads as its name.
            'reason', regexp_replace(coalesce(ended.detail ->> 'reason', ''), '\[(@(?:\\.|[^]\\])*)\]\([^()]*#(?:person|group)-[^()]*\)', '\1', 'g'),
            'successor', (
                select jsonb_build_object(
                    'number', number, 'name', coalesce(teams.prefix, 'D') || '-' || number, 'title', case when not restricted then title end,
                    'has_ended', not restricted and state in ('superseded', 'withdrawn')
                )
                from designs where id = subject.successor and readable(designs, viewer)
            )
        ) into ending
        from teams
        left join (
            select account, via, detail, at from history where design = subject.id and verb = 'became' order by at desc, id desc limit 1
        ) as ended on ended.detail ->> 'state' = subject.state
        left join accounts on accounts.id = ended.account
        where teams.id = subject.team;
    end if;
    if subject.moved_to is not null then
        select jsonb_build_object('team', slug, 'number', number) into moved
        from designs join teams on teams.id = designs.team
        where designs.id = subject.moved_to;
    end if;
    return coalesce(decided, '{}') || jsonb_build_object(
        'state', subject.state, 'version', subject.version, 'versions', numbers,
        'archived', subject.archived_at is not null, 'moved_to', moved, 'end', ending,
        'built', case when built_version is not null then jsonb_build_object(
            'version', built_version, 'when', case when subject.built_version = built_version then moment(subject.built_at, zone) end
        ) end,
        'recheck', case when subject.review_by is not null then jsonb_build_object(
            'by', subject.review_by, 'days_left', subject.review_by - (seen_at at time zone zone)::date
        ) end
    );
end
$$;

-- A browser removes what it has stored of these. It keeps what the server merely does not know, which a restore may have lost.
create table deleted_ids (id uuid primary key);

create function record_deleted_ids() returns trigger language plpgsql as $$
begin
    insert into deleted_ids select id from deleted on conflict do nothing;
    return null;
end
$$;

create trigger record_deleted after delete on proposals referencing old table as deleted
    for each statement execute function record_deleted_ids();
create trigger record_deleted after delete on threads referencing old table as deleted
    for each statement execute function record_deleted_ids();
create trigger record_deleted after delete on comments referencing old table as deleted
    for each statement execute function record_deleted_ids();

update schema_stop set migration = 91;
