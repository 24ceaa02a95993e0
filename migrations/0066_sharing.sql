-- Share asks a member, or somebody who is invited to the team, to take a look.
-- Its inbox entries have the reason `mentioned`, because the previous release may still be running and knows no other.

create table looks (
    id uuid primary key,
    team uuid not null,
    proposal uuid not null references proposals on delete cascade,
    account uuid,
    -- in place of the account, until its person joins
    invitation uuid references invitations on delete cascade,
    asked_by uuid references accounts on delete set null,
    asked_at timestamptz not null,
    looked_at timestamptz,
    check (num_nonnulls(account, invitation) = 1),
    unique nulls not distinct (proposal, account, invitation),
    foreign key (team, account) references members on delete cascade
);

create index looks_member on looks (team, account);
create index looks_invitation on looks (invitation) where invitation is not null;

-- The proposal that stands for a whole design: the one that was merged first, or else the first open one.
create function main_proposal(of_design uuid) returns uuid language sql stable as $$
    select id from proposals where design = of_design order by merged_version nulls last, state = 'closed', number limit 1
$$;
