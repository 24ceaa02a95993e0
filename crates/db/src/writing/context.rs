//! The proposal that a use case works on, together with its design.

use model::design::DesignState;
use std::collections::HashMap;

use model::account::Person;
use model::ids::{AccountId, DesignId, ProposalId, TeamId};
use model::picture::PictureMap;
use model::practice::DesignKind;
use model::proposal::ProposalState;
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::Date;

use crate::Writer;
use crate::batch::column;
use crate::decode::{parse_enum, person};

/// A proposal and the relevant fields of its design.
#[derive(Clone, Debug)]
pub struct ProposalContext {
    pub proposal: ProposalId,
    /// The number within the design, as in P-2.
    pub number: i32,
    /// The rationale that its creator gave.
    pub why: String,
    pub state: ProposalState,
    pub held: bool,
    /// The date by which the latest revision should be reviewed.
    pub due: Option<Date>,
    /// The accepted version it is based on.
    pub base: i32,
    /// The version it became.
    pub merged_version: Option<i32>,
    /// The picture for each path that its text has or had.
    pub pictures: PictureMap,
    pub by: Person,
    pub design: DesignId,
    pub team: TeamId,
    /// The design's title.
    pub title: String,
    /// The design's kind.
    pub kind: Option<DesignKind>,
    /// The design's latest accepted version.
    pub version: i32,
    /// The lowest number that the design's next version may have.
    pub version_floor: i32,
    /// The lowest number that the proposal's next revision may have.
    pub revision_floor: i32,
    /// Whether the design is archived, and so read-only.
    pub archived: bool,
}

/// Loads the context without locking.
pub async fn find(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Option<ProposalContext>> {
    Ok(load(db, &[proposal]).await?.remove(&proposal))
}

/// Does the same for many.
pub async fn load(db: impl PgExecutor<'_>, proposals: &[ProposalId]) -> sqlx::Result<HashMap<ProposalId, ProposalContext>> {
    let rows = sqlx::query!(
        r#"
        select wanted.id as "proposal!", found.* from unnest((select $1::uuid[])) as wanted (id), lateral (
            select proposals.number, proposals.why, proposals.state, proposals.due, proposals.base, proposals.merged_version,
                proposals.held_at is not null as "held!",
                accepted_pictures(proposals.design, proposals.base) || proposals.pictures as "pictures!: Json<PictureMap>",
                accounts.id as "by?", accounts.name as "by_name?",
                designs.id as design, designs.team, designs.title, coalesce(designs.checklist::text, designs.kind) as kind,
                designs.version, designs.version_floor, proposals.revision_floor, designs.archived_at is not null as "archived!"
            from proposals
            join designs on designs.id = proposals.design
            left join accounts on accounts.id = proposals.created_by
            where proposals.id = wanted.id
            offset 0
        ) as found
        "#,
        &column(proposals, |proposal| proposal.0),
    )
    .fetch_all(db)
    .await?;
    rows.into_iter()
        .map(|row| {
            let proposal = ProposalId(row.proposal);
            let context = ProposalContext {
                proposal,
                number: row.number,
                why: row.why,
                state: parse_enum(&row.state)?,
                held: row.held,
                due: row.due,
                base: row.base,
                merged_version: row.merged_version,
                pictures: row.pictures.0,
                by: person(row.by, row.by_name),
                design: DesignId(row.design),
                team: TeamId(row.team),
                title: row.title,
                kind: row.kind.as_deref().map(parse_enum).transpose()?,
                version: row.version,
                version_floor: row.version_floor,
                revision_floor: row.revision_floor,
                archived: row.archived,
            };
            Ok((proposal, context))
        })
        .collect()
}

/// Moves a draft proposal into review.
pub async fn mark_in_review(db: &mut Writer, proposal: ProposalId) -> sqlx::Result<()> {
    sqlx::query!("update proposals set state = 'in_review' where id = $1 and state = 'draft'", proposal.0).execute(&mut **db).await?;
    Ok(())
}

/// Marks the proposal as merged into `version`, releases any hold and closes its document permanently.
/// An implemented design keeps its built version, also if an import brought that state.
pub async fn mark_merged(db: &mut Writer, context: &ProposalContext, version: i32, state: DesignState) -> sqlx::Result<()> {
    sqlx::query!(
        "update proposals set state = 'merged', merged_version = $2, held_by = null, held_at = null where id = $1",
        context.proposal.0,
        version,
    )
    .execute(&mut **db)
    .await?;
    sqlx::query!("update documents set state = 'closed' where id = $1", context.proposal.0).execute(&mut **db).await?;
    let query = sqlx::query!(
        "
        update designs
        set version = $2, state = $3, built_version = case when state = 'implemented' then version else built_version end,
            built_at = case when state <> 'implemented' or built_version = version then built_at end
        where id = $1
        ",
        context.design.0,
        version,
        state.as_str(),
    );
    query.execute(&mut **db).await.map(drop)
}

/// Returns those of `accounts` that can read a proposal and may at least comment.
pub async fn filter_eligible_reviewers(
    db: impl PgExecutor<'_>,
    proposal: ProposalId,
    accounts: &[AccountId],
) -> sqlx::Result<Vec<AccountId>> {
    let ids: Vec<_> = accounts.iter().map(|account| account.0).collect();
    let found = sqlx::query_scalar!(
        r#"
        select eligible.account as "account!"
        from proposals
        join designs on designs.id = proposals.design
        join eligible on eligible.team = designs.team and eligible.account = any($2) and readable(designs, eligible.account)
        where proposals.id = $1
        "#,
        proposal.0,
        &ids,
    )
    .fetch_all(db)
    .await?;
    Ok(found.into_iter().map(AccountId).collect())
}
