-- The designs of team $1 as account $2 sees them through a list's filter. One statement, so that all lists are of the same moment.
select coalesce(listed.readable, '{}') as "readable!", coalesce(listed.hidden, '{}') as "hidden!",
    coalesce(listed.unwanted, '{}') as "unwanted!",
    coalesce(superseded.numbers, '{}') as "superseded!", coalesce(superseded.successors, '{}') as "successors!",
    coalesce(indexed.numbers, '{}') as "indexed!", coalesce(indexed.lengths, '{}') as "lengths!", coalesce(indexed.norms, '{}') as "norms!",
    array(
        select number
        from (select distinct design from search_queue offset 0) as queued,
            lateral (select number from designs where id = queued.design and team = $1 offset 0) as ours
    ) as "queued!"
from (
    select array_agg(number) filter (where is_readable) as readable, array_agg(number) filter (where not is_readable) as hidden,
        array_agg(number) filter (where (
            (archived_at is not null) = $3
            and ($4::text is null or state = $4)
            and (not $5 or owner = $2)
            and (not $6 or review_by < (select ($7::timestamptz at time zone usable_zone(time_zone))::date from teams where id = $1))
            and ($8::text is null or $8 = any(labels))
            and ($9::text is null or id in (
                select design
                from (
                    select distinct on (design) design, state from proposals where state in ('draft', 'in_review') order by design, number desc
                ) as newest
                where state = $9
            ))
        ) is not true) as unwanted
    from designs, lateral (select readable(designs, $2) as is_readable) as access
    where team = $1
) as listed, (
    select array_agg(number) as numbers, array_agg(length) as lengths, array_agg(norm) as norms from search_texts where team = $1
) as indexed, (
    select array_agg(designs.number) as numbers, array_agg(successors.number) as successors
    from designs join designs as successors on successors.id = designs.successor
    where designs.team = $1 and designs.successor is not null
) as superseded
