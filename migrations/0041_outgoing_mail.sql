-- E-mails that wait to be sent, and what became of them. A row holds no link and no code: each attempt makes its own.
create table outgoing_mail (
    id uuid primary key,
    -- what it is about, such as `invitation ID`, so that a page can show its state
    topic text not null,
    -- its kind in words, for the operator
    label text not null,
    recipient text not null,
    -- what to write; null once no attempt follows
    letter jsonb,
    state text not null default 'waiting' check (state in ('waiting', 'sent', 'refused', 'given_up')),
    attempts integer not null default 0,
    -- the last failure, in the mail server's words
    error text,
    created_at timestamptz not null,
    -- the next attempt, or the end of the lease while one runs
    due_at timestamptz not null,
    expires_at timestamptz not null
);

create index outgoing_mail_due on outgoing_mail (due_at) where state = 'waiting';
create index outgoing_mail_topic on outgoing_mail (topic);

-- Further links to an invitation, for e-mails that were written after its first link had been forgotten.
create table invitation_links (
    token_hash bytea primary key,
    invitation uuid not null references invitations on delete cascade
);

create index invitation_links_invitation on invitation_links (invitation);
