-- A design's standing names the people whose disagreements have not been retired, so that lists need no query for each row.

create or replace function standing_facts(subject designs, viewer uuid, seen_at timestamptz) returns jsonb language plpgsql stable as $$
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
