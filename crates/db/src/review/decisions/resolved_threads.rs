//! A copy of a merged proposal's resolved threads, stored with the decision because the threads can change afterwards.

use std::collections::HashMap;

use model::ids::DesignId;
use model::thread::Outcome;
use sqlx::types::Json;

use crate::Writer;

/// Copies the latest `limit` threads that were resolved before the merge into the decision, each with its last comment.
/// That comment reads as in [`Outcome::with_body`].
pub async fn save_resolved_threads(db: &mut Writer, design: DesignId, version: i32, limit: i64) -> sqlx::Result<()> {
    let labels = HashMap::from(Outcome::ALL.map(|outcome| (outcome.as_str(), outcome.label())));
    sqlx::query!(
        "
        update decisions set settled = coalesce((
            select jsonb_agg(
                jsonb_build_object(
                    'thread', threads.id, 'kind', threads.kind, 'quote', threads.quote,
                    'by', jsonb_build_object('id', makers.id, 'name', coalesce(makers.name, 'former member')),
                    'resolver', jsonb_build_object('id', resolvers.id, 'name', coalesce(resolvers.name, 'former member')),
                    'last', jsonb_build_object(
                        'by', jsonb_build_object('id', last.id, 'name', coalesce(last.name, 'former member')), 'body', coalesce(last.body, '')
                    )
                )
                order by threads.created_at, threads.id
            )
            from (
                -- the open ones went on to the accepted text
                select id, kind, quote, created_by, resolved_by, answered_by, created_at
                from threads
                where threads.proposal = decisions.proposal and threads.resolved_at is not null
                order by created_at desc, id desc
                limit $3
            ) as threads
            left join accounts as makers on makers.id = threads.created_by
            left join suggestions on suggestions.thread = threads.id
            -- a satisfied starter has become the resolver, but did not decide their suggestion
            left join accounts as resolvers on resolvers.id = case
                when threads.resolved_by <> threads.created_by then threads.resolved_by
                when suggestions.state = 'rejected' then coalesce(threads.answered_by, threads.resolved_by)
                when suggestions.state = 'accepted' then (
                    select landed.account from landed
                    where landed.document = decisions.proposal and landed.cause like 'suggestion ' || threads.id || ' %'
                    order by landed.seq desc
                    limit 1
                )
                else threads.resolved_by
            end
            left join lateral (
                select accounts.id, accounts.name, concat_ws(': ', $4::jsonb ->> comments.outcome, nullif(left(comments.body, 1000), '')) as body
                from comments
                left join accounts on accounts.id = comments.author
                where comments.thread = threads.id
                order by comments.created_at desc, comments.id desc
                limit 1
            ) as last on true
        ), '[]')
        where decisions.design = $1 and decisions.version = $2
        ",
        design.0,
        version,
        limit,
        Json(labels) as _,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}
