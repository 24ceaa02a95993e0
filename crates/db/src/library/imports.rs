//! What an import made of each design, and the writes that correct it.

use model::account::Person;
use model::design::DesignState;
use model::ids::{AccountId, DesignId, TeamId};
use model::origin::Origin;
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::Writer;

#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct ImportRow {
    pub number: i32,
    pub title: String,
    pub state: String,
    /// The latest accepted version, or 0.
    pub version: i32,
    pub archived: bool,
    pub successor: Option<i32>,
    pub origin: Json<Origin>,
    /// The members among its authors.
    pub members: Json<Vec<Person>>,
    pub imported_at: OffsetDateTime,
    pub importer: Option<Uuid>,
    /// Of its first proposal.
    pub closed_as: Option<String>,
    pub is_closed: bool,
    /// Whether that proposal's text or pictures are no longer those of the import.
    pub is_edited: bool,
    /// Whether somebody has set its state since, other than by a program's correction.
    pub has_moved_on: bool,
    /// What people have built on it, as the end of "It …".
    pub obstacle: Option<String>,
}

/// Records when an import brought a new design, and whether the design's date is its file's.
pub async fn mark_imported(db: &mut Writer, design: DesignId, origin: &Origin, at: OffsetDateTime) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "update designs set imported_at = $2, dated_at = case when $3 then created_at end where id = $1",
        design.0,
        at,
        origin.date.is_some(),
    );
    query.execute(&mut **db).await.map(drop)
}

/// Lists the imported designs that an account can read, or the one with a number.
pub async fn list(db: impl PgExecutor<'_>, (team, reader): (TeamId, AccountId), number: Option<i32>) -> sqlx::Result<Vec<ImportRow>> {
    sqlx::query_as!(
        ImportRow,
        r#"
        select designs.number, designs.title, designs.state, designs.version, designs.archived_at is not null as "archived!",
            (select number from designs as later where later.id = designs.successor) as successor, sources.origin as "origin!: _",
            jsonb_path_query_array(import_facts(designs), '$.authors[*] ? (@.id != null)') as "members!: _",
            designs.imported_at as "imported_at!", first.created_by as importer, first.closed_as, first.state = 'closed' as "is_closed!",
            head(first.id) > 1 or exists (select from history where proposal = first.id and verb = 'picture') as "is_edited!",
            exists (
                select from history
                where design = designs.id and (
                    verb in ('became', 'reopened') or verb = 'import_corrected' and via is null and detail ->> 'changes' like '%the state from%'
                )
            ) as "has_moved_on!",
            case
                when designs.moved_to is not null then 'was moved to another team'
                when exists (select from proposals where design = designs.id and number > 1) then 'has a later proposal'
                when exists (select from threads where design = designs.id and kind <> 'note') or exists (select from drafts where proposal = first.id)
                    then 'has a comment'
                when exists (select from named_designs where team = $1 and number = designs.number) then 'is named by a pull request'
                when exists (select from history where proposal = first.id and verb = 'sent') then 'was sent for review'
                when first.state = 'closed' and first.closed_at > designs.imported_at then 'was closed after the import'
                when exists (select from shares where proposal = first.id and revoked_at is null) then 'is shared by a link'
            end as obstacle
        from designs
        join sources on sources.design = designs.id and sources.origin is not null
        join proposals as first on first.design = designs.id and first.number = 1
        where designs.team = $1 and designs.imported_at is not null and readable(designs, $2) and ($3::integer is null or designs.number = $3)
        order by designs.number
        "#,
        team.0,
        reader.0,
        number,
    )
    .fetch_all(db)
    .await
}

/// Returns whether `design` is `from`, or one of its successors in turn.
pub async fn is_succeeded_by(db: impl PgExecutor<'_>, from: DesignId, design: DesignId) -> sqlx::Result<bool> {
    sqlx::query_scalar!(
        r#"
        with recursive chain (id) as (select $1::uuid union select successor from designs join chain using (id))
        select exists (select from chain where id = $2) as "is!"
        "#,
        from.0,
        design.0,
    )
    .fetch_one(db)
    .await
}

/// Moves a design's imported decision, with its audited `fields` and its text, to the corrected ones. Returns its audit entry's number.
pub async fn set_decision_aside(db: &mut Writer, team: TeamId, design: DesignId, fields: &serde_json::Value) -> sqlx::Result<i64> {
    let recorded = sqlx::query_scalar!(
        "
        with moved as (
            delete from decisions where design = $2 and version = 1 and imported is not null returning proposal, recorded
        ), unsent as (
            delete from revisions where proposal = (select proposal from moved)
        ), sent as (
            update sources
            set text = coalesce(sources.text, versions.text), version = null, proposal = moved.proposal
            from moved, versions
            where sources.design = $2 and versions.design = $2
        )
        insert into corrected_decisions (team, recorded, design, fields, text)
        select $1, recorded, $2, $3, text from moved, versions where versions.design = $2
        returning recorded
        ",
        team.0,
        design.0,
        fields,
    )
    .fetch_one(&mut **db)
    .await?;
    sqlx::query!("delete from versions where design = $1", design.0).execute(&mut **db).await?;
    Ok(recorded)
}

pub struct Corrected<'a> {
    pub title: &'a str,
    pub state: DesignState,
    pub is_accepted: bool,
    pub successor: Option<DesignId>,
    pub origin: &'a Origin,
    /// Its date, or else the time of the import.
    pub at: OffsetDateTime,
}

/// Leaves the first proposal merged or a draft. Like the import, this is no activity.
pub async fn correct(db: &mut Writer, design: DesignId, new: Corrected<'_>) -> sqlx::Result<()> {
    sqlx::query!(
        "
        with source as (
            update sources set origin = $6 where design = $1
        ), first as (
            update proposals
            set title = $2, created_at = $7, state = case when $4 then 'merged' else 'draft' end, merged_version = case when $4 then 1 end,
                closed_by = null, closed_at = null, close_reason = null, closed_as = null, closed_by_import = false,
                held_by = case when not $4 then held_by end, held_at = case when not $4 then held_at end
            where design = $1
            returning id, held_at
        ), document as (
            update documents set state = case when $4 then 'closed' when held_at is null then 'open' else 'held' end
            from first
            where documents.id = first.id
        )
        update designs
        set title = $2, title_follows = title_follows and title = $2, state = $3, version = case when $4 then 1 else 0 end, successor = $5,
            review_by = case when $3 in ('accepted', 'implemented') then review_by end,
            changed_at = case when changed_at <= imported_at then $7 else changed_at end,
            created_at = $7, dated_at = case when $6 ->> 'date' is not null then $7 end
        where id = $1
        ",
        design.0,
        new.title,
        new.state.as_str(),
        new.is_accepted,
        new.successor.map(|successor| successor.0),
        Json(new.origin) as _,
        new.at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}
