//! Formatted lines without nesting, which e-mail and every chat can show.

use model::invisible::spell_out;

mod flatten;
#[cfg(test)]
mod tests;

pub use flatten::from_markdown;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Line {
    pub spans: Vec<Span>,
    /// The number of lists around it.
    pub depth: usize,
    /// "•" or "2.", if it starts an item.
    pub marker: Option<String>,
    pub is_quoted: bool,
    /// Whether it follows the previous line without a gap.
    pub is_tight: bool,
}

/// Text without line breaks, in one format.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Span {
    pub text: String,
    pub marks: Vec<Mark>,
    /// An absolute URL.
    pub link: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    Code,
    Bold,
    Italic,
    Strike,
    /// A label such as "Blocking". Markdown cannot make one.
    Tag(Tone),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tone {
    Good,
    Bad,
    Neutral,
}

impl Line {
    pub fn new(spans: Vec<Span>) -> Self {
        Self { spans, ..Self::default() }
    }

    /// Returns its indentation and marker as text.
    pub fn prefix(&self) -> String {
        match &self.marker {
            Some(marker) => format!("{}{marker} ", "  ".repeat(self.depth.saturating_sub(1))),
            None => "  ".repeat(self.depth),
        }
    }

    /// Returns whether it is ordinary text, which a label can precede or a link can follow.
    pub fn is_prose(&self) -> bool {
        self.depth == 0 && !self.is_quoted && !self.spans.iter().all(|span| span.has(Mark::Code))
    }
}

impl Span {
    /// Spells out invisible characters, because no other program would show them.
    pub fn plain(text: &str) -> Self {
        Self { text: spell_out(&text.replace(['\r', '\n', '\u{2028}', '\u{2029}'], " ")), marks: Vec::new(), link: None }
    }

    pub fn marked(text: &str, mark: Mark) -> Self {
        Self { marks: vec![mark], ..Self::plain(text) }
    }

    pub fn link(text: &str, url: &str) -> Self {
        Self { link: Some(url.into()), ..Self::plain(text) }
    }

    pub fn has(&self, mark: Mark) -> bool {
        self.marks.contains(&mark)
    }

    pub fn is_tag(&self) -> bool {
        self.marks.iter().any(|mark| matches!(mark, Mark::Tag(_)))
    }
}
