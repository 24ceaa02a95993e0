-- Pages no longer number comments.
drop trigger threads_number on threads;
drop function number_thread();
alter table threads drop column number;

-- The note to reviewers is a thread, whose first comment has the thread's id. It is resolved from the start, so that it is nobody's turn,
-- counts among no open comments, and stays behind at the merge.
alter table threads
    drop constraint threads_kind_check,
    add constraint threads_kind_check check (kind in ('blocking', 'question', 'suggestion', 'nit', 'praise', 'note')),
    add constraint threads_note_check check (kind <> 'note' or resolved_at is not null);

-- The event of the sent revision announces a note. A program that waits for comments must not be woken by its own note.
create or replace function discussion_event() returns trigger language plpgsql as $$
begin
    case tg_table_name
        when 'comments' then
            if tg_op = 'UPDATE' then
                perform thread_event(new.thread, new.author, 'edited', new.id);
            elsif not exists (select from threads where id = new.id and kind = 'note') then
                perform thread_event(new.thread, new.author, 'commented', new.id);
            end if;
        when 'suggestions' then perform thread_event(new.thread, null, 'suggested', null);
        when 'landed' then perform thread_event(split_part(new.cause, ' ', 2)::uuid, new.account, 'accepted', null);
        when 'threads' then perform thread_event(new.id, new.resolved_by, case when new.resolved_at is null then 'reopened' else 'resolved' end, null);
    end case;
    return null;
end
$$;

insert into threads (id, team, design, proposal, origin, kind, revision, created_by, created_at, resolved_by, resolved_at, via)
select gen_random_uuid(), designs.team, designs.id, proposals.id, proposals.id, 'note', revisions.number,
    revisions.note_by, revisions.created_at, revisions.note_by, revisions.created_at, revisions.note_via
from revisions
join proposals on proposals.id = revisions.proposal
join designs on designs.id = proposals.design
where revisions.note is not null;

-- Each design already holds the pictures that its notes could show when they were written.
alter table comments disable trigger comments_pictures;
insert into comments (id, thread, author, body, created_at, via)
select threads.id, threads.id, threads.created_by, revisions.note, threads.created_at, threads.via
from threads
join revisions on revisions.proposal = threads.proposal and revisions.number = threads.revision
where threads.kind = 'note';
alter table comments enable trigger comments_pictures;
