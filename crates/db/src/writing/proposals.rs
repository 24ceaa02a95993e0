//! Queries that create and find proposals.

use model::account::Person;
use model::ids::{AccountId, DesignId, ProposalId, TeamId};
use model::proposal::{ProposalState, ProposalSummary};
use model::status::Status;
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::Writer;
use crate::decode::{parse_enum, person};

mod left_out;
mod page;
mod reviewers;
mod state;

pub use left_out::{find_left_out, find_left_out_of, find_left_out_title, find_rest, find_rest_number, mark_left_out};
pub use page::{find_base_version, find_page, list_revisions};
pub use reviewers::{MemberLookup, find_members_by_email, search_reviewers};
pub use state::{close, hold, list_open, release, reopen};

pub struct NewProposal<'a> {
    pub id: ProposalId,
    pub design: DesignId,
    /// The number within the design, as in P-2.
    pub number: i32,
    pub title: &'a str,
    pub why: &'a str,
    /// The accepted version it is based on.
    pub base: i32,
    pub by: AccountId,
    pub at: OffsetDateTime,
}

/// Inserts a proposal as a draft.
pub async fn insert(db: &mut Writer, new: NewProposal<'_>) -> sqlx::Result<()> {
    sqlx::query!(
        "
        insert into proposals (id, design, number, title, why, base, created_by, created_at)
        values ($1, $2, $3, $4, $5, $6, $7, $8)
        ",
        new.id.0,
        new.design.0,
        new.number,
        new.title,
        new.why,
        new.base,
        new.by.0,
        new.at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Returns the title that it had.
pub async fn update_title(db: &mut Writer, proposal: ProposalId, title: &str) -> sqlx::Result<String> {
    sqlx::query_scalar!(
        "update proposals set title = $2 from proposals as before where proposals.id = $1 and before.id = $1 returning before.title",
        proposal.0,
        title,
    )
    .fetch_one(&mut **db)
    .await
}

pub async fn update_why(db: &mut Writer, proposal: ProposalId, why: &str) -> sqlx::Result<()> {
    sqlx::query!("update proposals set why = $2 where id = $1", proposal.0, why).execute(&mut **db).await?;
    Ok(())
}

/// Lists a design's proposals, newest first, with numbers below `before`. Their statuses leave reviews aside.
pub async fn list(db: impl PgExecutor<'_>, design: DesignId, before: Option<i32>, limit: i64) -> sqlx::Result<Vec<ProposalSummary>> {
    let rows = sqlx::query!(
        r#"
        select proposals.id, proposals.number, proposals.title, proposals.why, proposals.state, proposals.closed_as, proposals.created_at,
            accounts.id as "by?", accounts.name as "by_name?",
            coalesce((select max(revisions.number) from revisions where revisions.proposal = proposals.id), 0) as "revision!"
        from proposals
        left join accounts on accounts.id = proposals.created_by
        where proposals.design = $1 and ($2::integer is null or proposals.number < $2)
        order by proposals.number desc
        limit $3
        "#,
        design.0,
        before,
        limit,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter()
        .map(|row| {
            Ok(ProposalSummary {
                id: ProposalId(row.id),
                number: row.number,
                title: row.title,
                why: row.why,
                awaited: false,
                state: parse_enum(&row.state)?,
                status: Status::of(parse_enum(&row.state)?, row.closed_as.as_deref().map(parse_enum).transpose()?),
                closed_as: row.closed_as.as_deref().map(parse_enum).transpose()?,
                by: person(row.by, row.by_name),
                created: row.created_at,
                revision: row.revision,
            })
        })
        .collect()
}

pub async fn find_by_number(db: impl PgExecutor<'_>, design: DesignId, number: i32) -> sqlx::Result<Option<ProposalId>> {
    let id = sqlx::query_scalar!("select id from proposals where design = $1 and number = $2", design.0, number).fetch_optional(db).await?;
    Ok(id.map(ProposalId))
}

/// Returns the proposal's number within its design.
pub async fn find_number(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<i32> {
    sqlx::query_scalar!("select number from proposals where id = $1", proposal.0).fetch_one(db).await
}

/// A proposal's design, team and write state.
pub struct ProposalInfo {
    pub design: DesignId,
    pub team: TeamId,
    /// The design's title.
    pub title: String,
    /// What an export needs to reproduce the design's imported file.
    pub imported: Option<serde_json::Value>,
    pub state: ProposalState,
    /// Who has put the text on hold.
    pub held_by: Option<Person>,
    /// Whether the design is archived.
    pub archived: bool,
}

/// Returns a proposal's team slug, design number and own number.
pub async fn find_address(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Option<(String, i32, i32)>> {
    let query = sqlx::query!(
        "
        select teams.slug, designs.number as design, proposals.number
        from proposals
        join designs on designs.id = proposals.design
        join teams on teams.id = designs.team
        where proposals.id = $1
        ",
        proposal.0,
    );
    Ok(query.fetch_optional(db).await?.map(|row| (row.slug, row.design, row.number)))
}

pub async fn find_info(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Option<ProposalInfo>> {
    let row = sqlx::query!(
        r#"
        select designs.id as design, designs.team, designs.title, designs.imported, designs.archived_at is not null as "archived!",
            proposals.state, proposals.held_at is not null as "held!", holders.id as "holder?", holders.name as "holder_name?"
        from proposals
        join designs on designs.id = proposals.design
        left join accounts as holders on holders.id = proposals.held_by
        where proposals.id = $1
        "#,
        proposal.0,
    )
    .fetch_optional(db)
    .await?;
    row.map(|row| {
        Ok(ProposalInfo {
            design: DesignId(row.design),
            team: TeamId(row.team),
            title: row.title,
            imported: row.imported,
            state: parse_enum(&row.state)?,
            held_by: row.held.then(|| person(row.holder, row.holder_name)),
            archived: row.archived,
        })
    })
    .transpose()
}
