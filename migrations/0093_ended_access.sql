-- Machines' approvals, linked accounts' passwords, revoked tokens' integrations and restricted designs' public links stop working.
-- A passkey knows its host name.

-- Whether an account is a machine. The sample's people are stored as machines, but stand for people.
create function is_machine(account uuid) returns boolean language sql stable as $$
    select exists (select from accounts where id = is_machine.account and kind = 'machine') and sample_team_of(account) is null
$$;

-- Whether a design's merge rules leave out an account's approval because it is a machine's. It chooses the rules as `EffectivePolicy` does.
create function is_uncounted_machine(design designs, account uuid) returns boolean language sql stable as $$
    select is_machine(account) and not coalesce(
        case when design.policy is not null then design.policy @> '{"machine_approvals": true}' end,
        (select bool_and(policy @> '{"machine_approvals": true}') from labels where team = design.team and name = any(design.labels)),
        (select policy @> '{"machine_approvals": true}' from teams where id = design.team),
        false
    )
$$;

-- Where a machine has approved, the rules that apply to that design keep counting machines.
with approved as (
    select team, id, labels, policy from designs
    where id in (
        select design from proposals join reviews on reviews.proposal = proposals.id
        where verdict = 'approve' and withdrawn_at is null and dismissed_at is null and is_machine(reviews.account)
    )
), by_label as (
    select approved.id as design, labels.team, labels.name
    from approved join labels on labels.team = approved.team and labels.name = any(approved.labels)
    where approved.policy is null and labels.policy is not null
), in_designs as (
    update designs set policy = policy || '{"machine_approvals": true}' where id in (select id from approved where policy is not null)
), in_labels as (
    update labels set policy = policy || '{"machine_approvals": true}' where (team, name) in (select team, name from by_label)
)
update teams
set policy = coalesce(
    policy, '{"approvals": 1, "cover": "whole", "changes_block": true, "threads_block": true, "owners": true, "architecture": true}'
) || '{"machine_approvals": true}'
where id in (select team from approved where policy is null and id not in (select design from by_label));

-- An approval that does not count answers the machine's own request, but not that of its group.
create or replace view awaited as
select asked.proposal, asked.account, min(asked.requested_at) as since
from asked
join proposals on proposals.id = asked.proposal
join designs on designs.id = proposals.design
join eligible on eligible.team = designs.team and eligible.account = asked.account and readable(designs, asked.account)
where not exists (select from declined where declined.proposal = asked.proposal and declined.account = asked.account)
    and not exists (
        select from contributions
        where contributions.document = asked.proposal and contributions.account = asked.account
            and contributions.first_seq <= (select max(revisions.seq) from revisions where revisions.proposal = asked.proposal)
    )
    and not exists (
        select from reviews
        join asked as answering on answering.proposal = reviews.proposal and answering.account = reviews.account
        where reviews.proposal = asked.proposal
            and reviews.revision = (select max(revisions.number) from revisions where revisions.proposal = asked.proposal)
            and reviews.withdrawn_at is null and reviews.dismissed_at is null and reviews.lapsed_at is null
            and (reviews.verdict = 'request_changes' or reviews.verdict = 'approve' and exists (
                select from eligible as givers
                where givers.team = designs.team and givers.account = reviews.account and readable(designs, givers.account)
            ) and (reviews.account = asked.account or not is_uncounted_machine(designs, reviews.account)))
            and (asked.requested_by is null or reviews.at >= asked.requested_at)
            and (answering.account = asked.account or answering."group" = asked."group")
    )
group by asked.proposal, asked.account;

alter table instance drop constraint instance_passwords_check,
    add constraint instance_passwords_check check (passwords in ('everybody', 'unlinked', 'operators')),
    alter column passwords set default 'unlinked';

update instance set passwords = 'unlinked' where passwords = 'everybody';

