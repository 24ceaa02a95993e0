-- An admin dismisses blocking threads one by one, which replaces the override of all of them.

alter table threads
    add column dismissed_at timestamptz,
    add column dismissed_by uuid references accounts on delete set null,
    add column dismiss_reason text;

-- A new blocking thread has ended such an override, so the override covers all that are open.
update threads
set dismissed_at = overrides.at, dismissed_by = overrides.account, dismiss_reason = overrides.reason
from overrides
where overrides.proposal = threads.proposal and overrides.requirement = 'no_blocking_thread'
    and overrides.revision = (select max(number) from revisions where proposal = overrides.proposal)
    and threads.kind = 'blocking' and threads.resolved_at is null;

delete from overrides
using proposals
where proposals.id = overrides.proposal and proposals.state <> 'merged' and requirement = 'no_blocking_thread';
