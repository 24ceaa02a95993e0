-- What tells a passage from equal ones in the text that it was chosen in: see `model::anchor::Surroundings`.
-- Null in the rows that an older release wrote.
alter table threads add column surroundings jsonb;
alter table drafts add column surroundings jsonb;
alter table suggested_edits add column surroundings jsonb;
