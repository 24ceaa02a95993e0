//! A committed file whose changes, or some of them, came by `quorum push` before.

use api::archives::Updated;
use archive::descent::{has_changes, nearest};
use db::sources::SourceRow;
use db::sources::exchanges::{self, ExchangeRow};
use model::account::Caller;
use model::ids::{DesignId, ProposalId};
use model::picture::PictureMap;
use model::token::Scope;

use super::FileChange;
use crate::access::{Grant, has_scope};
use crate::blocking::run_cpu;
use crate::writing::state::require_open;
use crate::{Error, Result, Service};

impl Service {
    /// Returns the pushed text that `text` descends from, if that is newer than what was `sent` and than the version that was `held`.
    pub(super) async fn find_pushed_base(
        &self,
        design: DesignId,
        source: &SourceRow,
        held: Option<i32>,
        sent: Option<&str>,
        text: &str,
    ) -> Result<Option<ExchangeRow>> {
        let mut rows = exchanges::list(&self.db, design).await?;
        // A file that was never sent may be older than the latest version.
        let was_sent = held.is_some() || source.text.is_some();
        let known = rows.iter().position(|row| was_sent && Some(&*row.text) == sent).map_or(0, |index| index + 1);
        rows.drain(..known);
        rows.retain(|row| row.is_pushed && (row.version.is_none() || row.version > held));
        // While the file has a proposal, its changes go there.
        rows.retain(|row| source.open.is_none() || row.proposal == source.open || !row.is_open);
        if rows.is_empty() {
            return Ok(None);
        }
        let (sent, text) = (sent.map(str::to_owned), archive::export::as_stored(text, |_| true));
        run_cpu(rows.iter().map(|row| row.text.len()).sum::<usize>() + text.len(), move || {
            rows.retain(|row| sent.as_ref().is_none_or(|sent| has_changes(sent, &row.text, &text)));
            let found = nearest(sent.iter().chain(rows.iter().map(|row| &row.text)), &text)?;
            Some(rows.swap_remove(found.checked_sub(usize::from(sent.is_some()))?))
        })
        .await
    }

    /// The proposal has all of the file already. Any token that syncs may say so, but only one that may write there adds authors.
    pub(super) async fn acknowledge_push(&self, grant: Grant, proposal: ProposalId, file: &FileChange, may_write: bool) -> Result<Updated> {
        let (mut change, context) = self.change_proposal_state(grant, proposal).await?;
        if may_write {
            require_open(context.state)?;
            file.authors.record_members(&mut change, proposal).await?;
            change.sync_review_requests(proposal, Some(grant.account)).await?;
        }
        file.remember(&mut change, Some(proposal), None).await?;
        change.commit().await?;
        Ok(Updated { proposal: Some(context.number), ..Updated::default() })
    }

    /// Somebody else's pushed proposal is a conflict of this one file, and no reason to end a whole run.
    pub(super) async fn authorize_update(&self, caller: &Caller, proposal: ProposalId) -> Result<Grant> {
        let context = self.proposal_context(proposal).await?;
        let is_foreign = !has_scope(caller, Scope::Write) && context.by.id != Some(caller.account);
        if is_foreign && db::sources::names::exist(&self.db, context.design).await? {
            let advice = "They can push the remaining changes, or you can send them after that proposal is merged.";
            return Err(Error::conflict("pushed", format!("{} has proposed this file in P-{}. {advice}", context.by.name, context.number)));
        }
        self.authorize_author(caller, proposal, Scope::Agent).await
    }
}

/// Returns a pushed text with the `earlier` pictures, and those of the `current` ones that were pushed with it.
pub(super) fn as_base(pushed: ExchangeRow, mut earlier: PictureMap, current: &PictureMap) -> (String, PictureMap) {
    // A file that is named after its hash is an uploaded picture, which needs no entry.
    let was_pushed = |key: &str, hash: &String| pushed.pictures.contains(hash) && !key.contains(hash);
    earlier.extend(current.clone().into_iter().filter(|(key, picture)| picture.source.as_ref().is_some_and(|hash| was_pushed(key, hash))));
    (pushed.text, earlier)
}
