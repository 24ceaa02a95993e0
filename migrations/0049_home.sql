-- Home: nudges, and more reasons to tell somebody.

-- when somebody last reminded the people whom it waits for
alter table proposals add column nudged_at timestamptz;

alter table inbox
    drop constraint inbox_reason_check,
    add constraint inbox_reason_check check (
        reason in (
            'review_requested', 'reply', 'verdict', 'mentioned', 'declined', 'watched', 'guest_answered', 'reader_joined', 'conflict',
            'design_changed', 'nudged', 'comment_time', 'follow_up'
        )
    );

-- As before, with the proposal, because Home has one row for each.
create or replace view turns as
select inbox.id, inbox.account, inbox.team, inbox.at, inbox.proposal
from inbox
join members on members.team = inbox.team and members.account = inbox.account
join proposals on proposals.id = inbox.proposal
join designs on designs.id = proposals.design and designs.archived_at is null and readable(designs, inbox.account)
where inbox.done_at is null and inbox.reason <> 'watched'
    and (proposals.state <> 'closed' or inbox.detail ->> 'within' in ('closing', 'state'));

-- The follow-ups that somebody has yet to do, with the proposal that they came from.
create view open_follow_ups as
select threads.id, threads.assignee as account, threads.team, proposals.id as proposal, threads.due
from threads
join members on members.team = threads.team and members.account = threads.assignee
join proposals on proposals.id = coalesce(threads.proposal, threads.origin) and proposals.state <> 'closed'
join designs on designs.id = threads.design and designs.archived_at is null and readable(designs, threads.assignee)
where threads.due is not null and threads.resolved_at is null;

create index inbox_own on inbox (account, proposal) where done_at is null and reason <> 'watched';
create index inbox_asked on inbox (proposal, account) where done_at is null and reason = 'review_requested';
create index threads_follow_ups on threads (assignee) where due is not null and resolved_at is null;
create index proposals_open on proposals (created_by) where state in ('draft', 'in_review');
create index proposals_said_no on proposals (closed_at desc) where closed_as is not null;
create index designs_owner on designs (owner);
create index decisions_newest on decisions (merged_at desc);
create index history_account on history (account, at desc);

-- An older process fails on a notification with one of the new reasons.
update schema_stop set migration = 49;
