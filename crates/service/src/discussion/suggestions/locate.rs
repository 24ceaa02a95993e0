//! Locates suggestions in the live text, and checks whether they still apply.

use std::collections::HashMap;

use db::suggestions::SuggestionRow;
use model::account::Caller;
use model::anchor::{IndexedText, Passage, Placement};
use model::ids::{ProposalId, ThreadId};
use model::suggestion::{AnchoredEdit, Replacement, Suggestion};
use model::thread::Anchor;
use rooms::{AnchorRange, CommittedText};

use crate::blocking::run_cpu;
use crate::discussion::threads::list::display_anchor;
use crate::{Result, Service};

/// One edit of a suggestion, with its current position.
pub(super) struct LocatedEdit {
    pub thread: ThreadId,
    pub edit: db::suggestions::EditRow,
    pub placement: Placement,
    /// Its anchors, renewed if they were lost; `None` if it is detached.
    pub range: Option<AnchorRange>,
}

impl LocatedEdit {
    /// Returns whether its passage is unchanged since it was suggested.
    pub fn still_applies(&self, text: &str) -> bool {
        match self.placement {
            _ if self.edit.passage.quote.is_empty() => text.is_empty(),
            Placement::Attached { changed, .. } => !changed,
            Placement::Reattached { .. } => self.range.is_some(),
            Placement::Detached => false,
        }
    }

    /// Converts it for display.
    fn to_edit(&self, text: &str) -> AnchoredEdit {
        let anchor = if self.edit.passage.quote.is_empty() && text.is_empty() {
            Anchor::Whole
        } else {
            display_anchor(self.placement, self.range.as_ref())
        };
        AnchoredEdit { anchor, original: self.edit.passage.quote.clone(), replacement: self.edit.replacement.clone() }
    }

    /// Returns the byte range that it would replace, and the replacement.
    fn replacement(&self, text: &IndexedText<'_>) -> Replacement {
        // Only a suggestion for an empty text applies without a range.
        let (from, to) = self.placement.range().unwrap_or_default();
        (text.byte_offset(from)..text.byte_offset(to), self.edit.replacement.clone())
    }
}

/// As for a thread, but if the anchored text has changed and the original is found elsewhere in its context, the suggestion follows it.
fn locate_passage(text: &IndexedText<'_>, at: Option<(u32, u32)>, passage: &Passage) -> Placement {
    match text.locate(at, passage) {
        there @ Placement::Attached { changed: true, .. } => {
            text.find_in_context(passage).map_or(there, |(from, to)| Placement::Reattached { from, to })
        }
        placement => placement,
    }
}

impl Service {
    /// Locates the edits in the live text.
    pub(super) async fn locate_edits(
        &self,
        proposal: ProposalId,
        edits: Vec<(ThreadId, db::suggestions::EditRow)>,
    ) -> Result<(CommittedText, Vec<LocatedEdit>)> {
        let ranges = edits.iter().map(|(_, edit)| edit.range.clone()).collect();
        let (live, resolved) = self.rooms.resolve(proposal, ranges).await?;
        let (live, mut located_edits) = run_cpu(live.text.len(), move || {
            let text = IndexedText::new(&live.text);
            let placement = edits.into_iter().zip(resolved).map(|((thread, edit), at)| {
                let placement = locate_passage(&text, at, &edit.passage);
                let range = matches!(placement, Placement::Attached { .. }).then(|| edit.range.clone());
                LocatedEdit { thread, edit, placement, range }
            });
            let located_edits: Vec<LocatedEdit> = placement.collect();
            (live, located_edits)
        })
        .await?;
        let lost: Vec<&mut LocatedEdit> =
            located_edits.iter_mut().filter(|located| matches!(located.placement, Placement::Reattached { .. })).collect();
        let offsets: Vec<(u32, u32)> = lost
            .iter()
            .filter_map(|located| if let Placement::Reattached { from, to } = located.placement { Some((from, to)) } else { None })
            .collect();
        if !offsets.is_empty() {
            let ranges = self.rooms.anchor(proposal, live.seq, offsets).await?;
            for (located, range) in lost.into_iter().zip(ranges) {
                located.range = range;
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
        let (live, located_edits) = self.locate_edits(proposal, edits).await?;
        let mut edits: HashMap<ThreadId, Vec<AnchoredEdit>> = HashMap::new();
        for located in &located_edits {
            edits.entry(located.thread).or_default().push(located.to_edit(&live.text));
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
        let (live, located_edits) = self.locate_edits(proposal, edits).await?;
        let text = live.text;
        let index = IndexedText::new(&text);
        let of = |thread: &ThreadId| {
            let mut located_edits = located_edits.iter().filter(|located| located.thread == *thread);
            located_edits
                .clone()
                .all(|located| located.still_applies(&text))
                .then(|| located_edits.by_ref().map(|located| located.replacement(&index)).collect())
        };
        let changes = open.iter().filter_map(of).collect();
        Ok((text, changes))
    }
}
