-- The decisions of teams $2 that account $1 can read, newest first. The count is of all pages.
with listed as materialized (
    select log.proposal,
        case when log.is_imported and designs.imported_at is not null then coalesce(designs.dated_at, 'epoch') else log.at end as at,
        case when $4::text[] is not null then (
            select concat_ws(
                ' · ', designs.title, proposals.title, 'D-' || designs.number, teams.prefix || '-' || designs.number,
                sources.origin ->> 'name',
                case when proposals.number = 1 and designs.imported_at is not null then sources.origin ->> 'authors'
                    else (select name from accounts where id = proposals.created_by) end,
                case when log.is_imported and designs.imported_at is not null
                    then (select first_sentence from search_texts where design = designs.id)
                    else left(coalesce(log.summary, log.why), 2000) end,
                case when designs.state in ('superseded', 'withdrawn') and log.version = designs.version then (
                    select case when detail ->> 'state' = designs.state then detail ->> 'reason' end
                    from history
                    where design = designs.id and verb = 'became'
                    order by history.at desc, history.id desc
                    limit 1
                ) end
            )
            from proposals
            join teams on teams.id = designs.team
            left join sources on sources.design = designs.id
            where proposals.id = log.proposal
        ) else '' end as words
    from decision_log as log
    join designs on designs.id = log.design and readable(designs, $1)
    where designs.team = any($2) and ($3::text is null or $3 = case
        when log.outcome <> 'accepted' then 'rejected'
        when designs.state in ('superseded', 'withdrawn') then 'superseded'
        else 'accepted'
    end)
), matching as (
    select proposal, at, words from listed
    -- A search ignores accents and `like` does not, so a text with other letters than ASCII always passes.
    where $4 is null or lower(words collate "C") like all($4) or words ~ '[^\u0001-\u007f\u00b7\u2010-\u2027]'
)
select proposal as "proposal!", at as "at!", words as "words!", (select count(*) from matching) as "total!"
from matching
where $5::timestamptz is null or (at, proposal) < ($5, $6::uuid)
order by at desc, proposal desc
limit $7
