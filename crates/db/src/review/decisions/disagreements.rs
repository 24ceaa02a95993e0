//! The disagreements that decisions keep. People are stored by id, so that erasing one leaves no name behind.

use model::decision::Disagreement;
use model::ids::{AccountId, DesignId, RiskId, ThreadId};
use serde::{Deserialize, Serialize};
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;

/// One entry of `decisions.disagreements`.
#[derive(Debug, Serialize, Deserialize)]
pub struct StoredDisagreement {
    pub id: RiskId,
    /// `None` if the account had been deleted before the merge.
    pub by: Option<AccountId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub via: Option<String>,
    pub words: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<ThreadId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub overruled: Option<StoredOverride>,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct StoredOverride {
    pub by: Option<AccountId>,
    pub reason: String,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

impl StoredDisagreement {
    pub(super) fn new(disagreement: &Disagreement) -> Self {
        let Disagreement { id, by, words, thread, overruled, .. } = disagreement.clone();
        let overruled = overruled.map(|overruled| StoredOverride { by: overruled.by.id, reason: overruled.reason, at: overruled.at });
        Self { id, by: by.id, via: by.via, words, thread, overruled }
    }
}

/// A decision that keeps disagreements.
pub struct DisputedDecision {
    pub version: i32,
    /// The proposal's number.
    pub proposal: i32,
    pub disagreements: Vec<StoredDisagreement>,
    /// The names in it that must not be shown.
    pub erased_names: Vec<String>,
}

/// Lists those of a design, oldest first, or only that of one version.
pub async fn list_disputed(db: impl PgExecutor<'_>, design: DesignId, only: Option<i32>) -> sqlx::Result<Vec<DisputedDecision>> {
    let query = sqlx::query!(
        r#"
        select decisions.version as "version!", proposals.number as "proposal!", decisions.erased_names as "erased_names!",
            decisions.disagreements as "disagreements!: Json<Vec<StoredDisagreement>>"
        from decisions
        join proposals on proposals.id = decisions.proposal
        where decisions.design = $1 and ($2::integer is null or decisions.version = $2) and decisions.disagreements is not null
        order by decisions.version
        "#,
        design.0,
        only,
    );
    let decisions = query.fetch_all(db).await?.into_iter().map(|row| DisputedDecision {
        version: row.version,
        proposal: row.proposal,
        disagreements: row.disagreements.0,
        erased_names: row.erased_names,
    });
    Ok(decisions.collect())
}
