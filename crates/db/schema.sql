-- The schema after migrations/0107_note_threads.sql. `make queries` writes this file; only a new migration changes the schema.
-- In the spelling of PostgreSQL 15.

CREATE FUNCTION accepted_pictures(of_design uuid, up_to integer) RETURNS jsonb
    LANGUAGE sql STABLE
    AS $$
    select coalesce(jsonb_object_agg(entry.key, entry.value order by versions.number), '{}')
    from versions, jsonb_each(versions.pictures) as entry
    where versions.design = of_design and versions.number <= up_to
$$;

CREATE FUNCTION account_changed() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into changes (account) values (coalesce(new.account, old.account));
    return null;
end
$$;

CREATE FUNCTION admin_left() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    if tg_table_name = 'accounts' then
        perform orphan_connections(team, account) from members where account = old.id order by team;
    else
        perform orphan_connections(old.team, old.account);
    end if;
    return null;
end
$$;

CREATE FUNCTION approvers(of_design uuid) RETURNS SETOF uuid
    LANGUAGE sql STABLE
    AS $$
    select distinct (vote -> 'by' ->> 'id')::uuid
    from decisions, jsonb_array_elements(votes) as vote
    where design = of_design and vote @> '{"counted": true}' and vote -> 'by' ->> 'id' is not null
$$;

CREATE FUNCTION ask_again(team uuid) RETURNS void
    LANGUAGE sql
    AS $$
    insert into jobs (kind, payload, run_at)
    select 'ask', jsonb_build_object('team', ask_again.team), 'epoch'
    where exists (
        select from proposals join designs on designs.id = proposals.design
        where proposals.state = 'in_review' and designs.team = ask_again.team
    )
$$;

CREATE TABLE designs (
    id uuid NOT NULL,
    team uuid NOT NULL,
    number integer NOT NULL,
    title text NOT NULL,
    owner uuid,
    state text DEFAULT 'proposed'::text NOT NULL,
    version integer DEFAULT 0 NOT NULL,
    next_proposal integer DEFAULT 1 NOT NULL,
    imported jsonb,
    created_at timestamp with time zone NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    archived_at timestamp with time zone,
    policy jsonb,
    successor uuid,
    review_by date,
    labels text[] DEFAULT '{}'::text[] NOT NULL,
    kind text,
    restricted boolean DEFAULT false NOT NULL,
    passes boolean DEFAULT false NOT NULL,
    moved_to uuid,
    title_follows boolean DEFAULT false NOT NULL,
    checklist uuid,
    imported_at timestamp with time zone,
    dated_at timestamp with time zone,
    active_at timestamp with time zone GENERATED ALWAYS AS (
CASE
    WHEN (changed_at <= imported_at) THEN COALESCE(dated_at, '1970-01-01 00:00:00+00'::timestamp with time zone)
    ELSE changed_at
END) STORED NOT NULL,
    built_version integer,
    built_at timestamp with time zone,
    version_floor integer DEFAULT 1 NOT NULL,
    CONSTRAINT designs_check CHECK (((successor IS NULL) OR ((state = 'superseded'::text) AND (successor <> id)))),
    CONSTRAINT designs_check1 CHECK (((review_by IS NULL) OR (state = ANY (ARRAY['accepted'::text, 'implemented'::text])))),
    CONSTRAINT designs_kind_check CHECK ((kind = ANY (ARRAY['new_service'::text, 'data_migration'::text, 'api_change'::text, 'incident_follow_up'::text]))),
    CONSTRAINT designs_policy_check CHECK (((((policy ->> 'approvals'::text))::integer >= 1) AND (((policy ->> 'approvals'::text))::integer <= 10))),
    CONSTRAINT designs_state_check CHECK ((state = ANY (ARRAY['proposed'::text, 'accepted'::text, 'implemented'::text, 'superseded'::text, 'withdrawn'::text]))),
    CONSTRAINT designs_title_check CHECK (((length(title) >= 1) AND (length(title) <= 200)))
);

CREATE FUNCTION barred(design designs, account uuid) RETURNS text
    LANGUAGE sql STABLE
    AS $$
    select case
        when accounts.suspended_at is not null then 'suspended'
        when members.role = 'viewer' then 'viewer'
        when not readable(design, accounts.id) then 'no_reader'
    end
    from members
    join accounts on accounts.id = members.account
    where members.team = design.team and members.account = barred.account
$$;

CREATE TABLE accounts (
    id uuid NOT NULL,
    email text NOT NULL,
    name text NOT NULL,
    password_hash text,
    operator boolean DEFAULT false NOT NULL,
    suspended_at timestamp with time zone,
    created_at timestamp with time zone NOT NULL,
    mail text DEFAULT 'turn'::text NOT NULL,
    mail_key uuid DEFAULT gen_random_uuid() NOT NULL,
    mail_after timestamp with time zone,
    kind text DEFAULT 'person'::text NOT NULL,
    email_confirmed_at timestamp with time zone,
    email_changed_at timestamp with time zone,
    operator_reset_at timestamp with time zone,
    operator_link_at timestamp with time zone,
    erased_at timestamp with time zone,
    email_by_operator boolean DEFAULT false NOT NULL,
    chat text,
    other_names text[] DEFAULT '{}'::text[] NOT NULL,
    CONSTRAINT accounts_chat_check CHECK ((chat = ANY (ARRAY['off'::text, 'instead'::text, 'both'::text]))),
    CONSTRAINT accounts_email_check CHECK (((length(email) >= 3) AND (length(email) <= 254))),
    CONSTRAINT accounts_erased_check CHECK (((erased_at IS NULL) OR (suspended_at IS NOT NULL))),
    CONSTRAINT accounts_kind_check CHECK ((kind = ANY (ARRAY['person'::text, 'guest'::text, 'machine'::text]))),
    CONSTRAINT accounts_mail_check CHECK ((mail = ANY (ARRAY['never'::text, 'turn'::text, 'watched'::text]))),
    CONSTRAINT accounts_name_check CHECK (((length(name) >= 1) AND (length(name) <= 100)))
);

CREATE FUNCTION chat_address(person accounts) RETURNS text
    LANGUAGE sql STABLE
    AS $$
    select person.email where person.email_confirmed_at is not null and person.suspended_at is null and not is_reassigned(person.id)
$$;

CREATE FUNCTION chat_choice(person accounts) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
    select coalesce(person.chat, case when person.mail = 'never' then 'off' else 'both' end)
$$;

CREATE FUNCTION checklist_event() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    perform proposal_event('design.changed', new.proposal, new.account, '{}');
    return null;
end
$$;

CREATE FUNCTION claim_slug() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into team_slugs values (new.slug, new.id) on conflict (slug) do update set team = new.id where team_slugs.team = new.id;
    if not found then
        raise unique_violation using constraint = 'teams_slug_key';
    end if;
    return null;
end
$$;

CREATE FUNCTION connection_statuses() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into deliveries (connection, type, subject, created_at, due_at)
    select new.id, 'status', id, now(), 'epoch' from pull_requests where connection = new.id and state = 'open';
    return null;
end
$$;

CREATE FUNCTION current_via() RETURNS text
    LANGUAGE sql STABLE
    AS $$
    select nullif(current_setting('quorum.via', true), '')
$$;

CREATE FUNCTION database_fingerprint() RETURNS bytea
    LANGUAGE sql STABLE
    AS $$
    select sha256(
        timestamptz_send(pg_postmaster_start_time()) || oidsend(pg_database.oid) || oidsend('instance'::regclass)
            || timestamptz_send(coalesce(restored_at, 'epoch'))
    )
    from pg_database, instance
    where datname = current_database()
$$;

CREATE TABLE inbox (
    id uuid NOT NULL,
    account uuid NOT NULL,
    team uuid NOT NULL,
    proposal uuid NOT NULL,
    thread uuid,
    reason text NOT NULL,
    actor uuid,
    detail jsonb DEFAULT '{}'::jsonb NOT NULL,
    at timestamp with time zone NOT NULL,
    done_at timestamp with time zone,
    untold_since timestamp with time zone,
    put_away boolean DEFAULT false NOT NULL,
    chat_since timestamp with time zone,
    mailed_as uuid,
    CONSTRAINT inbox_reason_check CHECK ((reason = ANY (ARRAY['review_requested'::text, 'reply'::text, 'verdict'::text, 'mentioned'::text, 'declined'::text, 'watched'::text, 'guest_answered'::text, 'reader_joined'::text, 'conflict'::text, 'design_changed'::text, 'nudged'::text, 'comment_time'::text, 'follow_up'::text, 'access_asked'::text, 'access_given'::text, 'recheck'::text])))
);

CREATE FUNCTION decision_stands(entry inbox) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select exists (
        select from proposals
        join designs on designs.id = proposals.design
        join active_members as members on members.team = designs.team and members.account = entry.account
        where proposals.id = entry.proposal and (
            entry.detail ->> 'decided' in ('merged', designs.state) or proposals.state = 'closed' and proposals.closed_at = entry.at
        )
    )
$$;

CREATE FUNCTION delete_postings(of_team uuid, of_number integer, of_remark integer, stems text[]) RETURNS void
    LANGUAGE sql
    SET enable_seqscan TO 'off'
    AS $$
    delete from search_postings where ctid = any(array(
        select found.place
        from unnest(stems) as wanted (stem), unnest(case when of_remark = 0 then '{0,1}' else '{2}' end::smallint[]) as parts (part), lateral (
            select ctid as place
            from search_postings
            where team = of_team and part = parts.part and stem = wanted.stem and number = of_number and remark = of_remark
            offset 0
        ) as found
    ))
$$;

CREATE FUNCTION deletion_statuses() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    perform queue_statuses(old.team, old.number);
    return null;
end
$$;

CREATE FUNCTION discussion_event() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    case tg_table_name
        when 'comments' then
            if tg_op = 'UPDATE' then
                perform thread_event(new.thread, new.author, 'edited', new.id);
            elsif not exists (select from threads where id = new.id and kind = 'note') then
                perform thread_event(new.thread, new.author, 'commented', new.id);
            end if;
        when 'suggestions' then perform thread_event(new.thread, null, 'suggested', null);
        when 'landed' then perform thread_event(split_part(new.cause, ' ', 2)::uuid, new.account, 'accepted', null);
        when 'threads' then perform thread_event(new.id, new.resolved_by, case when new.resolved_at is null then 'reopened' else 'resolved' end, null);
    end case;
    return null;
end
$$;

CREATE FUNCTION document_changed() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into changes (document, team) values (old.id, old.team);
    return null;
end
$$;

CREATE FUNCTION earlier_copies(design uuid) RETURNS TABLE(id uuid, moves integer)
    LANGUAGE sql STABLE ROWS 1
    AS $_$
    with recursive copies (id, moves) as (
        select $1, 0
        union all
        select designs.id, moves + 1 from copies join designs on designs.moved_to = copies.id
    )
    select id, moves from copies
$_$;

CREATE FUNCTION end_admin_tokens() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    update tokens set revoked_at = now() where team = new.team and account = new.account and scope = 'admin' and revoked_at is null;
    return null;
end
$$;

CREATE FUNCTION event_statuses() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    perform queue_statuses(team, number) from designs
    where id = any(array(select id from earlier_copies(new.design)))
        and exists (select from named_designs where team = designs.team and number = designs.number);
    return null;
end
$$;

