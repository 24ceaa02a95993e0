select inbox.id as "entry!", accounts.id as "account?", accounts.name as "name?", said.via as "via?", said.verdict as "verdict?",
    coalesce(said.words, '') as "words!"
from unnest($1::uuid[], $2::timestamptz[]) as untold (id, since)
join inbox on inbox.id = untold.id
join proposals on proposals.id = inbox.proposal
cross join lateral (
    select account, via, verdict, summary as words, at
    from reviews
    where proposal = inbox.proposal and at between untold.since and inbox.at and withdrawn_at is null and dismissed_at is null
        and (inbox.reason in ('verdict', 'watched') or inbox.detail ->> 'within' = 'review' and account = inbox.actor)
        and not exists (
            select from reviews as later
            where later.proposal = reviews.proposal and later.account = reviews.account and later.at > reviews.at
                and later.revision >= reviews.revision and reviews.verdict <> 'comment' and later.verdict not in ('comment', reviews.verdict)
        )
    union all
    select account, null, case when approved then 'approve' else 'request_changes' end, answer, answered_at
    from shares
    where inbox.reason = 'guest_answered' and proposal = inbox.proposal and answered_at between untold.since and inbox.at
    union all
    select coalesce(note_by, created_by), note_via, null, note, created_at
    from revisions
    where (inbox.reason = 'review_requested' and not inbox.detail ? 'nudged' or inbox.detail ->> 'news' = 'sent')
        and proposal = inbox.proposal
        and number = coalesce((inbox.detail ->> 'revision')::integer, (select min(number) from revisions where proposal = inbox.proposal))
    union all
    select merged_by, via, null, coalesce(corrected_summary, summary), merged_at
    from decisions
    where inbox.detail ->> 'news' = 'merged' and design = proposals.design and version = proposals.merged_version
    union all
    select proposals.closed_by, null, null, proposals.close_reason, inbox.at where proposals.closed_at = inbox.at
    union all
    select inbox.actor, null, null, inbox.detail ->> case when inbox.detail ? 'decided' then 'quote' else 'declined' end, inbox.at
) as said
left join accounts on accounts.id = said.account
where said.account is distinct from inbox.account and (said.verdict is not null or said.words <> '')
order by said.verdict is distinct from 'request_changes', said.at
