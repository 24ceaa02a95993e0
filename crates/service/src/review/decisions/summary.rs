//! Says what holds after an amendment, at its merge or later.

use api::standing::UpdateSummary;
use async_trait::async_trait;
use bus::Hint;
use model::account::Caller;
use model::decision::{MAX_SUMMARY, Summary};
use model::ids::DesignId;
use model::input::text_fields;
use model::role::Permission;

use crate::change::Change;
use crate::library::history::Event;
use crate::writing::state::require_newest_version;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<UpdateSummary> for Service {
    async fn handle(&self, caller: &Caller, UpdateSummary { team, number, version, words }: UpdateSummary) -> Result<()> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Write).await?;
        if words.trim().is_empty() {
            return Err(Error::invalid("words", "Say what holds today."));
        }
        let (mut change, current) = self.change_design(grant, design).await?;
        require_newest_version(&current, version)?;
        save(&mut change, (design, version), "words", &words).await?;
        change.broadcast(Hint::Designs { team: grant.team });
        change.commit().await
    }
}

impl Service {
    /// Returns what was said to hold after an amendment.
    pub(crate) async fn find_summary(&self, design: DesignId, version: i32) -> sqlx::Result<Option<Summary>> {
        if !db::versions::is_amendment(&self.db, design, version).await? {
            return Ok(None);
        }
        Ok(db::decisions::list_summaries(&self.db, design).await?.into_iter().find(|one| one.version == version))
    }
}

/// Stores a merge's answer, if the merge has one.
pub(crate) async fn confirm_or_rewrite(
    change: &mut Change,
    (design, version): (DesignId, i32),
    still_holds: bool,
    words: &str,
) -> Result<()> {
    match (still_holds, words.trim()) {
        (false, "") => Ok(()),
        (false, words) => save(change, (design, version), "current_summary", words).await,
        (true, "") => {
            let newest = db::decisions::list_summaries(&mut *change.tx, design).await?.pop();
            let newest =
                newest.ok_or_else(|| Error::invalid("still_holds", "This design has no summary yet. Give `current_summary` instead."))?;
            save(change, (design, version), "still_holds", &newest.words).await
        }
        (true, _) => Err(Error::invalid("still_holds", "Give `still_holds` or `current_summary`, not both.")),
    }
}

async fn save(change: &mut Change, (design, version): (DesignId, i32), field: &str, words: &str) -> Result<()> {
    let words = text_fields::limited(field, words, MAX_SUMMARY)?;
    if !db::versions::is_amendment(&mut *change.tx, design, version).await? {
        return Err(Error::invalid(field, "This design has no amendments yet, so its summary cannot be updated."));
    }
    if !db::decisions::insert_summary(&mut change.tx, design, version, words, change.by.account, change.at).await? {
        return Err(Error::conflict("summarised", "Somebody has already updated the summary. Reload the page to read it."));
    }
    change.record(design, &Event::Summarised { version, words: words.into() });
    Ok(())
}
