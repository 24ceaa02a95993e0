//! Follow-ups: assigned threads with a date.

use model::account::Person;
use model::decision::{CommentExcerpt, Fate, FollowUp, ThreadOutcome};
use model::ids::{AccountId, DesignId, ProposalId, ThreadId};
use sqlx::PgExecutor;
use time::{Date, OffsetDateTime};

use crate::Writer;
use crate::decode::person;

pub struct NewFollowUp<'a> {
    pub person: AccountId,
    pub due: Date,
    pub words: &'a str,
}

/// Makes a thread a follow-up, and so its person's turn.
pub async fn save_follow_up(db: &mut Writer, thread: ThreadId, new: NewFollowUp<'_>, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!(
        "update threads set assignee = $2, due = $3, follow_up = nullif($4, ''), answered_by = null, answered_at = null where id = $1",
        thread.0,
        new.person.0,
        new.due,
        new.words,
    )
    .execute(&mut **db)
    .await?;
    crate::reminders::restart_for_follow_up(db, thread, at).await
}

/// Makes those of these threads that are follow-ups ordinary threads again.
pub async fn cancel_follow_ups(db: &mut Writer, threads: &[ThreadId]) -> sqlx::Result<()> {
    let ids: Vec<_> = threads.iter().map(|thread| thread.0).collect();
    sqlx::query!("update threads set assignee = null, due = null, follow_up = null where id = any($1) and due is not null", &ids)
        .execute(&mut **db)
        .await?;
    Ok(())
}

/// What a thread was told to do, and by when.
pub struct StoredFollowUp {
    pub due: Date,
    /// Can be empty.
    pub words: String,
}

pub async fn find_follow_up(db: impl PgExecutor<'_>, thread: ThreadId) -> sqlx::Result<Option<StoredFollowUp>> {
    let query = sqlx::query_as!(
        StoredFollowUp,
        r#"select due as "due!", coalesce(follow_up, '') as "words!" from threads where id = $1 and due is not null"#,
        thread.0,
    );
    query.fetch_optional(db).await
}

pub async fn is_follow_up(db: impl PgExecutor<'_>, thread: ThreadId) -> sqlx::Result<bool> {
    sqlx::query_scalar!(r#"select exists (select from threads where id = $1 and due is not null) as "is!""#, thread.0).fetch_one(db).await
}

/// Lists the open follow-ups that were agreed before a proposal's merge, and whose person can still take them.
pub async fn list_agreed_follow_ups(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Vec<ThreadOutcome>> {
    let rows = sqlx::query!(
        r#"
        select threads.id, threads.assignee as "assignee!", threads.due as "due!", coalesce(threads.follow_up, '') as "words!"
        from threads
        join designs on designs.id = threads.design
        join eligible on eligible.team = threads.team and eligible.account = threads.assignee and readable(designs, eligible.account)
        where threads.proposal = $1 and threads.resolved_at is null and threads.due is not null
        "#,
        proposal.0,
    )
    .fetch_all(db)
    .await?;
    let outcomes = rows.into_iter().map(|row| ThreadOutcome {
        thread: ThreadId(row.id),
        fate: Fate::FollowUp,
        words: row.words,
        person: Some(AccountId(row.assignee)),
        due: Some(row.due.to_string()),
    });
    Ok(outcomes.collect())
}

/// Lists by name the members who can read a proposal and comment on it.
pub async fn list_assignable(db: impl PgExecutor<'_>, proposal: ProposalId, limit: i64) -> sqlx::Result<Vec<Person>> {
    let rows = sqlx::query!(
        "
        select accounts.id, accounts.name
        from proposals
        join designs on designs.id = proposals.design
        join eligible on eligible.team = designs.team and readable(designs, eligible.account)
        join accounts on accounts.id = eligible.account
        where proposals.id = $1
        order by lower(accounts.name), accounts.id
        limit $2
        ",
        proposal.0,
        limit,
    )
    .fetch_all(db)
    .await?;
    Ok(rows.into_iter().map(|row| Person { id: Some(AccountId(row.id)), name: row.name, via: None }).collect())
}

/// Lists the accepted text's follow-ups, earliest date first; with a `version`, only its own and the open ones. Their words can be empty.
/// [`list_follow_up_answers`] has their answers.
pub async fn list_follow_ups(
    db: impl PgExecutor<'_>,
    design: DesignId,
    version: Option<i32>,
    now: OffsetDateTime,
    limit: i64,
) -> sqlx::Result<Vec<FollowUp>> {
    let rows = sqlx::query!(
        r#"
        select threads.id, proposals.number, coalesce(threads.follow_up, '') as "words!", threads.due as "due!",
            threads.resolved_at is not null as "done!", threads.due < ($3::timestamptz at time zone usable_zone(teams.time_zone))::date as "past!",
            designs.state in ('superseded', 'withdrawn') as "has_ended!", accounts.id as "person?", accounts.name as "person_name?"
        from threads
        join designs on designs.id = threads.design
        join proposals on proposals.id = threads.origin
        join teams on teams.id = threads.team
        left join members on members.team = threads.team and members.account = threads.assignee
        left join accounts on accounts.id = members.account
        where threads.design = $1 and threads.proposal is null and threads.due is not null
            and (threads.resolved_at is null or $2::integer is null or proposals.merged_version = $2)
        order by threads.due, threads.created_at, threads.id
        limit $4
        "#,
        design.0,
        version,
        now,
        limit,
    )
    .fetch_all(db)
    .await?;
    let follow_ups = rows.into_iter().map(|row| FollowUp {
        thread: ThreadId(row.id),
        proposal: row.number,
        words: row.words,
        person: row.person.map(|id| person(Some(id), row.person_name)),
        due: row.due.to_string(),
        overdue: row.past && !row.done && !row.has_ended,
        paused: row.has_ended && !row.done,
        done: row.done,
        answer: None,
    });
    Ok(follow_ups.collect())
}

/// Returns the newest answer of each of these threads that is a finished follow-up: a Done with words, from after the merge.
pub async fn list_follow_up_answers(db: impl PgExecutor<'_>, threads: &[ThreadId]) -> sqlx::Result<Vec<(ThreadId, CommentExcerpt)>> {
    let ids: Vec<_> = threads.iter().map(|thread| thread.0).collect();
    let rows = sqlx::query!(
        r#"
        select distinct on (threads.id) threads.id as "thread!", left(comments.body, 1000) as "body!", comments.via as "via?",
            accounts.id as "by?", accounts.name as "by_name?"
        from threads
        join proposals on proposals.id = threads.origin
        join versions on versions.design = proposals.design and versions.number = proposals.merged_version
        join comments on comments.thread = threads.id and comments.created_at > versions.created_at
        left join accounts on accounts.id = comments.author
        where threads.id = any($1) and threads.due is not null and threads.resolved_at is not null
            and comments.outcome = 'done' and comments.body <> ''
        order by threads.id, comments.created_at desc, comments.id desc
        "#,
        &ids,
    )
    .fetch_all(db)
    .await?;
    let answers =
        rows.into_iter().map(|row| (ThreadId(row.thread), CommentExcerpt { by: person(row.by, row.by_name).via(row.via), body: row.body }));
    Ok(answers.collect())
}
