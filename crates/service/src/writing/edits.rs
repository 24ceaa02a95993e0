//! Changes of a live text by a program. The room merges each with whatever was typed meanwhile.

use api::texts::{EditText, MergeText};
use async_trait::async_trait;
use data_encoding::HEXLOWER;
use model::account::Caller;
use model::error::AppError;
use model::ids::ProposalId;
use model::source::{self, ImportError};
use model::text_edit::{self, match_last_line_end};
use model::token::Scope;
use rooms::{RoomError, ServerEdit, TextChange};
use sha2::{Digest, Sha256};

use crate::access::Grant;
use crate::blocking::run_cpu;
use crate::library::history::Event;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

/// Edits are looked for again if somebody types in one of their sentences meanwhile. That rarely happens twice.
const MAX_ATTEMPTS: usize = 3;

/// Returns the `ETag` of a text, with its quotes.
pub fn entity_tag(text: &[u8]) -> String {
    format!("\"{}\"", HEXLOWER.encode(&Sha256::digest(text)))
}

/// Gives words of a request the line endings of stored texts, and drops a byte order mark.
pub(crate) fn clean(field: &str, bytes: &[u8]) -> Result<String> {
    source::parse(bytes).map(|file| file.text).map_err(|refusal| match refusal {
        ImportError::TooLarge(_) => Error::too_large(refusal.to_string()),
        _ => Error::invalid(field, refusal.to_string()),
    })
}

#[async_trait]
impl Handle<EditText> for Service {
    async fn handle(&self, caller: &Caller, EditText { proposal, edits }: EditText) -> Result<()> {
        let grant = self.authorize_edit(caller, proposal).await?;
        let cleaned = edits.iter().enumerate().map(|(index, edit)| {
            Ok((clean(&format!("edits[{index}].old"), edit.old.as_bytes())?, clean(&format!("edits[{index}].new"), edit.new.as_bytes())?))
        });
        let edits: Vec<(String, String)> = cleaned.collect::<Result<_>>()?;
        for _ in 0..MAX_ATTEMPTS {
            let (base, edits) = (self.rooms.read(proposal).await?.text, edits.clone());
            let (text, base) = run_cpu(base.len(), move || (text_edit::apply(&base, &edits), base)).await?;
            match self.merge_text(grant, proposal, base, text?).await {
                Err(Error(AppError::Conflict { code, .. })) if code == "text-conflict" => {}
                result => return result,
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
        if base == text {
            return Ok(());
        }
        self.keep_title(proposal, &base, &text).await?;
        let edit = ServerEdit { account: Some(grant.account), cause: None, change: TextChange::Merge { base, text } };
        match self.rooms.edit(proposal, edit).await {
            Err(RoomError::Outdated) => return Err(text_conflict()),
            other => other?,
        };
        self.record_token_edit(grant, proposal).await
    }

    /// Says in the history that a token changed the text, once for a run of such changes.
    pub(crate) async fn record_token_edit(&self, grant: Grant, proposal: ProposalId) -> Result<()> {
        let Some(token) = grant.token else { return Ok(()) };
        // The log has checked the role and stored the edit, so nothing may refuse the rest.
        let Some((mut change, context)) = self.change_proposal_in_job(proposal).await? else { return Ok(()) };
        db::tokens::sign_rows(&mut change.tx, token).await?;
        let entry = Event::Edited.entry(grant.team, (&context).into(), Some(grant.account), change.at);
        if !db::history::ends_with(&mut *change.tx, proposal, &entry.verb, grant.account).await? {
            db::history::insert(&mut *change.tx, entry).await?;
        }
        change.commit().await
    }
}

fn text_conflict() -> Error {
    Error::conflict("text-conflict", "Somebody else has changed the same sentence. Nothing was changed. Read the text again.")
}
