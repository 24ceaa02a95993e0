-- What a meeting concluded about a point. It is posted at once, so a draft never has it.
alter table comments
    drop constraint comments_outcome_check,
    add constraint comments_outcome_check check (outcome in ('done', 'wont_do', 'not_yet', 'agreed', 'follow_up', 'parked'));
