//! Drafts of fields: the port's methods.

use app::backend::Fields;
use app::error::{AppError, Result};
use app::model::account::Caller;
use app::model::role::Act;
use async_trait::async_trait;

use super::Service;
use super::fault::Shown;
use crate::db;

/// Drafts of one person in one team: a page loads all of them at once.
const DRAFTS: i64 = 1_000;

/// Their bytes together: a pasted file of the largest size, and what was typed beside it.
const BYTES: i64 = 6 << 20;

/// Bytes of a field's name, which is a word and an id.
const NAME: usize = 100;

#[async_trait]
impl Fields for Service {
    async fn field_drafts(&self, caller: &Caller, team: &str) -> Result<Vec<(String, String)>> {
        let team = self.in_team(caller, team, Act::Read).await?.team;
        db::fields::of(&self.db, team, caller.account).await.shown()
    }

    async fn keep_field(&self, caller: &Caller, team: &str, field: &str, text: &str) -> Result<()> {
        // Whoever is made a viewer while they type does not lose their words by it.
        let whose = (self.in_team(caller, team, Act::Read).await?.team, caller.account);
        if field.len() > NAME || field.contains('\0') {
            return Err(AppError::invalid("field", "There is no field of this name."));
        }
        if text.is_empty() {
            return db::fields::forget(&self.db, whose, field).await.shown();
        }
        let (count, bytes) = db::fields::others(&self.db, whose, field).await.shown()?;
        if count >= DRAFTS || bytes.saturating_add(i64::try_from(text.len()).unwrap_or(i64::MAX)) > BYTES {
            return Err(AppError::TooLarge("You have 1,000 unsent texts in this team, or 6 MB of them. Send or delete some.".into()));
        }
        db::fields::keep(&self.db, whose, field, &text.replace('\0', ""), self.clock.now()).await.shown()
    }
}
