-- A design that came with an archive keeps its own authors and date, and the import is no activity.

alter table designs
    -- When an archive brought the design; null if it was written here or moved from another team.
    add column imported_at timestamptz,
    -- The date that its file gave, if any.
    add column dated_at timestamptz,
    -- `changed_at`, but until an imported design changes, its own date. Without one it sorts last.
    add column active_at timestamptz not null generated always as (
        case when changed_at <= imported_at then coalesce(dated_at, timestamptz '1970-01-01 00:00Z') else changed_at end
    ) stored;

create index designs_active on designs (team, active_at desc, id desc);

update designs
set imported_at = imports.at, dated_at = case when origin ->> 'date' is not null then created_at end
from sources, (select design, min(at) as at from history where verb = 'imported' group by design) as imports
where sources.design = designs.id and imports.design = designs.id and origin is not null and not origin ? 'moved';

-- A trigger, so that an older process's import is marked too. The history is written last, when the source has its origin.
create function mark_imported() returns trigger language plpgsql as $$
begin
    update designs
    set imported_at = new.at, dated_at = case when origin ->> 'date' is not null then created_at end
    from sources
    where designs.id = new.design and sources.design = new.design and origin is not null and not origin ? 'moved';
    return null;
end
$$;
create trigger history_imported after insert on history for each row when (new.verb = 'imported') execute function mark_imported();

-- Null in the rows of earlier releases, which the server therefore indexes again.
alter table search_texts add column first_sentence text;
create index search_texts_outdated on search_texts (design) where first_sentence is null;

-- `model::origin::ImportFacts`, or null if no archive brought the design.
create function import_facts(design designs) returns jsonb language sql stable as $$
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
$$;

-- The new column says whether an import or a move wrote the decision, so that nobody decided anything here.
create or replace view decision_log as
select design, proposal, version, 'accepted' as outcome, merged_at as at, merged_by as account, summary,
    without_authors(why, erased_names) as why, imported is not null as is_imported
from decisions
union all
select design, id, null, closed_as, closed_at, closed_by, close_reason, why,
    starts_with(close_reason, 'Imported from ') is true
        and exists (select from designs where designs.id = proposals.design and proposals.closed_at <= designs.imported_at)
from proposals
where closed_as is not null;
