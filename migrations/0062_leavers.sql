-- A connection has a name and an admin who answers for it, and erasing a person finds more of their names.

alter table connections
    add column name text check (length(name) between 1 and 100),
    add column added_by uuid references accounts on delete set null,
    -- who answers for it in place of the admin who added it
    add column taken_over_by uuid references accounts on delete set null,
    -- since when that person is no admin of the team; null again once an admin has taken it over
    add column orphaned_at timestamptz;

-- Reads from the audit log who answers for the connections that the previous release added. It may still be running.
create function find_keepers(of_team uuid) returns void language sql as $$
    with changes as (
        select entry::jsonb -> 'what' ->> 'id' as connection, entry::jsonb -> 'what' ->> 'was' as was, nth, accounts.id as account
        from audit join accounts on accounts.id::text = entry::jsonb -> 'by' ->> 'id'
        where team = of_team and strpos(entry, '"connection_changed"') > 0
            and exists (select from connections where team = of_team and added_by is null)
    ), people as (
        select connection, (array_agg(account) filter (where was = 'added'))[1] as adder,
            (array_agg(account order by nth desc) filter (where was in ('added', 'given a new token')))[1] as keeper
        from changes
        group by connection
    )
    update connections set added_by = adder, taken_over_by = nullif(coalesce(taken_over_by, keeper), adder)
    from people
    where people.connection = connections.id::text and added_by is null
$$;

select find_keepers(id) from teams;

-- Marks the connections that a person answers for in a team, and queues the notice to its admins.
-- A code host stays on: its statuses hold no text, and one that is no longer updated could stay green.
create function orphan_connections(of_team uuid, person uuid) returns void language sql as $$
    select find_keepers(of_team);

    -- One that Quorum has switched off gets this reason too, or the return of its key would switch it on.
    update connections set off = 'The admin who answered for it has left, is suspended or is no longer an admin.', is_broken = true
    where team = of_team and coalesce(taken_over_by, added_by) = person and orphaned_at is null
        and kind not in ('github', 'gitea', 'gitlab') and (off is null or is_broken);

    with orphaned as (
        update connections set orphaned_at = now()
        where team = of_team and coalesce(taken_over_by, added_by) = person and orphaned_at is null
        returning id
    )
    insert into jobs (kind, payload, run_at)
    select 'orphans', jsonb_build_object('team', of_team, 'account', person), 'epoch' where exists (select from orphaned)
$$;

-- Triggers do it in the transaction that ends the role, so no way of leaving can skip it.
create function admin_left() returns trigger language plpgsql as $$
begin
    if tg_table_name = 'accounts' then
        perform orphan_connections(team, account) from members where account = old.id order by team;
    else
        perform orphan_connections(old.team, old.account);
    end if;
    return null;
end
$$;

create trigger members_left_connections after delete on members for each row when (old.role = 'admin') execute function admin_left();
create trigger members_demoted_connections after update of role on members
    for each row when (old.role = 'admin' and new.role <> 'admin') execute function admin_left();
create trigger accounts_connections after update of suspended_at on accounts
    for each row when (new.suspended_at is not null) execute function admin_left();

select orphan_connections(team, keeper)
from (select distinct team, coalesce(taken_over_by, added_by) as keeper from connections) as kept
where not exists (
    select from members join accounts on accounts.id = members.account
    where members.team = kept.team and members.account = keeper and role = 'admin' and suspended_at is null
);

-- The proposals that wait for a person's review, or that would if the person had not left.
create function reviews_waiting_for(person uuid) returns setof uuid language sql stable as $$
    select id from proposals
    where state = 'in_review' and id in (select proposal from asked where account = person) and (
        exists (select from awaited where proposal = proposals.id and account = person)
        or exists (select from review_requests where proposal = proposals.id and account = person)
            and not exists (select from declined where proposal = proposals.id and account = person)
            and not exists (
                select from reviews
                where proposal = proposals.id and account = person and verdict <> 'comment'
                    and revision = (select max(number) from revisions where proposal = proposals.id)
                    and num_nonnulls(withdrawn_at, dismissed_at, lapsed_at) = 0
            )
    )
$$;

-- Earlier names, newest first, and then those under which a repository has the person as an author. Only erasing reads them.
alter table accounts add column other_names text[] not null default '{}';

create function keep_other_names() returns trigger language plpgsql as $$
begin
    if new.erased_at is not null then
        new.other_names := '{}';
    elsif new.name <> old.name then
        new.other_names := old.name || array_remove(new.other_names, old.name);
    end if;
    -- Nobody has this many names, and a script must not grow the row without end.
    new.other_names := new.other_names[:100];
    return new;
end
$$;

create trigger accounts_other_names before update of name, other_names, erased_at on accounts
    for each row execute function keep_other_names();

-- Masks these names in the reason that Quorum writes for a changed file. Any other reason was typed, and stays as it is.
create function without_authors(reason text, names text[]) returns text language sql immutable as $$
    select case
        when names = '{}' or reason not like 'Changed in the file %, by %' then reason
        else left(reason, strpos(reason, ', by ') - 1) || regexp_replace(
            substr(reason, strpos(reason, ', by ')), '(?<=, by |, | and )' || whole_words(names) || '(?=, | and |\.$)', 'former member', 'g'
        )
    end
$$;

create or replace view decision_log as
select design, proposal, version, 'accepted' as outcome, merged_at as at, merged_by as account, summary,
    without_authors(why, erased_names) as why
from decisions
union all
select design, id, null, closed_as, closed_at, closed_by, close_reason, why from proposals where closed_as is not null;

create or replace function index_decision() returns trigger language plpgsql as $$
begin
    insert into search_passages (design, team, proposal, body)
    select id, team, new.proposal, concat_ws(E'\n', new.summary, without_authors(new.why, new.erased_names)) from designs where id = new.design
    on conflict (proposal) where proposal is not null do update set body = excluded.body;
    return null;
end
$$;

create trigger decisions_erased_search after update of erased_names on decisions
    for each row when (old.erased_names <> new.erased_names) execute function index_decision();

-- Of people who are already erased, only decisions still know the names. Erasing also masked their co-authors and fellow reviewers by mistake.
with named as (
    select distinct design, version, person ->> 'name' as name, accounts.erased_at is not null as is_erased
    from decisions
    cross join jsonb_path_query(jsonb_build_array(authors, suggesters, votes, gate, practices, settled), 'strict $.** ? (exists (@.id))') as person
    join accounts on accounts.id::text = person ->> 'id'
    where person ? 'name' and exists (select from accounts where erased_at is not null)
), people as (
    select design, version, array_agg(name) filter (where is_erased) as erased, array_agg(name) filter (where not is_erased) as others
    from named
    group by design, version
), masked as (
    update decisions set erased_names = array(select unnest(erased_names) except select unnest(others) union select unnest(erased))
    from people
    where (people.design, people.version) = (decisions.design, decisions.version) and (erased is not null or erased_names && others)
), erased as (
    select team, array_agg(distinct name) as names from named join designs on designs.id = design where is_erased group by team
)
update proposals set why = without_authors(why, names)
from designs join erased using (team)
where designs.id = proposals.design and why <> without_authors(why, names);
