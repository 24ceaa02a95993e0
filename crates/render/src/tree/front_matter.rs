//! The front matter as a table of keys and values. A value keeps its indentation and its empty lines, which have a meaning in YAML.

use std::ops::Range;

use super::builder::{Builder, OpenedBy};
use super::{Align, BlockKind, InlineMark, TableRole};
use crate::diff::trimmed;
use crate::front_matter::{Entry, FrontMatter};

impl Builder<'_> {
    pub(super) fn front_matter(&mut self, matter: &FrontMatter) {
        if matter.entries.is_empty() {
            return;
        }
        self.push(BlockKind::FrontMatter, 0..matter.end, OpenedBy::Event);
        for entry in &matter.entries {
            self.push(BlockKind::Row(TableRole::Data), entry.key.clone(), OpenedBy::Event);
            self.push(BlockKind::Cell(TableRole::Row, Align::None), entry.key.clone(), OpenedBy::Event);
            self.text(entry.key.clone());
            self.pop();
            self.front_value(entry);
            self.pop();
        }
        self.pop();
    }

    fn front_value(&mut self, entry: &Entry) {
        let (source, start) = (self.source, entry.key.end + ":".len());
        let mut end = source[start..].find('\n').map_or(source.len(), |length| start + length);
        let beside_key = Some(trimmed(source, &(start..end))).filter(|words| !words.is_empty());
        let first =
            beside_key.as_ref().or(entry.value.first()).map_or(start, |first| source[..first.start].trim_end_matches([' ', '\t']).len());
        self.push(BlockKind::Cell(TableRole::Data, Align::None), first..first, OpenedBy::Event);
        let mut needs_break = false;
        match beside_key {
            Some(words) if entry.value.first() != Some(&words) => self.block_scalar_indicator(words),
            Some(words) => {
                self.text(words);
                needs_break = true;
            }
            None => {}
        }
        for line in entry.value.iter().skip(usize::from(needs_break)) {
            let gap = &source[end..line.start];
            for _ in gap.matches('\n').skip(usize::from(!needs_break)) {
                self.line_break();
            }
            self.text(end + gap.rfind('\n').map_or(0, |newline| newline + 1)..line.end);
            (end, needs_break) = (line.end, true);
        }
        self.pop();
    }

    /// Adds `|` or `>` like a comment, which a reviewer sees and the accepted text hides.
    fn block_scalar_indicator(&mut self, span: Range<usize>) {
        self.marks.push(InlineMark::Comment);
        self.text(span);
        self.line_break();
        self.marks.pop();
    }
}
