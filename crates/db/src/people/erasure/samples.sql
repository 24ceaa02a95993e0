-- Takes the names $2 of account $1 out of what it did as the invented people of a sample that it loaded.
with loaded as (
    update samples set loader = null where loader = $1 returning team
), played as (
    select account from sample_people where team in (select team from loaded)
), commented as (
    update comments set via = 'former member' where author in (select account from played) and via is not null
), sent as (
    update revisions
    set via = case when created_by in (select account from played) and via is not null then 'former member' else via end,
        note_via = case when note_by in (select account from played) and note_via is not null then 'former member' else note_via end
    where created_by in (select account from played) or note_by in (select account from played)
), started as (
    update threads set via = 'former member' where created_by in (select account from played) and via is not null
), reviewed as (
    update reviews set via = 'former member' where account in (select account from played) and via is not null
), summaries as (
    update summaries set via = 'former member' where account in (select account from played) and via is not null
), written as (
    update contributions set via = 'former member' where account in (select account from played) and via is not null
), told as (
    update events set via = 'former member' where actor in (select account from played) and via is not null
), decided as (
    -- A hash covers the record, so its names are only masked.
    update decisions set erased_names = erased_names || $2::text[]
    where design in (select id from designs where team in (select team from loaded))
)
update history set via = 'former member' where account in (select account from played) and via is not null
