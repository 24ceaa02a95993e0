//! Lists of threads for a proposal's page, an accepted text and the gate.

use model::anchor::{AnchorRange, Passage, Surroundings};
use model::gate::Override;
use model::ids::{ProposalId, ThreadId};
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::{Date, OffsetDateTime};
use uuid::Uuid;

use super::ThreadRow;
use crate::decode::{parse_enum, person};

/// The columns that every thread query selects.
pub(super) struct ThreadColumns {
    pub(super) id: Uuid,
    pub(super) proposal: Option<Uuid>,
    pub(super) origin: Option<Uuid>,
    pub(super) kind: String,
    pub(super) anchor_start: Option<Vec<u8>>,
    pub(super) anchor_end: Option<Vec<u8>>,
    pub(super) quote: String,
    pub(super) quote_before: String,
    pub(super) quote_after: String,
    pub(super) surroundings: Option<Json<Surroundings>>,
    pub(super) revision: Option<i32>,
    pub(super) detached: bool,
    pub(super) created_at: OffsetDateTime,
    pub(super) resolved_at: Option<OffsetDateTime>,
    pub(super) by: Option<Uuid>,
    pub(super) by_name: Option<String>,
    pub(super) resolver: Option<Uuid>,
    pub(super) resolver_name: Option<String>,
    pub(super) answered_at: Option<OffsetDateTime>,
    pub(super) answerer: Option<Uuid>,
    pub(super) answerer_name: Option<String>,
    pub(super) assignee: Option<Uuid>,
    pub(super) assignee_name: Option<String>,
    pub(super) due: Option<Date>,
    pub(super) dismissed_at: Option<OffsetDateTime>,
    pub(super) dismiss_reason: Option<String>,
    pub(super) admin: Option<Uuid>,
    pub(super) admin_name: Option<String>,
}

impl ThreadColumns {
    pub(super) fn into_row(self) -> sqlx::Result<ThreadRow> {
        Ok(ThreadRow {
            id: ThreadId(self.id),
            draft: false,
            proposal: self.proposal.map(ProposalId),
            origin: self.origin.map(ProposalId),
            kind: parse_enum(&self.kind)?,
            range: self.anchor_start.zip(self.anchor_end).map(|(start, end)| AnchorRange { start, end }),
            passage: Passage {
                quote: self.quote,
                before: self.quote_before,
                after: self.quote_after,
                surroundings: self.surroundings.map(|json| json.0),
            },
            revision: self.revision,
            detached: self.detached,
            by: person(self.by, self.by_name),
            created: self.created_at,
            resolved: self.resolved_at.map(|at| (person(self.resolver, self.resolver_name), at)),
            dismissed: self.dismissed_at.zip(self.dismiss_reason).map(|(at, reason)| Override {
                by: person(self.admin, self.admin_name),
                reason,
                at,
            }),
            answered: self.answered_at.map(|_| person(self.answerer, self.answerer_name)),
            assignee: self.assignee.map(|id| person(Some(id), self.assignee_name)),
            due: self.due,
        })
    }
}

/// Lists a proposal's threads, including those moved to the accepted text: open threads first, then newest first.
pub async fn list_by_proposal(db: impl PgExecutor<'_>, proposal: ProposalId, limit: i64) -> sqlx::Result<Vec<ThreadRow>> {
    let rows = sqlx::query_as!(
        ThreadColumns,
        r#"
        select threads.id, threads.proposal, threads.origin, threads.kind, threads.anchor_start, threads.anchor_end, threads.quote,
            threads.quote_before, threads.quote_after, threads.revision, threads.detached, threads.created_at, threads.resolved_at,
            makers.id as "by?", makers.name as "by_name?", resolvers.id as "resolver?", resolvers.name as "resolver_name?",
            threads.answered_at, answerers.id as "answerer?", answerers.name as "answerer_name?",
            assignees.id as "assignee?", assignees.name as "assignee_name?", threads.due, threads.surroundings as "surroundings: _",
            threads.dismissed_at, threads.dismiss_reason, admins.id as "admin?", admins.name as "admin_name?"
        from threads
        left join accounts as makers on makers.id = threads.created_by
        left join accounts as resolvers on resolvers.id = threads.resolved_by
        left join accounts as answerers on answerers.id = threads.answered_by
        left join accounts as admins on admins.id = threads.dismissed_by
        left join members on members.team = threads.team and members.account = threads.assignee
        left join accounts as assignees on assignees.id = members.account
        where threads.proposal = $1 or (threads.proposal is null and threads.origin = $1)
        order by threads.resolved_at is null desc, threads.created_at desc, threads.id desc
        limit $2
        "#,
        proposal.0,
        limit,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter().map(ThreadColumns::into_row).collect()
}

/// Loads these threads, newest first.
pub async fn list_by_ids(db: impl PgExecutor<'_>, threads: &[ThreadId]) -> sqlx::Result<Vec<ThreadRow>> {
    let ids: Vec<Uuid> = threads.iter().map(|thread| thread.0).collect();
    let rows = sqlx::query_as!(
        ThreadColumns,
        r#"
        select threads.id, threads.proposal, threads.origin, threads.kind, threads.anchor_start, threads.anchor_end, threads.quote,
            threads.quote_before, threads.quote_after, threads.revision, threads.detached, threads.created_at, threads.resolved_at,
            makers.id as "by?", makers.name as "by_name?", resolvers.id as "resolver?", resolvers.name as "resolver_name?",
            threads.answered_at, answerers.id as "answerer?", answerers.name as "answerer_name?",
            assignees.id as "assignee?", assignees.name as "assignee_name?", threads.due, threads.surroundings as "surroundings: _",
            threads.dismissed_at, threads.dismiss_reason, admins.id as "admin?", admins.name as "admin_name?"
        from threads
        left join accounts as makers on makers.id = threads.created_by
        left join accounts as resolvers on resolvers.id = threads.resolved_by
        left join accounts as answerers on answerers.id = threads.answered_by
        left join accounts as admins on admins.id = threads.dismissed_by
        left join members on members.team = threads.team and members.account = threads.assignee
        left join accounts as assignees on assignees.id = members.account
        where threads.id = any($1)
        order by threads.created_at desc, threads.id desc
        "#,
        &ids,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter().map(ThreadColumns::into_row).collect()
}

pub async fn count_open(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<i64> {
    sqlx::query_scalar!(r#"select count(*) as "count!" from threads where proposal = $1 and resolved_at is null"#, proposal.0)
        .fetch_one(db)
        .await
}

/// Returns those of `threads` whose creator's account has been deleted or erased.
pub async fn filter_orphaned(db: impl PgExecutor<'_>, threads: &[ThreadId]) -> sqlx::Result<Vec<ThreadId>> {
    let ids: Vec<Uuid> = threads.iter().map(|thread| thread.0).collect();
    let found = sqlx::query_scalar!(
        "select id from threads where id = any($1) and not exists (select from accounts where id = created_by and erased_at is null)",
        &ids
    )
    .fetch_all(db)
    .await?;
    Ok(found.into_iter().map(ThreadId).collect())
}
