//! The `architecture` blocks of a Markdown text, line by line.

use super::meant::meant;
use super::place::Place;
use super::token::{Token, tokens};

/// What stands between two fences.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Block<'a> {
    /// Where it begins.
    pub start: Place,
    /// Its lines.
    pub text: &'a str,
}

/// A line with its parts.
pub struct Line<'a> {
    /// It begins further right than the block, and so continues the line before it.
    pub continues: bool,
    /// Remarks and commas included.
    pub tokens: Vec<(Token<'a>, Place)>,
}

/// A fence of three or more of one character.
struct Fence {
    mark: char,
    length: usize,
}

/// All blocks of a text. One that is never closed reaches to the end, as everywhere in Markdown.
pub fn blocks(markdown: &str) -> Vec<Block<'_>> {
    let mut found = Vec::new();
    let mut open: Option<(Fence, Option<Place>)> = None;
    let mut at = Place { line: 1, column: 1, ..Place::default() };
    for line in markdown.split_inclusive('\n') {
        let next = Place { from: at.from + line.len(), to: at.from + line.len(), line: at.line + 1, column: 1 };
        open = match open {
            None => Fence::opened_by(line).map(|(fence, language)| (fence, (language == "architecture").then_some(next))),
            Some((fence, start)) if fence.is_closed_by(line) => {
                found.extend(start.map(|start| Block { start, text: &markdown[start.from..at.from] }));
                None
            }
            still => still,
        };
        at = next;
    }
    found.extend(open.and_then(|(_, start)| start).map(|start| Block { start, text: &markdown[start.from..] }));
    found
}

/// Fences whose language is nearly `architecture`: the line of each, and the word.
pub fn misspelt(markdown: &str) -> Vec<(usize, &str)> {
    let mut found = Vec::new();
    let mut open: Option<Fence> = None;
    for (index, line) in markdown.lines().enumerate() {
        if let Some(fence) = &open {
            if fence.is_closed_by(line) {
                open = None;
            }
        } else if let Some((fence, language)) = Fence::opened_by(line) {
            let lower = language.to_lowercase();
            if language != "architecture" && (lower == "architecture" || meant(&lower, ["architecture"]).is_some()) {
                found.push((index + 1, language));
            }
            open = Some(fence);
        }
    }
    found
}

impl Fence {
    /// The fence that a line opens, and the language behind it.
    fn opened_by(line: &str) -> Option<(Self, &str)> {
        let line = line.trim();
        let mark = line.chars().next().filter(|mark| matches!(mark, '`' | '~'))?;
        let info = line.trim_start_matches(mark);
        let length = line.len() - info.len();
        // Behind backticks another backtick makes it code within a sentence.
        let opens = length >= 3 && !(mark == '`' && info.contains('`'));
        opens.then(|| (Self { mark, length }, info.split_whitespace().next().unwrap_or_default()))
    }

    fn is_closed_by(&self, line: &str) -> bool {
        let line = line.trim();
        line.len() >= self.length && line.trim_start_matches(self.mark).is_empty()
    }
}

impl<'a> Block<'a> {
    /// How far its leftmost line is from the margin: blocks in lists stand further right.
    pub fn indent(&self) -> &'a str {
        let indents = self.text.lines().filter(|line| !line.trim().is_empty()).map(|line| &line[..line.len() - line.trim_start().len()]);
        indents.min_by_key(|indent| indent.len()).unwrap_or_default()
    }

    /// Its lines, empty ones too.
    pub fn lines(&self) -> impl Iterator<Item = Line<'a>> {
        let indent = self.indent().len();
        let mut at = self.start;
        self.text.split_inclusive('\n').map(move |line| {
            let start = at;
            at = Place { from: at.from + line.len(), to: at.from + line.len(), line: at.line + 1, column: 1 };
            Line { continues: line.len() - line.trim_start().len() > indent, tokens: tokens(line, start) }
        })
    }
}
