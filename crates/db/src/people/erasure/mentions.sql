-- Takes the name out of mentions of account $1, and out of the names of its tokens, which people often call after themselves.
with mention as (
    select '#person-' || $1::uuid as link, '\[@(?:\\.|[^]\\])*\](\([^()]*#person-' || $1 || '\))' as pattern
), commented as (
    update comments
    set body = regexp_replace(body, pattern, '[@former member]\1', 'g'), via = case when author = $1 and via is not null then 'a token' else via end
    from mention
    where strpos(body, link) > 0 or author = $1 and via is not null
), reworded as (
    update earlier_wordings set body = regexp_replace(body, pattern, '[@former member]\1', 'g') from mention where strpos(body, link) > 0
), drafted as (
    update drafts set body = regexp_replace(body, pattern, '[@former member]\1', 'g') from mention where strpos(body, link) > 0 and account <> $1
), sent as (
    update revisions
    set note = regexp_replace(note, pattern, '[@former member]\1', 'g'),
        via = case when created_by = $1 and via is not null then 'a token' else via end,
        note_via = case when note_by = $1 and note_via is not null then 'a token' else note_via end
    from mention
    where strpos(note, link) > 0 or created_by = $1 and via is not null or note_by = $1 and note_via is not null
), started as (
    update threads set via = 'a token' where created_by = $1 and via is not null
), reviewed as (
    update reviews set via = 'a token' where account = $1 and via is not null
), summaries as (
    update summaries set via = 'a token' where account = $1 and via is not null
), written as (
    update contributions set via = 'a token' where account = $1 and via is not null
), told as (
    update events set via = 'a token' where actor = $1 and via is not null
)
update history set via = 'a token' where account = $1 and via is not null
