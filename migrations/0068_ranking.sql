-- The index of ranked search and of "Decided before". The server fills it in the background, so these tables start empty, and a backup
-- leaves them out. The tables of 0051 stay for `?search=` and for older processes.

-- A design in the index. One without a row waits to be indexed.
create table search_texts (
    design uuid primary key references designs on delete cascade,
    team uuid not null,
    number integer not null,
    -- The number of its words, for BM25, and the length of its vector, for the cosine.
    length integer not null,
    norm double precision not null,
    -- What stands for its decision where none was written.
    opening text not null,
    -- Its texts and decisions as plain lines, in which the passage of a result is found.
    texts jsonb not null,
    -- Its postings once more, so that an edit rewrites only those that differ, and deleting them needs no second index.
    stems text[] not null,
    digests bigint[] not null
);
create index search_texts_team on search_texts (team, number) include (length, norm);

-- A comment or a review's summary in the index.
create table search_remarks (
    id integer primary key generated always as identity,
    -- The id of the comment or review.
    source uuid not null unique,
    design uuid not null references designs on delete cascade,
    team uuid not null,
    number integer not null,
    -- Of the words that were indexed.
    hash bigint not null,
    stems text[] not null
);
create index search_remarks_design on search_remarks (design);

-- Where each stem occurs. A search reads only the index, which needs frequent vacuuming to do so.
create table search_postings (
    team uuid not null,
    -- The design's number.
    number integer not null,
    -- 0 for the design itself.
    remark integer not null,
    -- A bit for the hash of each word before it, and of each after it. They rule out most designs that lack a phrase.
    neighbours integer not null,
    count smallint not null,
    -- 0: the title, 1: the whole design, 2: a remark.
    part smallint not null,
    stem text collate "C" not null
) with (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_insert_scale_factor = 0.02);
create unique index search_postings_stem on search_postings (team, part, stem, number desc, remark desc) include (neighbours, count);

-- The designs that have changed since they were indexed. Writers only append, so none waits for another.
create table search_queue (
    design uuid not null references designs on delete cascade,
    -- False if only a remark has changed.
    is_text boolean not null
);
create index search_queue_design on search_queue (design);

-- Published comments and the summaries of reviews. Unsent ones are in other tables.
create view remarks as
select comments.id, threads.design, threads.proposal, threads.id as thread, comments.author, comments.via, comments.body,
    left(threads.quote, 300) as quote, comments.created_at as at
from comments
join threads on threads.id = comments.thread
union all
select reviews.id, proposals.design, reviews.proposal, null, reviews.account, reviews.via, reviews.summary, '', reviews.at
from reviews
join proposals on proposals.id = reviews.proposal
where reviews.summary <> '' and reviews.carried_from is null;

-- `decision_log` without the sentences that an import wrote, which say nothing about the design.
create view written_decisions as
select design, proposal, version, null as closed_as, merged_at as at, summary,
    case when imported is null then without_authors(why, erased_names) end as why, outcomes, erased_names
from decisions
union all
select design, id, null, closed_as, closed_at,
    case when not exists (
        select from sources where design = proposals.design and starts_with(close_reason, 'Imported from ' || (origin ->> 'path'))
    ) then close_reason end,
    null, null, '{}'
from proposals
where closed_as is not null;

-- How much has to be read for a proposal's text.
create function log_bytes(of_document uuid) returns bigint language sql stable as $$
    with newest as (select seq, octet_length(state) as size from snapshots where document = of_document order by seq desc limit 1)
    select coalesce((select size from newest), 0) + coalesce(sum(octet_length(bytes)), 0)
    from updates
    where document = of_document and seq > coalesce((select seq from newest), 0)
$$;

-- Each posting is looked up by its whole key, whatever the planner believes about the team's size.
create function delete_postings(of_team uuid, of_number integer, of_remark integer, stems text[]) returns void
language sql set enable_seqscan = off as $$
    delete from search_postings where ctid = any(array(
        select found.place
        from unnest(stems) as wanted (stem), unnest(case when of_remark = 0 then '{0,1}' else '{2}' end::smallint[]) as parts (part), lateral (
            select ctid as place
            from search_postings
            where team = of_team and part = parts.part and stem = wanted.stem and number = of_number and remark = of_remark
            offset 0
        ) as found
    ))
$$;

create function forget_postings() returns trigger language plpgsql as $$
begin
    if tg_table_name = 'search_texts' then
        perform delete_postings(old.team, old.number, 0, old.stems);
    else
        perform delete_postings(old.team, old.number, old.id, old.stems);
    end if;
    return null;
end
$$;
create trigger search_texts_postings after delete on search_texts for each row execute function forget_postings();
create trigger search_remarks_postings after delete on search_remarks for each row execute function forget_postings();

-- Triggers fill the queue, so that no writer can forget it, not even an older process.
create function queue_text() returns trigger language plpgsql as $$
begin
    case tg_table_name
        when 'designs' then insert into search_queue values (new.id, true);
        when 'documents' then insert into search_queue select design, true from proposals where id = new.id;
        else insert into search_queue values (new.design, true);
    end case;
    return null;
end
$$;
create trigger designs_ranking after insert or update of title, archived_at on designs for each row execute function queue_text();
create trigger proposals_ranking after insert or update of title, state, closed_as, close_reason on proposals
    for each row execute function queue_text();
create trigger decisions_ranking after insert on decisions for each row execute function queue_text();
-- An erasure updates all decisions of a team, and changes few.
create trigger decisions_changed_ranking after update of summary, why, erased_names on decisions
    for each row when ((old.summary, old.why, old.erased_names) is distinct from (new.summary, new.why, new.erased_names))
    execute function queue_text();
-- `indexed` rises when typing has paused, never with a key press.
create trigger documents_ranking after update of indexed on documents for each row execute function queue_text();

-- An erased name leaves the index with the erasure itself.
create function forget_text() returns trigger language plpgsql as $$
begin
    delete from search_texts where design = new.design;
    return null;
end
$$;
create trigger decisions_erased_ranking after update of erased_names on decisions
    for each row when (old.erased_names <> new.erased_names) execute function forget_text();

-- So do the old words of an edited or deleted comment. Deleting queues the design too, in case the comment is being indexed just then.
create function queue_remark() returns trigger language plpgsql as $$
declare
    remark record := coalesce(new, old);
    changed uuid;
begin
    if tg_op <> 'INSERT' then
        delete from search_remarks where source = old.id;
    end if;
    case tg_table_name
        when 'comments' then changed := (select design from threads where id = remark.thread);
        when 'reviews' then changed := (select design from proposals where id = remark.proposal);
        else changed := remark.design;
    end case;
    -- The design itself may be what is deleted.
    insert into search_queue select id, false from designs where id = changed;
    return null;
end
$$;
create trigger threads_ranking after delete on threads for each row execute function queue_remark();
create trigger comments_ranking after insert or delete or update of body on comments for each row execute function queue_remark();
create trigger reviews_ranking after insert or delete or update of summary on reviews for each row execute function queue_remark();
