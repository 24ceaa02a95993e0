-- Search finds a design by the reason why it was ended, until it is reinstated.

create trigger designs_ended_ranking after update of state on designs
    for each row when (old.state in ('superseded', 'withdrawn') or new.state in ('superseded', 'withdrawn'))
    execute function queue_text();

-- A design that an import ended has no reason.
insert into search_queue (design, is_text)
select id, true
from designs
where state in ('superseded', 'withdrawn') and exists (select from history where design = designs.id and verb = 'became');
