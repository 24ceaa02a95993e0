//! Finding the `architecture` blocks in a Markdown text and splitting them into lines.

use crate::span::Span;
use crate::suggest::did_you_mean;
use crate::token::{Token, tokens};

/// The content of a fenced block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FencedBlock<'a> {
    pub start: Span,
    pub text: &'a str,
}

/// A tokenised line.
pub struct Line<'a> {
    /// Whether it is indented further than the block, and so continues the previous line.
    pub continues: bool,
    /// Includes comments and commas.
    pub tokens: Vec<(Token<'a>, Span)>,
}

/// A Markdown code fence: three or more backticks or tildes.
struct Fence {
    mark: char,
    length: usize,
}

/// Returns every `architecture` block. As in Markdown, an unclosed block extends to the end of the text.
pub fn blocks(markdown: &str) -> Vec<FencedBlock<'_>> {
    blocks_in_language(markdown, |language| language == "architecture")
}

/// Returns every fenced block whose language is wanted.
pub(crate) fn blocks_in_language(markdown: &str, is_wanted: fn(&str) -> bool) -> Vec<FencedBlock<'_>> {
    let mut blocks = Vec::new();
    let mut open: Option<(Fence, Option<Span>)> = None;
    let mut at = Span { line: 1, column: 1, ..Span::default() };
    for line in markdown.split_inclusive('\n') {
        let next = Span { from: at.from + line.len(), to: at.from + line.len(), line: at.line + 1, column: 1 };
        open = match open {
            None => Fence::opened_by(line).map(|(fence, language)| (fence, is_wanted(language).then_some(next))),
            Some((fence, start)) if fence.is_closed_by(line) => {
                blocks.extend(start.map(|start| FencedBlock { start, text: &markdown[start.from..at.from] }));
                None
            }
            still => still,
        };
        at = next;
    }
    blocks.extend(open.and_then(|(_, start)| start).map(|start| FencedBlock { start, text: &markdown[start.from..] }));
    blocks
}

/// Returns the line number and language of each fence whose language looks like a misspelling of `architecture`.
pub fn misspelt_fences(markdown: &str) -> Vec<(usize, &str)> {
    let mut blocks = Vec::new();
    let mut open: Option<Fence> = None;
    for (index, line) in markdown.lines().enumerate() {
        if let Some(fence) = &open {
            if fence.is_closed_by(line) {
                open = None;
            }
        } else if let Some((fence, language)) = Fence::opened_by(line) {
            // Unicode's tables of capitals would add 7 KB to the browser's module.
            let lower = language.to_ascii_lowercase();
            if language != "architecture" && (lower == "architecture" || did_you_mean(&lower, ["architecture"]).is_some()) {
                blocks.push((index + 1, language));
            }
            open = Some(fence);
        }
    }
    blocks
}

impl Fence {
    /// Returns the fence that a line opens, and its language.
    fn opened_by(line: &str) -> Option<(Self, &str)> {
        let line = line.trim();
        let mark = line.chars().next().filter(|mark| matches!(mark, '`' | '~'))?;
        let info = line.trim_start_matches(mark);
        let length = line.len() - info.len();
        // If another backtick follows, it is inline code and not a fence.
        let opens = length >= 3 && !(mark == '`' && info.contains('`'));
        opens.then(|| (Self { mark, length }, info.split_whitespace().next().unwrap_or_default()))
    }

    fn is_closed_by(&self, line: &str) -> bool {
        let line = line.trim();
        line.len() >= self.length && line.trim_start_matches(self.mark).is_empty()
    }
}

impl<'a> FencedBlock<'a> {
    /// Returns the indentation of its least indented line. Blocks inside lists are indented.
    pub fn indent(&self) -> &'a str {
        let indents = self.text.lines().filter(|line| !line.trim().is_empty()).map(|line| &line[..line.len() - line.trim_start().len()]);
        indents.min_by_key(|indent| indent.len()).unwrap_or_default()
    }

    /// Returns its lines, including empty lines.
    pub fn lines(&self) -> impl Iterator<Item = Line<'a>> {
        let indent = self.indent().len();
        let mut at = self.start;
        self.text.split_inclusive('\n').map(move |line| {
            let start = at;
            at = Span { from: at.from + line.len(), to: at.from + line.len(), line: at.line + 1, column: 1 };
            Line { continues: line.len() - line.trim_start().len() > indent, tokens: tokens(line, start) }
        })
    }
}
