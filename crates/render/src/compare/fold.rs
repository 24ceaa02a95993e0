//! Collapses the unchanged blocks of a diff, keeping some context around each change.

use super::DiffWriter;
use super::plan::Change;
use crate::html::escape;
use crate::tree::Block;

mod summary;

/// Unchanged blocks shown before and after a change.
const CONTEXT_BLOCKS: usize = 1;
/// Fewer blocks than this are not folded, because that would save almost no space.
const MIN_FOLDED_BLOCKS: usize = 3;

impl DiffWriter<'_, '_> {
    /// Writes the top-level blocks of a diff and folds what is unchanged.
    pub(super) fn write_folded(&mut self, changes: &[Change<'_>]) {
        if changes.iter().all(is_same) {
            return self.write_changes(changes);
        }
        let (mut rest, mut begun) = (changes.iter().peekable(), false);
        while rest.peek().is_some() {
            let mut same = Vec::new();
            while let Some(Change::Same(_, block)) = rest.next_if(|change| is_same(change)) {
                same.push(*block);
            }
            self.write_unchanged(&same, begun, rest.peek().copied());
            while let Some(change) = rest.next_if(|change| !is_same(change)) {
                self.write_change(change);
            }
            begun = true;
        }
    }

    /// Writes the unchanged blocks between two changes, or at the start or end of the text. Context ends with the changed section, whose
    /// heading stays visible to orient the reader.
    fn write_unchanged(&mut self, same: &[&Block<'_>], change_before: bool, next: Option<&Change<'_>>) {
        let before = if change_before { same.iter().take(CONTEXT_BLOCKS).take_while(|block| !is_heading(block)).count() } else { 0 };
        self.write_blocks(&same[..before]);
        let mut rest = &same[before..];
        if next.is_none_or(starts_section) {
            self.fold(rest);
        } else {
            if let Some(heading) = rest.iter().rposition(|block| is_heading(block)) {
                self.fold(&rest[..heading]);
                self.write_blocks(&rest[heading..=heading]);
                rest = &rest[heading + 1..];
            }
            let (far, near) = rest.split_at(rest.len().saturating_sub(CONTEXT_BLOCKS));
            self.fold(far);
            self.write_blocks(near);
        }
        self.start_change();
    }

    /// Writes a fold for each section, so that a thread or a link opens only its own. The page shows neighbouring folds as one row,
    /// the first one's, which therefore also names the sections after it.
    fn fold(&mut self, blocks: &[&Block<'_>]) {
        if blocks.len() < MIN_FOLDED_BLOCKS {
            return self.write_blocks(blocks);
        }
        let headings: Vec<&Block<'_>> = blocks.iter().copied().filter(|block| is_heading(block)).collect();
        let mut passed = 0;
        for section in blocks.chunk_by(|_, next| !is_heading(next)) {
            self.writer.out.push_str("<details class=\"same\"><summary>");
            escape::content(&mut self.writer.out, &summary::of(section, &headings[passed..]));
            self.writer.out.push_str("</summary>");
            self.write_blocks(section);
            self.writer.out.push_str("</details>\n");
            passed += usize::from(is_heading(section[0]));
        }
    }

    fn write_blocks(&mut self, blocks: &[&Block<'_>]) {
        for block in blocks {
            self.writer.block(block);
        }
    }
}

fn is_same(change: &Change<'_>) -> bool {
    matches!(change, Change::Same(..))
}

fn is_heading(block: &Block<'_>) -> bool {
    block.section().is_some()
}

fn starts_section(change: &Change<'_>) -> bool {
    match change {
        Change::Same(_, new) | Change::Added(new) => is_heading(new),
        Change::Edited { new, .. } => is_heading(&new[0]),
        Change::MovedTo(moved) => starts_section(moved),
        Change::Removed(_) | Change::MovedFrom(_) => false,
    }
}
