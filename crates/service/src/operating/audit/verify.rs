//! Verifies a team's audit log: the chain is intact, and the stored decisions still match it.

use std::collections::{BTreeSet, HashMap};

use data_encoding::HEXLOWER_PERMISSIVE;
use db::audit::{AuditEntry, DecisionKey};
use db::teams::TeamRow;
use model::ids::{DesignId, TeamId};
use serde_json::Value;

use super::chain::AuditChain;
use super::names::{HASHES, withhold};
use super::{IMPORT_CORRECTED, MERGED};
use crate::{Error, Result, Service};

/// Entries verified per batch; their decisions' votes are in memory meanwhile.
const BATCH_SIZE: i64 = 200;

/// Fields that an entry has only if its decision has them, so that adding one afterwards is noticed.
const OPTIONAL: [&str; 6] = ["summary", "outcomes", "awaited", "via", "imported", "pictures"];

/// The newest entry of a team's audit log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditHead {
    /// The team's slug.
    pub team: String,
    /// The entry's number, or 0 if the log is empty.
    pub nth: i64,
    /// In hex.
    pub hash: String,
}

/// The result of verifying a team's audit log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AuditReport {
    /// The team's slug.
    pub team: String,
    /// How many entries are valid, counted from the first.
    pub valid: i64,
    /// What is wrong with the next entry.
    pub error: Option<String>,
    /// The number of the entry that has the expected hash.
    pub expected_at: Option<i64>,
}

/// The decisions as they are stored now.
type StoredDecisions = HashMap<DecisionKey, Value>;

impl Service {
    /// Returns the newest entry of one team's log or of every team's, for the operator to store elsewhere.
    pub async fn audit_heads(&self, slug: Option<&str>) -> Result<Vec<AuditHead>> {
        let mut heads = Vec::new();
        for team in self.audited_teams(slug).await? {
            let chain = AuditChain::after(team.id, db::audit::find_head(&self.db, team.id).await?);
            heads.push(AuditHead { team: team.slug, nth: chain.newest_number(), hash: HEXLOWER_PERMISSIVE.encode(chain.hash()) });
        }
        Ok(heads)
    }

    /// Verifies one team's log or every team's, up to the first invalid entry. `expected` is a hash in hex to look for on the way.
    pub async fn audit_verify(&self, slug: Option<&str>, expected: Option<&str>) -> Result<Vec<AuditReport>> {
        let no_hash = || Error::invalid("head", "This is not a valid hash. Give all 64 hex digits, as “quorum audit head” prints them.");
        let parse_hash = |expected: &str| {
            HEXLOWER_PERMISSIVE.decode(expected.trim().as_bytes()).ok().filter(|hash| hash.len() == 32).ok_or_else(no_hash)
        };
        let expected = expected.map(parse_hash).transpose()?;
        let mut found = Vec::new();
        for team in self.audited_teams(slug).await? {
            let mut checked = AuditReport { team: team.slug, ..AuditReport::default() };
            self.verify_team(team.id, expected.as_deref(), &mut checked).await?;
            found.push(checked);
        }
        Ok(found)
    }

    async fn audited_teams(&self, slug: Option<&str>) -> Result<Vec<TeamRow>> {
        let teams = db::teams::list(&self.db, slug).await?;
        match slug {
            Some(slug) if teams.is_empty() => Err(Error::missing(format!("There is no team {slug}."))),
            _ => Ok(teams),
        }
    }

