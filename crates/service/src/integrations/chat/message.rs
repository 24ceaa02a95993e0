//! What a message says, before it is put into one product's format.

use model::invisible::spell_out;
use model::sentence::truncate_quote;

/// With these limits, a paragraph fits Slack's 3,000 characters, and after escaping also Mattermost's 16,383 and Teams' 28 KB.
const MAX_HEADING_CHARS: usize = 300;
const MAX_TEXT_CHARS: usize = 500;
const MAX_QUOTE_CHARS: usize = 2_000;

pub(super) const ZERO_WIDTH_SPACE: char = '\u{200b}';

/// A linked heading, a sentence and perhaps somebody's words. Each is one line of plain text.
pub(super) struct Paragraph {
    pub heading: String,
    pub link: String,
    pub text: String,
    pub quote: Option<String>,
}

impl Paragraph {
    pub fn new(heading: &str, link: String, text: &str, quote: Option<&str>) -> Self {
        let shorten = |words: &str, limit: usize| truncate_quote(&spell_out(words), limit);
        let quote = quote.map(|quote| shorten(quote, MAX_QUOTE_CHARS)).filter(|quote| !quote.is_empty());
        Self { heading: shorten(heading, MAX_HEADING_CHARS), link, text: shorten(text, MAX_TEXT_CHARS), quote }
    }

    pub fn chars(&self) -> usize {
        [&self.heading, &self.link, &self.text].into_iter().chain(&self.quote).map(|part| part.chars().count()).sum()
    }
}

/// Breaks what chat programs find in plain text, with an invisible character: mentions, channels, tags, addresses, emoji and `{{DATE()}}`.
pub(super) fn defuse(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        let next = letters.peek().filter(|next| !next.is_whitespace());
        if letter == '.' && next.is_some_and(|next| next.is_alphanumeric()) {
            out.push(ZERO_WIDTH_SPACE);
        }
        out.push(letter);
        if "@#~:{".contains(letter) && next.is_some() {
            out.push(ZERO_WIDTH_SPACE);
        }
    }
    out
}
