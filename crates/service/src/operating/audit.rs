//! A team's audit log: decisions, overrides and changes of members and rules, each entry chained to the previous one by its hash.
//!
//! A change appends its entries just before it commits, so numbers have no gaps, the chain never forks, and a rollback leaves no trace.

use db::audit::{AuditEntry, AuditedDecision, DecisionKey};
use db::history::NewHistoryRow;
use model::ids::{AccountId, TeamId};
use serde_json::{Value, json};

use self::chain::AuditChain;
use crate::change::Change;

pub mod chain;
mod names;
mod verify;

pub use verify::{AuditHead, AuditReport};

/// Decisions appended per statement; their votes and summaries are in memory meanwhile.
const BATCH_SIZE: i64 = 200;

/// An event that is not yet in the log.
pub(crate) struct AuditEvent {
    pub team: TeamId,
    /// `None` for the operator's command line.
    pub by: Option<AccountId>,
    /// The stored name of the action, such as `joined` or `verdict_dismissed`.
    pub action: String,
    /// The details: an object that names people only by id, because an entry can never be erased.
    pub details: Value,
}

/// Logs a history row under the same verb.
impl From<NewHistoryRow> for AuditEvent {
    fn from(NewHistoryRow { team, design, proposal, account, verb, detail: mut details, .. }: NewHistoryRow) -> Self {
        (details["design"], details["proposal"]) = (json!(design), json!(proposal));
        if let Some(fields) = details.as_object_mut().filter(|fields| fields.contains_key("account") || fields.contains_key("accounts")) {
            fields.retain(|field, _| field != "name" && field != "names");
        }
        Self { team, by: account, action: verb, details }
    }
}

/// Appends an event. Only [`Change::commit`] calls this.
pub(crate) async fn append<By>(change: &mut Change<By>, event: AuditEvent, played_by: Option<AccountId>) -> sqlx::Result<()> {
    let mut chain = lock_and_catch_up(change, event.team, None).await?;
    let by = event.by.map(|id| actor_entry(Some(id), played_by));
    let link = chain.next(&json!({ "did": event.action, "by": by, "what": event.details }), change.logged_at());
    db::audit::insert(&mut change.tx, event.team, &[link]).await
}

/// Appends the decisions that the log lacks. Only [`Change::commit`] calls this.
pub(crate) async fn append_decisions<By>(change: &mut Change<By>, team: TeamId, played_by: Option<AccountId>) -> sqlx::Result<()> {
    lock_and_catch_up(change, team, played_by).await.map(drop)
}

/// Locks the log and appends the team's decisions that it lacks, including those that are older than the log.
async fn lock_and_catch_up<By>(change: &mut Change<By>, team: TeamId, played_by: Option<AccountId>) -> sqlx::Result<AuditChain> {
    db::audit::lock(&mut *change.tx, team).await?;
    let mut chain = AuditChain::after(team, db::audit::find_head(&mut *change.tx, team).await?);
    loop {
        let keys = db::audit::list_unrecorded(&mut *change.tx, team, BATCH_SIZE).await?;
        if keys.is_empty() {
            return Ok(chain);
        }
        let decided = db::audit::load_decisions(&mut *change.tx, &keys).await?;
        let first = chain.newest_number() + 1;
        let entries = decided.iter().map(|decided| decision_entry(decided, played_by.filter(|_| decided.by.id == change.actor.account)));
        let links: Vec<AuditEntry> = entries.map(|entry| chain.next(&entry, change.logged_at())).collect();
        db::audit::insert(&mut change.tx, team, &links).await?;
        let logged: Vec<DecisionKey> = decided.iter().map(|decided| decided.key).collect();
        db::audit::mark_recorded(&mut change.tx, &logged, first).await?;
    }
}

/// The `did` of an entry that holds a decision.
const MERGED: &str = "merged";
/// And of one whose `replaces` is the number of such an entry that no longer holds.
pub(crate) const IMPORT_CORRECTED: &str = "import_corrected";

fn decision_entry(AuditedDecision { by, fields: details, .. }: &AuditedDecision, played_by: Option<AccountId>) -> Value {
    json!({ "did": MERGED, "by": actor_entry(by.id, played_by), "what": names::withhold(details) })
}

fn actor_entry(id: Option<AccountId>, played_by: Option<AccountId>) -> Value {
    played_by.map_or_else(|| json!({ "id": id }), |player| json!({ "id": id, "played_by": { "id": player } }))
}

/// The member that an event concerns, and who caused it.
#[derive(Clone, Copy)]
pub(crate) struct MemberEvent {
    pub team: TeamId,
    pub account: AccountId,
    pub by: Option<AccountId>,
}

/// Logs an event about a member, and adds their id to `what`.
pub(crate) fn log_member<By>(change: &mut Change<By>, who: MemberEvent, action: &str, mut details: Value) {
    details["account"] = json!({ "id": who.account });
    change.audit_event(AuditEvent { team: who.team, by: who.by, action: action.into(), details });
}
