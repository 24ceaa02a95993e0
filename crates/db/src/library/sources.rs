//! The file that each design came from, or is written to.

use model::ids::{DesignId, ProposalId, TeamId};
use model::origin::{ImportFacts, Origin};
use model::picture::PictureMap;
use sqlx::PgExecutor;
use sqlx::types::Json;

use crate::Writer;

pub mod choices;
pub mod committed;
pub mod exchanges;
mod inventory;
mod lookups;
pub mod names;
mod repositories;
mod restricted;
pub mod ties;

pub use inventory::{InventoryRow, list_designs, list_hidden_paths, list_taken_numbers};
pub use lookups::{find_by_path, find_named, find_place, find_repository, find_similar};
pub use repositories::{filter_paths, list_repositories};
pub use restricted::{is_restricted_text, list_restricted_paths};

/// A file as it was last sent.
pub struct SentFile<'a> {
    pub commit: Option<&'a str>,
    pub fingerprint: &'a str,
    /// `None` if it is the text of version 1.
    pub text: Option<&'a str>,
    pub pictures: &'a PictureMap,
    /// The proposal that has its changes.
    pub proposal: Option<ProposalId>,
    /// Or else the version that had them already.
    pub version: Option<i32>,
}

/// Sets a design's path. The constraint `sources_path_key` refuses another design's, unless that was unlinked.
pub async fn set_path(db: &mut Writer, team: TeamId, design: DesignId, path: &str) -> sqlx::Result<()> {
    sqlx::query!(
        "
        with wanted as (delete from skipped_files where team = $2 and path_hash = path_hash($3))
        update sources set path = regexp_replace(path, '[^/]*$', '') || design || '.md' where team = $2 and path = $3 and design <> $1 and unlinked
        ",
        design.0,
        team.0,
        path,
    )
    .execute(&mut **db)
    .await?;
    sqlx::query!(
        "insert into sources (design, team, path) values ($1, $2, $3) on conflict (design) do update set path = $3, unlinked = false",
        design.0,
        team.0,
        path,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

pub async fn set_origin(db: &mut Writer, design: DesignId, origin: &Origin, repository: Option<&str>) -> sqlx::Result<()> {
    sqlx::query!(
        "update sources set origin = $2, name_key = $3, repository = $4 where design = $1",
        design.0,
        Json(origin) as _,
        origin.name.as_deref().and_then(model::references::name_key),
        repository,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

pub async fn set_sent(db: &mut Writer, design: DesignId, file: SentFile<'_>) -> sqlx::Result<()> {
    sqlx::query!(
        "update sources set commit = $2, fingerprint = $3, text = $4, pictures = $5, proposal = $6, version = $7 where design = $1",
        design.0,
        file.commit,
        file.fingerprint,
        file.text,
        Json(file.pictures) as _,
        file.proposal.map(|proposal| proposal.0),
        file.version,
    )
    .execute(&mut **db)
    .await?;
    if let Some((proposal, text)) = file.proposal.zip(file.text) {
        let pictures: Vec<String> = file.pictures.values().filter_map(|picture| picture.source.clone()).collect();
        exchanges::insert(db, proposal, text, &pictures, true).await?;
    }
    Ok(())
}

pub struct SourceRow {
    pub path: String,
    pub fingerprint: Option<String>,
    /// `None` if the file was never sent.
    pub text: Option<String>,
    pub pictures: Json<PictureMap>,
    /// The proposal that has its changes, while that is open.
    pub open: Option<uuid::Uuid>,
}

pub async fn find(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Option<SourceRow>> {
    sqlx::query_as!(
        SourceRow,
        r#"
        select sources.path, sources.fingerprint, sources.pictures as "pictures: _", proposals.id as "open?",
            case when fingerprint is not null then coalesce(sources.text, (select text from versions where design = $1 and number = 1)) end as text
        from sources
        left join proposals on proposals.id = sources.proposal and proposals.state in ('draft', 'in_review')
        where sources.design = $1 and not sources.unlinked
        "#,
        design.0,
    )
    .fetch_optional(db)
    .await
}

pub async fn find_origin(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Option<Origin>> {
    let origin = sqlx::query_scalar!(r#"select origin as "origin: Json<Origin>" from sources where design = $1"#, design.0);
    Ok(origin.fetch_optional(db).await?.flatten().map(|origin| origin.0))
}

/// Returns `None` unless the design came with an archive.
pub async fn find_import_facts(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Option<ImportFacts>> {
    let facts = sqlx::query_scalar!(r#"select import_facts(designs) as "facts: Json<ImportFacts>" from designs where id = $1"#, design.0);
    Ok(facts.fetch_optional(db).await?.flatten().map(|facts| facts.0))
}
