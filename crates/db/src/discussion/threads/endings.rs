//! The facts from which the endings of points are derived.

use std::collections::HashMap;

use model::decision::Fate;
use model::ids::ThreadId;
use model::thread::{PointFacts, Statement};
use sqlx::PgConnection;
use sqlx::types::Json;
use uuid::Uuid;

use crate::decode::{parse_enum, person};

/// Loads the facts of each thread that is a point of a review, with the start of each comment's Markdown.
pub async fn load_point_facts(db: &mut PgConnection, threads: &[ThreadId]) -> sqlx::Result<HashMap<ThreadId, PointFacts>> {
    let ids: Vec<Uuid> = threads.iter().map(|thread| thread.0).collect();
    let mut statements = list_statements(db, &ids).await?;
    let mut points = HashMap::new();
    for row in sqlx::query_file!("src/discussion/threads/endings.sql", &ids).fetch_all(db).await? {
        let kind = parse_enum(&row.kind)?;
        let state = row.suggestion.as_deref().map(parse_enum).transpose()?;
        let unsorted = if row.was_open { Fate::default_for(kind) } else { Fate::Dropped };
        let facts = PointFacts {
            kind,
            starter: person(row.starter, row.starter_name),
            opening: row.opening,
            statements: statements.remove(&row.id).unwrap_or_default(),
            suggestion: state.map(|state| (state, person(row.decider, row.decider_name))),
            overruled: row.overruled.map(|reason| (person(row.admin, row.admin_name), reason)),
            approved: row.approved,
            merged_as: row.is_merged.then(|| row.fate.map_or(unsorted, |Json(fate)| fate)),
            is_summary: row.is_summary,
            is_due: row.is_due,
            is_answered: row.is_answered,
            is_resolved: row.is_resolved,
        };
        points.insert(ThreadId(row.id), facts);
    }
    Ok(points)
}

/// Lists, up to the merge, each thread's newest comment with each outcome and its newest plain answer, oldest first.
async fn list_statements(db: &mut PgConnection, threads: &[Uuid]) -> sqlx::Result<HashMap<Uuid, Vec<Statement>>> {
    let query = sqlx::query!(
        r#"
        select newest.thread as "thread!", newest.outcome as "outcome?", left(newest.body, 1000) as "body!", newest.created_at as "at!",
            accounts.id as "by?", accounts.name as "by_name?"
        from (
            select distinct on (comments.thread, comments.outcome)
                comments.id, comments.thread, comments.author, comments.outcome, comments.body, comments.created_at
            from threads
            join proposals on proposals.id = coalesce(threads.proposal, threads.origin)
            left join decisions on decisions.design = threads.design and decisions.proposal = proposals.id
            join comments on comments.thread = threads.id and comments.created_at <= coalesce(decisions.merged_at, 'infinity')
            where threads.id = any($1) and (
                comments.outcome is not null
                -- The authors and the assignee answer a reviewer, and anybody answers an author.
                or comments.author is distinct from threads.created_by and (
                    comments.author = threads.assignee
                    or array[comments.author, threads.created_by] && (
                        array[proposals.created_by, proposals.successor]
                        || array(select account from contributions where document = proposals.id)
                    )
                )
            )
            order by comments.thread, comments.outcome, comments.created_at desc, comments.id desc
        ) as newest
        left join accounts on accounts.id = newest.author
        order by newest.created_at, newest.id
        "#,
        threads,
    );
    let mut statements: HashMap<Uuid, Vec<Statement>> = HashMap::new();
    for row in query.fetch_all(db).await? {
        let outcome = row.outcome.as_deref().map(parse_enum).transpose()?;
        statements.entry(row.thread).or_default().push(Statement { by: person(row.by, row.by_name), outcome, words: row.body, at: row.at });
    }
    Ok(statements)
}
