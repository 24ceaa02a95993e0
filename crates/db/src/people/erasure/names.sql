-- Replaces the names $2 and the mentions $4 of account $1 where Quorum has copied them, in the teams $3; see erasure.rs.
with recursive ours (id, moved_to) as (
    -- A moved design takes its decision's words along, also to a team that the person has never been in.
    select id, moved_to from designs where team = any($3)
    union
    select designs.id, designs.moved_to from designs join ours on ours.moved_to = designs.id
), mention as (
    select '@' || whole_words($4) as pattern
), decided as (
    update decisions
    set erased_names = erased_names || array(
        select name from unnest($2::text[]) as name
        where strpos(concat(gate, imported, to_jsonb(why)), substring(to_jsonb(name)::text from '^"(.*)"$')) > 0
        union
        select found[1]
        from jsonb_array_elements_text(
            jsonb_path_query_array(settled, '$[*].last.body') || jsonb_path_query_array(coalesce(outcomes, '[]'), '$[*].words')
                || jsonb_path_query_array(coalesce(disagreements, '[]'), '$[*].words')
                || jsonb_path_query_array(coalesce(disagreements, '[]'), '$[*].overruled.reason')
        ) as words, regexp_matches(words, (select pattern from mention), 'gi') as found
    )
    where design in (select id from ours)
), proposed as (
    update proposals set why = without_authors(why, $2) where design in (select id from ours) and why <> without_authors(why, $2)
), imported as (
    update sources
    set origin = jsonb_set(origin, '{authors}', (
        select jsonb_agg(case when author = any($2) then 'former member' else author end order by nth)
        from jsonb_array_elements_text(origin -> 'authors') with ordinality as authors (author, nth)
    ))
    where team = any($3) and origin -> 'authors' ?| $2
), returned as (
    update returned_edits
    set outsiders = array(select case when author = any($2) then 'former member' else author end from unnest(outsiders) as author)
    where outsiders && $2 and document in (select id from documents where team = any($3))
), followed as (
    -- a follow-up without words of its own has those of its first comment
    update threads set follow_up = left(regexp_replace(follow_up, (select pattern from mention), '@former member', 'gi'), 500)
    where team = any($3) and follow_up ~* (select pattern from mention)
), quoted as (
    update inbox
    set detail = jsonb_set(detail, '{quote}', to_jsonb(regexp_replace(detail ->> 'quote', (select pattern from mention), '@former member', 'gi')))
    where team = any($3) and detail ->> 'quote' ~* (select pattern from mention)
), shared as (
    update security_events set detail = regexp_replace(detail, 'shared by ' || whole_words($2), 'shared by former member')
    where detail ~ (select 'shared by ' || whole_words($2))
), queued as (
    update outgoing_mail
    set letter = letter || jsonb_build_object(
        'by', case when letter ->> 'by' = any($2) then 'former member' else letter ->> 'by' end,
        'body', coalesce(regexp_replace(letter ->> 'body', (select pattern from mention), '@former member', 'gi'), letter ->> 'body')
    )
    where letter ->> 'kind' = 'guest_reply' and (letter -> 'link' ->> 'team')::uuid = any($3)
), waiting as (
    update jobs
    set payload = payload || jsonb_build_object(
        'by', case when payload ->> 'by' = any($2) then 'former member' else payload ->> 'by' end,
        'body', coalesce(regexp_replace(payload ->> 'body', (select pattern from mention), '@former member', 'gi'), payload ->> 'body')
    )
    where kind = 'mail_guest' and payload ->> 'thread' in (select id::text from threads where team = any($3))
)
update history
set detail = case
    when verb = 'named_authors' then jsonb_set(detail, '{names}', (
        select jsonb_agg(case when name = any($2) then 'former member' else name end order by nth)
        from jsonb_array_elements_text(detail -> 'names') with ordinality as names (name, nth)
    ))
    else jsonb_set(detail, '{name}', '"former member"')
end
where team = any($3) and case
    when verb = 'named_authors' then detail -> 'accounts' ? $1::uuid::text and detail -> 'names' ?| $2
    when detail ? 'account' then detail ->> 'account' = $1::text
    -- older rows have only the name
    else verb in ('owner', 'reader') and detail ->> 'name' = any($2)
end
