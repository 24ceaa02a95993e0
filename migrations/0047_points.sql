-- What a request for review asks for, and what an answer says of a point.

alter table revisions
    -- what changed and what the reviewers should look at, as Markdown; it is outside content_hash
    add column note text check (length(note) between 1 and 20000),
    -- whoever sends the revision again can replace the note
    add column note_by uuid references accounts on delete set null;

create function note_written() returns trigger language plpgsql as $$
begin
    perform hold_pictures(design, new.note_by, new.note) from proposals where id = new.proposal;
    return null;
end
$$;

create trigger revisions_note_pictures after insert or update of note on revisions
for each row when (strpos(new.note, '/pictures/') > 0) execute function note_written();

-- The sections that a person or a group is asked to read. Those who are asked through a group or as owners have no row in review_requests, and
-- giving them one would change whom the proposal waits for.
create table reading_lists (
    proposal uuid not null references proposals on delete cascade,
    account uuid references accounts on delete cascade,
    "group" uuid references groups on delete cascade,
    -- heading paths, such as [["Design", "Storage"]]; empty: everything
    sections jsonb not null,
    constraint reading_lists_one check (num_nonnulls(account, "group") = 1),
    constraint reading_lists_key unique nulls not distinct (proposal, account, "group")
);

-- An answer without words has its outcome's label as its body, so the previous release shows and publishes it as a plain reply.
alter table drafts add column outcome text check (outcome in ('done', 'wont_do', 'not_yet'));
alter table comments add column outcome text check (outcome in ('done', 'wont_do', 'not_yet'));
