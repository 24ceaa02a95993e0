//! Locates suggestions in the live text, and checks whether they still apply.

use std::collections::HashMap;

use db::suggestions::{EditRow, SuggestionRow};
use model::account::Caller;
use model::anchor::{FittedEdit, IndexedText, Placement};
use model::ids::{ProposalId, ThreadId};
use model::suggestion::{AnchoredEdit, Replacement, Suggestion, SuggestionState};
use model::thread::Anchor;
use rooms::CommittedText;

use crate::blocking::run_cpu;
use crate::discussion::threads::list::display_anchor;
use crate::{Result, Service};

/// One edit of a suggestion, with its current position.
pub(super) struct LocatedEdit {
    pub thread: ThreadId,
    /// Its anchors are renewed if it applies elsewhere.
    pub edit: EditRow,
    /// What its stored anchors resolve to.
    resolved: Option<(u32, u32)>,
    /// `None` if it is outdated.
    pub fitted: Option<FittedEdit>,
    words: Option<(String, String)>,
}

impl LocatedEdit {
    /// Converts it for display. A decided suggestion is shown as it was written.
    fn into_edit(self, is_open: bool) -> AnchoredEdit {
        let anchor = match (&self.fitted, self.resolved) {
            (Some(fitted), _) if fitted.original.is_empty() => Anchor::Whole,
            (Some(FittedEdit { range: (from, to), .. }), _) => {
                display_anchor(Placement::Attached { from: *from, to: *to, changed: false }, Some(&self.edit.range))
            }
            (None, Some((from, to))) if from < to => {
                display_anchor(Placement::Attached { from, to, changed: true }, Some(&self.edit.range))
            }
            (None, _) => Anchor::Detached,
        };
        if let Some(FittedEdit { original, replacement, .. }) = self.fitted.filter(|_| is_open) {
            return AnchoredEdit { anchor, original, replacement, words: self.words };
        }
        let words = render::EditWords::read_stored(&self.edit.passage, &self.edit.replacement);
        AnchoredEdit { anchor, original: self.edit.passage.quote, replacement: self.edit.replacement, words }
    }

    /// Returns the range where it applies, if its stored anchors are elsewhere.
    fn moved(&self) -> Option<(u32, u32)> {
        self.fitted.as_ref().map(|fitted| fitted.range).filter(|(from, to)| from < to && Some((*from, *to)) != self.resolved)
    }

    /// Returns the range that it has moved to, if that holds exactly its quote.
    fn moved_unchanged(&self) -> Option<(u32, u32)> {
        self.moved().filter(|_| self.fitted.as_ref().is_some_and(|fitted| fitted.original == self.edit.passage.quote))
    }
}

/// Returns the changes of words that an edit makes, in bytes of its quote.
pub(crate) fn word_changes(original: &str, replacement: &str) -> Vec<Replacement> {
    let quote = IndexedText::new(original);
    let in_bytes = |edit: render::Splice| (quote.byte_offset(edit.at)..quote.byte_offset(edit.at + edit.delete), edit.insert);
    render::edits(original, replacement).into_iter().map(in_bytes).collect()
}

