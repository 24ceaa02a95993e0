//! The templates that a team's admins have written, edited or deleted.

use model::ids::TeamId;
use model::picture::PictureMap;
use model::practice::DesignKind;
use sqlx::PgExecutor;
use sqlx::types::Json;
use uuid::Uuid;

use crate::Writer;
use crate::decode::parse_enum;

#[derive(Default)]
pub struct TemplateRow {
    pub id: Uuid,
    pub name: String,
    pub text: String,
    pub checklist: Option<DesignKind>,
    pub deleted: bool,
}

pub async fn list(db: impl PgExecutor<'_>, team: TeamId) -> sqlx::Result<Vec<TemplateRow>> {
    let rows = sqlx::query!("select id, name, text, checklist, deleted from templates where team = $1", team.0).fetch_all(db).await?;
    rows.into_iter()
        .map(|row| {
            let checklist = row.checklist.as_deref().map(parse_enum).transpose()?;
            Ok(TemplateRow { id: row.id, name: row.name, text: row.text, checklist, deleted: row.deleted })
        })
        .collect()
}

/// Stores a template in place of any with its id. The team must be locked.
pub async fn upsert(db: &mut Writer, team: TeamId, row: &TemplateRow) -> sqlx::Result<()> {
    sqlx::query!(
        "
        insert into templates (team, id, name, text, checklist, deleted) values ($1, $2, $3, $4, $5, $6)
        on conflict (team, id) do update
        set name = excluded.name, text = excluded.text, checklist = excluded.checklist, deleted = excluded.deleted
        ",
        team.0,
        row.id,
        row.name,
        row.text,
        row.checklist.map(String::from),
        row.deleted,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Takes a checklist off the templates that have it.
pub async fn clear_checklist(db: &mut Writer, team: TeamId, checklist: DesignKind) -> sqlx::Result<()> {
    sqlx::query!("update templates set checklist = null where team = $1 and checklist = $2", team.0, checklist.to_string())
        .execute(&mut **db)
        .await?;
    Ok(())
}

/// Lists the paths of the kept files that the whole team can read and that have at most `max_bytes`.
pub async fn list_kept_paths(db: impl PgExecutor<'_>, team: TeamId, max_bytes: usize) -> sqlx::Result<Vec<String>> {
    sqlx::query_scalar!(
        "
        select path from kept_files as kept
        where team = $1 and design is null and octet_length(text) <= $2
            -- a design may have taken its place
            and not exists (select from sources where sources.team = $1 and sources.path = kept.path)
        order by path
        ",
        team.0,
        i32::try_from(max_bytes).unwrap_or(i32::MAX),
    )
    .fetch_all(db)
    .await
}

/// Lists the path, the text and the pictures of some of those files.
pub async fn list_kept(db: impl PgExecutor<'_>, team: TeamId, paths: &[String]) -> sqlx::Result<Vec<(String, String, PictureMap)>> {
    let rows = sqlx::query!(
        r#"
        select path, text, pictures as "pictures: Json<PictureMap>" from kept_files
        where team = $1 and design is null and path = any($2)
        order by path
        "#,
        team.0,
        paths,
    );
    Ok(rows.fetch_all(db).await?.into_iter().map(|row| (row.path, row.text, row.pictures.0)).collect())
}

/// Keeps the pictures in a template's text visible to the whole team. Returns false if one of them is restricted or not the team's.
pub async fn share_pictures(db: &mut Writer, team: TeamId, text: &str) -> sqlx::Result<bool> {
    sqlx::query_scalar!(
        r#"
        with shared as (
            update pictures set in_template = true
            where team = $1 and hash in (select pictures_in($2)) and sees_picture(team, hash)
            returning hash
        )
        select (select count(*) from shared) = (select count(*) from pictures_in($2)) as "all!"
        "#,
        team.0,
        text,
    )
    .fetch_one(&mut **db)
    .await
}
