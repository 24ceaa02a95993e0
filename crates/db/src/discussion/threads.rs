//! Threads: their anchors, kinds and resolution.

use model::account::Person;
use model::anchor::{AnchorRange, Passage};
use model::gate::Override;
use model::ids::{AccountId, DesignId, ProposalId, TeamId, ThreadId};
use model::thread::{Kind, TurnState};
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::{Date, OffsetDateTime};

use crate::Writer;

mod dismissals;
mod endings;
mod later;
mod list;
mod turns;

pub use dismissals::{dismiss, end_dismissal, end_dismissals, lapse_dismissals};
pub use endings::load_point_facts;
pub use later::{LaterRow, list_after, move_to_proposal};
pub use list::{count_open, filter_orphaned, list_by_ids, list_by_proposal};
pub use turns::{assign, confirm_resolved, list_own_points, mark_answered, reopen, resolve};

pub struct NewThreadRow<'a> {
    pub id: ThreadId,
    pub team: TeamId,
    pub design: DesignId,
    pub proposal: ProposalId,
    pub kind: Kind,
    /// `None` for a thread about the whole document.
    pub range: Option<&'a AnchorRange>,
    /// The text in that range.
    pub passage: &'a Passage,
    /// The latest revision, if the text was identical to it.
    pub revision: Option<i32>,
    pub by: AccountId,
    pub at: OffsetDateTime,
}

