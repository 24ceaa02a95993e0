-- A team that "Load the sample" made. Its loader can continue as its invented people. Sample teams of earlier releases have no row.
create table samples (
    team uuid primary key references teams on delete cascade,
    loader uuid references accounts on delete set null,
    -- null until its last design is there; a sample that a crash has left like this is removed
    finished_at timestamptz,
    -- whether anybody but the loader and the invented people has ever been a member
    was_shared boolean not null default false
);
create index samples_loader on samples (loader);

-- The invented people. Their accounts are of the kind `machine`, which no release lets sign in, operate or read an open team.
create table sample_people (
    account uuid primary key references accounts on delete cascade,
    team uuid not null references samples on delete cascade
);
create index sample_people_team on sample_people (team);

-- Whether the loader has the sample to themselves, which Continue as needs.
create function is_private_sample(sample samples) returns boolean language sql stable as $$
    select exists (
        select from teams
        join members on members.team = teams.id and members.account = sample.loader
        join accounts on accounts.id = members.account and accounts.suspended_at is null
        where teams.id = sample.team and teams.archived_at is null and not teams.open and not teams.guests
    ) and not exists (
        select from members
        where team = sample.team and account <> sample.loader and account not in (select account from sample_people where team = sample.team)
    ) and not (
        -- A former member may have hidden a design from the loader, and an invented reader must not open it.
        sample.was_shared and exists (select from designs where team = sample.team and not readable(designs, sample.loader))
    )
$$;

-- Whether an account is an invented person as whom nobody can continue now.
create function is_resting_sample_person(person uuid) returns boolean language sql stable as $$
    select exists (select from sample_people join samples using (team) where account = person and not is_private_sample(samples))
$$;

-- Waits for the writes of Continue as, which hold the sample's row, and makes the open sockets check their access again.
create function sample_changed() returns trigger language plpgsql as $$
declare
    changed uuid;
    is_stranger boolean := false;
begin
    if tg_table_name = 'teams' then
        changed := new.id;
    else
        changed := coalesce(new.team, old.team);
        is_stranger := tg_op = 'INSERT' and not exists (select from sample_people where account = new.account)
            and not exists (select from samples where team = changed and loader = new.account);
    end if;
    update samples set was_shared = was_shared or is_stranger where team = changed;
    if found then
        insert into changes (account)
        select account from sample_people where team = changed
        union all
        select loader from samples where team = changed and loader is not null;
    end if;
    return null;
end
$$;
create trigger members_sample after insert or delete on members for each row execute function sample_changed();
create trigger teams_sample after update of open, guests, archived_at on teams for each row execute function sample_changed();

-- The use cases refuse all that follows with a sentence. The triggers also hold older processes, and any way that is added later.
create function refuse_for_sample() returns trigger language plpgsql as $$
begin
    raise check_violation using constraint = tg_name, message = format('%s: not possible in a sample team', tg_name);
end
$$;

create function is_sample_team(of_team uuid) returns boolean language sql stable as $$
    select exists (select from samples where team = of_team)
$$;

create function sample_team_of(person uuid) returns uuid language sql stable as $$
    select team from sample_people where account = person
$$;

create trigger accounts_sample before update of email, password_hash, operator, kind on accounts for each row
when (old.kind = 'machine' and sample_team_of(old.id) is not null and new.erased_at is null
    and (new.email, new.password_hash, new.operator, new.kind) is distinct from (old.email, old.password_hash, old.operator, old.kind))
execute function refuse_for_sample();
create trigger members_sample_person before insert or update of role on members for each row
when (sample_team_of(new.account) is not null and (new.team <> sample_team_of(new.account) or new.role = 'admin'))
execute function refuse_for_sample();
create trigger sessions_sample before insert on sessions for each row
when (sample_team_of(new.account) is not null) execute function refuse_for_sample();
create trigger tokens_sample before insert on tokens for each row
when (sample_team_of(new.account) is not null) execute function refuse_for_sample();
create trigger passkeys_sample before insert on passkeys for each row
when (sample_team_of(new.account) is not null) execute function refuse_for_sample();
create trigger identities_sample before insert on identities for each row
when (sample_team_of(new.account) is not null) execute function refuse_for_sample();
create trigger password_resets_sample before insert on password_resets for each row
when (sample_team_of(new.account) is not null) execute function refuse_for_sample();
create trigger connections_sample before insert on connections for each row
when (is_sample_team(new.team)) execute function refuse_for_sample();
create trigger designs_sample before update of moved_to on designs for each row
when (new.moved_to is not null and is_sample_team(new.team)) execute function refuse_for_sample();
