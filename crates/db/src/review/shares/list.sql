select shares.id, shares.proposal, shares.revision, shares.kind, shares.token, shares.account, shares.name, shares.email,
    shares.created_by, shares.expires_at, shares.approved, shares.answer, makers.name as by_name, revokers.name as "revoked_by?",
    designs.team, teams.slug, designs.id as design, designs.number, designs.restricted,
    (select title from revisions where proposal = shares.proposal and number = shares.revision) as "title!",
    shares.revoked_at is null and shares.expires_at > $5 and teams.guests and guests.suspended_at is null
        and (guests.id is null or lower(guests.email) = lower(shares.email) and not is_reassigned(guests.id))
        and (shares.kind <> 'read' or not designs.restricted) and readable(designs, shares.created_by)
        and exists (select from roles where team = designs.team and account = shares.created_by and role in ('editor', 'admin'))
        as "works!",
    designs.archived_at is null and designs.state not in ('superseded', 'withdrawn') and shares.revision is not distinct from case proposals.state
        when 'in_review' then (select max(number) from revisions where proposal = proposals.id)
        when 'merged' then (select revision from decisions where proposal = proposals.id)
    end as "is_current!"
from shares
join proposals on proposals.id = shares.proposal
join designs on designs.id = proposals.design
join teams on teams.id = designs.team
join accounts as makers on makers.id = shares.created_by
left join accounts as guests on guests.id = shares.account
left join accounts as revokers on revokers.id = shares.revoked_by
where ($1::uuid is null or shares.id = $1) and ($2::bytea is null or shares.token_hash = $2) and ($3::uuid is null or shares.proposal = $3)
    and (not $4 or shares.revoked_at is null and shares.expires_at > $5)
order by shares.id desc
limit 500