/// Inserts a thread. Its first comment must follow in the same transaction.
pub async fn insert(db: &mut Writer, new: NewThreadRow<'_>) -> sqlx::Result<()> {
    sqlx::query!(
        "
        insert into threads (
            id, team, design, proposal, origin, kind, anchor_start, anchor_end, quote, quote_before, quote_after, revision,
            created_by, created_at, surroundings
        )
        values ($1, $2, $3, $4, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14)
        ",
        new.id.0,
        new.team.0,
        new.design.0,
        new.proposal.0,
        new.kind.as_str(),
        new.range.map(|range| range.start.as_slice()),
        new.range.map(|range| range.end.as_slice()),
        new.passage.quote,
        new.passage.before,
        new.passage.after,
        new.revision,
        new.by.0,
        new.at,
        new.passage.surroundings.as_ref().map(Json) as _,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

#[derive(Clone, Debug)]
pub struct ThreadRow {
    pub id: ThreadId,
    /// Whether this is a draft, which only its author sees and which is stored in `drafts`.
    pub draft: bool,
    /// The proposal whose live document it is anchored in, or `None` for the accepted text.
    pub proposal: Option<ProposalId>,
    /// The proposal it was started in.
    pub origin: Option<ProposalId>,
    pub kind: Kind,
    /// `None` for a thread about the whole document.
    pub range: Option<AnchorRange>,
    /// The text it was attached to.
    pub passage: Passage,
    /// The revision it was started on.
    pub revision: Option<i32>,
    /// Whether its text was missing at the last check.
    pub detached: bool,
    pub by: Person,
    pub created: OffsetDateTime,
    /// Who resolved it and when.
    pub resolved: Option<(Person, OffsetDateTime)>,
    /// Set if an admin has taken it off the gate.
    pub dismissed: Option<Override>,
    /// Who marked it as answered.
    pub answered: Option<Person>,
    /// The assignee, as long as they are in the team.
    pub assignee: Option<Person>,
    /// The date of a follow-up.
    pub due: Option<Date>,
}

impl ThreadRow {
    /// Returns the proposal whose page shows the thread.
    pub fn page_proposal(&self) -> Option<ProposalId> {
        self.proposal.or(self.origin)
    }

    /// Returns the fields that decide whose turn it is.
    pub fn turn_state(&self) -> TurnState {
        let assignee = self.assignee.as_ref().and_then(|person| person.id);
        TurnState { resolved: self.resolved.is_some(), answered: self.answered.is_some(), by: self.by.id, assignee }
    }

    /// Returns whether it is a follow-up whose proposal is merged.
    pub fn is_accepted_follow_up(&self) -> bool {
        self.proposal.is_none() && self.due.is_some()
    }

    /// Returns whether the thread is about the whole document.
    pub fn is_about_whole(&self) -> bool {
        self.range.is_none() && self.passage.quote.is_empty()
    }
}

pub async fn find(db: impl PgExecutor<'_>, thread: ThreadId) -> sqlx::Result<Option<ThreadRow>> {
    let row = sqlx::query_as!(
        list::ThreadColumns,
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
        where threads.id = $1
    "#,
        thread.0
    )
    .fetch_optional(db)
    .await?;
    row.map(list::ThreadColumns::into_row).transpose()
}

/// Moves a thread's anchor to where its text is, unless the anchor changed after `row` was read. The quote is left unchanged.
pub async fn reattach(db: impl PgExecutor<'_>, row: &ThreadRow, range: &AnchorRange) -> sqlx::Result<()> {
    sqlx::query!(
        "
        update threads set anchor_start = $3, anchor_end = $4, detached = false
        where id = $1 and anchor_start is not distinct from $2 and proposal is not null
        ",
        row.id.0,
        row.range.as_ref().map(|range| range.start.as_slice()),
        range.start,
        range.end,
    )
    .execute(db)
    .await?;
    Ok(())
}

/// Stores the surroundings of `row`, unless the thread's anchor changed after it was read.
pub async fn update_surroundings(db: impl PgExecutor<'_>, row: &ThreadRow) -> sqlx::Result<()> {
    sqlx::query!(
        "update threads set surroundings = $3 where id = $1 and anchor_start = $2",
        row.id.0,
        row.range.as_ref().map(|range| range.start.as_slice()),
        row.passage.surroundings.as_ref().map(Json) as _,
    )
    .execute(db)
    .await?;
    Ok(())
}

/// Attaches a thread to another passage.
pub async fn attach(db: &mut Writer, thread: ThreadId, range: Option<&AnchorRange>, passage: &Passage) -> sqlx::Result<()> {
    sqlx::query!(
        "
        update threads
        set anchor_start = $2, anchor_end = $3, quote = $4, quote_before = $5, quote_after = $6, surroundings = $7, detached = false
        where id = $1
        ",
        thread.0,
        range.map(|range| range.start.as_slice()),
        range.map(|range| range.end.as_slice()),
        passage.quote,
        passage.before,
        passage.after,
        passage.surroundings.as_ref().map(Json) as _,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Sets whether a thread's text is missing, unless the anchor changed after `row` was read.
pub async fn update_detached(db: impl PgExecutor<'_>, row: &ThreadRow, detached: bool) -> sqlx::Result<()> {
    sqlx::query!(
        "update threads set detached = $3 where id = $1 and anchor_start is not distinct from $2 and proposal is not null",
        row.id.0,
        row.range.as_ref().map(|range| range.start.as_slice()),
        detached,
    )
    .execute(db)
    .await?;
    Ok(())
}

/// Moves a merged proposal's thread to the accepted text.
pub async fn move_to_accepted(db: &mut Writer, thread: ThreadId, range: Option<&AnchorRange>, detached: bool) -> sqlx::Result<()> {
    sqlx::query!(
        "update threads set proposal = null, anchor_start = $2, anchor_end = $3, detached = $4 where id = $1",
        thread.0,
        range.map(|range| range.start.as_slice()),
        range.map(|range| range.end.as_slice()),
        detached,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Another kind ends a dismissal.
pub async fn update_kind(db: &mut Writer, thread: ThreadId, kind: Kind) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "update threads set kind = $2, dismissed_by = null, dismiss_reason = null, dismissed_at = null where id = $1 and kind <> $2",
        thread.0,
        kind.as_str(),
    );
    query.execute(&mut **db).await.map(drop)
}

/// Deletes a thread that has no comments.
pub async fn delete(db: &mut Writer, thread: ThreadId) -> sqlx::Result<()> {
    sqlx::query!("delete from threads where id = $1", thread.0).execute(&mut **db).await?;
    Ok(())
}
