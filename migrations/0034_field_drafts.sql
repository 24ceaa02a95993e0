-- What somebody has typed into a field and not sent, where their device may not or cannot keep it. Nobody else reads it.
create table field_drafts (
    team uuid not null,
    account uuid not null,
    -- which field, as the page names it
    field text not null,
    text text not null,
    at timestamptz not null,
    primary key (team, account, field),
    -- whoever leaves the team takes them along
    foreign key (team, account) references members on delete cascade
);
