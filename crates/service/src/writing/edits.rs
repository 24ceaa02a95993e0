//! Changes of a live text by a program. The room merges each with whatever was typed meanwhile.

use api::texts::{EditText, MergeText};
use async_trait::async_trait;
use data_encoding::HEXLOWER;
use model::account::Caller;
use model::ids::ProposalId;
use model::source::{self, ImportError};
use model::text_edit::{self, match_last_line_end};
use model::token::Scope;
use rooms::{RoomError, TextChange};
use sha2::{Digest, Sha256};
use time::Duration;

use crate::access::Grant;
use crate::blocking::run_cpu;
use crate::change::edit::EditWithRows;
use crate::library::designs::title::{KeptTitle, find_heading};
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

/// Edits are looked for again if somebody types in one of their sentences meanwhile. That rarely happens twice.
const MAX_ATTEMPTS: usize = 3;

/// For this long, the same edits from the same account are a retry after a lost answer, as long as their result stands in the text.
const REPEAT_PERIOD: Duration = Duration::minutes(10);

/// Returns the `ETag` of a text, with its quotes.
pub fn entity_tag(text: &[u8]) -> String {
    format!("\"{}\"", HEXLOWER.encode(&Sha256::digest(text)))
}

/// Gives a whole text in a request the line endings of stored texts, and drops a byte order mark and an export's note.
pub(crate) fn clean(field: &str, bytes: &[u8]) -> Result<String> {
    source::parse(bytes).map(|file| file.text).map_err(|refusal| refuse(field, &refusal))
}

/// Does the same for a part of a text, which keeps all its words.
pub(crate) fn clean_passage(field: &str, words: &str) -> Result<String> {
    source::parse_passage(words).map_err(|refusal| refuse(field, &refusal))
}

fn refuse(field: &str, refusal: &ImportError) -> Error {
    match refusal {
        ImportError::TooLarge(_) => Error::too_large(refusal.to_string()),
        _ => Error::invalid(field, refusal.to_string()),
    }
}

#[async_trait]
impl Handle<EditText> for Service {
    async fn handle(&self, caller: &Caller, EditText { proposal, edits }: EditText) -> Result<()> {
        let grant = self.authorize_edit(caller, proposal).await?;
        let cleaned = edits.iter().enumerate().map(|(index, edit)| {
            Ok((clean_passage(&format!("edits[{index}].old"), &edit.old)?, clean_passage(&format!("edits[{index}].new"), &edit.new)?))
        });
        let edits: Vec<(String, String)> = cleaned.collect::<Result<_>>()?;
        let request = format!("edits {} ", HEXLOWER.encode(&Sha256::digest(serde_json::to_vec(&(caller.account, &edits))?)));
        for _ in 0..MAX_ATTEMPTS {
            let (count, last) = db::log::count_causes(&self.db, proposal, &request).await?;
            let is_recent = last.is_some_and(|last| self.clock.now() - last < REPEAT_PERIOD);
            if is_recent {
                // Another process may have saved the first request a moment ago.
                self.rooms.catch_up(proposal).await;
            }
            let (base, edits) = (self.rooms.read(proposal).await?.text, edits.clone());
            let edited = run_cpu(base.len(), move || {
                let is_repeated = is_recent && text_edit::has_result(&base, &edits);
                (if is_repeated { Ok(base.clone()) } else { text_edit::apply(&base, &edits) }, base)
            });
            let (text, base) = edited.await?;
            let Some(edit) = merging(base, text?).await? else { return Ok(()) };
            match self.edit_text(grant, proposal, edit.caused_by(format!("{request}{count}"))).await {
                Err(RoomError::Outdated) => {}
                edited => return Ok(edited.map(drop)?),
            }
        }
        Err(text_conflict())
    }
}

#[async_trait]
impl Handle<MergeText> for Service {
    async fn handle(&self, caller: &Caller, MergeText { proposal, base, text }: MergeText) -> Result<()> {
        let grant = self.authorize_edit(caller, proposal).await?;
        let base = clean("base", base.as_bytes())?;
        let text = match_last_line_end(clean("text", text.as_bytes())?, &base);
        self.merge_text(grant, proposal, base, text).await
    }
}

impl Service {
    /// Replaces the live text by a file, if `is_expected` accepts its [`entity_tag`]. Conflicts: `text-changed`, `held`.
    pub async fn replace_text(
        &self,
        caller: &Caller,
        proposal: ProposalId,
        file: &[u8],
        is_expected: &(dyn Fn(&str) -> bool + Sync),
    ) -> Result<()> {
        let grant = self.authorize_edit(caller, proposal).await?;
        let (text, base) = (clean("markdown", file)?, self.rooms.read(proposal).await?.text);
        if !is_expected(&entity_tag(base.as_bytes())) {
            return Err(Error::conflict("text-changed", "The text has changed since you read it. Read it again, or merge your changes."));
        }
        let text = match_last_line_end(text, &base);
        self.merge_text(grant, proposal, base, text).await
    }

    async fn authorize_edit(&self, caller: &Caller, proposal: ProposalId) -> Result<Grant> {
        let grant = self.authorize_author(caller, proposal, Scope::Draft).await?;
        self.charge(caller, Cost::Analysis)?;
        self.require_editable(proposal).await?;
        Ok(grant)
    }

    pub(crate) async fn merge_text(&self, grant: Grant, proposal: ProposalId, base: String, text: String) -> Result<()> {
        let Some(edit) = merging(base, text).await? else { return Ok(()) };
        self.merge_edit(grant, proposal, edit).await
    }

    /// Applies an edit that [`merging`] has returned. Conflicts: `text-conflict`.
    pub(crate) async fn merge_edit(&self, grant: Grant, proposal: ProposalId, edit: EditWithRows) -> Result<()> {
        match self.edit_text(grant, proposal, edit).await {
            Err(RoomError::Outdated) => Err(text_conflict()),
            edited => Ok(edited.map(drop)?),
        }
    }
}

/// Returns the edit that makes the changes from `base` to `text`, or `None` if the two are equal.
pub(crate) async fn merging(base: String, text: String) -> Result<Option<EditWithRows>> {
    if base == text {
        return Ok(None);
    }
    let keeps_heading = find_heading(&base).await? == find_heading(&text).await?;
    let edit = EditWithRows::new(TextChange::Merge { base, text });
    Ok(Some(if keeps_heading { edit } else { edit.followed_by(KeptTitle) }))
}

fn text_conflict() -> Error {
    Error::conflict("text-conflict", "Somebody else has changed the same sentence. Nothing was changed. Read the text again.")
}
