-- "Disagree, but go ahead" is a comment by its thread's starter. Withdrawing it removes the outcome, so a thread has at most one.
alter table comments
    drop constraint comments_outcome_check,
    add constraint comments_outcome_check
        check (outcome in ('done', 'wont_do', 'not_yet', 'disagree', 'agreed', 'risk', 'follow_up', 'parked'));
create unique index comments_disagreement on comments (thread) where outcome = 'disagree';

-- A list of `StoredDisagreement`, or null if there is none, so that older records keep their hashes.
-- `retired_risks.risk` can be the `id` of one.
alter table decisions add column disagreements jsonb;