CREATE FUNCTION fold(words text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
    select case
        when octet_length(words) = length(words) then lower(words)
        else normalize(
            replace(replace(replace(replace(
                lower(translate(
                    regexp_replace(normalize(words, nfd), '[\u0300-\u036f\u05b0-\u05bd\u064b-\u0652]', '', 'g'),
                    'ŁłØøĐđÐðĦħıςẞÆŒÞ', 'llooddddhhiσßæœþ'
                )),
            'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'þ', 'th'),
            nfc
        )
    end
$$;

CREATE FUNCTION forget_postings() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    if tg_table_name = 'search_texts' then
        perform delete_postings(old.team, old.number, 0, old.stems);
    else
        perform delete_postings(old.team, old.number, old.id, old.stems);
    end if;
    return null;
end
$$;

CREATE FUNCTION forget_text() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    delete from search_texts where design = new.design;
    return null;
end
$$;

CREATE FUNCTION has_bot(person uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select exists (select from active_members as members join team_bots using (team) where members.account = person)
$$;

CREATE FUNCTION head(document uuid) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
begin
    return (select logs.head from logs where logs.id = document);
end
$$;

CREATE FUNCTION history_event() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
declare
    kind text = case
        when new.verb in ('created', 'imported') then 'design.created'
        when new.verb = 'proposed' then 'proposal.opened'
        when new.verb in ('sent', 'edited', 'merged', 'closed', 'reopened') then 'proposal.' || new.verb
        else 'design.changed'
    end;
    fields jsonb = '{}';
begin
    if new.verb = 'sent' then
        select jsonb_build_object(
            'revision', new.detail -> 'revision', 'due', proposals.due,
            'asked', (select coalesce(jsonb_agg(account), '[]') from awaited where proposal = new.proposal)
        ) into fields from proposals where id = new.proposal;
    elsif new.verb in ('merged', 'closed', 'reopened') then
        select jsonb_build_object('revision', (select max(number) from revisions where proposal = new.proposal), 'version', merged_version)
        into fields from proposals where id = new.proposal;
    end if;
    if new.verb not in ('became', 'archived', 'restored') then
        insert into events (team, type, design, proposal, actor, data) values (new.team, kind, new.design, new.proposal, new.account, fields);
    end if;
    -- The state changed before anything said who did it. A new id puts that event after its cause.
    update events set actor = new.account, id = default
    where team = new.team and position is null and design = new.design and type = 'design.state' and at = now();
    return null;
end
$$;

CREATE FUNCTION hold_pictures(holder uuid, writer uuid, words text) RETURNS void
    LANGUAGE sql
    AS $$
    with named as (
        select pictures.team, pictures.hash
        from designs
        join pictures on pictures.team = designs.team
        where designs.id = holder and pictures.hash in (select pictures_in(words))
            and not exists (select from picture_holders where team = pictures.team and hash = pictures.hash and design = holder)
    ),
    uploaded as (
        -- Locked, so that two designs cannot both use the same upload.
        select team, hash, unused from picture_uploads join named using (team, hash) where account = writer
        order by hash for update of picture_uploads
    ),
    counted as (
        update picture_uploads set unused = unused - 1
        where account = writer and (team, hash) in (select team, hash from uploaded where unused > 1)
    ),
    used as (
        delete from picture_uploads
        where account = writer and (team, hash) in (select team, hash from uploaded where unused = 1)
            -- The writer's draft on another design still needs the upload.
            and not exists (
                select from drafts
                join proposals on proposals.id = drafts.proposal and proposals.design <> holder
                where drafts.account = writer and strpos(drafts.body, encode(picture_uploads.hash, 'hex')) > 0
            )
    ),
    sent as (
        -- The first uploader's comment may still be unsent, so the writer's name replaces that name.
        update pictures set is_unsent = false, brought_by = writer where is_unsent and (team, hash) in (select team, hash from uploaded)
    )
    insert into picture_holders (team, hash, design)
    select team, hash, holder
    from named
    where hash in (select hash from uploaded) or sees_picture(team, hash)
    on conflict do nothing
$$;

CREATE FUNCTION import_facts(design designs) RETURNS jsonb
    LANGUAGE sql STABLE
    AS $_$
    select jsonb_build_object(
        'authors', (
            select coalesce(jsonb_agg(jsonb_build_object('id', known.id, 'name', coalesce(known.name, author.name)) order by nth), '[]')
            from jsonb_array_elements_text(origin -> 'authors') with ordinality as author (name, nth)
            -- Anybody can have any name, so only those count whom the import took for authors.
            left join lateral (
                select accounts.id, accounts.name
                from accounts
                where (accounts.name = author.name or author.name = any(accounts.other_names)) and accounts.id in (
                    select (member ->> 'id')::uuid
                    from decisions, jsonb_array_elements(decisions.authors) as member
                    where decisions.design = sources.design and decisions.imported is not null
                    union all
                    select contributions.account
                    from proposals
                    join contributions on contributions.document = proposals.id and contributions.first_seq <= 1
                    where proposals.design = sources.design and proposals.number = 1
                )
                limit 1
            ) as known on true
            where author.name <> ''
        ),
        'date', origin -> 'date',
        'summary', coalesce((select first_sentence from search_texts where search_texts.design = sources.design), ''),
        'is_untouched', ($1).changed_at <= ($1).imported_at
    )
    from sources
    where sources.design = ($1).id and ($1).imported_at is not null
$_$;

CREATE TABLE invitations (
    id uuid NOT NULL,
    team uuid NOT NULL,
    token_hash bytea NOT NULL,
    email text,
    role text NOT NULL,
    invited_by uuid NOT NULL,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone,
    used_by uuid,
    revoked_at timestamp with time zone,
    addressee uuid,
    CONSTRAINT invitations_role_check CHECK ((role = ANY (ARRAY['viewer'::text, 'commenter'::text, 'editor'::text, 'admin'::text])))
);

CREATE FUNCTION is_addressed_to(invitation invitations, account accounts) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select invitation.addressee = account.id or lower(invitation.email) = lower(account.email) or (
        is_same_mailbox(invitation.email, account.email) or exists (
            select from invitations as used
            where used.used_by = account.id and (used.used_at < account.email_changed_at) is not true
                and is_same_mailbox(invitation.email, used.email)
        )
    ) and not exists (select from accounts where lower(accounts.email) = lower(invitation.email) and accounts.kind <> 'guest')
$$;

CREATE FUNCTION is_machine(account uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select exists (select from accounts where id = is_machine.account and kind = 'machine') and sample_team_of(account) is null
$$;

CREATE TABLE pull_requests (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    connection uuid NOT NULL,
    host_id bigint NOT NULL,
    name text NOT NULL,
    title text NOT NULL,
    url text,
    state text NOT NULL,
    repository text NOT NULL,
    head text NOT NULL,
    names_other_team boolean NOT NULL,
    posted text,
    changed_at timestamp with time zone NOT NULL,
    repository_id bigint,
    seen_at timestamp with time zone,
    unset_since timestamp with time zone,
    unset_reason text,
    CONSTRAINT pull_requests_state_check CHECK ((state = ANY (ARRAY['open'::text, 'merged'::text, 'closed'::text])))
);

CREATE FUNCTION is_open_on(pull pull_requests, repository text, repository_id bigint, sha text) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $_$
    select pull.state = 'open' and pull.head = $4
        and coalesce(case when $2 like '%/%' then pull.repository_id = $3 end, pull.repository = $2)
$_$;

CREATE FUNCTION is_paused(reason text, detail jsonb, proposal_state text, design_state text) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
    select design_state in ('superseded', 'withdrawn') and (
        reason in ('follow_up', 'recheck') or proposal_state in ('draft', 'in_review')
            and (reason not in ('mentioned', 'access_asked', 'access_given', 'reader_joined') or detail ? 'look')
    )
$$;

CREATE TABLE samples (
    team uuid NOT NULL,
    loader uuid,
    finished_at timestamp with time zone,
    was_shared boolean DEFAULT false NOT NULL
);

CREATE FUNCTION is_private_sample(sample samples) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select exists (
        select from teams
        join members on members.team = teams.id and members.account = sample.loader
        join accounts on accounts.id = members.account and accounts.suspended_at is null
        where teams.id = sample.team and teams.archived_at is null and not teams.open and not teams.guests
    ) and not exists (
        select from members
        where team = sample.team and account <> sample.loader and account not in (select account from sample_people where team = sample.team)
    ) and not (
        -- A former member may have hidden a design from the loader, and an invented reader must not open it.
        sample.was_shared and exists (select from designs where team = sample.team and not readable(designs, sample.loader))
    )
$$;

CREATE FUNCTION is_reader(design uuid, account uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select exists (
        select from readers
        left join group_members on group_members."group" = readers."group" and group_members.account = is_reader.account
        where readers.design = is_reader.design and is_reader.account in (readers.account, group_members.account)
    )
$$;

CREATE FUNCTION is_reassigned(account uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select exists (
        select from address_disputes as disputes
        where disputes.account = is_reassigned.account and disputes.verified and disputes.at >= (
            select max(proved_at) from identities where identities.account = disputes.account and identities.provider = disputes.provider
        )
    )
$$;

CREATE FUNCTION is_resting_sample_person(person uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select exists (select from sample_people join samples using (team) where account = person and not is_private_sample(samples))
$$;

CREATE FUNCTION is_restricted_picture(team uuid, hash bytea) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select not sees_picture(team, hash)
$$;

CREATE FUNCTION is_same_mailbox(one text, other text) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
    select a in (b, regexp_replace(b, '\+[^@]*@', '@')) or b = regexp_replace(a, '\+[^@]*@', '@')
    from lower(replace(one, '"', '')) as a, lower(replace(other, '"', '')) as b
$$;

CREATE FUNCTION is_sample_team(of_team uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select exists (select from samples where team = of_team)
$$;

CREATE FUNCTION is_server_closed() RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select exists (select from instance where restored_at is not null and restored_at is distinct from opened_restore)
        or exists (select from restore_mark where xmin <> written_by)
$$;

CREATE FUNCTION is_uncounted_machine(design designs, account uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select is_machine(account) and not coalesce(
        case when design.policy is not null then design.policy @> '{"machine_approvals": true}' end,
        (select bool_and(policy @> '{"machine_approvals": true}') from labels where team = design.team and name = any(design.labels)),
        (select policy @> '{"machine_approvals": true}' from teams where id = design.team),
        false
    )
$$;

CREATE FUNCTION keep_other_names() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    if new.erased_at is not null then
        new.other_names := '{}';
    elsif new.name <> old.name then
        new.other_names := old.name || array_remove(new.other_names, old.name);
    end if;
    -- Nobody has this many names, and a script must not grow the row without end.
    new.other_names := new.other_names[:100];
    return new;
end
$$;

CREATE FUNCTION kind_event() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    perform thread_event(new.id, null, 'reclassified', null);
    return null;
end
$$;

CREATE TABLE sessions (
    id bytea NOT NULL,
    account uuid NOT NULL,
    user_agent text NOT NULL,
    address text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    seen_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    previous_id bytea,
    provider uuid,
    proof_ends_at timestamp with time zone,
    proof_extended boolean DEFAULT false NOT NULL
);

CREATE FUNCTION lacks_second_factor(session sessions) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select session.provider is null and (select requires_passkey from instance)
        and not exists (select from passkeys where account = session.account and created_at <= session.created_at)
$$;

CREATE FUNCTION later_copies(design uuid) RETURNS TABLE(id uuid, moves integer)
    LANGUAGE sql STABLE ROWS 1
    AS $_$
    with recursive copies (id, moves) as (
        select $1, 0
        union all
        select moved_to, moves + 1 from copies join designs using (id) where moved_to is not null
    )
    select id, moves from copies
$_$;

CREATE FUNCTION log_bytes(of_document uuid) RETURNS bigint
    LANGUAGE sql STABLE
    AS $$
    with newest as (select seq, octet_length(state) as size from snapshots where document = of_document order by seq desc limit 1)
    select coalesce((select size from newest), 0) + coalesce(sum(octet_length(bytes)), 0)
    from updates
    where document = of_document and seq > coalesce((select seq from newest), 0)
$$;

CREATE FUNCTION main_proposal(of_design uuid) RETURNS uuid
    LANGUAGE sql STABLE
    AS $$
    select id from proposals where design = of_design order by merged_version nulls last, state = 'closed', number limit 1
$$;

CREATE FUNCTION moment(at timestamp with time zone, zone text) RETURNS jsonb
    LANGUAGE sql STABLE
    AS $$
    select case when at is not null then jsonb_build_object('at', at, 'day', (at at time zone zone)::date) end
$$;

CREATE FUNCTION note_written() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    perform hold_pictures(design, new.note_by, new.note) from proposals where id = new.proposal;
    return null;
end
$$;

CREATE FUNCTION only_repeats_reviews(of_thread uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select exists (select from reviews where point = of_thread) and not exists (
        select from comments
        where thread = of_thread and (edited_at is not null or id not in (select id from reviews where point = of_thread))
    )
$$;

CREATE FUNCTION opener_returned() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    update proposals set successor = null where id = new.proposal and created_by = new.created_by and successor is not null;
    return null;
end
$$;

CREATE FUNCTION orphan_connections(of_team uuid, person uuid, of_token uuid DEFAULT NULL::uuid) RETURNS void
    LANGUAGE sql
    AS $$
    -- One that Quorum has switched off gets this reason too, or the return of its key would switch it on.
    update connections set is_broken = true, off = case
        when of_token is null then 'The admin who answered for it has left, is suspended or is no longer an admin.'
        else 'The API token that set it up was revoked.'
    end
    where team = of_team and coalesce(taken_over_by, added_by) = person and (of_token is null or token = of_token) and orphaned_at is null
        and kind not in ('github', 'gitea', 'gitlab') and (off is null or is_broken);

    with orphaned as (
        update connections set orphaned_at = now()
        where team = of_team and coalesce(taken_over_by, added_by) = person and (of_token is null or token = of_token) and orphaned_at is null
        returning id
    ), notice as (
        select jsonb_build_object('team', of_team, 'account', person) as payload where exists (select from orphaned)
    )
    insert into jobs (kind, payload, run_at)
    select 'orphans', payload, 'epoch' from notice
    -- One transaction can end several tokens and the role, and one notice lists all of their connections.
    where not exists (
        select from jobs where kind = 'orphans' and done_at is null and jobs.payload = notice.payload and jobs.xmin = xid(pg_current_xact_id())
    )
$$;

CREATE FUNCTION password_signs_in(account accounts) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select account.operator or passwords = 'everybody'
        or passwords = 'unlinked' and not exists (select from identities where identities.account = (password_signs_in.account).id)
    from instance
$$;

CREATE FUNCTION path_hash(path text) RETURNS text
    LANGUAGE sql STABLE
    AS $$
    select encode(sha256(convert_to(path, 'UTF8')), 'hex')
$$;

CREATE FUNCTION pictures_in(words text) RETURNS SETOF bytea
    LANGUAGE sql IMMUTABLE
    AS $_$
    select distinct decode(left(rest, 64), 'hex')
    from unnest(string_to_array(words, '/pictures/')) as rest
    where left(rest, 64) ~ '^[0-9a-f]{64}$'
$_$;

CREATE FUNCTION pictures_written() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    case tg_table_name
        when 'updates' then perform hold_pictures(design, new.account, encode(new.bytes, 'escape')) from proposals where id = new.document;
        -- An address that arrived in pieces is whole in these two.
        when 'checkpoints' then perform hold_pictures(design, null, new.text) from proposals where id = new.document;
        when 'revisions' then perform hold_pictures(design, (
            -- The sender is the writer only of a text in which nobody else can have pasted an address.
            select new.created_by
            where new.base = 0 and not exists (select from contributions where document = new.proposal and account <> new.created_by)
        ), new.text) from proposals where id = new.proposal;
        when 'proposals' then perform hold_pictures(new.design, new.created_by, new.why);
        when 'reviews' then perform hold_pictures(design, new.account, new.summary) from proposals where id = new.proposal;
        when 'comments' then perform hold_pictures(design, new.author, new.body) from threads where id = new.thread;
        when 'suggested_edits' then perform hold_pictures(design, created_by, new.replacement) from threads where id = new.thread;
    end case;
    return null;
end
$$;

CREATE FUNCTION previous_version(of_design uuid, of_version integer) RETURNS integer
    LANGUAGE sql STABLE STRICT
    AS $$
    select coalesce(max(number), 0) from versions where design = of_design and number < of_version
$$;

CREATE FUNCTION proposal_event(event_type text, subject uuid, person uuid, fields jsonb) RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
    insert into events (team, type, design, proposal, actor, data)
    select designs.team, event_type, designs.id, proposals.id, person, fields
    from proposals join designs on designs.id = proposals.design
    where proposals.id = subject;
end
$$;

CREATE FUNCTION proposal_reopened() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    new.closed_as := null;
    return new;
end
$$;

CREATE FUNCTION queue_chat() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    if new.done_at is not null and not new.detail ? 'decided' then
        new.chat_since := null;
    elsif (tg_op = 'INSERT' or new.at <> old.at) and exists (select from team_bots where team = new.team) then
        select coalesce(new.chat_since, new.at) into new.chat_since
        from accounts
        where id = new.account and chat_choice(accounts) <> 'off' and chat_address(accounts) is not null
            and (new.untold_since is not null or mail = 'never' and new.reason <> 'watched' and id is distinct from new.actor);
    end if;
    return new;
end
$$;

CREATE FUNCTION queue_deliveries() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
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

CREATE FUNCTION queue_gates() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into jobs (kind, payload, run_at)
    select distinct 'gates', jsonb_build_object('design', designs.id), now()
    from proposals join designs on designs.id = proposals.design
    where designs.team = (to_jsonb(coalesce(new, old)) ->> tg_argv[0])::uuid and proposals.state = 'in_review';
    return null;
end
$$;

CREATE FUNCTION queue_remark() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
declare
    remark record := coalesce(new, old);
    changed uuid;
begin
    if tg_op <> 'INSERT' then
        delete from search_remarks where source = old.id;
    end if;
    case tg_table_name
        when 'comments' then changed := (select design from threads where id = remark.thread);
        when 'reviews' then changed := (select design from proposals where id = remark.proposal);
        else changed := remark.design;
    end case;
    -- The design itself may be what is deleted.
    insert into search_queue select id, false from designs where id = changed;
    return null;
end
$$;

CREATE FUNCTION queue_statuses(team uuid, number integer) RETURNS void
    LANGUAGE sql
    AS $_$
    insert into deliveries (connection, type, subject, created_at, due_at)
    select connections.id, 'status', pull_requests.id, now(), 'epoch'
    from pull_requests join connections on connections.id = pull_requests.connection
    where state = 'open' and pull_requests.id in (select pull_request from named_designs where team = $1 and number = $2)
    for key share of connections
$_$;

CREATE FUNCTION queue_text() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    case tg_table_name
        when 'designs' then insert into search_queue values (new.id, true);
        when 'documents' then insert into search_queue select design, true from proposals where id = new.id;
        else insert into search_queue values (new.design, true);
    end case;
    return null;
end
$$;

CREATE FUNCTION readable(design designs, account uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select not design.restricted or is_reader(design.id, account)
$$;

CREATE FUNCTION readers_changed() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
declare
    changed record := coalesce(new, old);
begin
    case tg_table_name
        when 'teams' then insert into changes (account) select id from accounts where kind = 'person';
        else insert into changes (account) select account from roles where team = changed.team;
    end case;
    return null;
end
$$;

CREATE FUNCTION record_deleted_ids() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into deleted_ids select id from deleted on conflict do nothing;
    return null;
end
$$;

CREATE FUNCTION refuse_for_sample() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    raise check_violation using constraint = tg_name, message = format('%s: not possible in a sample team', tg_name);
end
$$;

CREATE FUNCTION release_pictures() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    delete from picture_holders where design = old.id;
    return null;
end
$$;

CREATE FUNCTION remove_updates() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    delete from updates where document = old.id;
    return old;
end
$$;

CREATE FUNCTION repository_of(name text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
    select split_part(split_part(name, '#', 1), '!', 1)
$$;

CREATE FUNCTION review_event() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    if tg_op = 'INSERT' then
        perform proposal_event('proposal.reviewed', new.proposal, new.account, jsonb_build_object('revision', new.revision, 'verdict', new.verdict));
    else
        perform proposal_event('design.changed', new.proposal, coalesce(new.dismissed_by, new.account), '{}');
    end if;
    return null;
end
$$;

CREATE FUNCTION reviewers_changed() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
declare
    changed record := coalesce(new, old);
begin
    case tg_table_name
        when 'accounts' then perform ask_again(team) from members where account = changed.id;
        when 'owners' then perform ask_again(coalesce(changed.team, (select team from designs where id = changed.design)));
        when 'proposals' then perform ask_again(team) from designs where id = changed.design;
        else perform ask_again(changed.team);
    end case;
    return null;
end
$$;

CREATE FUNCTION reviews_waiting_for(person uuid) RETURNS SETOF uuid
    LANGUAGE sql STABLE
    AS $$
    select id from proposals
    where state = 'in_review' and id in (select proposal from asked where account = person) and (
        exists (select from awaited where proposal = proposals.id and account = person)
        or exists (select from review_requests where proposal = proposals.id and account = person)
            and not exists (select from declined where proposal = proposals.id and account = person)
            and not exists (
                select from reviews
                where proposal = proposals.id and account = person and verdict <> 'comment'
                    and revision = (select max(number) from revisions where proposal = proposals.id)
                    and num_nonnulls(withdrawn_at, dismissed_at, lapsed_at) = 0
            )
    )
$$;

CREATE FUNCTION sample_changed() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
declare
    changed uuid;
    is_stranger boolean := false;
begin
    if tg_table_name = 'teams' then
        changed := new.id;
    else
        changed := coalesce(new.team, old.team);
        is_stranger := tg_op = 'INSERT' and not exists (select from sample_people where account = new.account)
            and not exists (select from samples where team = changed and loader = new.account);
    end if;
    update samples set was_shared = was_shared or is_stranger where team = changed;
    if found then
        insert into changes (account)
        select account from sample_people where team = changed
        union all
        select loader from samples where team = changed and loader is not null;
    end if;
    return null;
end
$$;

CREATE FUNCTION sample_team_of(person uuid) RETURNS uuid
    LANGUAGE sql STABLE
    AS $$
    select team from sample_people where account = person
$$;

CREATE TABLE drafts (
    id uuid NOT NULL,
    proposal uuid NOT NULL,
    account uuid NOT NULL,
    kind text,
    anchor_start bytea,
    anchor_end bytea,
    quote text DEFAULT ''::text NOT NULL,
    quote_before text DEFAULT ''::text NOT NULL,
    quote_after text DEFAULT ''::text NOT NULL,
    revision integer,
    body text,
    created_at timestamp with time zone NOT NULL,
    thread uuid,
    edits jsonb,
    edition integer DEFAULT 1 NOT NULL,
    withdrawn boolean DEFAULT false NOT NULL,
    outcome text,
    surroundings jsonb,
    is_shared boolean DEFAULT false NOT NULL,
    changes jsonb,
    CONSTRAINT drafts_body_check CHECK (((length(body) <= 20000) AND ((body <> ''::text) OR (outcome IS NOT NULL)))),
    CONSTRAINT drafts_kind_check CHECK ((kind = ANY (ARRAY['blocking'::text, 'question'::text, 'suggestion'::text, 'nit'::text, 'praise'::text]))),
    CONSTRAINT drafts_outcome_check CHECK ((outcome = ANY (ARRAY['done'::text, 'wont_do'::text, 'not_yet'::text]))),
    CONSTRAINT drafts_place CHECK ((num_nonnulls(thread, kind) = 1)),
    CONSTRAINT drafts_words CHECK ((num_nonnulls(body, edits) > 0))
);

CREATE TABLE members (
    team uuid NOT NULL,
    account uuid NOT NULL,
    role text NOT NULL,
    joined_at timestamp with time zone NOT NULL,
    by_rule boolean DEFAULT false NOT NULL,
    CONSTRAINT members_role_check CHECK ((role = ANY (ARRAY['viewer'::text, 'commenter'::text, 'editor'::text, 'admin'::text])))
);

CREATE TABLE proposals (
    id uuid NOT NULL,
    design uuid NOT NULL,
    number integer NOT NULL,
    title text NOT NULL,
    why text DEFAULT ''::text NOT NULL,
    base integer NOT NULL,
    state text DEFAULT 'draft'::text NOT NULL,
    created_by uuid,
    created_at timestamp with time zone NOT NULL,
    held_by uuid,
    held_at timestamp with time zone,
    closed_by uuid,
    closed_at timestamp with time zone,
    close_reason text,
    merged_version integer,
    due date,
    closed_as text,
    nudged_at timestamp with time zone,
    comment_time_told timestamp with time zone,
    met boolean DEFAULT false NOT NULL,
    pictures jsonb DEFAULT '{}'::jsonb NOT NULL,
    successor uuid,
    left_out_of integer,
    revision_floor integer DEFAULT 1 NOT NULL,
    closed_by_import boolean DEFAULT false NOT NULL,
    CONSTRAINT proposals_closed_as_check CHECK ((closed_as = ANY (ARRAY['rejected'::text, 'deferred'::text]))),
    CONSTRAINT proposals_state_check CHECK ((state = ANY (ARRAY['draft'::text, 'in_review'::text, 'merged'::text, 'closed'::text]))),
    CONSTRAINT proposals_title_check CHECK (((length(title) >= 1) AND (length(title) <= 200)))
);

CREATE VIEW shared_answers AS
 SELECT drafts.id,
    drafts.proposal,
    drafts.thread,
    drafts.account,
    drafts.body,
    drafts.outcome,
    drafts.created_at
   FROM ((((drafts
     JOIN proposals ON (((proposals.id = drafts.proposal) AND (proposals.state = ANY (ARRAY['draft'::text, 'in_review'::text])))))
     JOIN designs ON (((designs.id = proposals.design) AND readable(designs.*, drafts.account))))
     JOIN members ON (((members.team = designs.team) AND (members.account = drafts.account) AND (members.role = ANY (ARRAY['editor'::text, 'admin'::text])))))
     JOIN accounts ON (((accounts.id = drafts.account) AND (accounts.suspended_at IS NULL))))
  WHERE drafts.is_shared;

CREATE FUNCTION sees_answer(answer shared_answers, viewer uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select answer.account = viewer or exists (
        select from proposals
        join threads on threads.id = answer.thread and threads.created_by is distinct from viewer
        join members on members.team = threads.team and members.account = viewer and members.role in ('editor', 'admin')
        where proposals.id = answer.proposal and (
            viewer in (proposals.created_by, proposals.successor)
            or exists (select from contributions where document = proposals.id and account = viewer)
        )
    )
$$;

CREATE FUNCTION sees_picture(team uuid, hash bytea, viewer uuid DEFAULT NULL::uuid, through_design uuid DEFAULT NULL::uuid, with_answers boolean DEFAULT false) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select exists (
        -- The readers of a design that holds it.
        select from picture_holders as holders
        join designs on designs.id = holders.design and (designs.id = through_design or readable(designs, viewer))
        where holders.team = sees_picture.team and holders.hash = sees_picture.hash
    ) or exists (
        -- The whole team, if a template has shown it, or if it belongs to no design and to no unsent comment.
        select from pictures
        where pictures.team = sees_picture.team and pictures.hash = sees_picture.hash and (
            in_template or not is_unsent and not exists (
                select from picture_holders as holders where holders.team = pictures.team and holders.hash = pictures.hash
            )
        )
    ) or exists (
        -- Whoever has an unused upload of it, and those who see it in that person's shared answer.
        select from picture_uploads as uploads
        where uploads.team = sees_picture.team and uploads.hash = sees_picture.hash and (
            uploads.account = viewer
            or with_answers and exists (
                select from shared_answers as answers
                join proposals on proposals.id = answers.proposal
                join designs on designs.id = proposals.design and designs.team = uploads.team and readable(designs, viewer)
                where answers.account = uploads.account and strpos(answers.body, encode(uploads.hash, 'hex')) > 0
                    and sees_answer(answers, viewer)
            )
        )
    )
$$;

CREATE FUNCTION sees_picture_in_answer(team uuid, hash bytea, viewer uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select sees_picture(team, hash, viewer, with_answers => true)
$$;

CREATE FUNCTION standing_facts(subject designs, viewer uuid, seen_at timestamp with time zone) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$
declare
    zone text := (select usable_zone(time_zone) from teams where id = subject.team);
    numbers integer[] := array(select number from versions where design = subject.id and number <= subject.version order by number);
    undecided jsonb;
    decided jsonb;
    disagreed jsonb;
    changed jsonb;
    replacement jsonb;
    moved jsonb;
begin
    if subject.version = 0 then
        select jsonb_build_object(
            'state', state, 'closed_as', closed_as, 'close_reason', close_reason, 'closed_at', moment(closed_at, zone),
            'closed_by_import', closed_by_import
        ) into undecided
        from proposals
        where design = subject.id
        order by state = 'closed', closed_as is null, closed_at desc, number desc
        limit 1;
    else
        select jsonb_build_object(
            'title', proposals.title,
            'why', without_authors(decisions.why, decisions.erased_names),
            'merge_summary', coalesce(decisions.corrected_summary, decisions.summary),
            'current_summary', coalesce(summaries.corrected_words, summaries.words),
            'merged_at', moment(decisions.merged_at, zone),
            'is_imported', decisions.imported is not null
        ) into decided
        from decisions
        join proposals on proposals.id = decisions.proposal
        left join summaries on summaries.design = decisions.design and summaries.version = decisions.version
        where decisions.design = subject.id and decisions.version = subject.version;
        select jsonb_agg(jsonb_build_array(decisions.version, accounts.name) order by decisions.version, kept.place) into disagreed
        from decisions
        cross join jsonb_array_elements(decisions.disagreements) with ordinality as kept (entry, place)
        left join accounts on accounts.id = (kept.entry ->> 'by')::uuid and accounts.erased_at is null
        where decisions.design = subject.id and decisions.version <= subject.version and decisions.disagreements is not null
            and not exists (select from retired_risks where retired_risks.design = subject.id and risk = (kept.entry ->> 'id')::uuid);
    end if;
    if subject.state in ('superseded', 'withdrawn') then
        select jsonb_build_object(
            'state', detail -> 'state', 'reason', detail -> 'reason', 'at', moment(at, zone),
            'account', account, 'name', (select name from accounts where id = history.account), 'via', via
        ) into changed
        from history
        where design = subject.id and verb = 'became'
        order by at desc, id desc
        limit 1;
    end if;
    if subject.successor is not null then
        select jsonb_build_object('prefix', coalesce(prefix, 'D'), 'number', number, 'title', title, 'state', state, 'restricted', restricted)
        into replacement
        from designs join teams on teams.id = designs.team
        where designs.id = subject.successor and readable(designs, viewer);
    end if;
    if subject.moved_to is not null then
        select jsonb_build_object('team', slug, 'number', number) into moved
        from designs join teams on teams.id = designs.team
        where designs.id = subject.moved_to;
    end if;
    return jsonb_build_object(
        'state', subject.state, 'version', subject.version, 'versions', numbers, 'archived', subject.archived_at is not null,
        'proposal', undecided, 'decision', decided, 'state_change', changed, 'successor', replacement, 'moved_to', moved,
        'disagreed', coalesce(disagreed, '[]'),
        'built_version', subject.built_version, 'built_at', moment(subject.built_at, zone),
        'recheck', case when subject.review_by is not null then jsonb_build_object(
            'by', subject.review_by, 'days_left', subject.review_by - (seen_at at time zone zone)::date
        ) end
    );
end
$$;

CREATE FUNCTION state_event() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into events (team, type, design, data)
    values (
        new.team, 'design.state', new.id,
        jsonb_build_object(
            'from', case when old.archived_at is null then old.state else 'archived' end,
            'to', case when new.archived_at is null then new.state else 'archived' end,
            'successor', (select number from designs where id = new.successor)
        )
    );
    return null;
end
$$;

CREATE FUNCTION suspension_changed() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into changes (account) values (new.id);
    return null;
end
$$;

CREATE FUNCTION team_of(slug text) RETURNS uuid
    LANGUAGE sql STABLE
    AS $$
    select team from team_slugs where team_slugs.slug = team_of.slug
$$;

CREATE TABLE teams (
    id uuid NOT NULL,
    slug text NOT NULL,
    name text NOT NULL,
    next_design integer DEFAULT 1 NOT NULL,
    time_zone text DEFAULT 'UTC'::text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    device_copies boolean DEFAULT true NOT NULL,
    policy jsonb,
    checklists jsonb,
    open boolean DEFAULT false NOT NULL,
    guests boolean DEFAULT false NOT NULL,
    prefix text,
    archived_at timestamp with time zone,
    deleted_at timestamp with time zone,
    CONSTRAINT teams_deleted_check CHECK (((deleted_at IS NULL) OR (archived_at IS NOT NULL))),
    CONSTRAINT teams_name_check CHECK (((length(name) >= 1) AND (length(name) <= 100))),
    CONSTRAINT teams_policy_check CHECK (((((policy ->> 'approvals'::text))::integer >= 1) AND (((policy ->> 'approvals'::text))::integer <= 10))),
    CONSTRAINT teams_prefix_check CHECK ((prefix ~ '^[A-Z]{1,10}$'::text)),
    CONSTRAINT teams_slug_check CHECK ((slug ~ '^[a-z0-9][a-z0-9-]{0,38}$'::text))
);

CREATE FUNCTION team_state(team teams) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
    select case when team.deleted_at is not null then 'deleted' when team.archived_at is not null then 'archived' else 'active' end
$$;

CREATE FUNCTION tells(person uuid, reason text, actor uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select accounts.id is distinct from actor and (accounts.mail = 'watched' or accounts.mail = 'turn' and reason <> 'watched')
    from accounts
    where accounts.id = person
$$;

CREATE FUNCTION thread_event(subject uuid, person uuid, action text, comment uuid) RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
    insert into events (team, type, design, proposal, actor, data)
    select team, 'proposal.discussed', design, coalesce(proposal, origin), case when action = 'suggested' then created_by else person end,
        jsonb_build_object('thread', id, 'comment', comment, 'action', action)
    from threads
    where id = subject;
end
$$;

CREATE FUNCTION token_revoked() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    perform orphan_connections(new.team, new.account, new.id);
    return null;
end
$$;

CREATE FUNCTION tokens_asleep(account accounts, at timestamp with time zone) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select account.kind = 'person' and not account.operator and (select passwords = 'operators' from instance) and not exists (
        select from identities where identities.account = account.id and identities.proved_at > at - interval '7 days'
    )
$$;

CREATE FUNCTION turn_event() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    perform proposal_event('proposal.turn', new.proposal, new.actor, jsonb_build_object('person', new.account, 'reason', new.reason));
    return null;
end
$$;

CREATE FUNCTION usable_zone(name text) RETURNS text
    LANGUAGE plpgsql STABLE STRICT
    AS $$
begin
    -- Trying the name is far quicker than pg_timezone_names, which reads every zone's file.
    return case when now() at time zone name is not null then name end;
exception when invalid_parameter_value then
    return 'UTC';
end
$$;

CREATE FUNCTION waits_for_chat(entry inbox, queued_after timestamp with time zone) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select exists (
        select from accounts join team_bots on team_bots.team = entry.team
        where accounts.id = entry.account and accounts.chat = 'instead' and entry.chat_since > queued_after
    )
$$;

CREATE FUNCTION whole_words(words text[]) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
    select '(?<![[:alnum:]._+-])(' || string_agg(regexp_replace(word, '([!-/:-@[-`{-~])', '\\\1', 'g'), '|' order by length(word) desc)
        || ')(?![[:alnum:]-]|\.[[:alnum:]])'
    from unnest(words) as word
$$;

CREATE FUNCTION without_authors(reason text, names text[]) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $_$
    select case
        when names = '{}' or reason not like 'Changed in the file %, by %' then reason
        else left(reason, strpos(reason, ', by ') - 1) || regexp_replace(
            substr(reason, strpos(reason, ', by ')), '(?<=, by |, | and )' || whole_words(names) || '(?=, | and |\.$)', 'former member', 'g'
        )
    end
$_$;

CREATE TABLE access_requests (
    team uuid NOT NULL,
    design uuid NOT NULL,
    account uuid NOT NULL,
    at timestamp with time zone NOT NULL
);

CREATE TABLE connections (
    id uuid NOT NULL,
    team uuid NOT NULL,
    kind text NOT NULL,
    label text NOT NULL,
    secrets bytea NOT NULL,
    types text[],
    requires_design boolean DEFAULT false NOT NULL,
    off text,
    is_broken boolean DEFAULT false NOT NULL,
    failing_since timestamp with time zone,
    problem text,
    busy_until timestamp with time zone,
    paused_until timestamp with time zone,
    created_at timestamp with time zone NOT NULL,
    status_name text,
    name text,
    added_by uuid,
    taken_over_by uuid,
    orphaned_at timestamp with time zone,
    read_at timestamp with time zone DEFAULT now() NOT NULL,
    was_away boolean DEFAULT false NOT NULL,
    caught_up_at timestamp with time zone,
    last_event_at timestamp with time zone,
    last_pull_request_at timestamp with time zone,
    token uuid,
    CONSTRAINT connections_kind_check CHECK ((kind = ANY (ARRAY['webhook'::text, 'slack_channel'::text, 'mattermost_channel'::text, 'teams_channel'::text, 'slack_bot'::text, 'mattermost_bot'::text, 'github'::text, 'gitea'::text, 'gitlab'::text]))),
    CONSTRAINT connections_name_check CHECK (((length(name) >= 1) AND (length(name) <= 100)))
);

CREATE TABLE instance (
    one boolean DEFAULT true NOT NULL,
    passwords text DEFAULT 'unlinked'::text NOT NULL,
    mail_error text,
    mail_error_at timestamp with time zone,
    backed_up_at timestamp with time zone,
    restored_at timestamp with time zone,
    mail_paused boolean DEFAULT false NOT NULL,
    restored_from timestamp with time zone,
    fingerprint bytea,
    feed_floor bigint DEFAULT 0 NOT NULL,
    requires_passkey boolean DEFAULT false NOT NULL,
    opened_restore timestamp with time zone,
    CONSTRAINT instance_one_check CHECK (one),
    CONSTRAINT instance_passwords_check CHECK ((passwords = ANY (ARRAY['everybody'::text, 'unlinked'::text, 'operators'::text])))
);

CREATE VIEW active_connections AS
 SELECT connections.id,
    connections.team,
    connections.failing_since,
    GREATEST(connections.busy_until, connections.paused_until, '1970-01-01 00:00:00+00'::timestamp with time zone) AS ready_at
   FROM connections
  WHERE ((connections.off IS NULL) AND (EXISTS ( SELECT
           FROM teams
          WHERE ((teams.id = connections.team) AND (teams.deleted_at IS NULL) AND ((teams.archived_at IS NULL) OR (connections.kind = ANY (ARRAY['github'::text, 'gitea'::text, 'gitlab'::text])))))) AND (NOT (EXISTS ( SELECT
           FROM instance
          WHERE (instance.mail_paused OR is_server_closed())))));

CREATE VIEW active_members AS
 SELECT members.team,
    members.account
   FROM (members
     JOIN teams ON (((teams.id = members.team) AND (teams.archived_at IS NULL))));

CREATE TABLE address_disputes (
    id uuid NOT NULL,
    provider uuid NOT NULL,
    subject text NOT NULL,
    account uuid NOT NULL,
    name text,
    verified boolean NOT NULL,
    at timestamp with time zone NOT NULL
);

CREATE TABLE admitted (
    account uuid NOT NULL
);

CREATE TABLE answers (
    nth bigint NOT NULL,
    proposal uuid NOT NULL,
    question text NOT NULL,
    choice text NOT NULL,
    reason text NOT NULL,
    evidence text NOT NULL,
    account uuid,
    at timestamp with time zone NOT NULL,
    taken_over boolean DEFAULT false NOT NULL,
    CONSTRAINT answers_choice_check CHECK ((choice = ANY (ARRAY['met'::text, 'not_met'::text, 'not_applicable'::text]))),
    CONSTRAINT answers_reason_check CHECK ((reason <> ''::text))
);

ALTER TABLE answers ALTER COLUMN nth ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME answers_nth_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE archive_folders (
    team uuid NOT NULL,
    folder text NOT NULL
);

CREATE TABLE arrivals (
    proposal uuid NOT NULL,
    version integer NOT NULL,
    marker bigint NOT NULL,
    state bytea NOT NULL
);

CREATE TABLE contributions (
    document uuid NOT NULL,
    client bigint NOT NULL,
    account uuid NOT NULL,
    first_seq bigint NOT NULL,
    first_at timestamp with time zone,
    last_seq bigint,
    via text
)
WITH (fillfactor='50');

CREATE TABLE group_members (
    team uuid NOT NULL,
    "group" uuid NOT NULL,
    account uuid NOT NULL,
    by_rule boolean DEFAULT false NOT NULL
);

CREATE TABLE owners (
    id uuid NOT NULL,
    design uuid,
    heading text,
    account uuid,
    "group" uuid,
    team uuid,
    label text,
    CONSTRAINT owners_heading_check CHECK ((heading <> ''::text)),
    CONSTRAINT owners_one CHECK ((num_nonnulls(account, "group") = 1)),
    CONSTRAINT owners_what CHECK (((num_nonnulls(design, heading) = ANY (ARRAY[0, 2])) AND (num_nonnulls(team, label) = ANY (ARRAY[0, 2])) AND (num_nonnulls(design, label) = 1)))
);

CREATE TABLE review_requests (
    proposal uuid NOT NULL,
    account uuid,
    requested_by uuid,
    requested_at timestamp with time zone NOT NULL,
    "group" uuid,
    owner uuid,
    delegated boolean DEFAULT false NOT NULL,
    components text[],
    CONSTRAINT review_requests_components CHECK (((components IS NULL) OR (("group" IS NOT NULL) AND (cardinality(components) > 0)))),
    CONSTRAINT review_requests_one CHECK ((num_nonnulls(account, "group", owner) = 1))
);

ALTER TABLE ONLY review_requests REPLICA IDENTITY FULL;

CREATE TABLE revisions (
    proposal uuid NOT NULL,
    number integer NOT NULL,
    title text NOT NULL,
    text text NOT NULL,
    content_hash bytea NOT NULL,
    sections jsonb NOT NULL,
    state bytea NOT NULL,
    seq bigint NOT NULL,
    base integer NOT NULL,
    created_by uuid,
    created_at timestamp with time zone NOT NULL,
    editorial boolean DEFAULT false NOT NULL,
    architecture_errors text[],
    note text,
    note_by uuid,
    via text DEFAULT current_via(),
    note_via text,
    pictures jsonb DEFAULT '{}'::jsonb NOT NULL,
    pictures_hash bytea,
    CONSTRAINT revisions_check CHECK (((NOT editorial) OR (number > 1))),
    CONSTRAINT revisions_note_check CHECK (((length(note) >= 1) AND (length(note) <= 20000)))
);
ALTER TABLE ONLY revisions ALTER COLUMN text SET COMPRESSION lz4;
ALTER TABLE ONLY revisions ALTER COLUMN state SET COMPRESSION lz4;

CREATE VIEW asked AS
 SELECT requests.proposal,
    COALESCE(requests.account, owners.account, group_members.account) AS account,
    COALESCE(requests."group", owners."group") AS "group",
    COALESCE(owners.heading, ('#'::text || owners.label)) AS heading,
    requests.requested_by,
    requests.requested_at,
    requests.delegated,
    requests.components
   FROM ((review_requests requests
     LEFT JOIN owners ON ((owners.id = requests.owner)))
     LEFT JOIN group_members ON ((group_members."group" = COALESCE(requests."group", owners."group"))))
  WHERE ((requests.account IS NOT NULL) OR ((COALESCE(owners.account, group_members.account) IS NOT NULL) AND (NOT (EXISTS ( SELECT
           FROM contributions
          WHERE ((contributions.document = requests.proposal) AND (contributions.account = COALESCE(owners.account, group_members.account)) AND (contributions.first_seq <= ( SELECT max(revisions.seq) AS max
                   FROM revisions
                  WHERE (revisions.proposal = requests.proposal)))))))));

CREATE TABLE attachments (
    id uuid NOT NULL,
    team uuid NOT NULL,
    design uuid,
    kept_file text,
    address text NOT NULL,
    path text NOT NULL,
    hash text NOT NULL,
    bytes bytea NOT NULL,
    CONSTRAINT attachments_check CHECK ((num_nonnulls(design, kept_file) = 1))
);

CREATE TABLE audit (
    team uuid NOT NULL,
    nth bigint NOT NULL,
    entry text NOT NULL,
    at timestamp with time zone NOT NULL,
    previous bytea NOT NULL,
    hash bytea NOT NULL,
    CONSTRAINT audit_nth_check CHECK ((nth > 0))
);

CREATE TABLE declined (
    proposal uuid NOT NULL,
    account uuid NOT NULL,
    reason text NOT NULL,
    at timestamp with time zone NOT NULL,
    excused boolean DEFAULT false NOT NULL
);

CREATE VIEW eligible AS
 SELECT members.team,
    members.account
   FROM (members
     JOIN accounts ON ((accounts.id = members.account)))
  WHERE ((members.role <> 'viewer'::text) AND (accounts.suspended_at IS NULL));

CREATE TABLE reviews (
    id uuid NOT NULL,
    proposal uuid NOT NULL,
    revision integer NOT NULL,
    account uuid,
    verdict text NOT NULL,
    summary text DEFAULT ''::text NOT NULL,
    at timestamp with time zone NOT NULL,
    withdrawn_at timestamp with time zone,
    dismissed_at timestamp with time zone,
    dismissed_by uuid,
    dismiss_reason text,
    lapsed_at timestamp with time zone,
    carried_from integer,
    after_operator_reset boolean DEFAULT false NOT NULL,
    after_operator_link boolean DEFAULT false NOT NULL,
    via text DEFAULT current_via(),
    point uuid,
    CONSTRAINT reviews_check CHECK (((carried_from IS NULL) OR ((verdict = 'approve'::text) AND (carried_from < revision)))),
    CONSTRAINT reviews_verdict_check CHECK ((verdict = ANY (ARRAY['approve'::text, 'request_changes'::text, 'comment'::text])))
);

CREATE VIEW awaited AS
 SELECT asked.proposal,
    asked.account,
    min(asked.requested_at) AS since
   FROM (((asked
     JOIN proposals ON ((proposals.id = asked.proposal)))
     JOIN designs ON ((designs.id = proposals.design)))
     JOIN eligible ON (((eligible.team = designs.team) AND (eligible.account = asked.account) AND readable(designs.*, asked.account))))
  WHERE ((NOT (EXISTS ( SELECT
           FROM declined
          WHERE ((declined.proposal = asked.proposal) AND (declined.account = asked.account))))) AND (NOT (EXISTS ( SELECT
           FROM contributions
          WHERE ((contributions.document = asked.proposal) AND (contributions.account = asked.account) AND (contributions.first_seq <= ( SELECT max(revisions.seq) AS max
                   FROM revisions
                  WHERE (revisions.proposal = asked.proposal))))))) AND (NOT (EXISTS ( SELECT
           FROM (reviews
             JOIN asked answering ON (((answering.proposal = reviews.proposal) AND (answering.account = reviews.account))))
          WHERE ((reviews.proposal = asked.proposal) AND (reviews.revision = ( SELECT max(revisions.number) AS max
                   FROM revisions
                  WHERE (revisions.proposal = asked.proposal))) AND (reviews.withdrawn_at IS NULL) AND (reviews.dismissed_at IS NULL) AND (reviews.lapsed_at IS NULL) AND ((reviews.verdict = 'request_changes'::text) OR ((reviews.verdict = 'approve'::text) AND (EXISTS ( SELECT
                   FROM eligible givers
                  WHERE ((givers.team = designs.team) AND (givers.account = reviews.account) AND readable(designs.*, givers.account)))) AND ((reviews.account = asked.account) OR (NOT is_uncounted_machine(designs.*, reviews.account))))) AND ((asked.requested_by IS NULL) OR (reviews.at >= asked.requested_at)) AND ((answering.account = asked.account) OR (answering."group" = asked."group")))))))
  GROUP BY asked.proposal, asked.account;

CREATE TABLE backlinks (
    design uuid NOT NULL,
    number integer NOT NULL,
    team uuid NOT NULL,
    accepted boolean NOT NULL
);

CREATE TABLE carried_names (
    design uuid NOT NULL,
    key text NOT NULL,
    target uuid
);

CREATE TABLE challenges (
    id bytea NOT NULL,
    data jsonb NOT NULL,
    code_hash bytea,
    tries integer DEFAULT 0 NOT NULL,
    expires_at timestamp with time zone NOT NULL
);

CREATE TABLE changes (
    tx xid8 DEFAULT pg_current_xact_id() NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    account uuid,
    document uuid,
    team uuid
);

ALTER TABLE ONLY changes REPLICA IDENTITY FULL;

CREATE TABLE checkpoints (
    document uuid NOT NULL,
    seq bigint NOT NULL,
    began_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone NOT NULL,
    authors uuid[] NOT NULL,
    text text NOT NULL,
    first boolean DEFAULT false NOT NULL,
    replaced boolean DEFAULT false NOT NULL,
    before_deletion boolean DEFAULT false NOT NULL
);
ALTER TABLE ONLY checkpoints ALTER COLUMN text SET COMPRESSION lz4;

CREATE TABLE comments (
    id uuid NOT NULL,
    thread uuid NOT NULL,
    author uuid,
    body text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    edited_at timestamp with time zone,
    outcome text,
    via text DEFAULT current_via(),
    changes jsonb,
    CONSTRAINT comments_body_check CHECK (((length(body) <= 20000) AND ((body <> ''::text) OR (outcome IS NOT NULL)))),
    CONSTRAINT comments_outcome_check CHECK ((outcome = ANY (ARRAY['done'::text, 'wont_do'::text, 'not_yet'::text, 'disagree'::text, 'agreed'::text, 'risk'::text, 'follow_up'::text, 'parked'::text])))
);

CREATE TABLE committed_files (
    nth bigint NOT NULL,
    design uuid NOT NULL,
    text_hash text NOT NULL,
    file_hash text NOT NULL
);

ALTER TABLE committed_files ALTER COLUMN nth ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME committed_files_nth_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE conflicts (
    id uuid NOT NULL,
    proposal uuid NOT NULL,
    version integer NOT NULL,
    kind text NOT NULL,
    offline boolean NOT NULL,
    theirs text NOT NULL,
    start_at bytea,
    end_at bytea,
    passage jsonb NOT NULL,
    spot text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    resolution text,
    resolved_after integer,
    CONSTRAINT conflicts_check CHECK (((resolution IS NULL) = (resolved_after IS NULL))),
    CONSTRAINT conflicts_kind_check CHECK ((kind = ANY (ARRAY['edit'::text, 'deletion'::text, 'definition'::text, 'columns'::text, 'order'::text]))),
    CONSTRAINT conflicts_resolution_check CHECK ((resolution = ANY (ARRAY['mine'::text, 'theirs'::text, 'new'::text, 'replaced'::text]))),
    CONSTRAINT conflicts_spot_check CHECK ((spot = ANY (ARRAY['passage'::text, 'before'::text, 'after'::text])))
);

CREATE TABLE corrected_decisions (
    team uuid NOT NULL,
    recorded bigint NOT NULL,
    design uuid NOT NULL,
    fields jsonb NOT NULL,
    text text NOT NULL
);

CREATE TABLE decisions (
    design uuid NOT NULL,
    version integer NOT NULL,
    proposal uuid NOT NULL,
    revision integer NOT NULL,
    why text NOT NULL,
    votes jsonb NOT NULL,
    gate jsonb NOT NULL,
    risks jsonb NOT NULL,
    merged_by uuid,
    merged_at timestamp with time zone NOT NULL,
    authors jsonb DEFAULT '[]'::jsonb NOT NULL,
    suggesters jsonb DEFAULT '[]'::jsonb NOT NULL,
    recorded bigint,
    settled jsonb DEFAULT '[]'::jsonb NOT NULL,
    practices jsonb DEFAULT '[]'::jsonb NOT NULL,
    summary text,
    outcomes jsonb,
    via text DEFAULT current_via(),
    imported jsonb,
    erased_names text[] DEFAULT '{}'::text[] NOT NULL,
    awaited uuid[],
    corrected_summary text,
    disagreements jsonb,
    CONSTRAINT decisions_corrected_summary_check CHECK (((length(corrected_summary) >= 1) AND (length(corrected_summary) <= 2000))),
    CONSTRAINT decisions_summary_check CHECK (((length(summary) >= 1) AND (length(summary) <= 2000)))
);

CREATE VIEW decision_log AS
 SELECT decisions.design,
    decisions.proposal,
    decisions.version,
    'accepted'::text AS outcome,
    decisions.merged_at AS at,
    decisions.merged_by AS account,
    COALESCE(decisions.corrected_summary, decisions.summary) AS summary,
    without_authors(decisions.why, decisions.erased_names) AS why,
    (decisions.imported IS NOT NULL) AS is_imported
   FROM decisions
UNION ALL
 SELECT proposals.design,
    proposals.id AS proposal,
    NULL::integer AS version,
    proposals.closed_as AS outcome,
    proposals.closed_at AS at,
    proposals.closed_by AS account,
    proposals.close_reason AS summary,
    proposals.why,
    proposals.closed_by_import AS is_imported
   FROM proposals
  WHERE (proposals.closed_as IS NOT NULL);

CREATE TABLE deleted_ids (
    id uuid NOT NULL
);

CREATE TABLE deliveries (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    nth bigint NOT NULL,
    connection uuid NOT NULL,
    "position" bigint,
    type text NOT NULL,
    subject uuid,
    state text DEFAULT 'waiting'::text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    outcome text,
    created_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL,
    page integer,
    CONSTRAINT deliveries_state_check CHECK ((state = ANY (ARRAY['waiting'::text, 'delivered'::text, 'skipped'::text, 'failed'::text])))
);

ALTER TABLE deliveries ALTER COLUMN nth ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME deliveries_nth_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE documents (
    id uuid NOT NULL,
    team uuid NOT NULL,
    state text DEFAULT 'open'::text NOT NULL,
    indexed bigint DEFAULT 0 NOT NULL,
    committer uuid,
    CONSTRAINT documents_state_check CHECK ((state = ANY (ARRAY['open'::text, 'held'::text, 'closed'::text])))
);

CREATE TABLE earlier_wordings (
    comment uuid NOT NULL,
    nth integer NOT NULL,
    body text NOT NULL,
    written_at timestamp with time zone NOT NULL
);

CREATE TABLE events (
    id bigint NOT NULL,
    team uuid NOT NULL,
    "position" bigint,
    type text NOT NULL,
    design uuid NOT NULL,
    proposal uuid,
    actor uuid,
    via text DEFAULT current_via(),
    data jsonb DEFAULT '{}'::jsonb NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL
);

ALTER TABLE events ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME events_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE exchanged_texts (
    nth bigint NOT NULL,
    proposal uuid NOT NULL,
    text text NOT NULL,
    pictures text[] NOT NULL,
    sent boolean NOT NULL
);

ALTER TABLE exchanged_texts ALTER COLUMN nth ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME exchanged_texts_nth_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE feeds (
    team uuid NOT NULL,
    head bigint DEFAULT 0 NOT NULL,
    expired bigint DEFAULT 0 NOT NULL
);

CREATE TABLE field_drafts (
    team uuid NOT NULL,
    account uuid NOT NULL,
    field text NOT NULL,
    text text NOT NULL,
    at timestamp with time zone NOT NULL
);

CREATE TABLE file_names (
    nth bigint NOT NULL,
    design uuid NOT NULL,
    repository text,
    paths text[] NOT NULL
);

ALTER TABLE file_names ALTER COLUMN nth ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME file_names_nth_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE groups (
    id uuid NOT NULL,
    team uuid NOT NULL,
    name text NOT NULL,
    CONSTRAINT groups_name_check CHECK ((name ~ '^[a-z0-9][a-z0-9-]{0,38}$'::text))
);

CREATE TABLE history (
    id uuid NOT NULL,
    team uuid NOT NULL,
    design uuid NOT NULL,
    proposal uuid,
    account uuid,
    verb text NOT NULL,
    detail jsonb DEFAULT '{}'::jsonb NOT NULL,
    at timestamp with time zone NOT NULL,
    via text DEFAULT current_via()
);

CREATE TABLE idempotency_keys (
    token uuid NOT NULL,
    key text NOT NULL,
    request bytea NOT NULL,
    answer bytea,
    created_at timestamp with time zone NOT NULL
);

CREATE TABLE identities (
    provider uuid NOT NULL,
    subject text NOT NULL,
    account uuid NOT NULL,
    groups text[] NOT NULL,
    proved_at timestamp with time zone NOT NULL
);

CREATE TABLE invitation_links (
    token_hash bytea NOT NULL,
    invitation uuid NOT NULL
);

CREATE TABLE jobs (
    id bigint NOT NULL,
    kind text NOT NULL,
    payload jsonb NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    run_at timestamp with time zone NOT NULL,
    last_error text,
    done_at timestamp with time zone
);

ALTER TABLE jobs ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME jobs_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE kept_files (
    team uuid NOT NULL,
    path text NOT NULL,
    design uuid,
    text text NOT NULL,
    pictures jsonb NOT NULL,
    fingerprint text NOT NULL
);

CREATE VIEW known_repositories AS
 SELECT DISTINCT ON (pull_requests.connection, COALESCE((pull_requests.repository_id)::text, repository_of(pull_requests.name))) pull_requests.connection,
    pull_requests.id AS pull_request
   FROM pull_requests
  WHERE (pull_requests.repository_id IS DISTINCT FROM 0)
  ORDER BY pull_requests.connection, COALESCE((pull_requests.repository_id)::text, repository_of(pull_requests.name)), pull_requests.changed_at DESC;

CREATE TABLE labels (
    team uuid NOT NULL,
    name text NOT NULL,
    policy jsonb,
    CONSTRAINT labels_name_check CHECK ((name ~ '^[a-z0-9][a-z0-9-]{0,38}$'::text)),
    CONSTRAINT labels_policy_check CHECK (((((policy ->> 'approvals'::text))::integer >= 1) AND (((policy ->> 'approvals'::text))::integer <= 10)))
);

CREATE TABLE landed (
    document uuid NOT NULL,
    cause text NOT NULL,
    seq bigint NOT NULL,
    account uuid,
    at timestamp with time zone
);

CREATE TABLE snapshots (
    document uuid NOT NULL,
    seq bigint NOT NULL,
    state bytea NOT NULL,
    text_hash bytea NOT NULL,
    created_at timestamp with time zone NOT NULL,
    crc integer
);
ALTER TABLE ONLY snapshots ALTER COLUMN state SET COMPRESSION lz4;

CREATE TABLE updates (
    document uuid NOT NULL,
    seq bigint NOT NULL,
    bytes bytea NOT NULL,
    account uuid,
    cause text,
    at timestamp with time zone NOT NULL,
    crc integer
);
ALTER TABLE ONLY updates ALTER COLUMN bytes SET STORAGE EXTERNAL;

CREATE VIEW logs AS
 SELECT documents.id,
    documents.team,
    documents.state,
    documents.indexed,
    COALESCE(( SELECT updates.seq
           FROM updates
          WHERE (updates.document = documents.id)
          ORDER BY updates.seq DESC
         LIMIT 1), ( SELECT snapshots.seq
           FROM snapshots
          WHERE (snapshots.document = documents.id)
          ORDER BY snapshots.seq DESC
         LIMIT 1), (0)::bigint) AS head
   FROM documents;

CREATE TABLE looks (
    id uuid NOT NULL,
    team uuid NOT NULL,
    proposal uuid NOT NULL,
    account uuid,
    invitation uuid,
    asked_by uuid,
    asked_at timestamp with time zone NOT NULL,
    looked_at timestamp with time zone,
    is_review boolean DEFAULT false NOT NULL,
    CONSTRAINT looks_check CHECK ((num_nonnulls(account, invitation) = 1))
);

CREATE TABLE merge_groups (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    connection uuid NOT NULL,
    repository text NOT NULL,
    repository_id bigint NOT NULL,
    base text NOT NULL,
    head text NOT NULL,
    numbers bigint[],
    posted text,
    created_at timestamp with time zone NOT NULL
);

CREATE TABLE named_designs (
    pull_request uuid NOT NULL,
    nth integer NOT NULL,
    team uuid NOT NULL,
    number integer NOT NULL,
    version integer,
    proposal integer
);

CREATE TABLE threads (
    id uuid NOT NULL,
    team uuid NOT NULL,
    design uuid NOT NULL,
    proposal uuid,
    origin uuid,
    kind text NOT NULL,
    anchor_start bytea,
    anchor_end bytea,
    quote text DEFAULT ''::text NOT NULL,
    quote_before text DEFAULT ''::text NOT NULL,
    quote_after text DEFAULT ''::text NOT NULL,
    revision integer,
    detached boolean DEFAULT false NOT NULL,
    created_by uuid,
    created_at timestamp with time zone NOT NULL,
    resolved_by uuid,
    resolved_at timestamp with time zone,
    answered_by uuid,
    answered_at timestamp with time zone,
    assignee uuid,
    share uuid,
    due date,
    follow_up text,
    via text DEFAULT current_via(),
    surroundings jsonb,
    dismissed_at timestamp with time zone,
    dismissed_by uuid,
    dismiss_reason text,
    CONSTRAINT threads_follow_up_check CHECK (((length(follow_up) >= 1) AND (length(follow_up) <= 500))),
    CONSTRAINT threads_kind_check CHECK ((kind = ANY (ARRAY['blocking'::text, 'question'::text, 'suggestion'::text, 'nit'::text, 'praise'::text, 'note'::text]))),
    CONSTRAINT threads_note_check CHECK (((kind <> 'note'::text) OR (resolved_at IS NOT NULL)))
);

CREATE VIEW open_follow_ups AS
 SELECT threads.id,
    threads.assignee AS account,
    threads.team,
    proposals.id AS proposal,
    threads.due
   FROM (((threads
     JOIN active_members members ON (((members.team = threads.team) AND (members.account = threads.assignee))))
     JOIN proposals ON (((proposals.id = COALESCE(threads.proposal, threads.origin)) AND (proposals.state <> 'closed'::text))))
     JOIN designs ON (((designs.id = threads.design) AND (designs.archived_at IS NULL) AND readable(designs.*, threads.assignee))))
  WHERE ((threads.due IS NOT NULL) AND (threads.resolved_at IS NULL) AND (designs.state <> ALL (ARRAY['superseded'::text, 'withdrawn'::text])));

CREATE TABLE outgoing_mail (
    id uuid NOT NULL,
    topic text NOT NULL,
    label text NOT NULL,
    recipient text NOT NULL,
    letter jsonb,
    state text DEFAULT 'waiting'::text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    error text,
    created_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    CONSTRAINT outgoing_mail_state_check CHECK ((state = ANY (ARRAY['waiting'::text, 'sent'::text, 'refused'::text, 'given_up'::text])))
);

CREATE TABLE overrides (
    proposal uuid NOT NULL,
    revision integer NOT NULL,
    requirement text NOT NULL,
    account uuid,
    reason text NOT NULL,
    at timestamp with time zone NOT NULL,
    CONSTRAINT overrides_reason_check CHECK ((reason <> ''::text))
);

CREATE TABLE passkeys (
    id uuid NOT NULL,
    account uuid NOT NULL,
    name text NOT NULL,
    credential_id bytea NOT NULL,
    credential jsonb NOT NULL,
    created_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone,
    host text,
    CONSTRAINT passkeys_name_check CHECK (((length(name) >= 1) AND (length(name) <= 100)))
);

CREATE TABLE password_resets (
    token_hash bytea NOT NULL,
    account uuid NOT NULL,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone,
    by_operator boolean DEFAULT false NOT NULL,
    created_by uuid
);

CREATE TABLE picture_holders (
    team uuid NOT NULL,
    hash bytea NOT NULL,
    design uuid NOT NULL
);

CREATE TABLE picture_uploads (
    team uuid NOT NULL,
    hash bytea NOT NULL,
    account uuid NOT NULL,
    unused integer DEFAULT 1 NOT NULL,
    CONSTRAINT picture_uploads_unused_check CHECK ((unused > 0))
);

CREATE TABLE pictures (
    team uuid NOT NULL,
    hash bytea NOT NULL,
    media_type text NOT NULL,
    width integer NOT NULL,
    height integer NOT NULL,
    size integer NOT NULL,
    bytes bytea,
    brought_by uuid,
    brought_at timestamp with time zone NOT NULL,
    removed boolean DEFAULT false NOT NULL,
    lost_at timestamp with time zone,
    in_template boolean DEFAULT false NOT NULL,
    is_unsent boolean DEFAULT false NOT NULL,
    CONSTRAINT pictures_hash_check CHECK ((length(hash) = 32)),
    CONSTRAINT pictures_height_check CHECK (((height >= 1) AND (height <= 65535))),
    CONSTRAINT pictures_media_type_check CHECK ((media_type = ANY (ARRAY['image/png'::text, 'image/jpeg'::text, 'image/gif'::text, 'image/svg+xml'::text]))),
    CONSTRAINT pictures_size_check CHECK (
CASE
    WHEN removed THEN ((size = 0) AND (bytes IS NULL) AND (lost_at IS NULL))
    ELSE (size > 0)
END),
    CONSTRAINT pictures_width_check CHECK (((width >= 1) AND (width <= 65535)))
);
ALTER TABLE ONLY pictures ALTER COLUMN bytes SET STORAGE EXTERNAL;

CREATE TABLE sources (
    design uuid NOT NULL,
    team uuid NOT NULL,
    path text NOT NULL,
    origin jsonb,
    name_key text,
    repository text,
    commit text,
    fingerprint text,
    text text,
    pictures jsonb DEFAULT '{}'::jsonb NOT NULL,
    proposal uuid,
    version integer,
    unlinked boolean DEFAULT false NOT NULL
);

CREATE VIEW placed_attachments AS
 SELECT attachments.id,
    attachments.team,
    attachments.address,
    attachments.path,
    attachments.hash,
    COALESCE(attachments.kept_file, sources.path) AS parent,
    COALESCE(attachments.design, kept.design) AS design
   FROM ((attachments
     LEFT JOIN sources ON ((sources.design = attachments.design)))
     LEFT JOIN kept_files kept ON (((kept.team = attachments.team) AND (kept.path = attachments.kept_file))));

CREATE TABLE providers (
    id uuid NOT NULL,
    slug text NOT NULL,
    name text NOT NULL,
    issuer text NOT NULL,
    client_id text NOT NULL,
    secret text NOT NULL,
    scopes text[] NOT NULL,
    groups_claim text NOT NULL,
    domains text[] NOT NULL,
    trusted boolean NOT NULL,
    makes_accounts boolean NOT NULL,
    succeeded_at timestamp with time zone,
    problem text,
    problem_at timestamp with time zone
);

CREATE TABLE rate_limits (
    key text NOT NULL,
    tokens double precision NOT NULL,
    updated_at timestamp with time zone NOT NULL
);

CREATE TABLE reactions (
    comment uuid NOT NULL,
    account uuid NOT NULL,
    kind text NOT NULL,
    at timestamp with time zone NOT NULL,
    CONSTRAINT reactions_kind_check CHECK ((kind = ANY (ARRAY['thumbs_up'::text, 'thumbs_down'::text, 'party'::text, 'heart'::text, 'eyes'::text])))
);

CREATE TABLE readers (
    id uuid NOT NULL,
    team uuid NOT NULL,
    design uuid NOT NULL,
    account uuid,
    "group" uuid,
    CONSTRAINT readers_check CHECK ((num_nonnulls(account, "group") = 1))
);

CREATE TABLE reading_lists (
    proposal uuid NOT NULL,
    account uuid,
    "group" uuid,
    sections jsonb NOT NULL,
    CONSTRAINT reading_lists_one CHECK ((num_nonnulls(account, "group") = 1))
);

ALTER TABLE ONLY reading_lists REPLICA IDENTITY FULL;

CREATE VIEW remarks AS
 SELECT comments.id,
    threads.design,
    threads.proposal,
    threads.id AS thread,
    comments.author,
    comments.via,
    comments.body,
    "left"(threads.quote, 300) AS quote,
    comments.created_at AS at
   FROM (comments
     JOIN threads ON ((threads.id = comments.thread)))
  WHERE (comments.body <> ''::text)
UNION ALL
 SELECT reviews.id,
    proposals.design,
    reviews.proposal,
    NULL::uuid AS thread,
    reviews.account AS author,
    reviews.via,
    reviews.summary AS body,
    ''::text AS quote,
    reviews.at
   FROM (reviews
     JOIN proposals ON ((proposals.id = reviews.proposal)))
  WHERE ((reviews.summary <> ''::text) AND (reviews.carried_from IS NULL) AND (reviews.point IS NULL));

CREATE TABLE reminders (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    design uuid NOT NULL,
    thread uuid,
    account uuid NOT NULL,
    due date NOT NULL,
    has_passed boolean NOT NULL
);

CREATE TABLE restore_mark (
    one boolean DEFAULT true NOT NULL,
    written_by xid NOT NULL,
    restored_at timestamp with time zone,
    CONSTRAINT restore_mark_one_check CHECK (one)
);

CREATE TABLE retired_numbers (
    team uuid NOT NULL,
    number integer NOT NULL
);

CREATE TABLE retired_risks (
    design uuid NOT NULL,
    version integer NOT NULL,
    risk uuid NOT NULL,
    retired_by uuid,
    reason text NOT NULL,
    at timestamp with time zone NOT NULL,
    CONSTRAINT retired_risks_reason_check CHECK ((length(reason) <= 500))
);

CREATE TABLE returned_edits (
    document uuid NOT NULL,
    seq bigint NOT NULL,
    account uuid,
    clients bigint[] NOT NULL,
    named boolean DEFAULT false NOT NULL,
    outsiders text[]
);

CREATE VIEW roles AS
 SELECT teams.id AS team,
    accounts.id AS account,
        CASE
            WHEN (teams.archived_at IS NULL) THEN COALESCE(members.role, 'viewer'::text)
            ELSE 'viewer'::text
        END AS role,
    (members.role IS NOT NULL) AS is_member,
    (teams.archived_at IS NOT NULL) AS is_archived
   FROM ((teams
     CROSS JOIN accounts)
     LEFT JOIN members ON (((members.team = teams.id) AND (members.account = accounts.id))))
  WHERE ((accounts.suspended_at IS NULL) AND ((members.role IS NOT NULL) OR (teams.open AND (accounts.kind = 'person'::text))) AND ((teams.deleted_at IS NULL) OR (members.role = 'admin'::text)));

CREATE TABLE rules (
    id uuid NOT NULL,
    team uuid NOT NULL,
    provider uuid NOT NULL,
    value text NOT NULL,
    role text NOT NULL,
    "group" uuid,
    CONSTRAINT rules_role_check CHECK ((role = ANY (ARRAY['viewer'::text, 'commenter'::text, 'editor'::text, 'admin'::text])))
);

CREATE TABLE sample_people (
    account uuid NOT NULL,
    team uuid NOT NULL
);

CREATE TABLE schema_stop (
    one boolean DEFAULT true NOT NULL,
    migration bigint NOT NULL,
    CONSTRAINT schema_stop_one_check CHECK (one)
);

CREATE TABLE search_postings (
    team uuid NOT NULL,
    number integer NOT NULL,
    remark integer NOT NULL,
    neighbours integer NOT NULL,
    count smallint NOT NULL,
    part smallint NOT NULL,
    stem text NOT NULL COLLATE pg_catalog."C"
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_insert_scale_factor='0.02');

CREATE TABLE search_queue (
    design uuid NOT NULL,
    is_text boolean NOT NULL
);

ALTER TABLE ONLY search_queue REPLICA IDENTITY FULL;

CREATE TABLE search_remarks (
    id integer NOT NULL,
    source uuid NOT NULL,
    design uuid NOT NULL,
    team uuid NOT NULL,
    number integer NOT NULL,
    hash bigint NOT NULL,
    stems text[] NOT NULL
);

ALTER TABLE search_remarks ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME search_remarks_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE search_texts (
    design uuid NOT NULL,
    team uuid NOT NULL,
    number integer NOT NULL,
    length integer NOT NULL,
    norm double precision NOT NULL,
    opening text NOT NULL,
    texts jsonb NOT NULL,
    stems text[] NOT NULL,
    digests bigint[] NOT NULL,
    first_sentence text
);

CREATE TABLE security_events (
    id uuid NOT NULL,
    at timestamp with time zone NOT NULL,
    action text NOT NULL,
    actor uuid,
    subject uuid,
    address text,
    detail text NOT NULL,
    awaits_log boolean DEFAULT false NOT NULL
);

CREATE TABLE shares (
    id uuid NOT NULL,
    token_hash bytea NOT NULL,
    token text,
    proposal uuid NOT NULL,
    revision integer NOT NULL,
    kind text NOT NULL,
    account uuid,
    name text,
    email text,
    created_by uuid NOT NULL,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    revoked_by uuid,
    revoked_at timestamp with time zone,
    approved boolean,
    answer text,
    answered_at timestamp with time zone,
    CONSTRAINT shares_check CHECK ((num_nulls(token, account, name, email) =
CASE
    WHEN (kind = 'read'::text) THEN 4
    ELSE 0
END)),
    CONSTRAINT shares_kind_check CHECK ((kind = ANY (ARRAY['read'::text, 'comment'::text, 'sign_off'::text])))
);

CREATE TABLE skipped_files (
    team uuid NOT NULL,
    path_hash text NOT NULL
);

CREATE TABLE suggested_edits (
    thread uuid NOT NULL,
    nth integer NOT NULL,
    anchor_start bytea NOT NULL,
    anchor_end bytea NOT NULL,
    original text NOT NULL,
    original_before text NOT NULL,
    original_after text NOT NULL,
    replacement text NOT NULL,
    surroundings jsonb,
    CONSTRAINT suggested_edits_check CHECK ((replacement <> original))
);

CREATE TABLE suggestions (
    thread uuid NOT NULL,
    state text DEFAULT 'open'::text NOT NULL,
    edition integer DEFAULT 1 NOT NULL,
    CONSTRAINT suggestions_state_check CHECK ((state = ANY (ARRAY['open'::text, 'accepted'::text, 'rejected'::text, 'withdrawn'::text])))
);

CREATE TABLE summaries (
    design uuid NOT NULL,
    version integer NOT NULL,
    words text NOT NULL,
    account uuid,
    via text DEFAULT current_via(),
    at timestamp with time zone NOT NULL,
    corrected_words text,
    CONSTRAINT summaries_corrected_words_check CHECK (((length(corrected_words) >= 1) AND (length(corrected_words) <= 2000))),
    CONSTRAINT summaries_words_check CHECK (((length(words) >= 1) AND (length(words) <= 2000)))
);

CREATE VIEW team_bots AS
 SELECT DISTINCT ON (connections.team) connections.team,
    connections.id AS connection
   FROM connections
  WHERE ((connections.kind = ANY (ARRAY['slack_bot'::text, 'mattermost_bot'::text])) AND (connections.off IS NULL))
  ORDER BY connections.team, connections.id;

CREATE TABLE team_slugs (
    slug text NOT NULL,
    team uuid
);

CREATE TABLE templates (
    team uuid NOT NULL,
    id uuid NOT NULL,
    name text NOT NULL,
    text text NOT NULL,
    checklist text,
    deleted boolean DEFAULT false NOT NULL
);

CREATE TABLE tokens (
    id uuid NOT NULL,
    account uuid NOT NULL,
    team uuid NOT NULL,
    name text NOT NULL,
    token_hash bytea NOT NULL,
    hint text NOT NULL,
    scope text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone,
    used_at timestamp with time zone,
    revoked_at timestamp with time zone,
    CONSTRAINT tokens_name_check CHECK (((length(name) >= 1) AND (length(name) <= 100))),
    CONSTRAINT tokens_scope_check CHECK ((scope = ANY (ARRAY['read'::text, 'draft'::text, 'agent'::text, 'write'::text, 'admin'::text])))
);

CREATE VIEW turns AS
 SELECT inbox.id,
    inbox.account,
    inbox.team,
    inbox.at,
    inbox.proposal
   FROM (((inbox
     JOIN active_members members ON (((members.team = inbox.team) AND (members.account = inbox.account))))
     JOIN proposals ON ((proposals.id = inbox.proposal)))
     JOIN designs ON (((designs.id = proposals.design) AND (designs.archived_at IS NULL) AND readable(designs.*, inbox.account))))
  WHERE ((inbox.done_at IS NULL) AND (inbox.reason <> 'watched'::text) AND ((proposals.state <> 'closed'::text) OR ((inbox.detail ->> 'within'::text) = ANY (ARRAY['closing'::text, 'state'::text]))) AND (NOT is_paused(inbox.reason, inbox.detail, proposals.state, designs.state)));

CREATE VIEW unset_statuses AS
 SELECT pull_requests.connection,
    pull_requests.id AS pull_request,
    pull_requests.unset_since AS since,
    pull_requests.unset_reason AS reason
   FROM pull_requests
  WHERE ((pull_requests.state = 'open'::text) AND (pull_requests.unset_since > (now() - '7 days'::interval)));

CREATE TABLE versions (
    design uuid NOT NULL,
    number integer NOT NULL,
    title text NOT NULL,
    text text NOT NULL,
    content_hash bytea NOT NULL,
    sections jsonb NOT NULL,
    update bytea NOT NULL,
    state bytea NOT NULL,
    created_at timestamp with time zone NOT NULL,
    pictures jsonb DEFAULT '{}'::jsonb NOT NULL,
    pictures_hash bytea,
    CONSTRAINT versions_number_check CHECK ((number > 0))
);
ALTER TABLE ONLY versions ALTER COLUMN text SET COMPRESSION lz4;
ALTER TABLE ONLY versions ALTER COLUMN update SET COMPRESSION lz4;
ALTER TABLE ONLY versions ALTER COLUMN state SET COMPRESSION lz4;

CREATE TABLE viewed_sections (
    proposal uuid NOT NULL,
    account uuid NOT NULL,
    wording bytea NOT NULL,
    at timestamp with time zone NOT NULL,
    CONSTRAINT viewed_sections_wording_check CHECK ((length(wording) = 32))
);

CREATE VIEW written_decisions AS
 SELECT decisions.design,
    decisions.proposal,
    decisions.version,
    NULL::text AS closed_as,
    decisions.merged_at AS at,
    COALESCE(decisions.corrected_summary, decisions.summary) AS summary,
        CASE
            WHEN (decisions.imported IS NULL) THEN without_authors(decisions.why, decisions.erased_names)
            ELSE NULL::text
        END AS why,
    decisions.outcomes,
    decisions.erased_names
   FROM decisions
UNION ALL
 SELECT proposals.design,
    proposals.id AS proposal,
    NULL::integer AS version,
    proposals.closed_as,
    proposals.closed_at AS at,
        CASE
            WHEN (NOT proposals.closed_by_import) THEN proposals.close_reason
            ELSE NULL::text
        END AS summary,
    NULL::text AS why,
    NULL::jsonb AS outcomes,
    '{}'::text[] AS erased_names
   FROM proposals
  WHERE (proposals.closed_as IS NOT NULL);

ALTER TABLE ONLY access_requests
    ADD CONSTRAINT access_requests_pkey PRIMARY KEY (design, account);

ALTER TABLE ONLY accounts
    ADD CONSTRAINT accounts_mail_key UNIQUE (mail_key);

ALTER TABLE ONLY accounts
    ADD CONSTRAINT accounts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY address_disputes
    ADD CONSTRAINT address_disputes_pkey PRIMARY KEY (id);

ALTER TABLE ONLY address_disputes
    ADD CONSTRAINT address_disputes_provider_subject_key UNIQUE (provider, subject);

ALTER TABLE ONLY admitted
    ADD CONSTRAINT admitted_pkey PRIMARY KEY (account);

ALTER TABLE ONLY answers
    ADD CONSTRAINT answers_pkey PRIMARY KEY (nth);

ALTER TABLE ONLY archive_folders
    ADD CONSTRAINT archive_folders_pkey PRIMARY KEY (team, folder);

ALTER TABLE ONLY arrivals
    ADD CONSTRAINT arrivals_pkey PRIMARY KEY (proposal, version);

ALTER TABLE ONLY attachments
    ADD CONSTRAINT attachments_design_address_key UNIQUE (design, address);

ALTER TABLE ONLY attachments
    ADD CONSTRAINT attachments_pkey PRIMARY KEY (id);

ALTER TABLE ONLY attachments
    ADD CONSTRAINT attachments_team_kept_file_address_key UNIQUE (team, kept_file, address);

ALTER TABLE ONLY audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (team, nth);

ALTER TABLE ONLY backlinks
    ADD CONSTRAINT backlinks_pkey PRIMARY KEY (design, number);

ALTER TABLE ONLY carried_names
    ADD CONSTRAINT carried_names_pkey PRIMARY KEY (design, key);

ALTER TABLE ONLY challenges
    ADD CONSTRAINT challenges_pkey PRIMARY KEY (id);

ALTER TABLE ONLY checkpoints
    ADD CONSTRAINT checkpoints_pkey PRIMARY KEY (document, seq);

ALTER TABLE ONLY comments
    ADD CONSTRAINT comments_pkey PRIMARY KEY (id);

ALTER TABLE ONLY committed_files
    ADD CONSTRAINT committed_files_design_text_hash_file_hash_key UNIQUE (design, text_hash, file_hash);

ALTER TABLE ONLY committed_files
    ADD CONSTRAINT committed_files_pkey PRIMARY KEY (nth);

ALTER TABLE ONLY conflicts
    ADD CONSTRAINT conflicts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY connections
    ADD CONSTRAINT connections_pkey PRIMARY KEY (id);

ALTER TABLE ONLY contributions
    ADD CONSTRAINT contributions_pkey PRIMARY KEY (document, client);

ALTER TABLE ONLY corrected_decisions
    ADD CONSTRAINT corrected_decisions_pkey PRIMARY KEY (team, recorded);

ALTER TABLE ONLY decisions
    ADD CONSTRAINT decisions_pkey PRIMARY KEY (design, version);

ALTER TABLE ONLY declined
    ADD CONSTRAINT declined_pkey PRIMARY KEY (proposal, account);

ALTER TABLE ONLY deleted_ids
    ADD CONSTRAINT deleted_ids_pkey PRIMARY KEY (id);

ALTER TABLE ONLY deliveries
    ADD CONSTRAINT deliveries_pkey PRIMARY KEY (id);

ALTER TABLE ONLY designs
    ADD CONSTRAINT designs_number_key UNIQUE (team, number);

ALTER TABLE ONLY designs
    ADD CONSTRAINT designs_pkey PRIMARY KEY (id);

ALTER TABLE ONLY documents
    ADD CONSTRAINT documents_pkey PRIMARY KEY (id);

ALTER TABLE ONLY drafts
    ADD CONSTRAINT drafts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY earlier_wordings
    ADD CONSTRAINT earlier_wordings_pkey PRIMARY KEY (comment, nth);

ALTER TABLE ONLY events
    ADD CONSTRAINT events_pkey PRIMARY KEY (id);

ALTER TABLE ONLY exchanged_texts
    ADD CONSTRAINT exchanged_texts_pkey PRIMARY KEY (nth);

ALTER TABLE ONLY feeds
    ADD CONSTRAINT feeds_pkey PRIMARY KEY (team);

ALTER TABLE ONLY field_drafts
    ADD CONSTRAINT field_drafts_pkey PRIMARY KEY (team, account, field);

ALTER TABLE ONLY file_names
    ADD CONSTRAINT file_names_pkey PRIMARY KEY (nth);

ALTER TABLE ONLY group_members
    ADD CONSTRAINT group_members_pkey PRIMARY KEY ("group", account);

ALTER TABLE ONLY groups
    ADD CONSTRAINT groups_name_key UNIQUE (team, name);

ALTER TABLE ONLY groups
    ADD CONSTRAINT groups_pkey PRIMARY KEY (id);

ALTER TABLE ONLY groups
    ADD CONSTRAINT groups_team_id_key UNIQUE (team, id);

ALTER TABLE ONLY history
    ADD CONSTRAINT history_pkey PRIMARY KEY (id);

ALTER TABLE ONLY idempotency_keys
    ADD CONSTRAINT idempotency_keys_pkey PRIMARY KEY (token, key);

ALTER TABLE ONLY identities
    ADD CONSTRAINT identities_pkey PRIMARY KEY (provider, subject);

ALTER TABLE ONLY inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (id);

ALTER TABLE ONLY instance
    ADD CONSTRAINT instance_pkey PRIMARY KEY (one);

ALTER TABLE ONLY invitation_links
    ADD CONSTRAINT invitation_links_pkey PRIMARY KEY (token_hash);

ALTER TABLE ONLY invitations
    ADD CONSTRAINT invitations_pkey PRIMARY KEY (id);

ALTER TABLE ONLY invitations
    ADD CONSTRAINT invitations_token_key UNIQUE (token_hash);

ALTER TABLE ONLY jobs
    ADD CONSTRAINT jobs_pkey PRIMARY KEY (id);

ALTER TABLE ONLY kept_files
    ADD CONSTRAINT kept_files_pkey PRIMARY KEY (team, path);

ALTER TABLE ONLY labels
    ADD CONSTRAINT labels_pkey PRIMARY KEY (team, name);

ALTER TABLE ONLY landed
    ADD CONSTRAINT landed_pkey PRIMARY KEY (document, cause);

ALTER TABLE ONLY looks
    ADD CONSTRAINT looks_pkey PRIMARY KEY (id);

ALTER TABLE ONLY looks
    ADD CONSTRAINT looks_proposal_account_invitation_key UNIQUE NULLS NOT DISTINCT (proposal, account, invitation);

ALTER TABLE ONLY members
    ADD CONSTRAINT members_pkey PRIMARY KEY (team, account);

ALTER TABLE ONLY merge_groups
    ADD CONSTRAINT merge_groups_connection_repository_id_head_key UNIQUE (connection, repository_id, head);

ALTER TABLE ONLY merge_groups
    ADD CONSTRAINT merge_groups_pkey PRIMARY KEY (id);

ALTER TABLE ONLY named_designs
    ADD CONSTRAINT named_designs_pkey PRIMARY KEY (pull_request, nth);

ALTER TABLE ONLY outgoing_mail
    ADD CONSTRAINT outgoing_mail_pkey PRIMARY KEY (id);

ALTER TABLE ONLY overrides
    ADD CONSTRAINT overrides_pkey PRIMARY KEY (proposal, revision, requirement);

ALTER TABLE ONLY owners
    ADD CONSTRAINT owners_key UNIQUE NULLS NOT DISTINCT (design, heading, team, label, account, "group");

ALTER TABLE ONLY owners
    ADD CONSTRAINT owners_pkey PRIMARY KEY (id);

ALTER TABLE ONLY passkeys
    ADD CONSTRAINT passkeys_credential_key UNIQUE (credential_id);

ALTER TABLE ONLY passkeys
    ADD CONSTRAINT passkeys_pkey PRIMARY KEY (id);

ALTER TABLE ONLY password_resets
    ADD CONSTRAINT password_resets_pkey PRIMARY KEY (token_hash);

ALTER TABLE ONLY picture_holders
    ADD CONSTRAINT picture_holders_pkey PRIMARY KEY (team, hash, design);

ALTER TABLE ONLY picture_uploads
    ADD CONSTRAINT picture_uploads_pkey PRIMARY KEY (team, hash, account);

ALTER TABLE ONLY pictures
    ADD CONSTRAINT pictures_pkey PRIMARY KEY (team, hash);

ALTER TABLE ONLY proposals
    ADD CONSTRAINT proposals_number_key UNIQUE (design, number);

ALTER TABLE ONLY proposals
    ADD CONSTRAINT proposals_pkey PRIMARY KEY (id);

ALTER TABLE ONLY providers
    ADD CONSTRAINT providers_pkey PRIMARY KEY (id);

ALTER TABLE ONLY providers
    ADD CONSTRAINT providers_slug_key UNIQUE (slug);

ALTER TABLE ONLY pull_requests
    ADD CONSTRAINT pull_requests_connection_host_id_key UNIQUE (connection, host_id);

ALTER TABLE ONLY pull_requests
    ADD CONSTRAINT pull_requests_pkey PRIMARY KEY (id);

ALTER TABLE ONLY rate_limits
    ADD CONSTRAINT rate_limits_pkey PRIMARY KEY (key);

ALTER TABLE ONLY reactions
    ADD CONSTRAINT reactions_pkey PRIMARY KEY (comment, account, kind);

ALTER TABLE ONLY readers
    ADD CONSTRAINT readers_design_account_group_key UNIQUE NULLS NOT DISTINCT (design, account, "group");

ALTER TABLE ONLY readers
    ADD CONSTRAINT readers_pkey PRIMARY KEY (id);

ALTER TABLE ONLY reading_lists
    ADD CONSTRAINT reading_lists_key UNIQUE NULLS NOT DISTINCT (proposal, account, "group");

ALTER TABLE ONLY reminders
    ADD CONSTRAINT reminders_design_thread_account_due_has_passed_key UNIQUE NULLS NOT DISTINCT (design, thread, account, due, has_passed);

ALTER TABLE ONLY reminders
    ADD CONSTRAINT reminders_pkey PRIMARY KEY (id);

ALTER TABLE ONLY restore_mark
    ADD CONSTRAINT restore_mark_pkey PRIMARY KEY (one);

ALTER TABLE ONLY retired_numbers
    ADD CONSTRAINT retired_numbers_pkey PRIMARY KEY (team, number);

ALTER TABLE ONLY retired_risks
    ADD CONSTRAINT retired_risks_pkey PRIMARY KEY (design, risk);

ALTER TABLE ONLY returned_edits
    ADD CONSTRAINT returned_edits_pkey PRIMARY KEY (document, seq);

ALTER TABLE ONLY reviews
    ADD CONSTRAINT reviews_pkey PRIMARY KEY (id);

ALTER TABLE ONLY revisions
    ADD CONSTRAINT revisions_pkey PRIMARY KEY (proposal, number);

ALTER TABLE ONLY rules
    ADD CONSTRAINT rules_pkey PRIMARY KEY (id);

ALTER TABLE ONLY sample_people
    ADD CONSTRAINT sample_people_pkey PRIMARY KEY (account);

ALTER TABLE ONLY samples
    ADD CONSTRAINT samples_pkey PRIMARY KEY (team);

ALTER TABLE ONLY schema_stop
    ADD CONSTRAINT schema_stop_pkey PRIMARY KEY (one);

ALTER TABLE ONLY search_remarks
    ADD CONSTRAINT search_remarks_pkey PRIMARY KEY (id);

ALTER TABLE ONLY search_remarks
    ADD CONSTRAINT search_remarks_source_key UNIQUE (source);

ALTER TABLE ONLY search_texts
    ADD CONSTRAINT search_texts_pkey PRIMARY KEY (design);

ALTER TABLE ONLY security_events
    ADD CONSTRAINT security_events_pkey PRIMARY KEY (id);

ALTER TABLE ONLY sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (id);

ALTER TABLE ONLY shares
    ADD CONSTRAINT shares_pkey PRIMARY KEY (id);

ALTER TABLE ONLY shares
    ADD CONSTRAINT shares_token_hash_key UNIQUE (token_hash);

ALTER TABLE ONLY skipped_files
    ADD CONSTRAINT skipped_files_pkey PRIMARY KEY (team, path_hash);

ALTER TABLE ONLY snapshots
    ADD CONSTRAINT snapshots_pkey PRIMARY KEY (document, seq);

ALTER TABLE ONLY sources
    ADD CONSTRAINT sources_path_key UNIQUE (team, path);

ALTER TABLE ONLY sources
    ADD CONSTRAINT sources_pkey PRIMARY KEY (design);

ALTER TABLE ONLY suggested_edits
    ADD CONSTRAINT suggested_edits_pkey PRIMARY KEY (thread, nth);

ALTER TABLE ONLY suggestions
    ADD CONSTRAINT suggestions_pkey PRIMARY KEY (thread);

ALTER TABLE ONLY summaries
    ADD CONSTRAINT summaries_pkey PRIMARY KEY (design, version);

ALTER TABLE ONLY team_slugs
    ADD CONSTRAINT team_slugs_pkey PRIMARY KEY (slug);

ALTER TABLE ONLY teams
    ADD CONSTRAINT teams_pkey PRIMARY KEY (id);

ALTER TABLE ONLY teams
    ADD CONSTRAINT teams_slug_key UNIQUE (slug);

ALTER TABLE ONLY templates
    ADD CONSTRAINT templates_pkey PRIMARY KEY (team, id);

ALTER TABLE ONLY threads
    ADD CONSTRAINT threads_pkey PRIMARY KEY (id);

ALTER TABLE ONLY tokens
    ADD CONSTRAINT tokens_hash_key UNIQUE (token_hash);

ALTER TABLE ONLY tokens
    ADD CONSTRAINT tokens_pkey PRIMARY KEY (id);

ALTER TABLE ONLY updates
    ADD CONSTRAINT updates_pkey PRIMARY KEY (document, seq);

ALTER TABLE ONLY versions
    ADD CONSTRAINT versions_pkey PRIMARY KEY (design, number);

ALTER TABLE ONLY viewed_sections
    ADD CONSTRAINT viewed_sections_pkey PRIMARY KEY (proposal, account, wording);

CREATE UNIQUE INDEX accounts_email_key ON accounts USING btree (lower(email));

CREATE INDEX address_disputes_account ON address_disputes USING btree (account);

CREATE INDEX answers_account ON answers USING btree (account);

CREATE INDEX answers_proposal ON answers USING btree (proposal, nth);

CREATE INDEX backlinks_number ON backlinks USING btree (team, number);

CREATE INDEX carried_names_target ON carried_names USING btree (target);

CREATE INDEX changes_tx ON changes USING btree (tx);

CREATE INDEX checkpoints_ended ON checkpoints USING btree (document, ended_at DESC, seq DESC);

CREATE UNIQUE INDEX comments_disagreement ON comments USING btree (thread) WHERE (outcome = 'disagree'::text);

CREATE INDEX comments_thread ON comments USING btree (thread, created_at, id);

CREATE INDEX conflicts_proposal ON conflicts USING btree (proposal);

CREATE INDEX connections_team ON connections USING btree (team);

CREATE INDEX contributions_account ON contributions USING btree (account, document);

CREATE INDEX corrected_decisions_design ON corrected_decisions USING btree (design);

CREATE INDEX decisions_newest ON decisions USING btree (merged_at DESC);

CREATE INDEX decisions_unrecorded ON decisions USING btree (design, version) WHERE (recorded IS NULL);

CREATE INDEX declined_account ON declined USING btree (account);

CREATE INDEX deliveries_age ON deliveries USING btree (created_at);

CREATE INDEX deliveries_direct ON deliveries USING btree (subject, nth) WHERE (type = 'direct_message'::text);

CREATE INDEX deliveries_due ON deliveries USING btree (connection, due_at, "position", nth) WHERE (state = 'waiting'::text);

CREATE INDEX deliveries_log ON deliveries USING btree (connection, nth);

CREATE INDEX designs_active ON designs USING btree (team, active_at DESC, id DESC);

CREATE INDEX designs_archived ON designs USING btree (team, changed_at DESC, id DESC) WHERE (archived_at IS NOT NULL);

CREATE INDEX designs_changed ON designs USING btree (team, changed_at DESC, id DESC);

CREATE INDEX designs_moved_to ON designs USING btree (moved_to) WHERE (moved_to IS NOT NULL);

CREATE INDEX designs_owner ON designs USING btree (owner);

CREATE INDEX designs_restricted ON designs USING btree (team) WHERE restricted;

CREATE INDEX designs_review_by ON designs USING btree (review_by) WHERE (review_by IS NOT NULL);

CREATE INDEX designs_successor ON designs USING btree (successor) WHERE (successor IS NOT NULL);

CREATE INDEX drafts_account ON drafts USING btree (account);

CREATE INDEX drafts_proposal ON drafts USING btree (proposal, account);

CREATE INDEX drafts_thread ON drafts USING btree (thread) WHERE (thread IS NOT NULL);

CREATE UNIQUE INDEX events_feed ON events USING btree (team, "position") WHERE ("position" IS NOT NULL);

CREATE INDEX events_unnumbered ON events USING btree (team) WHERE ("position" IS NULL);

CREATE INDEX exchanged_texts_proposal ON exchanged_texts USING btree (proposal);

CREATE INDEX file_names_design ON file_names USING btree (design);

CREATE INDEX group_members_account ON group_members USING btree (team, account);

CREATE INDEX history_account ON history USING btree (account, at DESC);

CREATE INDEX history_design ON history USING btree (design, at DESC, id DESC);

CREATE INDEX history_proposal ON history USING btree (proposal, at DESC, id DESC) WHERE (proposal IS NOT NULL);

CREATE INDEX identities_account ON identities USING btree (account);

CREATE INDEX inbox_asked ON inbox USING btree (proposal, account) WHERE ((done_at IS NULL) AND (reason = 'review_requested'::text));

CREATE INDEX inbox_chat ON inbox USING btree (team, account) WHERE (chat_since IS NOT NULL);

CREATE INDEX inbox_done ON inbox USING btree (account, done_at DESC, id DESC) WHERE (done_at IS NOT NULL);

CREATE INDEX inbox_mailed ON inbox USING btree (account, proposal) WHERE (mailed_as IS NOT NULL);

CREATE UNIQUE INDEX inbox_open_key ON inbox USING btree (account, reason, proposal, thread) NULLS NOT DISTINCT WHERE (done_at IS NULL);

CREATE INDEX inbox_own ON inbox USING btree (account, proposal) WHERE ((done_at IS NULL) AND (reason <> 'watched'::text));

CREATE INDEX inbox_proposal ON inbox USING btree (proposal) WHERE (done_at IS NULL);

CREATE INDEX inbox_put_away ON inbox USING btree (proposal) WHERE (put_away AND (reason = 'review_requested'::text));

CREATE INDEX inbox_turns ON inbox USING btree (account, at DESC, id DESC) WHERE ((done_at IS NULL) AND (reason <> 'watched'::text));

CREATE INDEX inbox_untold ON inbox USING btree (account) WHERE ((done_at IS NULL) AND (untold_since IS NOT NULL));

CREATE INDEX inbox_untold_decisions ON inbox USING btree (account) WHERE ((untold_since IS NOT NULL) AND (detail ? 'decided'::text));

CREATE INDEX inbox_watched ON inbox USING btree (account, at DESC, id DESC) WHERE ((done_at IS NULL) AND (reason = 'watched'::text));

CREATE INDEX invitation_links_invitation ON invitation_links USING btree (invitation);

CREATE INDEX invitations_team ON invitations USING btree (team, created_at DESC);

CREATE INDEX invitations_used_by ON invitations USING btree (used_by) WHERE (used_by IS NOT NULL);

CREATE INDEX jobs_due ON jobs USING btree (run_at) WHERE (done_at IS NULL);

CREATE INDEX kept_files_design ON kept_files USING btree (design);

CREATE INDEX landed_at ON landed USING btree (document, at DESC, seq DESC) WHERE (at IS NOT NULL);

CREATE INDEX looks_invitation ON looks USING btree (invitation) WHERE (invitation IS NOT NULL);

CREATE INDEX looks_member ON looks USING btree (team, account);

CREATE INDEX members_account ON members USING btree (account);

CREATE INDEX named_designs_design ON named_designs USING btree (team, number);

CREATE INDEX outgoing_mail_due ON outgoing_mail USING btree (due_at) WHERE (state = 'waiting'::text);

CREATE INDEX outgoing_mail_topic ON outgoing_mail USING btree (topic);

CREATE INDEX owners_account ON owners USING btree (account) WHERE (account IS NOT NULL);

CREATE INDEX owners_group ON owners USING btree ("group") WHERE ("group" IS NOT NULL);

CREATE INDEX owners_label ON owners USING btree (team, label) WHERE (label IS NOT NULL);

CREATE INDEX passkeys_account ON passkeys USING btree (account);

CREATE INDEX picture_holders_design ON picture_holders USING btree (design);

CREATE INDEX pictures_hash ON pictures USING btree (hash);

CREATE INDEX pictures_lost ON pictures USING btree (team) WHERE (lost_at IS NOT NULL);

CREATE INDEX proposals_design ON proposals USING btree (design, number DESC);

CREATE INDEX proposals_in_review ON proposals USING btree (created_by) WHERE (state = 'in_review'::text);

CREATE INDEX proposals_open ON proposals USING btree (created_by) WHERE (state = ANY (ARRAY['draft'::text, 'in_review'::text]));

CREATE INDEX proposals_said_no ON proposals USING btree (closed_at DESC) WHERE (closed_as IS NOT NULL);

CREATE INDEX proposals_successor ON proposals USING btree (successor) WHERE (successor IS NOT NULL);

CREATE INDEX pull_requests_open ON pull_requests USING btree (connection, repository, head) WHERE (state = 'open'::text);

CREATE INDEX rate_limits_updated_at ON rate_limits USING btree (updated_at);

CREATE INDEX reactions_account ON reactions USING btree (account);

CREATE INDEX reminders_thread ON reminders USING btree (thread) WHERE (thread IS NOT NULL);

CREATE INDEX returned_edits_account ON returned_edits USING btree (account);

CREATE UNIQUE INDEX review_requests_key ON review_requests USING btree (proposal, account, "group", owner, ((components IS NULL))) NULLS NOT DISTINCT;

CREATE INDEX reviews_account ON reviews USING btree (account);

CREATE INDEX reviews_point ON reviews USING btree (point) WHERE (point IS NOT NULL);

CREATE INDEX reviews_proposal ON reviews USING btree (proposal, at);

CREATE INDEX rules_provider ON rules USING btree (provider, value);

CREATE INDEX sample_people_team ON sample_people USING btree (team);

CREATE INDEX samples_loader ON samples USING btree (loader);

CREATE UNIQUE INDEX search_postings_stem ON search_postings USING btree (team, part, stem, number DESC, remark DESC) INCLUDE (neighbours, count);

ALTER TABLE ONLY search_postings REPLICA IDENTITY USING INDEX search_postings_stem;

CREATE INDEX search_queue_design ON search_queue USING btree (design);

CREATE INDEX search_remarks_design ON search_remarks USING btree (design);

CREATE INDEX search_texts_team ON search_texts USING btree (team, number) INCLUDE (length, norm);

CREATE INDEX security_events_actor ON security_events USING btree (actor, at DESC);

CREATE INDEX security_events_at ON security_events USING btree (at DESC, id DESC);

CREATE INDEX security_events_awaiting ON security_events USING btree (at) WHERE awaits_log;

CREATE INDEX security_events_subject ON security_events USING btree (subject, at DESC);

CREATE INDEX sessions_account ON sessions USING btree (account, seen_at DESC);

CREATE INDEX sessions_expires_at ON sessions USING btree (expires_at);

CREATE INDEX sessions_previous_id ON sessions USING btree (previous_id) WHERE (previous_id IS NOT NULL);

CREATE INDEX shares_created_by ON shares USING btree (created_by);

CREATE INDEX shares_proposal ON shares USING btree (proposal);

CREATE INDEX sources_name ON sources USING btree (team, name_key) WHERE (name_key IS NOT NULL);

CREATE INDEX sources_proposal ON sources USING btree (proposal);

CREATE INDEX team_slugs_team ON team_slugs USING btree (team);

CREATE INDEX threads_design ON threads USING btree (design, created_at);

CREATE INDEX threads_follow_ups ON threads USING btree (assignee) WHERE ((due IS NOT NULL) AND (resolved_at IS NULL));

CREATE INDEX threads_origin ON threads USING btree (origin) WHERE (proposal IS NULL);

CREATE INDEX threads_proposal ON threads USING btree (proposal, created_at);

CREATE INDEX threads_share ON threads USING btree (share) WHERE (share IS NOT NULL);

CREATE INDEX tokens_account ON tokens USING btree (account, created_at DESC);

CREATE UNIQUE INDEX updates_cause_key ON updates USING btree (document, cause) WHERE (cause IS NOT NULL);

CREATE INDEX versions_architecture ON versions USING btree (design, number) WHERE (text ~ '[`~]{3}[[:space:]]*architecture'::text);

CREATE INDEX viewed_sections_account ON viewed_sections USING btree (account);

CREATE TRIGGER accounts_changed AFTER UPDATE OF suspended_at ON accounts FOR EACH ROW EXECUTE FUNCTION suspension_changed();

CREATE TRIGGER accounts_connections AFTER UPDATE OF suspended_at ON accounts FOR EACH ROW WHEN ((new.suspended_at IS NOT NULL)) EXECUTE FUNCTION admin_left();

CREATE TRIGGER accounts_other_names BEFORE UPDATE OF name, other_names, erased_at ON accounts FOR EACH ROW EXECUTE FUNCTION keep_other_names();

CREATE TRIGGER accounts_review AFTER UPDATE OF suspended_at ON accounts FOR EACH ROW EXECUTE FUNCTION reviewers_changed();

CREATE TRIGGER accounts_sample BEFORE UPDATE OF email, password_hash, operator, kind ON accounts FOR EACH ROW WHEN (((old.kind = 'machine'::text) AND (sample_team_of(old.id) IS NOT NULL) AND (new.erased_at IS NULL) AND ((((new.email IS DISTINCT FROM old.email) OR (new.password_hash IS DISTINCT FROM old.password_hash)) OR (new.operator IS DISTINCT FROM old.operator)) OR (new.kind IS DISTINCT FROM old.kind)))) EXECUTE FUNCTION refuse_for_sample();

CREATE TRIGGER answers_events AFTER INSERT ON answers FOR EACH ROW WHEN ((NOT new.taken_over)) EXECUTE FUNCTION checklist_event();

CREATE TRIGGER checkpoints_pictures AFTER INSERT ON checkpoints FOR EACH ROW WHEN ((strpos(new.text, '/pictures/'::text) > 0)) EXECUTE FUNCTION pictures_written();

CREATE TRIGGER comments_events AFTER INSERT OR UPDATE OF body ON comments FOR EACH ROW EXECUTE FUNCTION discussion_event();

CREATE TRIGGER comments_pictures AFTER INSERT OR UPDATE OF body ON comments FOR EACH ROW WHEN ((strpos(new.body, '/pictures/'::text) > 0)) EXECUTE FUNCTION pictures_written();

CREATE TRIGGER comments_ranking AFTER INSERT OR DELETE OR UPDATE OF body ON comments FOR EACH ROW EXECUTE FUNCTION queue_remark();

CREATE TRIGGER connections_rule_statuses AFTER UPDATE OF requires_design ON connections FOR EACH ROW WHEN (((new.off IS NULL) AND (old.requires_design <> new.requires_design))) EXECUTE FUNCTION connection_statuses();

CREATE TRIGGER connections_sample BEFORE INSERT ON connections FOR EACH ROW WHEN (is_sample_team(new.team)) EXECUTE FUNCTION refuse_for_sample();

CREATE TRIGGER connections_statuses AFTER UPDATE OF off, secrets ON connections FOR EACH ROW WHEN ((new.off IS NULL)) EXECUTE FUNCTION connection_statuses();

CREATE TRIGGER decisions_changed_ranking AFTER UPDATE OF summary, why, erased_names ON decisions FOR EACH ROW WHEN ((((old.summary IS DISTINCT FROM new.summary) OR (old.why IS DISTINCT FROM new.why)) OR (old.erased_names IS DISTINCT FROM new.erased_names))) EXECUTE FUNCTION queue_text();

CREATE TRIGGER decisions_corrected_ranking AFTER UPDATE OF corrected_summary ON decisions FOR EACH ROW EXECUTE FUNCTION queue_text();

CREATE TRIGGER decisions_erased_ranking AFTER UPDATE OF erased_names ON decisions FOR EACH ROW WHEN ((old.erased_names <> new.erased_names)) EXECUTE FUNCTION forget_text();

CREATE TRIGGER decisions_ranking AFTER INSERT ON decisions FOR EACH ROW EXECUTE FUNCTION queue_text();

CREATE TRIGGER designs_changed AFTER UPDATE OF restricted ON designs FOR EACH ROW EXECUTE FUNCTION readers_changed();

CREATE TRIGGER designs_ended_ranking AFTER UPDATE OF state ON designs FOR EACH ROW WHEN (((old.state = ANY (ARRAY['superseded'::text, 'withdrawn'::text])) OR (new.state = ANY (ARRAY['superseded'::text, 'withdrawn'::text])))) EXECUTE FUNCTION queue_text();

CREATE TRIGGER designs_events AFTER UPDATE OF state, archived_at ON designs FOR EACH ROW WHEN (((old.state <> new.state) OR ((old.archived_at IS NULL) <> (new.archived_at IS NULL)))) EXECUTE FUNCTION state_event();

CREATE TRIGGER designs_pictures AFTER DELETE ON designs FOR EACH ROW WHEN ((NOT old.restricted)) EXECUTE FUNCTION release_pictures();

CREATE TRIGGER designs_ranking AFTER INSERT OR UPDATE OF title, archived_at ON designs FOR EACH ROW EXECUTE FUNCTION queue_text();

CREATE TRIGGER designs_review AFTER UPDATE OF restricted ON designs FOR EACH ROW EXECUTE FUNCTION reviewers_changed();

CREATE TRIGGER designs_sample BEFORE UPDATE OF moved_to ON designs FOR EACH ROW WHEN (((new.moved_to IS NOT NULL) AND is_sample_team(new.team))) EXECUTE FUNCTION refuse_for_sample();

CREATE TRIGGER designs_statuses AFTER DELETE ON designs FOR EACH ROW EXECUTE FUNCTION deletion_statuses();

CREATE TRIGGER documents_changed AFTER DELETE OR UPDATE OF state ON documents FOR EACH ROW EXECUTE FUNCTION document_changed();

CREATE TRIGGER documents_ranking AFTER UPDATE OF indexed ON documents FOR EACH ROW EXECUTE FUNCTION queue_text();

CREATE TRIGGER documents_remove_updates BEFORE DELETE ON documents FOR EACH ROW EXECUTE FUNCTION remove_updates();

CREATE TRIGGER events_deliveries AFTER UPDATE OF "position" ON events FOR EACH ROW WHEN (((old."position" IS NULL) AND (new."position" IS NOT NULL))) EXECUTE FUNCTION queue_deliveries();

CREATE TRIGGER events_statuses AFTER UPDATE OF "position" ON events FOR EACH ROW WHEN (((old."position" IS NULL) AND (new."position" IS NOT NULL) AND ((new.type ~~ 'design.%'::text) OR (new.type = ANY (ARRAY['proposal.opened'::text, 'proposal.merged'::text, 'proposal.closed'::text, 'proposal.reopened'::text]))))) EXECUTE FUNCTION event_statuses();

CREATE TRIGGER group_members_changed AFTER INSERT OR DELETE ON group_members FOR EACH ROW EXECUTE FUNCTION account_changed();

CREATE TRIGGER group_members_review AFTER INSERT OR DELETE ON group_members FOR EACH ROW EXECUTE FUNCTION reviewers_changed();

CREATE TRIGGER history_events AFTER INSERT ON history FOR EACH ROW EXECUTE FUNCTION history_event();

CREATE TRIGGER identities_sample BEFORE INSERT ON identities FOR EACH ROW WHEN ((sample_team_of(new.account) IS NOT NULL)) EXECUTE FUNCTION refuse_for_sample();

CREATE TRIGGER inbox_chat BEFORE INSERT OR UPDATE OF at, done_at ON inbox FOR EACH ROW EXECUTE FUNCTION queue_chat();

CREATE TRIGGER inbox_events AFTER INSERT OR UPDATE OF at ON inbox FOR EACH ROW WHEN (((new.done_at IS NULL) AND (new.reason <> ALL (ARRAY['watched'::text, 'design_changed'::text])))) EXECUTE FUNCTION turn_event();

CREATE TRIGGER labels_gates AFTER INSERT OR DELETE OR UPDATE ON labels FOR EACH ROW EXECUTE FUNCTION queue_gates('team');

CREATE TRIGGER labels_review AFTER UPDATE OF labels ON designs FOR EACH ROW EXECUTE FUNCTION reviewers_changed();

CREATE TRIGGER landed_events AFTER INSERT ON landed FOR EACH ROW WHEN ((new.cause ~~ 'suggestion %'::text)) EXECUTE FUNCTION discussion_event();

CREATE TRIGGER members_admin_tokens AFTER UPDATE OF role ON members FOR EACH ROW WHEN (((old.role = 'admin'::text) AND (new.role <> 'admin'::text))) EXECUTE FUNCTION end_admin_tokens();

CREATE TRIGGER members_changed AFTER INSERT OR DELETE OR UPDATE OF role ON members FOR EACH ROW EXECUTE FUNCTION account_changed();

CREATE TRIGGER members_demoted_connections AFTER UPDATE OF role ON members FOR EACH ROW WHEN (((old.role = 'admin'::text) AND (new.role <> 'admin'::text))) EXECUTE FUNCTION admin_left();

CREATE TRIGGER members_left_connections AFTER DELETE ON members FOR EACH ROW WHEN ((old.role = 'admin'::text)) EXECUTE FUNCTION admin_left();

CREATE TRIGGER members_review AFTER INSERT OR DELETE OR UPDATE OF role ON members FOR EACH ROW EXECUTE FUNCTION reviewers_changed();

CREATE TRIGGER members_sample AFTER INSERT OR DELETE ON members FOR EACH ROW EXECUTE FUNCTION sample_changed();

CREATE TRIGGER members_sample_person BEFORE INSERT OR UPDATE OF role ON members FOR EACH ROW WHEN (((sample_team_of(new.account) IS NOT NULL) AND ((new.team <> sample_team_of(new.account)) OR (new.role = 'admin'::text)))) EXECUTE FUNCTION refuse_for_sample();

CREATE TRIGGER owners_review AFTER INSERT OR DELETE ON owners FOR EACH ROW EXECUTE FUNCTION reviewers_changed();

CREATE TRIGGER passkeys_sample BEFORE INSERT ON passkeys FOR EACH ROW WHEN ((sample_team_of(new.account) IS NOT NULL)) EXECUTE FUNCTION refuse_for_sample();

CREATE TRIGGER password_resets_sample BEFORE INSERT ON password_resets FOR EACH ROW WHEN ((sample_team_of(new.account) IS NOT NULL)) EXECUTE FUNCTION refuse_for_sample();

CREATE TRIGGER proposals_pictures AFTER INSERT OR UPDATE OF why ON proposals FOR EACH ROW WHEN ((strpos(new.why, '/pictures/'::text) > 0)) EXECUTE FUNCTION pictures_written();

CREATE TRIGGER proposals_ranking AFTER INSERT OR UPDATE OF title, state, closed_as, close_reason ON proposals FOR EACH ROW EXECUTE FUNCTION queue_text();

CREATE TRIGGER proposals_reopened BEFORE UPDATE OF state ON proposals FOR EACH ROW WHEN (((new.state <> 'closed'::text) AND (new.closed_as IS NOT NULL))) EXECUTE FUNCTION proposal_reopened();

CREATE TRIGGER readers_changed AFTER INSERT OR DELETE ON readers FOR EACH ROW EXECUTE FUNCTION readers_changed();

CREATE TRIGGER readers_review AFTER INSERT OR DELETE ON readers FOR EACH ROW EXECUTE FUNCTION reviewers_changed();

CREATE TRIGGER record_deleted AFTER DELETE ON comments REFERENCING OLD TABLE AS deleted FOR EACH STATEMENT EXECUTE FUNCTION record_deleted_ids();

CREATE TRIGGER record_deleted AFTER DELETE ON proposals REFERENCING OLD TABLE AS deleted FOR EACH STATEMENT EXECUTE FUNCTION record_deleted_ids();

CREATE TRIGGER record_deleted AFTER DELETE ON threads REFERENCING OLD TABLE AS deleted FOR EACH STATEMENT EXECUTE FUNCTION record_deleted_ids();

CREATE TRIGGER reopened_review AFTER UPDATE OF state ON proposals FOR EACH ROW WHEN ((old.state = 'closed'::text)) EXECUTE FUNCTION reviewers_changed();

CREATE TRIGGER reviews_events AFTER INSERT OR UPDATE OF withdrawn_at, dismissed_at ON reviews FOR EACH ROW EXECUTE FUNCTION review_event();

CREATE TRIGGER reviews_pictures AFTER INSERT ON reviews FOR EACH ROW WHEN ((strpos(new.summary, '/pictures/'::text) > 0)) EXECUTE FUNCTION pictures_written();

CREATE TRIGGER reviews_ranking AFTER INSERT OR DELETE OR UPDATE OF summary ON reviews FOR EACH ROW EXECUTE FUNCTION queue_remark();

CREATE TRIGGER revisions_note_pictures AFTER INSERT OR UPDATE OF note ON revisions FOR EACH ROW WHEN ((strpos(new.note, '/pictures/'::text) > 0)) EXECUTE FUNCTION note_written();

CREATE TRIGGER revisions_pictures AFTER INSERT ON revisions FOR EACH ROW WHEN ((strpos(new.text, '/pictures/'::text) > 0)) EXECUTE FUNCTION pictures_written();

CREATE TRIGGER revisions_successor AFTER INSERT ON revisions FOR EACH ROW EXECUTE FUNCTION opener_returned();

CREATE TRIGGER search_remarks_postings AFTER DELETE ON search_remarks FOR EACH ROW EXECUTE FUNCTION forget_postings();

CREATE TRIGGER search_texts_postings AFTER DELETE ON search_texts FOR EACH ROW EXECUTE FUNCTION forget_postings();

CREATE TRIGGER sessions_changed AFTER DELETE ON sessions FOR EACH ROW EXECUTE FUNCTION account_changed();

CREATE TRIGGER sessions_renewed AFTER UPDATE OF id ON sessions FOR EACH ROW EXECUTE FUNCTION account_changed();

CREATE TRIGGER sessions_sample BEFORE INSERT ON sessions FOR EACH ROW WHEN ((sample_team_of(new.account) IS NOT NULL)) EXECUTE FUNCTION refuse_for_sample();

CREATE TRIGGER suggested_edits_pictures AFTER INSERT OR UPDATE OF replacement ON suggested_edits FOR EACH ROW WHEN ((strpos(new.replacement, '/pictures/'::text) > 0)) EXECUTE FUNCTION pictures_written();

CREATE TRIGGER suggestions_events AFTER INSERT ON suggestions FOR EACH ROW EXECUTE FUNCTION discussion_event();

CREATE TRIGGER summaries_corrected_ranking AFTER UPDATE OF corrected_words ON summaries FOR EACH ROW EXECUTE FUNCTION queue_text();

CREATE TRIGGER summaries_ranking AFTER INSERT ON summaries FOR EACH ROW EXECUTE FUNCTION queue_text();

CREATE TRIGGER teams_archived AFTER UPDATE OF archived_at, deleted_at ON teams FOR EACH ROW EXECUTE FUNCTION readers_changed();

CREATE TRIGGER teams_changed AFTER UPDATE OF open ON teams FOR EACH ROW EXECUTE FUNCTION readers_changed();

CREATE TRIGGER teams_gates AFTER UPDATE OF policy ON teams FOR EACH ROW EXECUTE FUNCTION queue_gates('id');

CREATE TRIGGER teams_sample AFTER UPDATE OF open, guests, archived_at ON teams FOR EACH ROW EXECUTE FUNCTION sample_changed();

CREATE TRIGGER teams_slug AFTER INSERT OR UPDATE OF slug ON teams FOR EACH ROW EXECUTE FUNCTION claim_slug();

CREATE TRIGGER threads_events AFTER UPDATE OF resolved_at ON threads FOR EACH ROW WHEN (((old.resolved_at IS NULL) <> (new.resolved_at IS NULL))) EXECUTE FUNCTION discussion_event();

CREATE TRIGGER threads_kind_events AFTER UPDATE OF kind ON threads FOR EACH ROW WHEN ((old.kind <> new.kind)) EXECUTE FUNCTION kind_event();

CREATE TRIGGER threads_ranking AFTER DELETE ON threads FOR EACH ROW EXECUTE FUNCTION queue_remark();

CREATE TRIGGER tokens_changed AFTER DELETE OR UPDATE OF revoked_at ON tokens FOR EACH ROW EXECUTE FUNCTION account_changed();

CREATE TRIGGER tokens_connections AFTER UPDATE OF revoked_at ON tokens FOR EACH ROW WHEN (((old.revoked_at IS NULL) AND (new.revoked_at IS NOT NULL) AND (new.scope = 'admin'::text))) EXECUTE FUNCTION token_revoked();

CREATE TRIGGER tokens_sample BEFORE INSERT ON tokens FOR EACH ROW WHEN ((sample_team_of(new.account) IS NOT NULL)) EXECUTE FUNCTION refuse_for_sample();

CREATE TRIGGER updates_pictures AFTER INSERT ON updates FOR EACH ROW WHEN (((length(new.bytes) > 64) AND (POSITION(('\x2f70696374757265732f'::bytea) IN (new.bytes)) > 0))) EXECUTE FUNCTION pictures_written();

ALTER TABLE ONLY access_requests
    ADD CONSTRAINT access_requests_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY access_requests
    ADD CONSTRAINT access_requests_team_account_fkey FOREIGN KEY (team, account) REFERENCES members(team, account) ON DELETE CASCADE;

ALTER TABLE ONLY address_disputes
    ADD CONSTRAINT address_disputes_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY address_disputes
    ADD CONSTRAINT address_disputes_provider_fkey FOREIGN KEY (provider) REFERENCES providers(id) ON DELETE CASCADE;

ALTER TABLE ONLY admitted
    ADD CONSTRAINT admitted_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY answers
    ADD CONSTRAINT answers_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY answers
    ADD CONSTRAINT answers_proposal_fkey FOREIGN KEY (proposal) REFERENCES proposals(id) ON DELETE CASCADE;

ALTER TABLE ONLY archive_folders
    ADD CONSTRAINT archive_folders_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY arrivals
    ADD CONSTRAINT arrivals_proposal_fkey FOREIGN KEY (proposal) REFERENCES proposals(id) ON DELETE CASCADE;

ALTER TABLE ONLY attachments
    ADD CONSTRAINT attachments_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY attachments
    ADD CONSTRAINT attachments_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY attachments
    ADD CONSTRAINT attachments_team_kept_file_fkey FOREIGN KEY (team, kept_file) REFERENCES kept_files(team, path) ON UPDATE CASCADE ON DELETE CASCADE;

ALTER TABLE ONLY audit
    ADD CONSTRAINT audit_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY backlinks
    ADD CONSTRAINT backlinks_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY backlinks
    ADD CONSTRAINT backlinks_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY carried_names
    ADD CONSTRAINT carried_names_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY carried_names
    ADD CONSTRAINT carried_names_target_fkey FOREIGN KEY (target) REFERENCES designs(id) ON DELETE SET NULL;

ALTER TABLE ONLY checkpoints
    ADD CONSTRAINT checkpoints_document_fkey FOREIGN KEY (document) REFERENCES documents(id) ON DELETE CASCADE;

ALTER TABLE ONLY comments
    ADD CONSTRAINT comments_author_fkey FOREIGN KEY (author) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY comments
    ADD CONSTRAINT comments_thread_fkey FOREIGN KEY (thread) REFERENCES threads(id) ON DELETE CASCADE;

ALTER TABLE ONLY committed_files
    ADD CONSTRAINT committed_files_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY conflicts
    ADD CONSTRAINT conflicts_proposal_fkey FOREIGN KEY (proposal) REFERENCES proposals(id) ON DELETE CASCADE;

ALTER TABLE ONLY connections
    ADD CONSTRAINT connections_added_by_fkey FOREIGN KEY (added_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY connections
    ADD CONSTRAINT connections_taken_over_by_fkey FOREIGN KEY (taken_over_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY connections
    ADD CONSTRAINT connections_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY connections
    ADD CONSTRAINT connections_token_fkey FOREIGN KEY (token) REFERENCES tokens(id) ON DELETE SET NULL;

ALTER TABLE ONLY contributions
    ADD CONSTRAINT contributions_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY contributions
    ADD CONSTRAINT contributions_document_fkey FOREIGN KEY (document) REFERENCES documents(id) ON DELETE CASCADE;

ALTER TABLE ONLY corrected_decisions
    ADD CONSTRAINT corrected_decisions_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY decisions
    ADD CONSTRAINT decisions_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE RESTRICT;

ALTER TABLE ONLY decisions
    ADD CONSTRAINT decisions_design_version_fkey FOREIGN KEY (design, version) REFERENCES versions(design, number) ON DELETE RESTRICT;

ALTER TABLE ONLY decisions
    ADD CONSTRAINT decisions_merged_by_fkey FOREIGN KEY (merged_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY decisions
    ADD CONSTRAINT decisions_proposal_fkey FOREIGN KEY (proposal) REFERENCES proposals(id) ON DELETE RESTRICT;

ALTER TABLE ONLY declined
    ADD CONSTRAINT declined_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY declined
    ADD CONSTRAINT declined_proposal_fkey FOREIGN KEY (proposal) REFERENCES proposals(id) ON DELETE CASCADE;

ALTER TABLE ONLY deliveries
    ADD CONSTRAINT deliveries_connection_fkey FOREIGN KEY (connection) REFERENCES connections(id) ON DELETE CASCADE;

ALTER TABLE ONLY designs
    ADD CONSTRAINT designs_moved_to_fkey FOREIGN KEY (moved_to) REFERENCES designs(id) ON DELETE SET NULL;

ALTER TABLE ONLY designs
    ADD CONSTRAINT designs_owner_fkey FOREIGN KEY (owner) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY designs
    ADD CONSTRAINT designs_successor_fkey FOREIGN KEY (successor) REFERENCES designs(id);

ALTER TABLE ONLY designs
    ADD CONSTRAINT designs_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY documents
    ADD CONSTRAINT documents_id_fkey FOREIGN KEY (id) REFERENCES proposals(id) ON DELETE CASCADE;

ALTER TABLE ONLY documents
    ADD CONSTRAINT documents_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY drafts
    ADD CONSTRAINT drafts_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY drafts
    ADD CONSTRAINT drafts_proposal_fkey FOREIGN KEY (proposal) REFERENCES proposals(id) ON DELETE CASCADE;

ALTER TABLE ONLY drafts
    ADD CONSTRAINT drafts_thread_fkey FOREIGN KEY (thread) REFERENCES threads(id) ON DELETE CASCADE;

ALTER TABLE ONLY earlier_wordings
    ADD CONSTRAINT earlier_wordings_comment_fkey FOREIGN KEY (comment) REFERENCES comments(id) ON DELETE CASCADE;

ALTER TABLE ONLY exchanged_texts
    ADD CONSTRAINT exchanged_texts_proposal_fkey FOREIGN KEY (proposal) REFERENCES proposals(id) ON DELETE CASCADE;

ALTER TABLE ONLY feeds
    ADD CONSTRAINT feeds_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY field_drafts
    ADD CONSTRAINT field_drafts_team_account_fkey FOREIGN KEY (team, account) REFERENCES members(team, account) ON DELETE CASCADE;

ALTER TABLE ONLY file_names
    ADD CONSTRAINT file_names_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY group_members
    ADD CONSTRAINT group_members_team_account_fkey FOREIGN KEY (team, account) REFERENCES members(team, account) ON DELETE CASCADE;

ALTER TABLE ONLY group_members
    ADD CONSTRAINT group_members_team_group_fkey FOREIGN KEY (team, "group") REFERENCES groups(team, id) ON DELETE CASCADE;

ALTER TABLE ONLY groups
    ADD CONSTRAINT groups_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY history
    ADD CONSTRAINT history_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY history
    ADD CONSTRAINT history_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY history
    ADD CONSTRAINT history_proposal_fkey FOREIGN KEY (proposal) REFERENCES proposals(id) ON DELETE CASCADE;

ALTER TABLE ONLY history
    ADD CONSTRAINT history_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY idempotency_keys
    ADD CONSTRAINT idempotency_keys_token_fkey FOREIGN KEY (token) REFERENCES tokens(id) ON DELETE CASCADE;

ALTER TABLE ONLY identities
    ADD CONSTRAINT identities_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY identities
    ADD CONSTRAINT identities_provider_fkey FOREIGN KEY (provider) REFERENCES providers(id) ON DELETE CASCADE;

ALTER TABLE ONLY inbox
    ADD CONSTRAINT inbox_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY inbox
    ADD CONSTRAINT inbox_actor_fkey FOREIGN KEY (actor) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY inbox
    ADD CONSTRAINT inbox_proposal_fkey FOREIGN KEY (proposal) REFERENCES proposals(id) ON DELETE CASCADE;

ALTER TABLE ONLY inbox
    ADD CONSTRAINT inbox_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY inbox
    ADD CONSTRAINT inbox_thread_fkey FOREIGN KEY (thread) REFERENCES threads(id) ON DELETE CASCADE;

ALTER TABLE ONLY invitation_links
    ADD CONSTRAINT invitation_links_invitation_fkey FOREIGN KEY (invitation) REFERENCES invitations(id) ON DELETE CASCADE;

ALTER TABLE ONLY invitations
    ADD CONSTRAINT invitations_addressee_fkey FOREIGN KEY (addressee) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY invitations
    ADD CONSTRAINT invitations_invited_by_fkey FOREIGN KEY (invited_by) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY invitations
    ADD CONSTRAINT invitations_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY invitations
    ADD CONSTRAINT invitations_used_by_fkey FOREIGN KEY (used_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY kept_files
    ADD CONSTRAINT kept_files_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY kept_files
    ADD CONSTRAINT kept_files_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY labels
    ADD CONSTRAINT labels_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY landed
    ADD CONSTRAINT landed_document_fkey FOREIGN KEY (document) REFERENCES documents(id) ON DELETE CASCADE;

ALTER TABLE ONLY looks
    ADD CONSTRAINT looks_asked_by_fkey FOREIGN KEY (asked_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY looks
    ADD CONSTRAINT looks_invitation_fkey FOREIGN KEY (invitation) REFERENCES invitations(id) ON DELETE CASCADE;

ALTER TABLE ONLY looks
    ADD CONSTRAINT looks_proposal_fkey FOREIGN KEY (proposal) REFERENCES proposals(id) ON DELETE CASCADE;

ALTER TABLE ONLY looks
    ADD CONSTRAINT looks_team_account_fkey FOREIGN KEY (team, account) REFERENCES members(team, account) ON DELETE CASCADE;

ALTER TABLE ONLY members
    ADD CONSTRAINT members_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY members
    ADD CONSTRAINT members_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY merge_groups
    ADD CONSTRAINT merge_groups_connection_fkey FOREIGN KEY (connection) REFERENCES connections(id) ON DELETE CASCADE;

ALTER TABLE ONLY named_designs
    ADD CONSTRAINT named_designs_pull_request_fkey FOREIGN KEY (pull_request) REFERENCES pull_requests(id) ON DELETE CASCADE;

ALTER TABLE ONLY named_designs
    ADD CONSTRAINT named_designs_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY overrides
    ADD CONSTRAINT overrides_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY overrides
    ADD CONSTRAINT overrides_proposal_revision_fkey FOREIGN KEY (proposal, revision) REFERENCES revisions(proposal, number) ON DELETE CASCADE;

ALTER TABLE ONLY owners
    ADD CONSTRAINT owners_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY owners
    ADD CONSTRAINT owners_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY owners
    ADD CONSTRAINT owners_group_fkey FOREIGN KEY ("group") REFERENCES groups(id) ON DELETE CASCADE;

ALTER TABLE ONLY owners
    ADD CONSTRAINT owners_label_fkey FOREIGN KEY (team, label) REFERENCES labels(team, name) ON DELETE CASCADE;

ALTER TABLE ONLY passkeys
    ADD CONSTRAINT passkeys_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY password_resets
    ADD CONSTRAINT password_resets_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY password_resets
    ADD CONSTRAINT password_resets_created_by_fkey FOREIGN KEY (created_by) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY picture_holders
    ADD CONSTRAINT picture_holders_team_hash_fkey FOREIGN KEY (team, hash) REFERENCES pictures(team, hash) ON DELETE CASCADE;

ALTER TABLE ONLY picture_uploads
    ADD CONSTRAINT picture_uploads_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY picture_uploads
    ADD CONSTRAINT picture_uploads_team_hash_fkey FOREIGN KEY (team, hash) REFERENCES pictures(team, hash) ON DELETE CASCADE;

ALTER TABLE ONLY pictures
    ADD CONSTRAINT pictures_brought_by_fkey FOREIGN KEY (brought_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY pictures
    ADD CONSTRAINT pictures_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY proposals
    ADD CONSTRAINT proposals_closed_by_fkey FOREIGN KEY (closed_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY proposals
    ADD CONSTRAINT proposals_created_by_fkey FOREIGN KEY (created_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY proposals
    ADD CONSTRAINT proposals_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY proposals
    ADD CONSTRAINT proposals_held_by_fkey FOREIGN KEY (held_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY proposals
    ADD CONSTRAINT proposals_successor_fkey FOREIGN KEY (successor) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY pull_requests
    ADD CONSTRAINT pull_requests_connection_fkey FOREIGN KEY (connection) REFERENCES connections(id) ON DELETE CASCADE;

ALTER TABLE ONLY reactions
    ADD CONSTRAINT reactions_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY reactions
    ADD CONSTRAINT reactions_comment_fkey FOREIGN KEY (comment) REFERENCES comments(id) ON DELETE CASCADE;

ALTER TABLE ONLY readers
    ADD CONSTRAINT readers_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY readers
    ADD CONSTRAINT readers_group_fkey FOREIGN KEY ("group") REFERENCES groups(id) ON DELETE CASCADE;

ALTER TABLE ONLY readers
    ADD CONSTRAINT readers_team_account_fkey FOREIGN KEY (team, account) REFERENCES members(team, account) ON DELETE CASCADE;

ALTER TABLE ONLY reading_lists
    ADD CONSTRAINT reading_lists_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY reading_lists
    ADD CONSTRAINT reading_lists_group_fkey FOREIGN KEY ("group") REFERENCES groups(id) ON DELETE CASCADE;

ALTER TABLE ONLY reading_lists
    ADD CONSTRAINT reading_lists_proposal_fkey FOREIGN KEY (proposal) REFERENCES proposals(id) ON DELETE CASCADE;

ALTER TABLE ONLY reminders
    ADD CONSTRAINT reminders_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY reminders
    ADD CONSTRAINT reminders_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY reminders
    ADD CONSTRAINT reminders_thread_fkey FOREIGN KEY (thread) REFERENCES threads(id) ON DELETE CASCADE;

ALTER TABLE ONLY retired_numbers
    ADD CONSTRAINT retired_numbers_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY retired_risks
    ADD CONSTRAINT retired_risks_design_version_fkey FOREIGN KEY (design, version) REFERENCES decisions(design, version) ON DELETE CASCADE;

ALTER TABLE ONLY retired_risks
    ADD CONSTRAINT retired_risks_retired_by_fkey FOREIGN KEY (retired_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY returned_edits
    ADD CONSTRAINT returned_edits_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY returned_edits
    ADD CONSTRAINT returned_edits_document_fkey FOREIGN KEY (document) REFERENCES documents(id) ON DELETE CASCADE;

ALTER TABLE ONLY review_requests
    ADD CONSTRAINT review_requests_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY review_requests
    ADD CONSTRAINT review_requests_group_fkey FOREIGN KEY ("group") REFERENCES groups(id) ON DELETE CASCADE;

ALTER TABLE ONLY review_requests
    ADD CONSTRAINT review_requests_owner_fkey FOREIGN KEY (owner) REFERENCES owners(id) ON DELETE CASCADE;

ALTER TABLE ONLY review_requests
    ADD CONSTRAINT review_requests_proposal_fkey FOREIGN KEY (proposal) REFERENCES proposals(id) ON DELETE CASCADE;

ALTER TABLE ONLY review_requests
    ADD CONSTRAINT review_requests_requested_by_fkey FOREIGN KEY (requested_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY reviews
    ADD CONSTRAINT reviews_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY reviews
    ADD CONSTRAINT reviews_dismissed_by_fkey FOREIGN KEY (dismissed_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY reviews
    ADD CONSTRAINT reviews_point_fkey FOREIGN KEY (point) REFERENCES threads(id) ON DELETE SET NULL;

ALTER TABLE ONLY reviews
    ADD CONSTRAINT reviews_proposal_revision_fkey FOREIGN KEY (proposal, revision) REFERENCES revisions(proposal, number) ON DELETE CASCADE;

ALTER TABLE ONLY revisions
    ADD CONSTRAINT revisions_created_by_fkey FOREIGN KEY (created_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY revisions
    ADD CONSTRAINT revisions_note_by_fkey FOREIGN KEY (note_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY revisions
    ADD CONSTRAINT revisions_proposal_fkey FOREIGN KEY (proposal) REFERENCES proposals(id) ON DELETE CASCADE;

ALTER TABLE ONLY rules
    ADD CONSTRAINT rules_group_fkey FOREIGN KEY ("group") REFERENCES groups(id) ON DELETE SET NULL;

ALTER TABLE ONLY rules
    ADD CONSTRAINT rules_provider_fkey FOREIGN KEY (provider) REFERENCES providers(id) ON DELETE CASCADE;

ALTER TABLE ONLY rules
    ADD CONSTRAINT rules_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY sample_people
    ADD CONSTRAINT sample_people_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY sample_people
    ADD CONSTRAINT sample_people_team_fkey FOREIGN KEY (team) REFERENCES samples(team) ON DELETE CASCADE;

ALTER TABLE ONLY samples
    ADD CONSTRAINT samples_loader_fkey FOREIGN KEY (loader) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY samples
    ADD CONSTRAINT samples_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY search_queue
    ADD CONSTRAINT search_queue_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY search_remarks
    ADD CONSTRAINT search_remarks_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY search_texts
    ADD CONSTRAINT search_texts_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY security_events
    ADD CONSTRAINT security_events_actor_fkey FOREIGN KEY (actor) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY security_events
    ADD CONSTRAINT security_events_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY sessions
    ADD CONSTRAINT sessions_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY sessions
    ADD CONSTRAINT sessions_provider_fkey FOREIGN KEY (provider) REFERENCES providers(id) ON DELETE CASCADE;

ALTER TABLE ONLY shares
    ADD CONSTRAINT shares_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY shares
    ADD CONSTRAINT shares_created_by_fkey FOREIGN KEY (created_by) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY shares
    ADD CONSTRAINT shares_proposal_fkey FOREIGN KEY (proposal) REFERENCES proposals(id) ON DELETE CASCADE;

ALTER TABLE ONLY shares
    ADD CONSTRAINT shares_revoked_by_fkey FOREIGN KEY (revoked_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY skipped_files
    ADD CONSTRAINT skipped_files_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY snapshots
    ADD CONSTRAINT snapshots_document_fkey FOREIGN KEY (document) REFERENCES documents(id) ON DELETE CASCADE;

ALTER TABLE ONLY sources
    ADD CONSTRAINT sources_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY sources
    ADD CONSTRAINT sources_proposal_fkey FOREIGN KEY (proposal) REFERENCES proposals(id) ON DELETE SET NULL;

ALTER TABLE ONLY sources
    ADD CONSTRAINT sources_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY suggested_edits
    ADD CONSTRAINT suggested_edits_thread_fkey FOREIGN KEY (thread) REFERENCES suggestions(thread) ON DELETE CASCADE;

ALTER TABLE ONLY suggestions
    ADD CONSTRAINT suggestions_thread_fkey FOREIGN KEY (thread) REFERENCES threads(id) ON DELETE CASCADE;

ALTER TABLE ONLY summaries
    ADD CONSTRAINT summaries_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY summaries
    ADD CONSTRAINT summaries_design_version_fkey FOREIGN KEY (design, version) REFERENCES decisions(design, version) ON DELETE CASCADE;

ALTER TABLE ONLY team_slugs
    ADD CONSTRAINT team_slugs_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE SET NULL;

ALTER TABLE ONLY templates
    ADD CONSTRAINT templates_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY threads
    ADD CONSTRAINT threads_answered_by_fkey FOREIGN KEY (answered_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY threads
    ADD CONSTRAINT threads_assignee_fkey FOREIGN KEY (assignee) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY threads
    ADD CONSTRAINT threads_created_by_fkey FOREIGN KEY (created_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY threads
    ADD CONSTRAINT threads_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY threads
    ADD CONSTRAINT threads_dismissed_by_fkey FOREIGN KEY (dismissed_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY threads
    ADD CONSTRAINT threads_origin_fkey FOREIGN KEY (origin) REFERENCES proposals(id) ON DELETE SET NULL;

ALTER TABLE ONLY threads
    ADD CONSTRAINT threads_proposal_fkey FOREIGN KEY (proposal) REFERENCES proposals(id) ON DELETE CASCADE;

ALTER TABLE ONLY threads
    ADD CONSTRAINT threads_resolved_by_fkey FOREIGN KEY (resolved_by) REFERENCES accounts(id) ON DELETE SET NULL;

ALTER TABLE ONLY threads
    ADD CONSTRAINT threads_share_fkey FOREIGN KEY (share) REFERENCES shares(id) ON DELETE SET NULL;

ALTER TABLE ONLY threads
    ADD CONSTRAINT threads_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY tokens
    ADD CONSTRAINT tokens_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY tokens
    ADD CONSTRAINT tokens_team_fkey FOREIGN KEY (team) REFERENCES teams(id) ON DELETE CASCADE;

ALTER TABLE ONLY versions
    ADD CONSTRAINT versions_design_fkey FOREIGN KEY (design) REFERENCES designs(id) ON DELETE CASCADE;

ALTER TABLE ONLY viewed_sections
    ADD CONSTRAINT viewed_sections_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;

ALTER TABLE ONLY viewed_sections
    ADD CONSTRAINT viewed_sections_proposal_fkey FOREIGN KEY (proposal) REFERENCES proposals(id) ON DELETE CASCADE;

