-- A proposal ($1) as an account ($2) sees it on its page.
select proposals.number, proposals.title, proposals.why, proposals.state, proposals.base, proposals.close_reason,
    proposals.closed_as, proposals.merged_version, proposals.held_at is not null as "held!",
    designs.id as design, designs.number as design_number, designs.title as design_title, designs.version,
    designs.archived_at is not null as "archived!", designs.restricted, designs.imported is not null as "imported!",
    designs.title_follows, designs.state as design_state, proposals.revision_floor,
    (select min(number) from versions where design = designs.id) as first_version,
    case when proposals.number = 1 and designs.imported_at is not null then import_facts(designs) end as "facts: Json<ImportFacts>",
    makers.id as "by?", makers.name as "by_name?", holders.id as "holder?", holders.name as "holder_name?",
    exists (select from contributions where contributions.document = proposals.id and contributions.account = $2) as "wrote!",
    coalesce(proposals.successor = $2, false) as "took_over!",
    exists (select from asked where asked.proposal = proposals.id and asked.account = $2) as "asked!",
    exists (select from looks where looks.proposal = proposals.id and looks.account = $2 and looked_at is null) as "asked_to_look!",
    (
        select jsonb_build_object('id', accounts.id, 'name', accounts.name) from looks join accounts on accounts.id = looks.asked_by
        where looks.proposal = proposals.id and looks.account = $2 and not is_review and proposals.state in ('draft', 'in_review')
            and not exists (select from contributions where document = proposals.id and account = $2)
            and not exists (select from threads where threads.proposal = proposals.id and created_by = $2)
            and not exists (select from reviews where reviews.proposal = proposals.id and reviews.account = $2)
        limit 1
    ) as "look_from: Json<model::account::Person>",
    (select count(*) from threads where threads.proposal = proposals.id and threads.resolved_at is null) as "open_threads!",
    (
        select count(*) from conflicts
        where conflicts.proposal = proposals.id and conflicts.resolution is null and proposals.state <> 'closed'
    ) as "conflicts!",
    (select coalesce(max(resolved_after), 0) from conflicts where conflicts.proposal = proposals.id) as "resolved_after!"
from proposals
join designs on designs.id = proposals.design
left join accounts as makers on makers.id = proposals.created_by
left join accounts as holders on holders.id = proposals.held_by
where proposals.id = $1
