-- Where a design stands, as one value. It needs the built version and corrected summaries. Also reminders, and the token behind a Yjs client.

alter table designs add column built_version integer, add column built_at timestamptz;

-- A later "accepted" takes the mark back, unless an amendment came in between.
update designs
set built_at = marked.at, built_version = (select max(version) from decisions where design = designs.id and (version = 1 or merged_at <= marked.at))
from (select design, max(at) as at from history where verb = 'became' and detail ->> 'state' = 'implemented' group by design) as marked
where marked.design = designs.id and not exists (
    select from history as later
    where later.design = designs.id and later.verb = 'became' and later.detail ->> 'state' = 'accepted' and later.at > marked.at
        and not exists (select from decisions where design = designs.id and merged_at > marked.at and merged_at <= later.at)
);

-- The history has each correction with its writer. The earlier columns stay, because a hash covers a decision's summary.
alter table decisions add column corrected_summary text check (length(corrected_summary) between 1 and 2000);
alter table summaries add column corrected_words text check (length(corrected_words) between 1 and 2000);

create or replace view written_decisions as
select design, proposal, version, null::text as closed_as, merged_at as at, coalesce(corrected_summary, summary) as summary,
    case when imported is null then without_authors(why, erased_names) end as why, outcomes, erased_names
from decisions
union all
select design, id, null, closed_as, closed_at,
    case when not exists (
        select from sources where sources.design = proposals.design and starts_with(close_reason, 'Imported from ' || (origin ->> 'path'))
    ) then close_reason end,
    null, null, '{}'
from proposals
where closed_as is not null;

create or replace view decision_log as
select design, proposal, version, 'accepted'::text as outcome, merged_at as at, merged_by as account,
    coalesce(corrected_summary, summary) as summary, without_authors(why, erased_names) as why, imported is not null as is_imported
from decisions
union all
select design, id, null, closed_as, closed_at, closed_by, close_reason, why,
    starts_with(close_reason, 'Imported from ') is true
        and exists (select from designs where designs.id = proposals.design and proposals.closed_at <= designs.imported_at)
from proposals
where closed_as is not null;

create or replace function index_decision() returns trigger language plpgsql as $$
begin
    insert into search_passages (design, team, proposal, body)
    select id, team, new.proposal, concat_ws(E'\n', coalesce(new.corrected_summary, new.summary), without_authors(new.why, new.erased_names))
    from designs where id = new.design
    on conflict (proposal) where proposal is not null do update set body = excluded.body;
    return null;
end
$$;

create trigger decisions_corrected_search after update of corrected_summary on decisions for each row execute function index_decision();
create trigger decisions_corrected_ranking after update of corrected_summary on decisions for each row execute function queue_text();
create trigger summaries_corrected_ranking after update of corrected_words on summaries for each row execute function queue_text();

-- `model::standing::Moment`
create function moment(at timestamptz, zone text) returns jsonb language sql stable as $$
    select case when at is not null then jsonb_build_object('at', at, 'day', (at at time zone zone)::date) end
$$;

-- `model::standing::Standing`. A function, so that a list reads it in the same statement as its rows. Without a viewer, it is for anybody.
create function standing(subject designs, viewer uuid, seen_at timestamptz) returns jsonb language plpgsql stable as $$
declare
    zone text := (select usable_zone(time_zone) from teams where id = subject.team);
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
            'source', case when subject.version = 1 then 'decision' when summaries.words is null then 'amendment' else 'summary' end,
            'text', coalesce(
                summaries.corrected_words, summaries.words, decisions.corrected_summary, decisions.summary,
                case when decisions.imported is null then nullif(without_authors(decisions.why, decisions.erased_names), '') end,
                (select title from proposals where id = decisions.proposal and subject.version > 1), ''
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
        'state', subject.state, 'version', subject.version, 'archived', subject.archived_at is not null, 'moved_to', moved, 'end', ending,
        'built', case when built_version is not null then jsonb_build_object(
            'version', built_version, 'when', case when subject.built_version = built_version then moment(subject.built_at, zone) end
        ) end,
        'recheck', case when subject.review_by is not null then jsonb_build_object(
            'by', subject.review_by, 'days_left', subject.review_by - (seen_at at time zone zone)::date
        ) end
    );
end
$$;

-- Whose approvals counted in any of a design's merges.
create function approvers(of_design uuid) returns setof uuid language sql stable as $$
    select distinct (vote -> 'by' ->> 'id')::uuid
    from decisions, jsonb_array_elements(votes) as vote
    where design = of_design and vote @> '{"counted": true}' and vote -> 'by' ->> 'id' is not null
$$;

-- An ended design asks nothing of anybody. A mention, a request for access, and a question about its accepted text still arrive.
create function is_paused(reason text, detail jsonb, proposal_state text, design_state text) returns boolean language sql immutable as $$
    select design_state in ('superseded', 'withdrawn') and (
        reason = 'follow_up' or proposal_state in ('draft', 'in_review')
            and (reason not in ('mentioned', 'access_asked', 'access_given', 'reader_joined') or detail ? 'look')
    )
$$;

create or replace view turns as
select inbox.id, inbox.account, inbox.team, inbox.at, inbox.proposal
from inbox
join active_members as members on members.team = inbox.team and members.account = inbox.account
join proposals on proposals.id = inbox.proposal
join designs on designs.id = proposals.design and designs.archived_at is null and readable(designs, inbox.account)
where inbox.done_at is null and inbox.reason <> 'watched' and (proposals.state <> 'closed' or inbox.detail ->> 'within' in ('closing', 'state'))
    and not is_paused(inbox.reason, inbox.detail, proposals.state, designs.state);

create or replace view open_follow_ups as
select threads.id, threads.assignee as account, threads.team, proposals.id as proposal, threads.due
from threads
join active_members as members on members.team = threads.team and members.account = threads.assignee
join proposals on proposals.id = coalesce(threads.proposal, threads.origin) and proposals.state <> 'closed'
join designs on designs.id = threads.design and designs.archived_at is null and readable(designs, threads.assignee)
where threads.due is not null and threads.resolved_at is null and designs.state not in ('superseded', 'withdrawn');

-- The reminders that were sent, of a follow-up or else of a design's re-check. The unique key lets only one process send each.
create table reminders (
    id uuid primary key default gen_random_uuid(),
    design uuid not null references designs on delete cascade,
    thread uuid references threads on delete cascade,
    account uuid not null references accounts on delete cascade,
    due date not null,
    has_passed boolean not null,
    unique nulls not distinct (design, thread, account, due, has_passed)
);

create index reminders_thread on reminders (thread) where thread is not null;
create index designs_review_by on designs (review_by) where review_by is not null;

-- A re-check is stored as a follow-up without a thread, because the previous release cannot read an entry with a new reason.
create function reason_of(entry inbox) returns text language sql immutable as $$
    select case when entry.reason = 'follow_up' and entry.thread is null then 'recheck' else entry.reason end
$$;

create or replace function turn_event() returns trigger language plpgsql as $$
begin
    perform proposal_event('proposal.turn', new.proposal, new.actor, jsonb_build_object('person', new.account, 'reason', reason_of(new)));
    return null;
end
$$;

-- A channel that heard of a decision also hears of its end.
update connections set types = types || '{design.state}' where kind <> 'webhook' and 'proposal.merged' = any(types);

alter table contributions add column via text;

-- An imported design's sentence now comes only from its decision or its summary, so the indexer reads those designs again.
update search_texts set first_sentence = null where design in (select design from sources);
