-- What a meeting concluded about a point. It has its own column because the previous release fails on a value of `outcome` that it does not
-- know. That release shows these comments as plain replies.
alter table comments add column meeting_outcome text check (meeting_outcome in ('agreed', 'follow_up', 'parked'));
