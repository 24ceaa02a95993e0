-- Replaces the names $1, the mentions $2 and the addresses $3 in the answers that are kept for repeated requests in the teams $4.
with escaped as (
    select whole_words(array(select substring(to_jsonb(word)::text from '^"(.*)"$') from unnest($1::text[] || $3::text[]) as word)) as value,
        whole_words(array(select substring(to_jsonb(word)::text from '^"(.*)"$') from unnest($2::text[]) as word)) as mention
)
update idempotency_keys
set answer = convert_to(
    regexp_replace(
        regexp_replace(convert_from(answer, 'utf8'), '(?<!\\)"' || value || '"(?!:)', '"former member"', 'g'), '@' || mention, '@former member', 'gi'
    ),
    'utf8'
)
from escaped
where answer is not null and mention is not null and token in (select id from tokens where team = any($4))
