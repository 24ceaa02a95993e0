//! Proving a team's record: the chain holds, and what was decided still reads as it was recorded.

use std::collections::HashMap;

use app::error::{AppError, Result};
use app::model::ids::{DesignId, TeamId};
use data_encoding::HEXLOWER_PERMISSIVE;
use serde_json::Value;

use super::MERGED;
use super::chain::Chain;
use crate::db;
use crate::db::audit::{Key, Link};
use crate::db::teams::TeamRow;
use crate::service::Service;
use crate::service::fault::Shown;

/// Entries looked at in one go: their decisions' votes are in memory meanwhile.
const BATCH: i64 = 200;

/// The newest entry of a team's record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Head {
    /// The team's name in links.
    pub team: String,
    /// The entry's number; 0: nothing was recorded yet.
    pub nth: i64,
    /// Its hash, hex.
    pub hash: String,
}

/// What was found in a team's record.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Checked {
    /// The team's name in links.
    pub team: String,
    /// How many entries are right, from the first on.
    pub right: i64,
    /// What is wrong with the one after them.
    pub wrong: Option<String>,
    /// The number of the entry whose hash was looked for.
    pub kept: Option<i64>,
}

/// Decisions as they read now.
type Now = HashMap<Key, Value>;

impl Service {
    /// The newest entry of a team's record, or of every team's: to be kept elsewhere.
    pub async fn audit_heads(&self, slug: Option<&str>) -> Result<Vec<Head>> {
        let mut heads = Vec::new();
        for team in self.recorded_teams(slug).await? {
            let chain = Chain::after(team.id, db::audit::head(&self.db, team.id).await.shown()?);
            heads.push(Head { team: team.slug, nth: chain.newest(), hash: HEXLOWER_PERMISSIVE.encode(chain.hash()) });
        }
        Ok(heads)
    }

    /// Checks a team's record, or every team's, from the first entry to the first that is wrong; `kept` is a hash that is looked for on the way, hex.
    pub async fn audit_verify(&self, slug: Option<&str>, kept: Option<&str>) -> Result<Vec<Checked>> {
        let no_hash = || AppError::invalid("head", "This is no hash of an entry. Give all 64 digits, as “quorum audit head” prints them.");
        let whole =
            |kept: &str| HEXLOWER_PERMISSIVE.decode(kept.trim().as_bytes()).ok().filter(|hash| hash.len() == 32).ok_or_else(no_hash);
        let kept = kept.map(whole).transpose()?;
        let mut found = Vec::new();
        for team in self.recorded_teams(slug).await? {
            let mut checked = Checked { team: team.slug, ..Checked::default() };
            self.check(team.id, kept.as_deref(), &mut checked).await?;
            found.push(checked);
        }
        Ok(found)
    }

    async fn recorded_teams(&self, slug: Option<&str>) -> Result<Vec<TeamRow>> {
        let teams = db::teams::all(&self.db, slug).await.shown()?;
        match slug {
            Some(slug) if teams.is_empty() => Err(AppError::NotFound(format!("There is no team {slug}."))),
            _ => Ok(teams),
        }
    }

    async fn check(&self, team: TeamId, kept: Option<&[u8]>, found: &mut Checked) -> Result<()> {
        let mut chain = Chain::after(team, None);
        found.kept = (kept == Some(chain.hash())).then_some(0);
        loop {
            let links = db::audit::list(&self.db, team, found.right, BATCH).await.shown()?;
            if links.is_empty() {
                found.wrong = self.cut_off(team, found.right).await?;
                return Ok(());
            }
            let keys: Vec<Key> = links.iter().filter_map(|link| decision(&link.entry)).map(|(key, _)| key).collect();
            let now: Now = db::audit::decided(&self.db, &keys).await.shown()?.into_iter().map(|now| (now.key, now.what)).collect();
            for link in &links {
                if let Err(why) = chain.follow(link).and_then(|()| unchanged(link, &now)) {
                    found.wrong = Some(why);
                    return Ok(());
                }
                found.right = link.nth;
                if kept == Some(link.hash.as_slice()) {
                    found.kept = Some(link.nth);
                }
            }
        }
    }

    /// What is wrong where a record ends before the last entry that a decision tells of.
    async fn cut_off(&self, team: TeamId, newest: i64) -> Result<Option<String>> {
        let lost = db::audit::lost(&self.db, team, newest).await.shown()?;
        Ok(lost.map(|nth| format!("it is missing, with all after it: a decision is in entry {nth}")))
    }
}

/// The decision that an entry holds, when it holds one.
fn decision(entry: &str) -> Option<(Key, Value)> {
    let mut entry: Value = serde_json::from_str(entry).ok()?;
    let what = entry.get("did").is_some_and(|did| did == MERGED).then(|| entry["what"].take())?;
    let design = what["design"].as_str()?.parse().ok()?;
    Some(((DesignId(design), i32::try_from(what["version"].as_i64()?).ok()?), what))
}

/// Whether the decision of an entry still reads as it was recorded. What a later version of Quorum adds to decisions is in no earlier entry.
fn unchanged(link: &Link, now: &Now) -> std::result::Result<(), String> {
    let Some((key, recorded)) = decision(&link.entry) else { return Ok(()) };
    let name = format!("version {} of D-{}", recorded["version"], recorded["number"]);
    let now = now.get(&key).ok_or_else(|| format!("the decision that it holds, {name}, is gone"))?;
    let differs = |(field, value): &(&String, &Value)| now.get(field.as_str()) != Some(*value);
    match recorded.as_object().into_iter().flatten().find(differs) {
        None => Ok(()),
        Some((field, _)) if field == "content_hash" => Err(format!("the text of {name} is not the one that was recorded")),
        Some((field, _)) => Err(format!("“{field}” of the decision on {name} is not what was recorded")),
    }
}
