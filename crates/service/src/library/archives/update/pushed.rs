//! A committed file whose changes, or some of them, came by `quorum push` before.

use api::archives::{UpdateFromFile, Updated};
use archive::descent::{file_hash, find_base, has_most_changes};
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
    /// Returns the pushed text that `text` descends from, if that is newer than what was `sent` and than the version that the file held.
    pub(super) async fn find_pushed_base(
        &self,
        design: DesignId,
        source: &SourceRow,
        request: &UpdateFromFile,
        sent: Option<&str>,
        text: &str,
    ) -> Result<Option<ExchangeRow>> {
        let mut rows = exchanges::list(&self.db, design).await?;
        let held = request.base;
        let text = archive::export::as_stored(text, |_| true);
        let known = rows.iter().position(|row| Some(&*row.text) == sent);
        // An import can send uncommitted changes, which the next commit need not have.
        let is_committed = request.committed.first() == Some(&file_hash(&text));
        let is_doubtful = |row: &ExchangeRow| {
            let hash = file_hash(&row.text);
            is_committed && !request.committed.contains(&hash) && row.committed.iter().any(|other| *other != hash)
        };
        // A file that was never sent may be older than the latest version.
        let is_sent_base = held.is_some() || (source.text.is_some() && !known.is_some_and(|index| is_doubtful(&rows[index])));
        let has_doubt = source.text.is_some() && !is_sent_base;
        rows.drain(..known.filter(|_| is_sent_base || has_doubt).map_or(0, |index| index + usize::from(is_sent_base)));
        rows.retain(|row| (row.is_pushed || (has_doubt && Some(&*row.text) == sent)) && (row.version.is_none() || row.version > held));
        // While the file has a proposal, its changes go there.
        rows.retain(|row| source.open.is_none() || row.proposal == source.open || !row.is_open);
        if rows.is_empty() {
            return Ok(None);
        }
        let sent = sent.map(str::to_owned);
        let committed = request.committed.clone();
        let size = rows.iter().map(|row| row.text.len()).sum::<usize>() + text.len();
        run_cpu(size, move || choose_base(rows, sent.as_deref(), is_sent_base, &text, &committed)).await?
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

/// Follows the rule of `push`: words count as deleted only if the file or one of its commits once had them.
fn choose_base(
    mut rows: Vec<ExchangeRow>,
    sent: Option<&str>,
    is_sent_base: bool,
    text: &str,
    committed: &[String],
) -> Result<Option<ExchangeRow>> {
    let own = file_hash(text);
    let texts: Vec<&str> = sent.into_iter().chain(rows.iter().map(|row| row.text.as_str())).collect();
    let hashes: Vec<String> = texts.iter().map(|text| file_hash(text)).collect();
    let position = |hash: &String| hashes.iter().rposition(|other| other == hash);
    if let Some(row) = rows.iter().position(|row| position(&own).is_none() && row.committed.contains(&own)) {
        // A push came after this commit, so the file has nothing new.
        return Ok(Some(ExchangeRow { text: text.into(), ..rows.swap_remove(row) }));
    }
    let proven = committed.iter().find_map(position).max(position(&own)).or((is_sent_base && sent.is_some()).then_some(0));
    let Some(found) = find_base(&texts, proven, text) else {
        let advice = "Run “quorum pull” and “quorum push” on it.";
        return Err(Error::conflict(
            "pushed",
            format!("The file lacks words that were sent before, and no commit shows that they were deleted. {advice}"),
        ));
    };
    if let Some(row) = found.checked_sub(usize::from(sent.is_some())) {
        return Ok(Some(rows.swap_remove(row)));
    }
    // A file that has gone on from an open proposal belongs there, although its changes count from what was sent.
    let sent = sent.unwrap_or_default();
    let open = rows.into_iter().rfind(|row| row.is_open && has_most_changes(sent, &row.text, text));
    Ok(open.map(|row| ExchangeRow { text: sent.into(), ..row }))
}

/// Returns a pushed text with the `earlier` pictures, and those of the `current` ones that were pushed with it.
pub(super) fn as_base(pushed: ExchangeRow, mut earlier: PictureMap, current: &PictureMap) -> (String, PictureMap) {
    // A file that is named after its hash is an uploaded picture, which needs no entry.
    let was_pushed = |key: &str, hash: &String| pushed.pictures.contains(hash) && !key.contains(hash);
    earlier.extend(current.clone().into_iter().filter(|(key, picture)| picture.source.as_ref().is_some_and(|hash| was_pushed(key, hash))));
    (pushed.text, earlier)
}
