-- Rust chooses a design's standing from facts, and a column says which proposals an import closed.

alter table proposals add column closed_by_import boolean not null default false;

-- An import dates its closing at the file's date, or else at its own time. A person can only close a proposal after the import, so their
-- reason does not count even if it has the same words.
update proposals
set closed_by_import = true
from designs
where designs.id = proposals.design and proposals.closed_at <= designs.imported_at and starts_with(close_reason, 'Imported from ');

create or replace view written_decisions as
select design, proposal, version, null::text as closed_as, merged_at as at, coalesce(corrected_summary, summary) as summary,
    case when imported is null then without_authors(why, erased_names) end as why, outcomes, erased_names
from decisions
union all
select design, id, null, closed_as, closed_at, case when not closed_by_import then close_reason end, null, null, '{}'
from proposals
where closed_as is not null;

create or replace view decision_log as
select design, proposal, version, 'accepted'::text as outcome, merged_at as at, merged_by as account,
    coalesce(corrected_summary, summary) as summary, without_authors(why, erased_names) as why, imported is not null as is_imported
from decisions
union all
select design, id, null, closed_as, closed_at, closed_by, close_reason, why, closed_by_import
from proposals
where closed_as is not null;

drop function leading_words, standing;

-- `model::standing::StandingFacts`. A function, so that a list reads them in the same statement as its rows. The conditions save the queries
-- that most designs do not need. Without a viewer, the facts are for anybody.
create function standing_facts(subject designs, viewer uuid, seen_at timestamptz) returns jsonb language plpgsql stable as $$
declare
    zone text := (select usable_zone(time_zone) from teams where id = subject.team);
    numbers integer[] := array(select number from versions where design = subject.id and number <= subject.version order by number);
    undecided jsonb;
    decided jsonb;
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
        'built_version', subject.built_version, 'built_at', moment(subject.built_at, zone),
        'recheck', case when subject.review_by is not null then jsonb_build_object(
            'by', subject.review_by, 'days_left', subject.review_by - (seen_at at time zone zone)::date
        ) end
    );
end
$$;
