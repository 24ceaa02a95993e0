-- One rule says whom a revision waits for: the view `awaited`. Inbox, mail, reviewers and gate follow it.

alter table inbox
    -- its account put it away by hand: a request for review that is put away does not come back by itself
    add column put_away boolean not null default false;

create index inbox_put_away on inbox (proposal) where put_away and reason = 'review_requested';

update inbox set put_away = true
where reason = 'review_requested' and done_at is not null
    and (proposal, account) in (select proposal, account from awaited);

-- Whoever is asked again because their verdict on an older revision stands is asked by name.
insert into review_requests (proposal, account, requested_by, requested_at)
select proposal, account, actor, at
from inbox
where reason = 'review_requested' and done_at is null and exists (
    select from reviews
    where reviews.proposal = inbox.proposal and reviews.account = inbox.account and reviews.verdict <> 'comment'
        and reviews.withdrawn_at is null and reviews.dismissed_at is null and reviews.lapsed_at is null
)
on conflict do nothing;

-- Who can review in a team, and whose approval counts there.
create view eligible as
select members.team, members.account
from members
join accounts on accounts.id = members.account
where members.role <> 'viewer' and accounts.suspended_at is null;

-- Why a member is not among them; null: they are, or are no member.
create function barred(team uuid, account uuid) returns text language sql stable as $$
    select case when accounts.suspended_at is not null then 'suspended' when members.role = 'viewer' then 'viewer' end
    from members
    join accounts on accounts.id = members.account
    where members.team = barred.team and members.account = barred.account
$$;

-- Who is asked, once for each reason. Authors of the newest revision are only asked by name: for a group or as an owner they could not approve it.
create or replace view asked as
select requests.proposal, coalesce(requests.account, owners.account, group_members.account) as account,
    coalesce(requests."group", owners."group") as "group", coalesce(owners.heading, '#' || owners.label) as heading,
    requests.requested_by, requests.requested_at, requests.delegated, requests.components
from review_requests as requests
left join owners on owners.id = requests.owner
left join group_members on group_members."group" = coalesce(requests."group", owners."group")
where requests.account is not null or coalesce(owners.account, group_members.account) is not null and not exists (
    select from contributions
    where contributions.document = requests.proposal and contributions.account = coalesce(owners.account, group_members.account)
        and contributions.first_seq <= (select max(revisions.seq) from revisions where revisions.proposal = requests.proposal)
);

-- Everybody who is asked, can review and has not declined, until they, or one of the group they are asked in, approve the newest revision or request
-- changes. A comment answers nothing, and neither does a verdict that was given before somebody asked.
create or replace view awaited as
select asked.proposal, asked.account, min(asked.requested_at) as since
from asked
join proposals on proposals.id = asked.proposal
join designs on designs.id = proposals.design
join eligible on eligible.team = designs.team and eligible.account = asked.account
where not exists (select from declined where declined.proposal = asked.proposal and declined.account = asked.account)
    and not exists (
        select from reviews
        join asked as answering on answering.proposal = reviews.proposal and answering.account = reviews.account
        where reviews.proposal = asked.proposal
            and reviews.revision = (select max(revisions.number) from revisions where revisions.proposal = asked.proposal)
            and reviews.withdrawn_at is null and reviews.dismissed_at is null and reviews.lapsed_at is null
            and (reviews.verdict = 'request_changes' or reviews.verdict = 'approve' and exists (
                select from eligible as givers where givers.team = designs.team and givers.account = reviews.account
            ))
            and (asked.requested_by is null or reviews.at >= asked.requested_at)
            and (answering.account = asked.account or answering."group" = asked."group")
    )
group by asked.proposal, asked.account;

-- What waits for somebody. In a closed proposal and in an archived design nobody can do anything, but one can read why it was given up.
create or replace view turns as
select inbox.id, inbox.account, inbox.team, inbox.at
from inbox
join members on members.team = inbox.team and members.account = inbox.account
join proposals on proposals.id = inbox.proposal
join designs on designs.id = proposals.design and designs.archived_at is null
where inbox.done_at is null and inbox.reason <> 'watched'
    and (proposals.state <> 'closed' or inbox.detail ->> 'within' in ('closing', 'state'));

-- Leaves the job that brings a team's inboxes in step with `awaited` (server/src/service/jobs/ask.rs). Triggers do it, so that no way to change
-- who can review is forgotten.
create function ask_again(team uuid) returns void language sql as $$
    insert into jobs (kind, payload, run_at)
    select 'ask', jsonb_build_object('team', ask_again.team), 'epoch'
    where exists (
        select from proposals join designs on designs.id = proposals.design
        where proposals.state = 'in_review' and designs.team = ask_again.team
    )
$$;

create function reviewers_changed() returns trigger language plpgsql as $$
declare
    changed record := coalesce(new, old);
begin
    case tg_table_name
        when 'accounts' then perform ask_again(team) from members where account = changed.id;
        when 'owners' then perform ask_again(coalesce(changed.team, (select team from designs where id = changed.design)));
        when 'proposals' then perform ask_again(team) from designs where id = changed.design;
        else perform ask_again(changed.team);
    end case;
    return null;
end
$$;

create trigger members_review after insert or delete or update of role on members for each row execute function reviewers_changed();
create trigger group_members_review after insert or delete on group_members for each row execute function reviewers_changed();
create trigger accounts_review after update of suspended_at on accounts for each row execute function reviewers_changed();
create trigger owners_review after insert or delete on owners for each row execute function reviewers_changed();
create trigger labels_review after update of labels on designs for each row execute function reviewers_changed();
create trigger reopened_review after update of state on proposals
    for each row when (old.state = 'closed') execute function reviewers_changed();

select ask_again(id) from teams;