-- Whether the operator's choice lets an account sign in with a password, and keep the sessions that began with one.
create function password_signs_in(account accounts) returns boolean language sql stable as $$
    select account.operator or passwords = 'everybody'
        or passwords = 'unlinked' and not exists (select from identities where identities.account = (password_signs_in.account).id)
    from instance
$$;

delete from sessions using accounts where accounts.id = sessions.account and sessions.provider is null and not password_signs_in(accounts);

-- The API token with which its admin added it or took it over. Null if they used a browser.
alter table connections add column token uuid references tokens on delete set null;

drop function orphan_connections(uuid, uuid);

-- Marks the connections that a person answers for in a team, or only those of one token, and queues the notice to its admins.
-- A code host stays on: its statuses hold no text, and one that is no longer updated could stay green.
create function orphan_connections(of_team uuid, person uuid, of_token uuid default null) returns void language sql as $$
    select find_keepers(of_team);

    -- One that Quorum has switched off gets this reason too, or the return of its key would switch it on.
    update connections set is_broken = true, off = case
        when of_token is null then 'The admin who answered for it has left, is suspended or is no longer an admin.'
        else 'The API token that set it up was revoked.'
    end
    where team = of_team and coalesce(taken_over_by, added_by) = person and (of_token is null or token = of_token) and orphaned_at is null
        and kind not in ('github', 'gitea', 'gitlab') and (off is null or is_broken);

    with orphaned as (
        update connections set orphaned_at = now()
        where team = of_team and coalesce(taken_over_by, added_by) = person and (of_token is null or token = of_token) and orphaned_at is null
        returning id
    ), notice as (
        select jsonb_build_object('team', of_team, 'account', person) as payload where exists (select from orphaned)
    )
    insert into jobs (kind, payload, run_at)
    select 'orphans', payload, 'epoch' from notice
    -- One transaction can end several tokens and the role, and one notice lists all of their connections.
    where not exists (
        select from jobs where kind = 'orphans' and done_at is null and jobs.payload = notice.payload and jobs.xmin = xid(pg_current_xact_id())
    )
$$;

-- A trigger does it in the transaction that revokes the token, so no way of revoking can skip it.
create function token_revoked() returns trigger language plpgsql as $$
begin
    perform orphan_connections(new.team, new.account, new.id);
    return null;
end
$$;

create trigger tokens_connections after update of revoked_at on tokens
    for each row when (old.revoked_at is null and new.revoked_at is not null and new.scope = 'admin') execute function token_revoked();

-- Earlier releases did not store the token. It is known if the admin is a machine, which has no browser, if the stored response to an
-- Idempotency-Key names the connection, or if the token was last used in the minute before the connection was added.
update connections set token = (
    select tokens.id from tokens
    where tokens.team = connections.team and tokens.account = coalesce(taken_over_by, added_by) and scope = 'admin'
        and used_at >= connections.created_at - interval '1 minute'
        and (taken_over_by is not null or tokens.created_at <= connections.created_at)
        and (revoked_at is null or revoked_at >= connections.created_at)
        and (is_machine(tokens.account) or taken_over_by is null and (used_at <= connections.created_at or exists (
            select from idempotency_keys
            where idempotency_keys.token = tokens.id and position(convert_to(connections.id::text, 'utf8') in answer) > 0
        )))
    order by revoked_at nulls last, tokens.id
    limit 1
);

select orphan_connections(team, account, id) from tokens where revoked_at is not null and id in (select token from connections);

-- Public links end if their design is restricted, or has been since they were made.
update shares set revoked_at = now()
from proposals join designs on designs.id = proposals.design
where proposals.id = shares.proposal and shares.kind = 'read' and shares.revoked_at is null
    and (designs.restricted or exists (select from history where design = designs.id and verb = 'restricted' and at >= shares.created_at));

-- The host name for which a browser offers it. The next start of the server fills it in for the passkeys that exist.
alter table passkeys add column host text;

update schema_stop set migration = 93;
