//! Field drafts: unsent form text that is stored on the server.

use api::fields::{ListFieldDrafts, SaveFieldDraft};
use async_trait::async_trait;
use db::locks::TeamLock;
use model::account::Caller;
use model::role::Permission;
use model::stored::{StoredAccess, StoredSubject};

use crate::{Error, Handle, Result, Service};

/// Per person and team, because a page loads all of them at once.
const MAX_DRAFTS: i64 = 1_000;

/// Their total size: enough for the largest pasted file and some typed text.
const MAX_TOTAL_BYTES: i64 = 6 << 20;

/// A field's name is a word and an id.
const MAX_NAME_BYTES: usize = 100;

#[async_trait]
impl Handle<ListFieldDrafts> for Service {
    async fn handle(&self, caller: &Caller, ListFieldDrafts { team }: ListFieldDrafts) -> Result<Vec<(String, String)>> {
        let team = self.authorize_team(caller, &team, Permission::Read).await?.team;
        let drafts = db::field_drafts::list(&self.db, team, caller.account).await?;
        let quoted: Vec<StoredSubject> = drafts.iter().filter_map(|(field, _)| quoted_proposal(field)).collect();
        if quoted.is_empty() {
            return Ok(drafts);
        }
        let mut access = db::stored::list_access(&self.db, caller.account, &quoted).await?.into_iter();
        Ok(drafts.into_iter().filter(|(field, _)| quoted_proposal(field).is_none() || access.next() != Some(StoredAccess::Lost)).collect())
    }
}

/// The draft of a comment, a suggestion or a conflict holds its passage, which only the design's readers get back.
fn quoted_proposal(field: &str) -> Option<StoredSubject> {
    let rest = ["thread ", "replacement ", "outgoing ", "conflict "].iter().find_map(|kind| field.strip_prefix(kind))?;
    Some(StoredSubject::Id { id: rest.split(' ').next()?.parse().ok()? })
}

#[async_trait]
impl Handle<SaveFieldDraft> for Service {
    async fn handle(&self, caller: &Caller, SaveFieldDraft { team, field, text }: SaveFieldDraft) -> Result<()> {
        // Reading is enough, so that someone who is made a viewer while typing keeps their text.
        let grant = self.authorize_team(caller, &team, Permission::Read).await?;
        if field.len() > MAX_NAME_BYTES || field.contains('\0') {
            return Err(Error::invalid("field", "This field name is not valid."));
        }
        let owner = (grant.team, caller.account);
        let mut change = self.change_team(grant, TeamLock::Shared).await?;
        if text.is_empty() {
            db::field_drafts::delete(&mut change.tx, owner, &field).await?;
        } else {
            let (count, bytes) = db::field_drafts::usage_excluding(&mut *change.tx, owner, &field).await?;
            if count >= MAX_DRAFTS || bytes.saturating_add(i64::try_from(text.len()).unwrap_or(i64::MAX)) > MAX_TOTAL_BYTES {
                return Err(Error::too_large(
                    "You have reached the limit of 1,000 unsent texts or 6 MB in this team. Send or delete some.",
                ));
            }
            db::field_drafts::upsert(&mut change.tx, owner, &field, &text.replace('\0', ""), change.at).await?;
        }
        change.commit().await
    }
}
