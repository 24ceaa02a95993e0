//! Writes what a click asks for into a live text: as an author's own edit, or else as a suggestion, so that a reviewer keeps their vote.

use std::ops::Range;

use architecture::edit::Edit;
use bus::Hint;
use data_encoding::HEXLOWER;
use db::suggestions::EditRow;
use model::account::Caller;
use model::anchor::IndexedText;
use model::architecture_edit::ArchitectureEdit;
use model::error::AppError;
use model::ids::{ProposalId, ThreadId};
use model::inbox::InboxDetail;
use model::role::Permission;
use model::thread::Kind;
use platform::clock::fresh_id;
use rooms::{CommittedText, RangeReplacement, RoomError, TextChange};
use sha2::{Digest, Sha256};
use sqlx::PgConnection;

use crate::access::Grant;
use crate::blocking::run_cpu;
use crate::change::edit::EditWithRows;
use crate::discussion::threads::locate::LocatedPassage;
use crate::discussion::threads::start::{check_thread_limit, new_row, notify_authors};
use crate::people::account_limits::Cost;
use crate::review::reviews::authors;
use crate::{Error, Result, Service};

/// An edit is planned again if somebody types at its very place meanwhile. That rarely happens twice.
const MAX_ATTEMPTS: usize = 3;

/// The most characters of a neighbouring word that anchor an edit.
const MAX_ANCHOR: usize = 40;

impl Service {
    /// Makes the edit that `plan` returns for the live text.
    pub(super) async fn edit_or_suggest(
        &self,
        caller: &Caller,
        proposal: ProposalId,
        plan: impl FnOnce(&str) -> Result<Edit> + Clone + Send + 'static,
    ) -> Result<ArchitectureEdit> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Discuss).await?;
        self.charge(caller, Cost::Analysis)?;
        let writes = self.writes_directly(caller, proposal).await?;
        for _ in 0..MAX_ATTEMPTS {
            let (CommittedText { text, seq, .. }, plan) = (self.rooms.read(proposal).await?, plan.clone());
            let (edit, text) = run_cpu(text.len(), move || (plan(&text), text)).await?;
            let Some(edit) = self.anchor_edit(proposal, seq, &text, edit?, writes).await? else { continue };
            if !writes {
                return Ok(ArchitectureEdit { suggestion: Some(self.suggest_once(grant, proposal, text, edit).await?) });
            }
            if self.write_edit(grant, proposal, seq, edit).await? {
                return Ok(ArchitectureEdit { suggestion: None });
            }
        }
        Err(RoomError::Outdated.into())
    }

    /// Returns whether the caller is an author who may edit now. Fails if the text can no longer change.
    async fn writes_directly(&self, caller: &Caller, proposal: ProposalId) -> Result<bool> {
        match self.require_editable(proposal).await {
            Err(Error(AppError::Conflict { code, .. })) if code == "held" => return Ok(false),
            other => other?,
        };
        let context = db::context::find(&self.db, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        let is_author = authors(&self.db, &context, i64::MAX).await?.contains(&caller.account);
        Ok(is_author && self.authorize_proposal(caller, proposal, Permission::Write).await.is_ok())
    }

    async fn anchor_edit(&self, proposal: ProposalId, seq: i64, text: &str, edit: Edit, both_sides: bool) -> Result<Option<EditRow>> {
        let Range { start, end } = with_neighbours(text, edit.from..edit.to, both_sides);
        let replacement = [&text[start..edit.from], &edit.insert, &text[edit.to..end]].concat();
        let index = IndexedText::new(text);
        let (from, to) = (index.offset_of(start), index.offset_of(end));
        let range = self.rooms.anchor(proposal, seq, vec![(from, to)]).await?.pop().flatten();
        Ok(range.map(|range| EditRow { range, passage: index.passage_at(from, to), replacement }))
    }

    /// Returns false if the passage has changed since `seq`.
    async fn write_edit(&self, grant: Grant, proposal: ProposalId, seq: i64, edit: EditRow) -> Result<bool> {
        let EditRow { range, passage, replacement } = edit;
        // Two requests of one double click read the same text, and must write once.
        let hash = Sha256::new().chain_update(&range.start).chain_update(&replacement).finalize();
        let edit = EditWithRows::new(TextChange::Replace(vec![RangeReplacement { range, original: passage.quote, replacement }]));
        match self.edit_text(grant, proposal, edit.caused_by(format!("architecture {seq} {}", HEXLOWER.encode(&hash)))).await {
            Err(RoomError::Outdated) => Ok(false),
            edited => Ok(edited.map(|_| true)?),
        }
    }

    /// Returns the open suggestion that makes this edit, and creates it if there is none.
    async fn suggest_once(&self, grant: Grant, proposal: ProposalId, text: String, edit: EditRow) -> Result<ThreadId> {
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        if let Some(thread) = find_same(&mut change.tx, proposal, &edit).await? {
            return Ok(thread);
        }
        check_thread_limit(&mut change.tx, proposal, 1).await?;
        let id = ThreadId(fresh_id());
        let located = LocatedPassage { range: Some(edit.range.clone()), passage: edit.passage.clone(), text, revision: None };
        let row = new_row(&mut change, &context, id, Kind::Suggestion, &located).await?;
        db::threads::insert(&mut change.tx, row).await?;
        db::suggestions::insert(&mut change.tx, id, 1, &[edit]).await?;
        notify_authors(&mut change, &context, id, &InboxDetail { suggested: true, ..InboxDetail::default() }, &[]).await?;
        change.broadcast(Hint::Threads { team: grant.team, id: proposal });
        change.commit().await?;
        Ok(id)
    }
}

async fn find_same(tx: &mut PgConnection, proposal: ProposalId, edit: &EditRow) -> sqlx::Result<Option<ThreadId>> {
    let open = db::suggestions::list_open(&mut *tx, proposal).await?;
    let is_same = |other: &EditRow| other.range == edit.range && other.replacement == edit.replacement;
    Ok(db::suggestions::list_edits(tx, &open).await?.into_iter().find(|(_, other)| is_same(other)).map(|(thread, _)| thread))
}

/// Widens a range by the words beside it, because an insertion needs text to anchor it.
///
/// With `both_sides`, another insertion at the same place outdates it. Otherwise it takes one word, so that suggestions for one line can all
/// be accepted.
fn with_neighbours(text: &str, range: Range<usize>, both_sides: bool) -> Range<usize> {
    let (before, after) = (&text[..range.start], &text[range.end..]);
    let (start, end) = (range.start - word_length(before.chars().rev()), range.end + word_length(after.chars()));
    match before.chars().next_back() {
        _ if both_sides => start..end,
        Some(last) if !last.is_whitespace() || after.is_empty() => start..range.end,
        _ => range.start..end,
    }
}

/// Returns the length in bytes up to the end of the first word.
fn word_length(characters: impl Iterator<Item = char>) -> usize {
    let mut has_begun = false;
    let word = characters.take(MAX_ANCHOR).take_while(|character| {
        has_begun |= !character.is_whitespace();
        !has_begun || !character.is_whitespace()
    });
    word.map(char::len_utf8).sum()
}
