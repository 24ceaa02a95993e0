alter table instance
    -- When the newest complete backup began.
    add column backed_up_at timestamptz,
    -- When this database was last filled from a backup.
    add column restored_at timestamptz,
    -- Set in a copy for trying things, which must not write to real people.
    add column mail_paused boolean not null default false;