    async fn verify_team(&self, team: TeamId, expected: Option<&[u8]>, found: &mut AuditReport) -> Result<()> {
        let mut chain = AuditChain::after(team, None);
        found.expected_at = (expected == Some(chain.hash())).then_some(0);
        // The entries whose decision is among the corrected ones, until a later entry says so too.
        let mut unexplained = BTreeSet::new();
        loop {
            let links = db::audit::list(&self.db, team, found.valid, BATCH_SIZE).await?;
            if links.is_empty() {
                let lost =
                    unexplained.first().map(|nth| format!("it is missing: no entry says that the decision in entry {nth} was corrected"));
                found.error = self.check_truncation(team, found.valid).await?.or(lost);
                return Ok(());
            }
            let keys: Vec<DecisionKey> = links.iter().filter_map(|link| decision(&link.entry)).map(|(key, _)| key).collect();
            let stored: StoredDecisions =
                db::audit::load_decisions(&self.db, &keys).await?.into_iter().map(|stored| (stored.key, stored.fields)).collect();
            // After the decisions, so that one which is corrected meanwhile is among these.
            let entries = links[0].nth..=links[links.len() - 1].nth;
            let corrected: HashMap<i64, Value> = db::audit::load_corrected(&self.db, team, entries).await?.into_iter().collect();
            unexplained.extend(corrected.keys().copied());
            for link in &links {
                if let Some(nth) = replaced_entry(&link.entry) {
                    unexplained.remove(&nth);
                }
                if let Err(why) = chain.verify_next(link).and_then(|()| check_decision(link, &stored, corrected.get(&link.nth))) {
                    found.error = Some(why);
                    return Ok(());
                }
                found.valid = link.nth;
                if expected == Some(link.hash.as_slice()) {
                    found.expected_at = Some(link.nth);
                }
            }
        }
    }

    /// Returns an error message if a decision refers to an entry beyond the end of the log.
    async fn check_truncation(&self, team: TeamId, newest: i64) -> Result<Option<String>> {
        let lost = db::audit::find_missing_entry(&self.db, team, newest).await?;
        Ok(lost.map(|nth| format!("it and all later entries are missing: a decision refers to entry {nth}")))
    }
}

/// Returns the decision in an entry, if there is one.
fn decision(entry: &str) -> Option<(DecisionKey, Value)> {
    let mut entry: Value = serde_json::from_str(entry).ok()?;
    let what = entry.get("did").is_some_and(|action| action == MERGED).then(|| entry["what"].take())?;
    let design = what["design"].as_str()?.parse().ok()?;
    Some(((DesignId(design), i32::try_from(what["version"].as_i64()?).ok()?), what))
}

/// Returns the number of the entry whose decision this one corrects.
fn replaced_entry(entry: &str) -> Option<i64> {
    let entry: Value = serde_json::from_str(entry).ok()?;
    entry["what"]["replaces"].as_i64().filter(|_| entry["did"] == IMPORT_CORRECTED)
}

/// Checks that a stored decision still matches its entry. Fields that it does not know of are ignored, except [`OPTIONAL`] ones.
fn check_decision(link: &AuditEntry, stored: &StoredDecisions, corrected: Option<&Value>) -> std::result::Result<(), String> {
    let Some((key, recorded)) = decision(&link.entry) else { return Ok(()) };
    let name = format!("version {} of D-{}", recorded["version"], recorded["number"]);
    let stored = corrected.or(stored.get(&key)).ok_or_else(|| format!("its decision, {name}, has been deleted"))?;
    let stored = if recorded.get(HASHES).is_some() { &withhold(stored) } else { stored };
    if let Some(field) = OPTIONAL.into_iter().find(|field| stored.get(*field).is_some() && recorded.get(*field).is_none()) {
        return Err(format!("“{field}” of the decision on {name} is not in the audit log"));
    }
    let differs = |(field, value): &(&String, &Value)| stored.get(field.as_str()) != Some(*value);
    let hashed = recorded[HASHES].as_object().into_iter().flatten().find(|(field, hash)| stored[HASHES].get(field.as_str()) != Some(*hash));
    match hashed.or_else(|| recorded.as_object().into_iter().flatten().find(differs)) {
        None => Ok(()),
        Some((field, _)) if field == "content_hash" => Err(format!("the text of {name} does not match the audit log")),
        Some((field, _)) => Err(format!("“{field}” of the decision on {name} does not match the audit log")),
    }
}
