-- Earlier drafts were written as private ones, and stay so.
alter table drafts add column is_shared boolean not null default false;

-- The unsent answers that go with the next revision. An answer is private again while its writer cannot edit the proposal.
create view shared_answers as
select drafts.id, drafts.proposal, drafts.thread, drafts.account, drafts.body, drafts.outcome, drafts.created_at
from drafts
join proposals on proposals.id = drafts.proposal and proposals.state in ('draft', 'in_review')
join designs on designs.id = proposals.design and readable(designs, drafts.account)
join members on members.team = designs.team and members.account = drafts.account and members.role in ('editor', 'admin')
join accounts on accounts.id = drafts.account and accounts.suspended_at is null
where drafts.is_shared;

-- Its writer sees a shared answer, and so do the other authors who can still edit, except the one who made the point.
create function sees_answer(answer shared_answers, viewer uuid) returns boolean language sql stable as $$
    select answer.account = viewer or exists (
        select from proposals
        join threads on threads.id = answer.thread and threads.created_by is distinct from viewer
        join members on members.team = threads.team and members.account = viewer and members.role in ('editor', 'admin')
        where proposals.id = answer.proposal and (
            viewer in (proposals.created_by, proposals.successor)
            or exists (select from contributions where document = proposals.id and account = viewer)
        )
    )
$$;

-- The thread in which the review's summary also stands.
alter table reviews add column point uuid references threads on delete set null;
create index reviews_point on reviews (point) where point is not null;

-- Search finds such a summary once, as the comment.
create or replace view remarks as
select comments.id, threads.design, threads.proposal, threads.id as thread, comments.author, comments.via, comments.body,
    left(threads.quote, 300) as quote, comments.created_at as at
from comments
join threads on threads.id = comments.thread
union all
select reviews.id, proposals.design, reviews.proposal, null, reviews.account, reviews.via, reviews.summary, '', reviews.at
from reviews
join proposals on proposals.id = reviews.proposal
where reviews.summary <> '' and reviews.carried_from is null and reviews.point is null;

-- The version whose merge left out the edits with which this proposal began.
alter table proposals add column left_out_of integer;

-- An invited person is asked for a review, and not only for a look.
alter table looks add column is_review boolean not null default false;

-- A revision no longer waits for somebody who has written in it, because that approval cannot count.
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
            ))
            and (asked.requested_by is null or reviews.at >= asked.requested_at)
            and (answering.account = asked.account or answering."group" = asked."group")
    )
group by asked.proposal, asked.account;

select ask_again(id) from teams where id in (
    select team from inbox
    join contributions on contributions.document = inbox.proposal and contributions.account = inbox.account
    where reason = 'review_requested' and (done_at is null or put_away)
);
