//! Decisions as the audit log records them: every immutable field, plus the hash of the text as currently stored.

use model::account::Person;
use model::ids::{DesignId, TeamId};
use serde_json::Value;
use sqlx::PgExecutor;
use uuid::Uuid;

use crate::Writer;
use crate::decode::person;

/// A decision's design and the version it created.
pub type DecisionKey = (DesignId, i32);

pub struct AuditedDecision {
    pub key: DecisionKey,
    /// Who merged.
    pub by: Person,
    /// The audited fields as a JSON object.
    pub fields: Value,
}

/// Lists the team's decisions that have no audit entry yet, oldest first.
pub async fn list_unrecorded(db: impl PgExecutor<'_>, team: TeamId, limit: i64) -> sqlx::Result<Vec<DecisionKey>> {
    let rows = sqlx::query!(
        "
        select decisions.design, decisions.version
        from decisions
        join designs on designs.id = decisions.design
        where decisions.recorded is null and designs.team = $1
        order by decisions.merged_at, decisions.design, decisions.version
        limit $2
        ",
        team.0,
        limit,
    )
    .fetch_all(db)
    .await?;
    Ok(rows.into_iter().map(|row| (DesignId(row.design), row.version)).collect())
}

/// Loads those of these decisions that exist, in the order given. Who merged is separate because it changes when an account is removed.
pub async fn load_decisions(db: impl PgExecutor<'_>, keys: &[DecisionKey]) -> sqlx::Result<Vec<AuditedDecision>> {
    let (designs, versions): (Vec<Uuid>, Vec<i32>) = keys.iter().map(|(design, version)| (design.0, *version)).unzip();
    let rows = sqlx::query!(
        r#"
        select decisions.design, decisions.version, accounts.id as "by?", accounts.name as "by_name?",
            jsonb_build_object(
                'design', designs.id, 'number', designs.number, 'version', decisions.version,
                'proposal', decisions.proposal, 'revision', decisions.revision,
                'merged_at', to_char(decisions.merged_at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"'),
                'title', versions.title,
                -- of the text, and the one that pages show: null when they differ
                'content_hash', case
                    when versions.content_hash = sha256(convert_to(versions.title, 'UTF8') || '\x00'::bytea || convert_to(versions.text, 'UTF8'))
                    then encode(versions.content_hash, 'hex')
                end,
                'why', decisions.why, 'authors', decisions.authors, 'suggesters', decisions.suggesters, 'votes', decisions.votes,
                'gate', decisions.gate, 'practices', decisions.practices, 'risks', decisions.risks, 'settled', decisions.settled
            )
            -- left out when null, so that a decision that has none of them keeps the entry that it always had
            || case when decisions.summary is null then '{}' else jsonb_build_object('summary', decisions.summary) end
            || case when decisions.outcomes is null then '{}' else jsonb_build_object('outcomes', decisions.outcomes) end
            || case when decisions.awaited is null then '{}' else jsonb_build_object('awaited', decisions.awaited) end
            || case when decisions.disagreements is null then '{}' else jsonb_build_object('disagreements', decisions.disagreements) end
            || case when decisions.via is null then '{}' else jsonb_build_object('via', decisions.via) end
            || case when decisions.imported is null then '{}' else jsonb_build_object('imported', decisions.imported) end
            || case when versions.pictures = '{}' and versions.pictures_hash is null then '{}'
                else jsonb_build_object('pictures', versions.pictures, 'pictures_hash', encode(versions.pictures_hash, 'hex')) end
            as "what!"
        from unnest($1::uuid[], $2::integer[]) with ordinality as asked (design, version, place)
        join decisions on decisions.design = asked.design and decisions.version = asked.version
        join designs on designs.id = decisions.design
        join versions on versions.design = decisions.design and versions.number = decisions.version
        left join accounts on accounts.id = decisions.merged_by
        order by asked.place
        "#,
        &designs,
        &versions,
    )
    .fetch_all(db)
    .await?;
    Ok(rows
        .into_iter()
        .map(|row| AuditedDecision { key: (DesignId(row.design), row.version), by: person(row.by, row.by_name), fields: row.what })
        .collect())
}

/// Stores the audit entry numbers of these decisions, counting up from `from`.
pub async fn mark_recorded(db: &mut Writer, keys: &[DecisionKey], from: i64) -> sqlx::Result<()> {
    let (designs, versions): (Vec<Uuid>, Vec<i32>) = keys.iter().map(|(design, version)| (design.0, *version)).unzip();
    sqlx::query!(
        "
        update decisions set recorded = $3 + held.place - 1
        from unnest($1::uuid[], $2::integer[]) with ordinality as held (design, version, place)
        where decisions.design = held.design and decisions.version = held.version
        ",
        &designs,
        &versions,
        from,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Returns the highest entry number that a decision refers to beyond `newest`, the end of the log. If there is one, entries are missing.
pub async fn find_missing_entry(db: impl PgExecutor<'_>, team: TeamId, newest: i64) -> sqlx::Result<Option<i64>> {
    sqlx::query_scalar!(
        "
        select max(decisions.recorded)
        from decisions
        join designs on designs.id = decisions.design
        where designs.team = $1 and decisions.recorded > $2
        ",
        team.0,
        newest,
    )
    .fetch_one(db)
    .await
}
