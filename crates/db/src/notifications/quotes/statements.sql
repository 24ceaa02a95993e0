select inbox.id as "entry!", accounts.id as "account?", accounts.name as "name?", said.via as "via?", said.verdict as "verdict?",
    coalesce(said.words, '') as "words!", said.is_summary as "is_summary!"
from unnest($1::uuid[], $2::timestamptz[]) as untold (id, since)
join inbox on inbox.id = untold.id
join proposals on proposals.id = inbox.proposal
cross join lateral (
    select account, via, verdict, summary as words, at, false as is_summary
    from reviews
    where proposal = inbox.proposal and at between untold.since and inbox.at and withdrawn_at is null and dismissed_at is null
        and (inbox.reason in ('verdict', 'watched') or inbox.detail ->> 'within' = 'review' and account = inbox.actor)
        and not exists (
            select from reviews as later
            where later.proposal = reviews.proposal and later.account = reviews.account and later.at > reviews.at
                and later.revision >= reviews.revision and reviews.verdict <> 'comment' and later.verdict not in ('comment', reviews.verdict)
        )
    union all
    select account, null, case when approved then 'approve' else 'request_changes' end, answer, answered_at, false
    from shares
    where inbox.reason = 'guest_answered' and proposal = inbox.proposal and answered_at between untold.since and inbox.at
    union all
    select coalesce(note_by, created_by), note_via, null, note, created_at, false
    from revisions
    where (inbox.reason = 'review_requested' and not inbox.detail ? 'nudged' or inbox.detail ->> 'news' = 'sent')
        and proposal = inbox.proposal
        and number = coalesce((inbox.detail ->> 'revision')::integer, (select min(number) from revisions where proposal = inbox.proposal))
    union all
    -- corrected words stand under the name of whoever corrected them
    select case when corrected_summary is null then merged_by else correction.account end,
        case when corrected_summary is null then decisions.via else correction.via end, null, coalesce(corrected_summary, summary), merged_at, true
    from decisions
    left join lateral (
        select history.account, history.via
        from history
        where history.design = decisions.design and verb = 'summary_corrected' and history.detail ->> 'words' = corrected_summary
        order by history.at desc
        limit 1
    ) as correction on true
    where inbox.detail ->> 'news' = 'merged' and design = proposals.design and version = proposals.merged_version
    union all
    select proposals.closed_by, null, null, proposals.close_reason, inbox.at, false where proposals.closed_at = inbox.at
    union all
    select inbox.actor, null, null, inbox.detail ->> case when inbox.detail ? 'decided' then 'quote' else 'declined' end, inbox.at, false
) as said
left join accounts on accounts.id = said.account
where said.account is distinct from inbox.account and (said.verdict is not null or said.words <> '')
order by said.verdict is distinct from 'request_changes', said.at
