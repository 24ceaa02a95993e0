-- History says who made the large deletion that follows a checkpoint, and what it removed. Earlier checkpoints have none of these values.

alter table checkpoints
    add column deleted_at timestamptz,
    -- null if nobody is known to have made it. No foreign key, as for `authors`
    add column deleted_by uuid,
    -- how much was deleted, from which section, and its first words
    add column deleted jsonb,
    -- lets the room correct the entry when the deletion goes on, or when the text is pasted again
    add column deletion uuid;

create index checkpoints_deleted on checkpoints (document, deleted_at desc, seq desc) where deleted_at is not null;
