-- A risk, a re-check and an answer without words are stored as what they are, and what only served older processes goes.

-- A comment with an outcome needs no words.
alter table comments
    drop constraint comments_outcome_check,
    add constraint comments_outcome_check check (outcome in ('done', 'wont_do', 'not_yet', 'agreed', 'risk', 'follow_up', 'parked')),
    drop constraint comments_body_check,
    add constraint comments_body_check check (length(body) <= 20000 and (body <> '' or outcome is not null));

alter table drafts
    drop constraint drafts_body_check,
    add constraint drafts_body_check check (length(body) <= 20000 and (body <> '' or outcome is not null));

-- Nobody edits these comments, so the feed hears nothing and no picture gets a holder. The search index does follow.
alter table comments disable trigger comments_events, disable trigger comments_pictures;

-- An answer without words had its outcome's label as its body.
with label (outcome, body) as (
    values ('done', 'Done'), ('wont_do', 'Won’t do'), ('not_yet', 'Not yet'), ('agreed', 'Agreed'), ('agreed', 'Settled'),
        ('follow_up', 'Follow-up'), ('parked', 'Parked')
), wordings as (
    update earlier_wordings as earlier set body = ''
    from comments
    where comments.id = earlier.comment and (comments.outcome, earlier.body) in (select outcome, body from label)
), unsent as (
    update drafts set body = '' where (outcome, body) in (select outcome, body from label)
)
update comments set body = '' where (outcome, body) in (select outcome, body from label);

-- A risk was a parked point that began with "Risk:" and a no-break space. Somebody who typed that word wrote a plain space.
with risks as (
    update comments set outcome = 'risk', body = substr(body, 7) where outcome = 'parked' and starts_with(body, E'Risk:\u00a0') returning id
)
update earlier_wordings set body = substr(body, 7) where comment in (select id from risks) and starts_with(body, E'Risk:\u00a0');

alter table comments enable trigger comments_events, enable trigger comments_pictures;

-- A comment without words has nothing to find.
create or replace view remarks as
select comments.id, threads.design, threads.proposal, threads.id as thread, comments.author, comments.via, comments.body,
    left(threads.quote, 300) as quote, comments.created_at as at
from comments
join threads on threads.id = comments.thread
where comments.body <> ''
union all
select reviews.id, proposals.design, reviews.proposal, null, reviews.account, reviews.via, reviews.summary, '', reviews.at
from reviews
join proposals on proposals.id = reviews.proposal
where reviews.summary <> '' and reviews.carried_from is null and reviews.point is null;

-- A re-check was a follow-up without a thread. No trigger fires when only the reason changes.
alter table inbox
    drop constraint inbox_reason_check,
    add constraint inbox_reason_check check (reason in (
        'review_requested', 'reply', 'verdict', 'mentioned', 'declined', 'watched', 'guest_answered', 'reader_joined', 'conflict',
        'design_changed', 'nudged', 'comment_time', 'follow_up', 'access_asked', 'access_given', 'recheck'
    ));

update inbox set reason = 'recheck' where reason = 'follow_up' and thread is null;

create or replace function turn_event() returns trigger language plpgsql as $$
begin
    perform proposal_event('proposal.turn', new.proposal, new.actor, jsonb_build_object('person', new.account, 'reason', new.reason));
    return null;
end
$$;

drop function reason_of;

-- Whether an inbox entry waits until its design, which has ended, is reinstated.
create or replace function is_paused(reason text, detail jsonb, proposal_state text, design_state text) returns boolean language sql immutable as $$
    select design_state in ('superseded', 'withdrawn') and (
        reason in ('follow_up', 'recheck') or proposal_state in ('draft', 'in_review')
            and (reason not in ('mentioned', 'access_asked', 'access_given', 'reader_joined') or detail ? 'look')
    )
$$;

-- A team's own checklists join its other ones.
update teams set checklists = coalesce(checklists, '{"own": [], "chosen": {}}') || jsonb_build_object('named', own_checklists)
where own_checklists <> '[]';

alter table teams drop column own_checklists;

-- Every connection is stored with the admin who adds it, so the audit log is read for the last time.
select find_keepers(id) from teams;

create or replace function orphan_connections(of_team uuid, person uuid, of_token uuid default null) returns void language sql as $$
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

drop function find_keepers;

drop trigger teams_comment_days on teams;
drop trigger designs_comment_days on designs;
drop trigger labels_comment_days on labels;
drop function keep_comment_days;

drop trigger teams_browser_approvals on teams;
drop trigger designs_browser_approvals on designs;
drop trigger labels_browser_approvals on labels;
drop function keep_browser_approvals;

drop trigger search_texts_written on search_texts;
drop function outdate_text;

drop trigger history_imported on history;
drop function mark_imported;

alter table pull_requests drop column pipeline;

-- Builds before this one do not compare formats, and read here whether they may start.
update schema_stop set migration = 94;
