//! The front matter as a table of keys and values. A value keeps its indentation and its empty lines, which have a meaning in YAML.

use std::ops::Range;

use super::builder::{Builder, OpenedBy};
use super::{Align, BlockKind, InlineMark, TableRole};
use crate::changes::diff::trimmed;
use crate::parse::front_matter::{Entry, FrontMatter, is_block_scalar};

impl Builder<'_> {
    pub(super) fn front_matter(&mut self, matter: &FrontMatter) {
        if matter.entries.is_empty() {
            return;
        }
        self.push(BlockKind::FrontMatter, 0..matter.end, OpenedBy::Event);
        let fence = self.source[..matter.end].trim_end().len() - "---".len();
        let starts = matter.entries.iter().skip(1).map(|next| next.key.start).chain([fence]);
        for (entry, next) in matter.entries.iter().zip(starts) {
            self.push(BlockKind::Row(TableRole::Data), entry.key.clone(), OpenedBy::Event);
            self.push(BlockKind::Cell(TableRole::Row, Align::None), entry.key.clone(), OpenedBy::Event);
            self.text(entry.key.clone());
            self.pop();
            self.front_value(entry, next);
            self.pop();
        }
        self.pop();
    }

    /// `next` is the start of the line after the value.
    fn front_value(&mut self, entry: &Entry, next: usize) {
        let (source, start) = (self.source, entry.key.end + ":".len());
        let end = source[start..].find('\n').map_or(source.len(), |length| start + length);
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
        for line in lines_below(source, entry.key.end..end, next) {
            if std::mem::replace(&mut needs_break, true) {
                self.line_break();
            }
            if !line.is_empty() {
                self.text(line);
            }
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

/// Returns the lines of a value after the one with its key. Only in a block scalar does white space at their end have a meaning.
fn lines_below(source: &str, first: Range<usize>, next: usize) -> impl Iterator<Item = Range<usize>> {
    let last_words = source[first.start..next].lines().filter_map(|line| line.split(" #").next()?.split_whitespace().next_back());
    let indicators: Vec<&str> = last_words.filter(|word| is_block_scalar(word)).collect();
    let (below, is_verbatim) = (&source[first.end..next - "\n".len()], !indicators.is_empty());
    let below = match indicators.last() {
        Some(indicator) if indicator.contains('+') => below,
        Some(_) => below.trim_end_matches('\n'),
        None => below.trim_end(),
    };
    below.split('\n').skip(1).scan(first.end + "\n".len(), move |at, line| {
        let start = std::mem::replace(at, *at + line.len() + "\n".len());
        Some(start..start + if is_verbatim { line.len() } else { line.trim_end().len() })
    })
}
