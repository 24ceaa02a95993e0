-- Fills a migrated database for make/bench/backup.sh, team by team, until it has :megabytes. About half of it is pictures.
-- Logs are valid Yjs and audit records valid chains, so a drill passes. Pictures are noise under their true hashes.
set synchronous_commit = off;
set jit = off;

create function pg_temp.varint(n int) returns bytea language sql immutable as $$
    select case
        when n < 128 then substr(int4send(n), 4)
        when n < 16384 then substr(int4send((n % 128 + 128) * 256 + n / 128), 3)
        else substr(int4send((n % 128 + 128) * 65536 + (n / 128 % 128 + 128) * 256 + n / 16384), 2)
    end
$$;

-- Words of two to nine letters. The early ones are used most, as in prose.
create temp table material as
select
    array(select translate(left(md5(n::text), 2 + n % 8), '0123456789', 'etioinsrhl') from generate_series(1, 20000) as n) as words,
    (select string_agg(sha256(int4send(n)), '') from generate_series(1, :picture_bytes / 32) as n) as noise;

create function pg_temp.prose(words text[]) returns text language sql volatile as $$
    select string_agg(words[floor(20000 ^ random())::int] || case when n % 60 = 0 then E'.\n\n' else ' ' end, '')
    from generate_series(1, 400) as n
$$;

-- An accepted design of 20 KB, with its revision, its timeline, its comments and a log of 200 key presses.
create procedure pg_temp.add_design(team uuid, number int, author uuid, reviewer uuid, words text[]) language plpgsql as $$
declare
    design uuid := gen_random_uuid();
    proposal uuid := gen_random_uuid();
    thread uuid := gen_random_uuid();
    title text := 'Design ' || number;
    sections text[] := array(select pg_temp.prose(words) from generate_series(1, 8));
    typed text := array_to_string(sections, E'## Section\n\n');
    text text := typed || repeat('x', 200);
    -- One item of client 1 in the text "content".
    start bytea := '\x01010100040107'::bytea || 'content'::bytea;
    state bytea := start || pg_temp.varint(length(text)) || convert_to(text, 'utf8') || '\x00'::bytea;
    hash bytea := sha256(convert_to(text, 'utf8'));
begin
    insert into designs (id, team, number, title, owner, state, version, next_proposal, created_at, changed_at)
    values (design, team, number, title, author, 'accepted', 1, 2, now(), now());
    insert into proposals (id, design, number, title, base, state, created_by, created_at, merged_version)
    values (proposal, design, 1, title, 0, 'merged', author, now(), 1);
    insert into documents (id, team, state, indexed) values (proposal, team, 'closed', 201);
    insert into contributions (document, client, account, first_seq) values (proposal, 1, author, 1);
    insert into updates (document, seq, bytes, account, at)
    select proposal, 1, start || pg_temp.varint(length(typed)) || convert_to(typed, 'utf8') || '\x00'::bytea, author, now()
    union all
    select proposal, n + 2,
        '\x010101'::bytea || pg_temp.varint(size + n) || '\x8401'::bytea || pg_temp.varint(size + n - 1) || '\x017800'::bytea,
        author, clock_timestamp()
    from generate_series(0, 199) as n, length(typed) as size;
    insert into checkpoints (document, seq, began_at, ended_at, authors, text)
    select proposal, n * 50, now(), now(), array[author], typed || repeat('x', n * 50 - 1) from generate_series(1, 4) as n;
    insert into revisions (proposal, number, title, text, content_hash, sections, state, seq, base, created_by, created_at)
    values (proposal, 1, title, text, hash, '[]', state, 201, 0, author, now());
    insert into reviews (id, proposal, revision, account, verdict, summary, at)
    values (gen_random_uuid(), proposal, 1, reviewer, 'approve', left(sections[1], 200), now());
    insert into versions (design, number, title, text, content_hash, sections, update, state, created_at)
    values (design, 1, title, text, hash, '[]', state, state, now());
    insert into threads (id, team, design, proposal, kind, quote, quote_before, quote_after, created_by, created_at)
    values (thread, team, design, proposal, 'question', '', '', '', reviewer, now());
    insert into comments (id, thread, author, body, created_at)
    select gen_random_uuid(), thread, reviewer, left(body, 300), now() from unnest(sections) as body;
end
$$;

create procedure pg_temp.fill(megabytes bigint) language plpgsql as $$
declare
    team uuid;
    author uuid;
    reviewer uuid;
    hash bytea;
    previous bytea;
    entry text;
    words text[] := (select words[:] from material);
    noise bytea := (select noise || ''::bytea from material);
begin
    while pg_database_size(current_database()) < megabytes * 1000000 loop
        select gen_random_uuid(), gen_random_uuid(), gen_random_uuid(), decode(repeat('00', 32), 'hex') into team, author, reviewer, hash;
        insert into teams (id, slug, name, next_design, created_at) values (team, 'team-' || left(team::text, 13), 'Team', 21, now());
        insert into accounts (id, email, name, created_at)
        select id, id || '@example.org', 'Person', now() from unnest(array[author, reviewer]) as id;
        insert into members (team, account, role, joined_at) values (team, author, 'admin', now()), (team, reviewer, 'editor', now());
        for number in 1..20 loop
            call pg_temp.add_design(team, number, author, reviewer, words);
        end loop;
        for nth in 1..100 loop
            entry := jsonb_build_object('did', 'joined', 'by', null, 'what', jsonb_build_object('account', author));
            previous := hash;
            hash := sha256(
                previous || uuid_send(team) || int8send(nth) || int8send((extract(epoch from now()) * 1000000)::bigint) || entry::bytea
            );
            insert into audit (team, nth, entry, at, previous, hash) values (team, nth, entry, now(), previous, hash);
        end loop;
        insert into pictures (team, hash, media_type, width, height, size, bytes, brought_by, brought_at)
        select team, sha256(bytes), 'image/png', 1200, 800, length(bytes), bytes, author, now()
        from (select uuid_send(team) || int4send(n) || noise from generate_series(1, greatest(1, 5000000 / length(noise))) as n) as made (bytes);
        commit;
    end loop;
end
$$;

call pg_temp.fill(:megabytes);
vacuum analyze;
