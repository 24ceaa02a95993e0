-- Updates that a browser sent back after a restore from a backup, and that may hold other people's edits. They outlive compaction.
create table returned_edits (
    document uuid not null references documents on delete cascade,
    seq bigint not null,
    -- whose browser sent it, which does not make them an author
    account uuid references accounts on delete set null,
    -- the Yjs clients that it began or continued; one without a contribution goes to whoever types with it next
    clients bigint[] not null,
    -- whether an admin has named its authors
    named boolean not null default false,
    primary key (document, seq)
);

create index returned_edits_account on returned_edits (account);
