//! A copy of a merged proposal's resolved threads, stored with the decision because the threads can change afterwards.

use std::collections::HashMap;
use std::hash::BuildHasher;

use model::ids::{DesignId, ThreadId};
use model::thread::{Conclusion, Outcome};
use sqlx::types::Json;

use crate::Writer;

/// Copies the latest `limit` resolved threads into the decision, each with its ending and its last comment. That comment reads as in
/// [`Outcome::with_body`]. A thread that holds nothing but a review's summary is left out, because the vote has those words.
pub async fn save_resolved_threads(
    db: &mut Writer,
    (design, version): (DesignId, i32),
    endings: &HashMap<ThreadId, Conclusion, impl BuildHasher>,
    limit: i64,
) -> sqlx::Result<()> {
    let labels = HashMap::from(Outcome::ALL.map(|outcome| (outcome.as_str(), outcome.label())));
    let endings: HashMap<String, _> = endings.iter().map(|(thread, one)| (thread.to_string(), (one.ending, one.by.id))).collect();
    sqlx::query!(
        "
        update decisions set settled = coalesce((
            select jsonb_agg(
                jsonb_build_object(
                    'thread', threads.id, 'kind', threads.kind, 'quote', threads.quote, 'ending', threads.ended -> 0,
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
                select id, kind, quote, created_by, resolved_by, created_at, $5::jsonb -> threads.id::text as ended
                from threads
                where threads.proposal = decisions.proposal and threads.resolved_at is not null and threads.kind <> 'note' and not only_repeats_reviews(threads.id)
                order by created_at desc, id desc
                limit $3
            ) as threads
            left join accounts as makers on makers.id = threads.created_by
            left join accounts as resolvers
                on resolvers.id = case when threads.ended is null then threads.resolved_by else (threads.ended ->> 1)::uuid end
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
        Json(endings) as _,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}
