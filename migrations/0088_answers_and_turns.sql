-- The changes that an answer carries, each comment's number, and whose review a merge did not wait for.

alter table drafts add column changes jsonb;
alter table comments add column changes jsonb;

alter table decisions add column awaited uuid[];

alter table threads add column number integer;

update threads set number = numbered.number
from (select id, row_number() over (partition by coalesce(proposal, origin) order by created_at, id) as number from threads) as numbered
where numbered.id = threads.id;

-- A trigger, because every way of publishing a comment must number it, also that of the previous release.
create function number_thread() returns trigger language plpgsql as $$
begin
    new.number := 1 + coalesce((
        select max(number) from threads where design = new.design and coalesce(proposal, origin) = coalesce(new.proposal, new.origin)
    ), 0);
    return new;
end
$$;

create trigger threads_number before insert on threads for each row when (new.number is null) execute function number_thread();
