-- A team's own templates and checklists.

-- An imported archive's template stays in kept_files, and gets a row here once an admin edits or deletes it.
create table templates (
    team uuid not null references teams on delete cascade,
    -- random, or made from the path of a kept file
    id uuid not null,
    name text not null,
    text text not null,
    -- a value of designs.kind or designs.checklist
    checklist text,
    -- The row stays without its words, so that a kept file is not offered again.
    deleted boolean not null default false,
    primary key (team, id)
);

-- [{id, name, questions: ['Q101', …]}]. Apart from teams.checklists, which an older process rewrites without what it does not know.
alter table teams add column own_checklists jsonb not null default '[]';

-- one of teams.own_checklists, in place of a kind
alter table designs add column checklist uuid;

-- A template has shown it, so it is the team's for good, even if only restricted designs hold it.
alter table pictures add column in_template boolean not null default false;

create or replace function is_restricted_picture(team uuid, hash bytea) returns boolean
language sql stable
as $$
    select coalesce(bool_and(designs.restricted is not false), false) and not exists (
        select from pictures
        where pictures.team = is_restricted_picture.team and pictures.hash = is_restricted_picture.hash and pictures.in_template
    )
    from picture_holders
    left join designs on designs.id = picture_holders.design
    where picture_holders.team = is_restricted_picture.team and picture_holders.hash = is_restricted_picture.hash
$$;
