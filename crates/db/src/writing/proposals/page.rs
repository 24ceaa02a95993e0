//! The data for a proposal's page.

use model::ids::{AccountId, DesignId, ProposalId};
use model::lifecycle::is_retired;
use model::origin::ImportFacts;
use model::proposal::ProposalPage;
use model::revision::RevisionSummary;
use model::role::Role;
use sqlx::PgExecutor;
use sqlx::types::Json;

use crate::decode::{parse_enum, person};
use crate::versions::VersionText;

/// Loads the page as `viewer` sees it, without its revisions, reviews and gate.
pub async fn find_page(db: impl PgExecutor<'_>, proposal: ProposalId, viewer: AccountId, role: Role) -> sqlx::Result<Option<ProposalPage>> {
    let row = sqlx::query_file!("src/writing/proposals/page.sql", proposal.0, viewer.0,).fetch_optional(db).await?;
    row.map(|row| {
        Ok(ProposalPage {
            id: proposal,
            number: row.number,
            title: row.title,
            why: row.why,
            state: parse_enum(&row.state)?,
            by: person(row.by, row.by_name),
            design: DesignId(row.design),
            design_number: row.design_number,
            design_title: row.design_title,
            title_follows: row.title_follows,
            pull_requests: Vec::new(),
            retired: Some(parse_enum(&row.design_state)?).filter(|state| is_retired(*state)),
            version: row.version,
            first_version: row.first_version,
            revision_floor: row.revision_floor,
            base: row.base,
            held_by: row.held.then(|| person(row.holder, row.holder_name)),
            close_reason: row.close_reason,
            closed_as: row.closed_as.as_deref().map(parse_enum).transpose()?,
            merged_version: row.merged_version,
            archived: row.archived,
            imported: row.imported,
            credit: row.facts.map(|Json(facts)| facts.credit("Imported")),
            restricted: row.restricted,
            role,
            wrote: row.wrote,
            took_over: row.took_over,
            asked: row.asked,
            asked_to_look: row.asked_to_look,
            mergeable: false,
            ready: false,
            edited: false,
            changes_requested: false,
            last_reviewed: None,
            verdict: None,
            revisions: Vec::new(),
            open_threads: u32::try_from(row.open_threads).unwrap_or(u32::MAX),
            conflicts: u32::try_from(row.conflicts).unwrap_or(u32::MAX),
            resolved_after: row.resolved_after,
            next: None,
            left_out: None,
            moved_edits: None,
            rest: None,
            awaited: Vec::new(),
            byline: model::next_step::Byline::default(),
            look_from: row.look_from.map(|Json(person)| person),
        })
    })
    .transpose()
}

/// Lists a proposal's latest revisions, newest first.
pub async fn list_revisions(db: impl PgExecutor<'_>, proposal: ProposalId, limit: i64) -> sqlx::Result<Vec<RevisionSummary>> {
    let rows = sqlx::query!(
        r#"
        select revisions.number, revisions.title, revisions.base, revisions.created_at, revisions.via,
            accounts.id as "by?", accounts.name as "by_name?"
        from revisions
        left join accounts on accounts.id = revisions.created_by
        where revisions.proposal = $1
        order by revisions.number desc
        limit $2
        "#,
        proposal.0,
        limit,
    )
    .fetch_all(db)
    .await?;
    Ok(rows
        .into_iter()
        .map(|row| RevisionSummary {
            number: row.number,
            title: row.title,
            by: person(row.by, row.by_name).via(row.via),
            at: row.created_at,
            base: row.base,
        })
        .collect())
}

/// Returns the number and content of a proposal's base version, or `None` for the empty version 0.
pub async fn find_base_version(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Option<(i32, VersionText)>> {
    let row = sqlx::query!(
        r#"
        select versions.number, versions.title, versions.text, versions.pictures as "pictures: sqlx::types::Json<model::picture::PictureMap>"
        from proposals
        join versions on versions.design = proposals.design and versions.number = proposals.base
        where proposals.id = $1
        "#,
        proposal.0,
    )
    .fetch_optional(db)
    .await?;
    Ok(row.map(|row| (row.number, VersionText { title: row.title, text: row.text, pictures: row.pictures })))
}
