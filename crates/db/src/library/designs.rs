//! Queries that create, read, rename, archive and delete designs.

use model::account::Person;
use model::design::DesignState;
use model::ids::{AccountId, DesignId, TeamId};
use model::practice::DesignKind;
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::Writer;
use crate::decode::{parse_enum, person};

mod browse;
mod cards;
mod lifecycle;
mod lines;
mod list;
mod summaries;
mod title;

pub use browse::{Browse, OpenProposal, SortKey, list_matching, list_proposals_in};
pub use cards::{find_existing_numbers, list_cards, search_cards};
pub use lifecycle::{
    LockedDesign, RESTRICTED_TITLE, find_lifecycle, find_standing, find_state, load_standings, lock, update_built, update_moved,
    update_review_by, update_state,
};
pub use lines::{DesignLine, LineProposal, TeamFacts, find_team_facts, load_lines};
pub use list::{DesignPosition, list_recent};
pub use summaries::load_summaries;
pub use title::{TitleRow, find_title, update_title, update_title_follows};

pub struct NewDesign<'a> {
    pub id: DesignId,
    pub team: TeamId,
    /// From [`next_number`].
    pub number: i32,
    /// Already validated.
    pub title: &'a str,
    pub owner: AccountId,
    /// What an export needs to reproduce the imported file. `None` if not imported or if nothing needs preserving.
    pub imported: Option<&'a serde_json::Value>,
    pub kind: Option<DesignKind>,
    pub at: OffsetDateTime,
}

/// Allocates the team's next design number. This locks the team's row until the transaction ends, so call it late.
pub async fn next_number(db: &mut Writer, team: TeamId) -> sqlx::Result<i32> {
    sqlx::query_scalar!(r#"update teams set next_design = next_design + 1 where id = $1 returning next_design - 1 as "number!""#, team.0)
        .fetch_one(&mut **db)
        .await
}

/// Takes a chosen number unless a design has or had it, and lets new designs count on from the highest. The team's row must be locked.
pub async fn claim_number(db: &mut Writer, team: TeamId, number: i32) -> sqlx::Result<bool> {
    let claimed = sqlx::query!(
        "
        update teams set next_design = greatest(next_design, $2 + 1)
        where id = $1 and not exists (select from designs where team = $1 and number = $2)
            and not exists (select from retired_numbers where team = $1 and number = $2)
        ",
        team.0,
        number,
    );
    Ok(claimed.execute(&mut **db).await?.rows_affected() == 1)
}

/// Inserts a design, reserving number 1 for its first proposal.
pub async fn insert(db: &mut Writer, new: NewDesign<'_>) -> sqlx::Result<()> {
    sqlx::query!(
        "
        insert into designs (id, team, number, title, owner, imported, kind, checklist, next_proposal, created_at, changed_at)
        values ($1, $2, $3, $4, $5, $6, $7, $9, 2, $8, $8)
        ",
        new.id.0,
        new.team.0,
        new.number,
        new.title,
        new.owner.0,
        new.imported,
        new.kind.and_then(DesignKind::built_in_key),
        new.at,
        new.kind.and_then(DesignKind::own_id).map(|id| id.0),
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// The data for a design's page, without its proposals.
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct DesignRow {
    pub title: String,
    pub state: DesignState,
    pub owner: Person,
    /// The latest accepted version.
    pub version: i32,
    pub archived: bool,
    /// Whether it has a decision.
    pub decided: bool,
    /// Whether an import accepted its latest version.
    pub is_unreviewed: bool,
    /// Whether a pull request names it.
    pub is_named: bool,
    /// What an export needs to reproduce the imported file.
    pub imported: Option<serde_json::Value>,
}

pub async fn find(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Option<DesignRow>> {
    let row = sqlx::query!(
        r#"
        select title, state, version, archived_at is not null as "archived!", imported,
            owners.id as "owner?", owners.name as "owner_name?",
            exists (select from decisions where decisions.design = designs.id)
                or exists (select from corrected_decisions where design = designs.id)
                or exists (select from proposals where proposals.design = designs.id and closed_as is not null) as "decided!",
            exists (
                select from decisions where design = designs.id and version = designs.version and decisions.imported is not null
            ) as "is_unreviewed!",
            exists (select from named_designs where team = designs.team and number = designs.number) as "is_named!"
        from designs
        left join accounts as owners on owners.id = designs.owner
        where designs.id = $1
        "#,
        design.0,
    )
    .fetch_optional(db)
    .await?;
    row.map(|row| {
        Ok(DesignRow {
            title: row.title,
            state: parse_enum(&row.state)?,
            owner: person(row.owner, row.owner_name),
            version: row.version,
            archived: row.archived,
            decided: row.decided,
            is_unreviewed: row.is_unreviewed,
            is_named: row.is_named,
            imported: row.imported,
        })
    })
    .transpose()
}

/// Allocates the design's next proposal number and marks the design as changed.
pub async fn next_proposal_number(db: &mut Writer, design: DesignId, at: OffsetDateTime) -> sqlx::Result<i32> {
    sqlx::query_scalar!(
        r#"
        update designs set next_proposal = next_proposal + 1, changed_at = greatest(changed_at, $2)
        where id = $1
        returning next_proposal - 1 as "number!"
        "#,
        design.0,
        at,
    )
    .fetch_one(&mut **db)
    .await
}

/// Marks the design as changed. `changed_at` never moves backwards.
pub async fn touch(db: &mut Writer, design: DesignId, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!("update designs set changed_at = greatest(changed_at, $2) where id = $1", design.0, at).execute(&mut **db).await?;
    Ok(())
}

pub async fn find_kind(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Option<DesignKind>> {
    let kind = sqlx::query_scalar!("select coalesce(checklist::text, kind) from designs where id = $1", design.0).fetch_one(db).await?;
    kind.as_deref().map(parse_enum).transpose()
}

/// Sets a design's kind. The design must be locked.
pub async fn update_kind(db: &mut Writer, design: DesignId, kind: Option<DesignKind>, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!(
        "update designs set kind = $2, checklist = $3, changed_at = greatest(changed_at, $4) where id = $1",
        design.0,
        kind.and_then(DesignKind::built_in_key),
        kind.and_then(DesignKind::own_id).map(|id| id.0),
        at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Archives or unarchives a design.
pub async fn update_archived(db: &mut Writer, design: DesignId, archived: bool, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!(
        "
        update designs
        set archived_at = case when $2 then $3::timestamptz end, changed_at = greatest(changed_at, $3)
        where id = $1
        ",
        design.0,
        archived,
        at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Deletes a design and everything that belongs to it. The schema rejects this if the design has a decision.
pub async fn delete(db: &mut Writer, design: DesignId) -> sqlx::Result<()> {
    sqlx::query!(
        "with gone as (delete from designs where id = $1 returning team, number) insert into retired_numbers select team, number from gone",
        design.0,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

pub async fn update_owner(db: &mut Writer, design: DesignId, owner: AccountId) -> sqlx::Result<()> {
    sqlx::query!("update designs set owner = $2 where id = $1", design.0, owner.0).execute(&mut **db).await?;
    Ok(())
}
