//! A proposal's conflicts, and its states from before each accepted version arrived.

use bytes::Bytes;
use model::anchor::{AnchorRange, Passage};
use model::conflict::{ConflictFacts, ConflictKind};
use model::ids::{AccountId, ConflictId, DesignId, ProposalId};
use serde::{Deserialize, Serialize};
use sqlx::types::Json;
use sqlx::{PgConnection, PgExecutor};
use time::OffsetDateTime;
use uuid::Uuid;

use crate::Writer;
use crate::decode::parse_enum;

/// Where the proposal's words are. An empty range cannot be anchored, so its neighbour is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, sqlx::Type)]
#[sqlx(type_name = "text", rename_all = "snake_case")]
pub enum Spot {
    /// They are the anchored passage.
    Passage,
    /// They are missing before it.
    Before,
    /// They are missing after it.
    After,
}

#[derive(Clone, Debug)]
pub struct ConflictRow {
    pub id: ConflictId,
    pub version: i32,
    pub kind: ConflictKind,
    pub offline: bool,
    pub theirs: String,
    /// `None` in an empty text.
    pub range: Option<AnchorRange>,
    pub passage: Passage,
    pub spot: Spot,
    /// Whether both replaced the picture whose path is the passage's quote. `theirs` is then the accepted picture's address.
    pub is_picture: bool,
    /// Shared by the conflicts that are resolved alike.
    pub group: Option<Uuid>,
}

impl ConflictRow {
    /// Returns the path of the picture that both replaced.
    pub fn picture(&self) -> Option<&str> {
        self.is_picture.then_some(self.passage.quote.as_str())
    }
}

/// The column `passage`.
#[derive(Debug, Serialize, Deserialize)]
struct StoredPassage {
    #[serde(flatten)]
    passage: Passage,
    #[serde(default)]
    is_picture: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    group: Option<Uuid>,
}

/// A proposal just before an accepted version reached it.
#[derive(Clone, Debug)]
pub struct Arrival {
    pub version: i32,
    /// The Yjs client whose first, deleted character shows that a device has seen the arrival.
    pub marker: u64,
    pub state: Bytes,
}

/// What is stored together with the server edit that merges a version or a late edit into a proposal.
#[derive(Clone, Debug)]
pub struct MergeRecord {
    /// `None` for a late edit, whose row precedes this one.
    pub arrival: Option<Arrival>,
    pub conflicts: Vec<ConflictRow>,
}

/// Stores conflicts, and queues the job that tells the authors (`service::jobs::conflicts`).
pub async fn insert(db: &mut PgConnection, proposal: ProposalId, conflicts: &[ConflictRow], at: OffsetDateTime) -> sqlx::Result<()> {
    if conflicts.is_empty() {
        return Ok(());
    }
    for conflict in conflicts {
        sqlx::query!(
            "
            insert into conflicts (id, proposal, version, kind, offline, theirs, start_at, end_at, passage, spot, created_at)
            values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11)
            ",
            conflict.id.0,
            proposal.0,
            conflict.version,
            conflict.kind.as_str(),
            conflict.offline,
            conflict.theirs,
            conflict.range.as_ref().map(|range| range.start.as_slice()),
            conflict.range.as_ref().map(|range| range.end.as_slice()),
            Json(StoredPassage { passage: conflict.passage.clone(), is_picture: conflict.is_picture, group: conflict.group }) as _,
            conflict.spot as Spot,
            at,
        )
        .execute(&mut *db)
        .await?;
    }
    crate::jobs::insert(db, "conflicts", &serde_json::json!({ "proposal": proposal }), at).await
}

/// Lists the unresolved conflicts, oldest first.
pub async fn list_open(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Vec<ConflictRow>> {
    let rows = sqlx::query!(
        r#"
        select id, version, kind, offline, theirs, start_at, end_at, passage as "passage: Json<StoredPassage>", spot as "spot: Spot"
        from conflicts
        where proposal = $1 and resolution is null
        order by version, id
        "#,
        proposal.0,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter()
        .map(|row| {
            Ok(ConflictRow {
                id: ConflictId(row.id),
                version: row.version,
                kind: parse_enum(&row.kind)?,
                offline: row.offline,
                theirs: row.theirs,
                range: row.start_at.zip(row.end_at).map(|(start, end)| AnchorRange { start, end }),
                is_picture: row.passage.is_picture,
                group: row.passage.group,
                passage: row.passage.0.passage,
                spot: row.spot,
            })
        })
        .collect()
}

/// Returns whether a conflict belongs to a group and was resolved in this way, or `None` if the proposal has no such conflict.
pub async fn is_resolved_in_group(
    db: impl PgExecutor<'_>,
    proposal: ProposalId,
    conflict: ConflictId,
    resolution: &str,
) -> sqlx::Result<Option<bool>> {
    sqlx::query_scalar!(
        r#"
        select (passage->>'group' is not null and resolution is not distinct from $3) as "is_resolved!"
        from conflicts
        where proposal = $1 and id = $2
        "#,
        proposal.0,
        conflict.0,
        resolution,
    )
    .fetch_optional(db)
    .await
}

pub async fn find_facts(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<ConflictFacts> {
    let row = sqlx::query!(
        r#"
        select count(*) filter (where resolution is null) as "open!", coalesce(max(resolved_after), 0) as "resolved_after!"
        from conflicts
        where proposal = $1
        "#,
        proposal.0,
    )
    .fetch_one(db)
    .await?;
    Ok(ConflictFacts { open: u32::try_from(row.open).unwrap_or(u32::MAX), resolved_after: row.resolved_after })
}

/// Returns whether the conflict was still open. Call it under the design's lock, which keeps new revisions out.
pub async fn resolve(db: &mut Writer, conflict: ConflictId, resolution: &str) -> sqlx::Result<bool> {
    let done = sqlx::query!(
        "
        update conflicts
        set resolution = $2, resolved_after = (select coalesce(max(number), 0) from revisions where revisions.proposal = conflicts.proposal)
        where id = $1 and resolution is null
        ",
        conflict.0,
        resolution,
    )
    .execute(&mut **db)
    .await?;
    Ok(done.rows_affected() == 1)
}

/// Returns who merged a version, unless their account is gone.
pub async fn find_merger(db: impl PgExecutor<'_>, design: DesignId, version: i32) -> sqlx::Result<Option<AccountId>> {
    let merger = sqlx::query_scalar!("select merged_by from decisions where design = $1 and version = $2", design.0, version);
    Ok(merger.fetch_optional(db).await?.flatten().map(AccountId))
}

pub async fn insert_arrival(db: impl PgExecutor<'_>, proposal: ProposalId, arrival: &Arrival) -> sqlx::Result<()> {
    sqlx::query!(
        "insert into arrivals (proposal, version, marker, state) values ($1, $2, $3, $4)",
        proposal.0,
        arrival.version,
        arrival.marker.cast_signed(),
        arrival.state.as_ref(),
    )
    .execute(db)
    .await?;
    Ok(())
}

/// Finds the earliest arrival with one of these markers.
pub async fn find_first_arrival(db: impl PgExecutor<'_>, proposal: ProposalId, markers: &[u64]) -> sqlx::Result<Option<Arrival>> {
    let markers: Vec<i64> = markers.iter().map(|marker| marker.cast_signed()).collect();
    let row = sqlx::query!(
        "select version, marker, state from arrivals where proposal = $1 and marker = any($2) order by version limit 1",
        proposal.0,
        &markers,
    )
    .fetch_optional(db)
    .await?;
    Ok(row.map(|row| Arrival { version: row.version, marker: row.marker.cast_unsigned(), state: row.state.into() }))
}