impl Service {
    /// Locates the edits in the live text. Those of the `open` suggestions, which are published, are stored where they have moved.
    pub(super) async fn locate_edits(
        &self,
        proposal: ProposalId,
        mut edits: Vec<(ThreadId, EditRow)>,
        open: &[ThreadId],
    ) -> Result<(CommittedText, Vec<LocatedEdit>)> {
        let ranges = edits.iter().map(|(_, edit)| edit.range.clone()).collect();
        let (live, resolved) = self.rooms.resolve(proposal, ranges).await?;
        let of_open = edits.iter_mut().zip(resolved.iter().copied()).filter(|((thread, _), _)| open.contains(thread)).collect();
        self.renew_lost_edits(proposal, &live, of_open).await?;
        let (live, mut located_edits) = run_cpu(live.text.len(), move || {
            let (text, reader) = (IndexedText::new(&live.text), render::EditWords::new(&live.text));
            let locate = |((thread, edit), resolved): ((ThreadId, EditRow), _)| {
                let fitted =
                    text.fit_edit(resolved, &edit.passage, &edit.replacement, || word_changes(&edit.passage.quote, &edit.replacement));
                let words = fitted.as_ref().and_then(|FittedEdit { range: (from, to), replacement, .. }| {
                    reader.read(text.byte_offset(*from)..text.byte_offset(*to), replacement)
                });
                let mut located = LocatedEdit { thread, edit, resolved, fitted, words };
                if let Some((from, to)) = located.moved_unchanged() {
                    located.edit.passage.surroundings = text.passage_at(from, to).surroundings;
                }
                located
            };
            let located_edits: Vec<LocatedEdit> = edits.into_iter().zip(resolved).map(locate).collect();
            (live, located_edits)
        })
        .await?;
        let offsets: Vec<(u32, u32)> = located_edits.iter().filter_map(LocatedEdit::moved).collect();
        let ranges = if offsets.is_empty() { Vec::new() } else { self.rooms.anchor(proposal, live.seq, offsets).await? };
        let moved: Vec<&mut LocatedEdit> = located_edits.iter_mut().filter(|located| located.moved().is_some()).collect();
        for (located, range) in moved.into_iter().zip(ranges) {
            let Some(range) = range else {
                located.fitted = None;
                continue;
            };
            let old = std::mem::replace(&mut located.edit.range, range);
            if located.moved_unchanged().is_some() && open.contains(&located.thread) {
                db::suggestions::update_place(&self.db, located.thread, &old, &located.edit).await?;
            }
        }
        Ok((live, located_edits))
    }

    /// Returns the suggestions of these threads, and the caller's draft suggestions.
    pub(crate) async fn suggestions_of(
        &self,
        caller: &Caller,
        proposal: ProposalId,
        threads: &[ThreadId],
    ) -> Result<HashMap<ThreadId, Suggestion>> {
        let mut rows = db::suggestions::list_by_threads(&self.db, threads).await?;
        let mut edits = db::suggestions::list_edits(&self.db, threads).await?;
        let open: Vec<ThreadId> = rows.iter().filter(|row| row.state == SuggestionState::Open).map(|row| row.thread).collect();
        for (row, drafted) in db::drafts::list_suggestions(&self.db, proposal, caller.account).await? {
            // It may have been published between the two queries.
            if rows.iter().any(|known| known.thread == row.thread) {
                continue;
            }
            edits.extend(drafted.into_iter().map(|edit| (row.thread, edit)));
            rows.push(row);
        }
        if rows.is_empty() {
            return Ok(HashMap::new());
        }
        let (_, located_edits) = self.locate_edits(proposal, edits, &open).await?;
        let mut edits: HashMap<ThreadId, Vec<AnchoredEdit>> = HashMap::new();
        for located in located_edits {
            let is_open = rows.iter().any(|row| row.thread == located.thread && row.state == SuggestionState::Open);
            edits.entry(located.thread).or_default().push(located.into_edit(is_open));
        }
        let suggestion = |SuggestionRow { thread, by, state, edition, .. }: SuggestionRow| {
            let (mine, edits) = (by.id == Some(caller.account), edits.remove(&thread).unwrap_or_default());
            (thread, Suggestion { by, mine, state, edition, edits })
        };
        Ok(rows.into_iter().map(suggestion).collect())
    }

    /// Returns the live text and the replacements of each open suggestion that still applies, oldest first.
    pub(crate) async fn open_replacements(&self, proposal: ProposalId) -> Result<(String, Vec<Vec<Replacement>>)> {
        let open = db::suggestions::list_open(&self.db, proposal).await?;
        let edits = db::suggestions::list_edits(&self.db, &open).await?;
        let (live, located_edits) = self.locate_edits(proposal, edits, &open).await?;
        let text = live.text;
        let index = IndexedText::new(&text);
        let replacement = |located: &LocatedEdit| {
            let FittedEdit { range: (from, to), replacement, .. } = located.fitted.as_ref()?;
            Some((index.byte_offset(*from)..index.byte_offset(*to), replacement.clone()))
        };
        let of =
            |thread: &ThreadId| located_edits.iter().filter(|located| located.thread == *thread).map(replacement).collect::<Option<_>>();
        let changes = open.iter().filter_map(of).collect();
        Ok((text, changes))
    }
}
