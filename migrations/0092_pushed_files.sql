-- The files that were committed when a text was pushed, pulled or imported. A clone that has one of them knows its base.
-- Only hashes are stored, because a commit can have words that its author removed before pushing.
create table committed_files (
    nth bigint generated always as identity primary key,
    design uuid not null references designs on delete cascade,
    -- SHA-256, in hex, of the exchanged text or the version that has all of the file's changes
    text_hash text not null,
    file_hash text not null,
    unique (design, text_hash, file_hash)
);

update schema_stop set migration = 92;
