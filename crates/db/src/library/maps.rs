//! The texts from which a team's architecture map is built. The map is the same for everyone, so it has no restricted design.

use model::ids::{DesignId, ProposalId, TeamId};
use sqlx::PgExecutor;

/// A design whose accepted text describes an architecture.
pub struct AcceptedDesign {
    pub id: DesignId,
    /// As in D-12.
    pub number: i32,
    pub title: String,
    /// The accepted version.
    pub version: i32,
    /// A hash of its text, because a corrected import gives the number 1 to another text.
    pub tag: i64,
}

/// Lists a team's accepted and implemented designs that describe an architecture, ordered by number.
pub async fn list_accepted(db: impl PgExecutor<'_>, team: TeamId) -> sqlx::Result<Vec<AcceptedDesign>> {
    let rows = sqlx::query!(
        r#"
        select designs.id, designs.number, designs.title, designs.version, hashtextextended(versions.content_hash::text, 0) as "tag!"
        from designs
        join versions on versions.design = designs.id and versions.number = designs.version
        where designs.team = $1 and not designs.restricted and designs.archived_at is null and designs.state in ('accepted', 'implemented')
            -- as the index versions_architecture says it
            and versions.text ~ '[`~]{3}[[:space:]]*architecture'
        order by designs.number
        "#,
        team.0,
    )
    .fetch_all(db)
    .await?;
    Ok(rows
        .into_iter()
        .map(|row| AcceptedDesign { id: DesignId(row.id), number: row.number, title: row.title, version: row.version, tag: row.tag })
        .collect())
}

/// A design that a `see` may name, although it no longer holds or never did.
pub struct EndedDesignRow {
    pub id: DesignId,
    pub number: i32,
    pub title: String,
    pub version: i32,
    /// See [`AcceptedDesign::tag`]. `None` if it has no accepted text that describes an architecture.
    pub tag: Option<i64>,
}

/// Lists a team's designs that are superseded, withdrawn, rejected, deferred, moved or archived, ordered by number.
pub async fn list_ended(db: impl PgExecutor<'_>, team: TeamId) -> sqlx::Result<Vec<EndedDesignRow>> {
    let rows = sqlx::query!(
        r#"
        select designs.id, designs.number, designs.title, designs.version, hashtextextended(versions.content_hash::text, 0) as "tag?"
        from designs
        left join versions on versions.design = designs.id and versions.number = designs.version
            and versions.text ~ '[`~]{3}[[:space:]]*architecture'
        where designs.team = $1 and not designs.restricted and (
            designs.archived_at is not null or designs.state in ('superseded', 'withdrawn')
            or designs.version = 0 and (
                select bool_and(state = 'closed') and bool_or(closed_as is not null) from proposals where design = designs.id
            )
        )
        order by designs.number
        "#,
        team.0,
    )
    .fetch_all(db)
    .await?;
    Ok(rows
        .into_iter()
        .map(|row| EndedDesignRow { id: DesignId(row.id), number: row.number, title: row.title, version: row.version, tag: row.tag })
        .collect())
}

/// An open proposal and the position of its latest saved text.
pub struct OpenProposalRow {
    pub id: ProposalId,
    /// The number within the design, as in P-2.
    pub number: i32,
    pub title: String,
    pub design: DesignId,
    /// As in D-12.
    pub design_number: i32,
    /// The seq of the saved text.
    pub seq: i64,
    /// The accepted version that the text was based on, or 0 for none.
    pub base: i32,
    /// See [`AcceptedDesign::tag`].
    pub base_tag: i64,
}

/// Lists the open proposals of designs that are not archived, superseded or withdrawn, newest designs first.
pub async fn list_open(db: impl PgExecutor<'_>, team: TeamId) -> sqlx::Result<Vec<OpenProposalRow>> {
    let rows = sqlx::query!(
        r#"
        select proposals.id, proposals.number, proposals.title, designs.id as design, designs.number as design_number,
            kept.seq as "seq!", kept.base as "base!",
            (select hashtextextended(content_hash::text, 0) from versions where design = designs.id and number = kept.base) as base_tag
        from designs
        join proposals on proposals.design = designs.id and proposals.state in ('draft', 'in_review')
        -- a revision, or what it was when its writers last paused
        cross join lateral (
            (select seq, base from revisions where proposal = proposals.id order by number desc limit 1)
            union all
            (
                select seq, coalesce((select max(number) from versions where design = proposals.design and created_at <= ended_at), 0)
                from checkpoints
                where document = proposals.id and (first or not before_deletion)
                order by seq desc
                limit 1
            )
            order by seq desc
            limit 1
        ) as kept
        where designs.team = $1 and not designs.restricted and designs.archived_at is null and designs.state not in ('superseded', 'withdrawn')
        order by designs.number desc, proposals.number desc
        "#,
        team.0,
    )
    .fetch_all(db)
    .await?;
    let open = rows.into_iter().map(|row| OpenProposalRow {
        id: ProposalId(row.id),
        number: row.number,
        title: row.title,
        design: DesignId(row.design),
        design_number: row.design_number,
        seq: row.seq,
        base: row.base,
        base_tag: row.base_tag.unwrap_or_default(),
    });
    Ok(open.collect())
}

/// Returns a proposal's saved text at `seq`, or `None` if that checkpoint has been merged into a later checkpoint.
pub async fn find_saved_text(db: impl PgExecutor<'_>, proposal: ProposalId, seq: i64) -> sqlx::Result<Option<String>> {
    sqlx::query_scalar!(
        r#"
        select text as "text!" from revisions where proposal = $1 and seq = $2
        union all
        select text from checkpoints where document = $1 and seq = $2
        limit 1
        "#,
        proposal.0,
        seq,
    )
    .fetch_optional(db)
    .await
}
