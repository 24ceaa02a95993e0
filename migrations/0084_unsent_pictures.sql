-- A picture that was uploaded for a comment is as private as that comment.

-- Only unsent comments have had the picture, so only its uploaders see it.
alter table pictures add column is_unsent boolean not null default false;

create or replace function is_restricted_picture(team uuid, hash bytea) returns boolean language sql stable as $$
    select exists (
        select from pictures
        where pictures.team = is_restricted_picture.team and pictures.hash = is_restricted_picture.hash and not pictures.in_template and (
            select coalesce(bool_and(designs.restricted is not false), pictures.is_unsent)
            from picture_holders
            left join designs on designs.id = picture_holders.design
            where picture_holders.team = pictures.team and picture_holders.hash = pictures.hash
        )
    )
$$;

-- A draft does not call this function, because a holder shows its pictures to all of the design's readers.
create or replace function hold_pictures(holder uuid, writer uuid, words text) returns void language sql as $$
    with named as (
        select pictures.team, pictures.hash
        from designs
        join pictures on pictures.team = designs.team
        where designs.id = holder and pictures.hash in (select pictures_in(words))
    ),
    uploaded as (
        select team, hash from picture_uploads join named using (team, hash) where account = writer
    ),
    used as (
        delete from picture_uploads
        where account = writer and (team, hash) in (select team, hash from uploaded)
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
    where hash in (select hash from uploaded) or not is_restricted_picture(team, hash)
    on conflict do nothing
$$;

-- Whether the viewer sees an unsent answer with the picture. An address alone shows nothing, so the answer's writer must have the file.
create function sees_picture_in_answer(team uuid, hash bytea, viewer uuid) returns boolean language sql stable as $$
    select exists (
        select from picture_uploads as uploads
        join shared_answers on shared_answers.account = uploads.account and strpos(shared_answers.body, encode(uploads.hash, 'hex')) > 0
        join proposals on proposals.id = shared_answers.proposal
        join designs on designs.id = proposals.design and designs.team = uploads.team and readable(designs, viewer)
        where uploads.team = sees_picture_in_answer.team and uploads.hash = sees_picture_in_answer.hash
            and sees_answer(shared_answers, viewer)
    )
$$;
