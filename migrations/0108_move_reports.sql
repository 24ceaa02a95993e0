-- The pages' reports of moved text and of Undo. They hold the ids of characters, and no text. Compaction leaves them.
create table move_reports (
    document uuid not null references documents on delete cascade,
    -- the first character of the copy, which only one report can describe
    client bigint not null,
    clock bigint not null,
    nth bigint generated always as identity,
    -- the mover, whose allowance it counts against. No foreign key, as in updates
    account uuid not null,
    -- as the page sent it, for other pages
    report bytea not null,
    -- the report's bytes plus the characters that it names, which is what it costs a page
    weight integer not null,
    -- where each copied character comes from, and whether the room could prove that
    origins bytea not null,
    primary key (document, client, clock)
);
