-- The members who take part in design $1 and can read it, with every way in which they do.
with own as (
    select id, created_by, state in ('draft', 'in_review') as is_open from proposals where design = $1
), ways (account, way) as (
    select created_by, case when is_open then 'writing' else 'wrote' end from own
    union select account, case when is_open then 'writing' else 'wrote' end from own join contributions on document = own.id
    union select account, case when is_open then 'reviewing' else 'reviewed' end from own join reviews on proposal = own.id
    union
    select account, 'reviewing'
    from asked
    where proposal = any(array(select id from own where is_open))
        and not exists (select from declined where declined.proposal = asked.proposal and declined.account = asked.account)
    union
    select account, case
        when looked_at is null and not exists (select from reviews where proposal = own.id and account = looks.account and at > asked_at)
        then 'asked' else 'looked'
    end
    from own join looks on proposal = own.id
    union select owner, 'owner' from designs where id = $1
    union select author, 'commented' from threads join comments on comments.thread = threads.id
        where threads.design = $1 and (threads.kind <> 'note' or comments.id <> threads.id)
    union select account, 'reader' from readers where design = $1
)
select accounts.id as "id!", accounts.name as "name!", readers.id as "reader?", members.role as "role!",
    jsonb_agg(way) as "ways!: Json<Vec<Involvement>>"
from ways
join accounts on accounts.id = ways.account and accounts.suspended_at is null
join designs on designs.id = $1 and readable(designs, accounts.id)
join members on members.team = designs.team and members.account = accounts.id
left join readers on readers.design = $1 and readers.account = accounts.id
group by accounts.id, readers.id, members.role
order by lower(accounts.name), accounts.id
