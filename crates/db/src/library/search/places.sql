-- Where the words are in each of these designs: the title or else the best section, the best decision, and the best comment.
with query as materialized (
    select search_query($2, $4) as titles, search_query($3, $4) as texts
),
shown as materialized (
    select id, title, version, title_words @@ (select titles from query) or coalesce(number = $5, false) as by_title
    from designs
    where id = any($1)
),
passages as materialized (
    select design, ordinal, proposal, comment, ts_rank(words, (select texts from query)) as rank
    from shown, lateral (
        -- `is true` keeps the full-text index from being read again for every design.
        select design, ordinal, proposal, comment, words
        from search_passages
        where design = shown.id and (words @@ (select texts from query)) is true
        offset 0
    ) as matching
)
select design as "design!", kind as "kind!", body as "body!", proposal as "proposal?", version as "version?", thread as "thread?"
from (
    select id as design, 0 as place, 'title' as kind, title as body, null::integer as proposal, null::integer as version, null::uuid as thread
    from shown
    where by_title
    union all
    select shown.id, 1, 'text', sections.body,
        -- The newest open proposal's text is the one indexed. A section that it leaves alone opens in the accepted text.
        (
            select proposals.number
            from proposals
            where proposals.design = shown.id and proposals.state in ('draft', 'in_review') and not exists (
                select from versions where versions.design = shown.id and versions.number = shown.version and strpos(versions.text, sections.body) > 0
            )
            order by proposals.number desc
            limit 1
        ),
        null, null
    from shown, lateral (
        select ordinal
        from (
            select ordinal, ts_rank(words, (select texts from query)) as rank
            from search_sections
            where design = shown.id and ordinal > 0 and (words @@ (select texts from query)) is true
            union all
            select ordinal, rank from passages where design = shown.id and ordinal is not null
        ) as matching
        order by rank desc, ordinal
        limit 1
    ) as best, lateral (select body from search_sections where design = shown.id and ordinal = best.ordinal offset 0) as sections
    where not shown.by_title
    union all
    select best.design, 2, 'decision', (select body from search_passages where proposal = best.proposal),
        proposals.number, proposals.merged_version, null
    from (select distinct on (design) design, proposal from passages where proposal is not null order by design, rank desc, proposal desc) as best
    join proposals on proposals.id = best.proposal
    union all
    select best.design, 3, 'thread', comments.body,
        (select number from proposals where proposals.id = threads.proposal and proposals.state <> 'merged'), null, threads.id
    from (select distinct on (design) design, comment from passages where comment is not null order by design, rank desc, comment) as best
    join comments on comments.id = best.comment
    join threads on threads.id = comments.thread
) as places
order by design, place
