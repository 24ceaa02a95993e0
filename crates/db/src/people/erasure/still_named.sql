-- The places in the teams $3 that $4 can read, in which somebody has typed one of the names $2 or addresses $5 of account $1.
-- It leaves out what erasing removes, such as the mentions $6. A place is a design, or else a part of a team.
with recursive ours (id, moved_to) as (
    -- A moved design takes its decision's words along, also to a team that the person has never been in.
    select id, moved_to from designs where team = any($3)
    union
    select designs.id, designs.moved_to from designs join ours on ours.moved_to = designs.id
), mention as (
    select '\[@(\\.|[^]\\])*\]\([^()]*#person-' || $1::uuid || '\)' as link, '@' || whole_words($6) as plain
), in_proposals (proposal, words) as (
    select id, concat_ws(E'\t', title, without_authors(why, $2), close_reason) from proposals
    union all
    select proposal, regexp_replace(note, link, '', 'g') from revisions, mention
    union all
    select proposal, concat_ws(E'\t', summary, dismiss_reason) from reviews
    union all
    select proposal, reason from declined
    union all
    select proposal, reason from overrides
    union all
    select proposal, concat_ws(E'\t', reason, evidence) from answers
    union all
    select proposal, answer from shares
    union all
    -- the search index can be behind, and has no HTML comments
    select id, concat_ws(
        E'\t',
        (select text from revisions where proposal = proposals.id order by number desc limit 1),
        (select text from checkpoints where document = proposals.id order by seq desc limit 1)
    )
    from proposals
    where state <> 'merged' and design in (select id from ours)
), in_threads (thread, words) as (
    select id, concat_ws(E'\t', quote, dismiss_reason, regexp_replace(follow_up, plain, '', 'gi')) from threads, mention
    union all
    select thread, regexp_replace(body, link, '', 'g') from comments, mention
    union all
    select thread, regexp_replace(earlier.body, link, '', 'g') from earlier_wordings as earlier join comments on comments.id = comment, mention
    union all
    select thread, replacement from suggested_edits
), in_designs (design, words) as (
    select design, words from in_proposals join proposals on proposals.id = proposal
    union all
    select design, words from in_threads join threads on threads.id = thread
    union all
    select id, title from designs
    union all
    -- only the search index has what was typed since the last checkpoint
    select design, jsonb_path_query(texts, '$[*] ? (exists(@.place.proposal)).lines') #>> '{}'
    from search_texts
    where design in (select id from ours)
    union all
    select id, (select text from versions where design = ours.id order by number desc limit 1) from ours
    union all
    select design, concat_ws(E'\t', summary, corrected_summary) from decisions
    union all
    select design, reason from retired_risks
    union all
    select design, concat_ws(E'\t', words, corrected_words) from summaries
    union all
    select design, regexp_replace(outcome ->> 'words', plain, '', 'gi') from decisions, jsonb_array_elements(outcomes) as outcome, mention
    union all
    select design, regexp_replace(concat_ws(E'\t', kept ->> 'words', kept -> 'overruled' ->> 'reason'), plain, '', 'gi')
    from decisions, jsonb_array_elements(disagreements) as kept, mention
    union all
    select design, concat_ws(E'\t', detail ->> 'reason', detail ->> 'title', detail ->> 'from', detail ->> 'to', detail ->> 'changes', detail ->> 'words')
    from history
    union all
    select design, path from sources
), typed (team, design, part, words) as materialized (
    select team, design, null, words from in_designs join designs on designs.id = design where design in (select id from ours)
    union all
    select team, design, 'files', concat_ws(E'\t', path, text) from kept_files where team = any($3)
    union all
    select team, design, 'files', path from placed_attachments where team = any($3)
    union all
    select connections.team, designs.id, 'integrations', concat_ws(E'\t', pull_requests.name, pull_requests.title, url)
    from pull_requests
    join connections on connections.id = connection and connections.team = any($3)
    left join named_designs on named_designs.pull_request = pull_requests.id
    left join designs on designs.team = named_designs.team and designs.number = named_designs.number
    union all
    select team, null, 'integrations', concat_ws(E'\t', name, label) from connections where team = any($3)
    union all
    select id, null, 'settings', name from teams where id = any($3)
    union all
    select team, null, 'settings', concat_ws(E'\t', name, text) from templates where team = any($3)
    union all
    select id, null, 'settings', jsonb_path_query(checklists, 'strict $.** ? (@.type() == "string")') #>> '{}'
    from teams where id = any($3)
), patterns as (
    -- A name of one word, such as May, counts only as it is written. A line can break within a longer one.
    select whole_words($2) as exact, replace(
        concat_ws('|', '@' || whole_words($2), whole_words($5::text[] || array(select name from unnest($2) as name where name like '% %'))),
        ' ', '[ \n]+'
    ) as loose
), found as (
    select distinct team, design, case when design is null then part end as part
    from typed
    where words ~ (select exact from patterns) or words ~* (select loose from patterns) or strpos(words, '#person-' || $1) > 0
)
select teams.slug || '/' || coalesce('D-' || designs.number, part) as "name!"
from found
join teams on teams.id = found.team
left join designs on designs.id = found.design
where $4::uuid is null or (design is null or readable(designs, $4))
    and exists (select from roles where team = found.team and account = $4 and (role = 'admin' or part is distinct from 'integrations'))
order by teams.slug, designs.number, part
