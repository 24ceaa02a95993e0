-- The designs of team $1 that account $2 can read and that pass a list's filters, in the order $3. The count is of all pages.
with matching as (
    select id, number, active_at, case when $3::text = 'title' then lower(title) else '' end as title
    from designs
    where team = $1 and readable(designs, $2)
        and (archived_at is not null) = $4
        and ($5::text is null or state = $5)
        and ($6::text is null or $6 = (
            select proposals.state from proposals
            where proposals.design = designs.id and proposals.state in ('draft', 'in_review')
            order by proposals.number desc
            limit 1
        ))
        and ($7::text is null or $7 = any(labels))
        -- An import belongs to its authors, not to whoever brought it, and to an owner whom somebody has chosen since.
        and (not $8 or case
            when imported_at is null then owner = $2
            when owner = $2 and exists (
                select from history where design = designs.id and verb in ('owner_set', 'handed_over') and detail ->> 'account' = $2::uuid::text
            ) then true
            else import_facts(designs) -> 'authors' @> jsonb_build_array(jsonb_build_object('id', $2::uuid))
        end)
        and (not $9 or review_by < (select ($10::timestamptz at time zone usable_zone(time_zone))::date from teams where id = $1))
        -- $12 are the designs with an open proposal of the status $11. The cases mirror `model::standing::Standing::stage`.
        and ($11::text is null or id in (select unnest($12::uuid[])) or $11 in ('accepted', 'rejected', 'superseded') and $11 = case
            when state in ('accepted', 'implemented') then 'accepted'
            when state <> 'proposed' then 'superseded'
            when not exists (select from proposals where design = designs.id and proposals.state in ('draft', 'in_review')) then 'rejected'
        end)
)
select id as "id!", number as "number!", active_at as "active_at!", title as "title!", (select count(*) from matching) as "total!"
from matching
where $13::integer is null or case $3
    when 'title' then (title, -number::bigint) > ($15::text, -$13::bigint)
    when 'activity' then (active_at, number) < ($14::timestamptz, $13)
    else number < $13
end
order by title, case when $3 = 'activity' then active_at end desc, number desc
limit $16
