-- Who sees a picture is decided by `sees_picture` alone, and `hold_pictures` is the only way for a design to get one.

-- Every upload is recorded, and counts for one design. The row goes with the last of them.
alter table picture_uploads add column unused integer not null default 1 check (unused > 0);

drop function sees_picture(uuid, bytea, uuid);

-- Without a viewer or a design, this says whether the whole team sees the picture.
create function sees_picture(
    team uuid, hash bytea, viewer uuid default null, through_design uuid default null, with_answers boolean default false
) returns boolean language sql stable as $$
    select exists (
        -- The readers of a design that holds it.
        select from picture_holders as holders
        join designs on designs.id = holders.design and (designs.id = through_design or readable(designs, viewer))
        where holders.team = sees_picture.team and holders.hash = sees_picture.hash
    ) or exists (
        -- The whole team, if a template has shown it, or if it belongs to no design and to no unsent comment.
        select from pictures
        where pictures.team = sees_picture.team and pictures.hash = sees_picture.hash and (
            in_template or not is_unsent and not exists (
                select from picture_holders as holders where holders.team = pictures.team and holders.hash = pictures.hash
            )
        )
    ) or exists (
        -- Whoever has an unused upload of it, and those who see it in that person's shared answer.
        select from picture_uploads as uploads
        where uploads.team = sees_picture.team and uploads.hash = sees_picture.hash and (
            uploads.account = viewer
            or with_answers and exists (
                select from shared_answers as answers
                join proposals on proposals.id = answers.proposal
                join designs on designs.id = proposals.design and designs.team = uploads.team and readable(designs, viewer)
                where answers.account = uploads.account and strpos(answers.body, encode(uploads.hash, 'hex')) > 0
                    and sees_answer(answers, viewer)
            )
        )
    )
$$;

-- A design gets a picture that is published in it if the writer has an unused upload, or if the picture reaches nobody new.
create or replace function hold_pictures(holder uuid, writer uuid, words text) returns void language sql as $$
    with named as (
        select pictures.team, pictures.hash
        from designs
        join pictures on pictures.team = designs.team
        where designs.id = holder and pictures.hash in (select pictures_in(words))
            and not exists (select from picture_holders where team = pictures.team and hash = pictures.hash and design = holder)
    ),
    uploaded as (
        -- Locked, so that two designs cannot both use the same upload.
        select team, hash, unused from picture_uploads join named using (team, hash) where account = writer
        order by hash for update of picture_uploads
    ),
    counted as (
        update picture_uploads set unused = unused - 1
        where account = writer and (team, hash) in (select team, hash from uploaded where unused > 1)
    ),
    used as (
        delete from picture_uploads
        where account = writer and (team, hash) in (select team, hash from uploaded where unused = 1)
            -- The writer's draft on another design still needs the upload.
            and not exists (
                select from drafts
                join proposals on proposals.id = drafts.proposal and proposals.design <> holder
                where drafts.account = writer and strpos(drafts.body, encode(picture_uploads.hash, 'hex')) > 0
            )
    ),
    sent as (
        -- The first uploader's comment may still be unsent, so the writer's name replaces that name.
        update pictures set is_unsent = false, brought_by = writer where is_unsent and (team, hash) in (select team, hash from uploaded)
    )
    insert into picture_holders (team, hash, design)
    select team, hash, holder
    from named
    where hash in (select hash from uploaded) or sees_picture(team, hash)
    on conflict do nothing
$$;

-- The triggers only say who has published which words in which design.
create or replace function pictures_written() returns trigger language plpgsql as $$
begin
    case tg_table_name
        when 'updates' then perform hold_pictures(design, new.account, encode(new.bytes, 'escape')) from proposals where id = new.document;
        -- An address that arrived in pieces is whole in these two.
        when 'checkpoints' then perform hold_pictures(design, null, new.text) from proposals where id = new.document;
        when 'revisions' then perform hold_pictures(design, (
            -- The sender is the writer only of a text in which nobody else can have pasted an address.
            select new.created_by
            where new.base = 0 and not exists (select from contributions where document = new.proposal and account <> new.created_by)
        ), new.text) from proposals where id = new.proposal;
        when 'proposals' then perform hold_pictures(new.design, new.created_by, new.why);
        when 'reviews' then perform hold_pictures(design, new.account, new.summary) from proposals where id = new.proposal;
        when 'comments' then perform hold_pictures(design, new.author, new.body) from threads where id = new.thread;
        when 'suggested_edits' then perform hold_pictures(design, created_by, new.replacement) from threads where id = new.thread;
    end case;
    return null;
end
$$;

-- Only processes of format 0085 call these two.
create or replace function is_restricted_picture(team uuid, hash bytea) returns boolean language sql stable as $$
    select not sees_picture(team, hash)
$$;

create or replace function sees_picture_in_answer(team uuid, hash bytea, viewer uuid) returns boolean language sql stable as $$
    select sees_picture(team, hash, viewer, with_answers => true)
$$;
