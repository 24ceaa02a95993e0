//! The words of a suggested edit as they were typed. Only its block tells whether a backslash is an escape, or a character of code.

use std::cell::OnceCell;
use std::ops::Range;

use model::anchor::Passage;
use pulldown_cmark::{Event, Tag};

use crate::parse::markdown::Events;

/// Each edit parses its block twice, so an edit in a larger block is shown as source.
const MAX_BLOCK_BYTES: usize = 20_000;

/// Reads the edits of one text, which is parsed at most once.
pub struct EditWords<'a> {
    text: &'a str,
    blocks: OnceCell<Vec<Range<usize>>>,
}

impl<'a> EditWords<'a> {
    pub fn new(text: &'a str) -> Self {
        Self { text, blocks: OnceCell::new() }
    }

    /// Returns the old and the new words without escapes and the markers of emphasis, or `None` if the source says as much or more.
    /// All other markup stays, because whoever accepts the edit must see an address or a struck word.
    pub fn read(&self, bytes: Range<usize>, replacement: &str) -> Option<(String, String)> {
        let original = &self.text[bytes.clone()];
        if ![original, replacement].iter().any(|source| source.contains(['\\', '*', '_', '<'])) {
            return None;
        }
        let blocks = self.blocks.get_or_init(|| top_blocks(self.text));
        let first = blocks[..blocks.partition_point(|block| block.start <= bytes.start)].last()?;
        let end = blocks.get(blocks.partition_point(|block| block.end < bytes.end)).map_or(bytes.end, |block| block.end);
        // A block's range leaves out its indent, which may be what makes it code.
        let start = self.text[..first.start].rfind(['\n', '\r']).map_or(0, |at| at + 1);
        if end - start > MAX_BLOCK_BYTES {
            return None;
        }
        let [old, new] = [original, replacement].map(|source| words(&self.text[start..bytes.start], source, &self.text[bytes.end..end]));
        (old != new && (old != original || new != replacement)).then_some((old, new))
    }

    /// Like [`Self::read`], for an edit that is no longer in a text. Its stored context is short, so emphasis may begin or end beyond it.
    pub fn read_stored(Passage { quote, before, after, .. }: &Passage, replacement: &str) -> Option<(String, String)> {
        let read = |(opening, closing): (&str, &str)| {
            let (start, text) = (opening.len() + before.len(), [opening, before, quote, after, closing].concat());
            EditWords::new(&text).read(start..start + quote.len(), replacement)
        };
        let readings = [("", ""), ("**a ", ""), ("", " a**")].into_iter().filter_map(read);
        readings.min_by_key(|(old, new)| old.matches('*').count() + new.matches('*').count())
    }
}

fn top_blocks(text: &str) -> Vec<Range<usize>> {
    let mut blocks: Vec<Range<usize>> = Vec::new();
    for (_, range) in Events::new(text) {
        if blocks.last().is_none_or(|last| last.end <= range.start) {
            blocks.push(range);
        }
    }
    blocks
}

fn words(before: &str, source: &str, after: &str) -> String {
    let block = [before, source, after].concat();
    let (mut words, mut at, end) = (String::new(), before.len(), before.len() + source.len());
    for (range, shown) in marks(&block) {
        if at <= range.start && range.end <= end {
            words.extend([&block[at..range.start], shown]);
            at = range.end;
        }
    }
    words + &block[at..end]
}

/// Returns each mark's bytes, in order, with what a reader sees there.
fn marks(block: &str) -> Vec<(Range<usize>, &'static str)> {
    let (mut marks, mut text_end) = (Vec::new(), 0);
    for (event, Range { start, end }) in Events::new(block) {
        match event {
            Event::Start(Tag::Emphasis) => marks.extend([(start..start + 1, ""), (end - 1..end, "")]),
            Event::Start(Tag::Strong) => marks.extend([(start..start + 2, ""), (end - 2..end, "")]),
            Event::InlineHtml(tag) if &*tag == "<br>" => marks.push((start..end, "\n")),
            Event::Text(_) => {
                // The parser leaves an escape's backslash out of every text.
                if text_end < start && block[..start].ends_with('\\') {
                    marks.push((start - 1..start, ""));
                }
                text_end = end;
            }
            _ => {}
        }
    }
    marks.sort_by_key(|(range, _)| range.start);
    marks
}

#[cfg(test)]
mod tests {
    use super::EditWords;

    #[test]
    fn only_what_the_editor_wrote_for_typed_words_is_left_out() {
        for (text, original, replacement, words) in [
            ("# A\n\nIt is X.", "X", r"60*60\*24 \\\nas", Some(("X", r"60*60*24 \\nas"))),
            ("**hot tier** plus", "tier** plus", "level**", Some(("tier plus", "level"))),
            ("| a |\n|---|\n| X |", "X", r"5\|6 \<b><br>more", Some(("X", "5|6 <b>\nmore"))),
            ("X", "X", "*a* [b](c) ~~d~~", Some(("X", "a [b](c) ~~d~~"))),
            ("X", "X", "**X**", None),
            ("Match `X`.", "X", r"\.*a*", None),
            ("```\na\n\nX\n```", "X", r"\.*a*", None),
            ("a\n\n    X", "X", r"\.*a*", None),
        ] {
            let start = text.find(original).unwrap();
            let read = EditWords::new(text).read(start..start + original.len(), replacement);
            assert_eq!(read.as_ref().map(|(old, new)| (old.as_str(), new.as_str())), words, "{text}");
        }
    }

    #[test]
    fn a_stored_edit_reads_without_its_marks_also_if_they_began_before_its_context() {
        for before in ["We use **just ", "only and just "] {
            let passage = super::Passage { quote: "one** queue".into(), before: before.into(), after: ".".into(), surroundings: None };
            assert_eq!(EditWords::read_stored(&passage, "two** queues"), Some(("one queue".into(), "two queues".into())), "{before}");
        }
    }
}
