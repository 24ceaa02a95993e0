-- An operator can require a passkey after every password.

alter table instance add column requires_passkey boolean not null default false;

-- A sign-in asks for a passkey if the account has one, so only a session that is older than all of them began with a password alone.
create function lacks_second_factor(session sessions) returns boolean language sql stable as $$
    select session.provider is null and (select requires_passkey from instance)
        and not exists (select from passkeys where account = session.account and created_at <= session.created_at)
$$;
