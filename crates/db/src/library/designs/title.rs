//! A design's title, and whether it follows the text's first heading.

use model::ids::{DesignId, ProposalId};
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::Writer;

/// The title of a proposal's design.
pub struct TitleRow {
    pub design: DesignId,
    pub title: String,
    pub follows: bool,
    /// Whether the proposal is open and its design is neither merged nor archived.
    pub is_being_written: bool,
}

pub async fn find_title(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Option<TitleRow>> {
    let row = sqlx::query!(
        r#"
        select designs.id, designs.title, designs.title_follows,
            designs.version = 0 and designs.archived_at is null and proposals.state in ('draft', 'in_review') as "is_being_written!"
        from proposals
        join designs on designs.id = proposals.design
        where proposals.id = $1
        "#,
        proposal.0,
    )
    .fetch_optional(db)
    .await?;
    Ok(row.map(|row| TitleRow {
        design: DesignId(row.id),
        title: row.title,
        follows: row.title_follows,
        is_being_written: row.is_being_written,
    }))
}

/// Sets the title, which until the first merge is also that of the design's proposal. The design must be locked.
pub async fn update_title(db: &mut Writer, design: DesignId, title: &str, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!(
        "
        with renamed as (update designs set title = $2, changed_at = greatest(changed_at, $3) where id = $1 returning id, version)
        update proposals set title = $2 from renamed where proposals.design = renamed.id and renamed.version = 0
        ",
        design.0,
        title,
        at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

pub async fn update_title_follows(db: &mut Writer, design: DesignId, follows: bool) -> sqlx::Result<()> {
    sqlx::query!("update designs set title_follows = $2 where id = $1", design.0, follows).execute(&mut **db).await?;
    Ok(())
}
