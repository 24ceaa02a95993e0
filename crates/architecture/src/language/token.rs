//! The tokeniser. It accepts any input and never fails.

use std::fmt;

use crate::span::Span;

/// `->`, and its equivalents in word processors and Mermaid.
const CALL_ARROWS: [&str; 3] = ["->", "→", "-->"];

/// A token. Printing and tokenising it again gives the same token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Token<'a> {
    /// A name, number or property.
    Word(&'a str),
    /// A quoted string, without the quotes.
    Text(&'a str),
    /// The rest of a line after an unclosed quote.
    Unclosed(&'a str),
    /// `->`
    Call,
    /// `~>`
    Send,
    /// `(`
    Open,
    /// `)`
    Close,
    /// `,`, an optional separator.
    Comma,
    /// A comment: the rest of the line after `#`.
    Comment(&'a str),
}

impl fmt::Display for Token<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Word(word) => out.write_str(word),
            Self::Text(text) => write!(out, "\"{text}\""),
            Self::Unclosed(text) => write!(out, "\"{text}"),
            Self::Call => out.write_str("->"),
            Self::Send => out.write_str("~>"),
            Self::Open => out.write_str("("),
            Self::Close => out.write_str(")"),
            Self::Comma => out.write_str(","),
            Self::Comment("") => out.write_str("#"),
            Self::Comment(text) => write!(out, "# {text}"),
        }
    }
}

/// Tokenises a line that begins at `start`.
pub fn tokens(line: &str, start: Span) -> Vec<(Token<'_>, Span)> {
    let mut found = Vec::new();
    let (mut rest, mut at) = (line, start);
    loop {
        let (blank, text) = rest.split_at(rest.len() - rest.trim_start().len());
        at = at.after(blank);
        let Some((token, length)) = first_token(text) else { return found };
        let (part, after) = text.split_at(length);
        found.push((token, at.covering(part)));
        (rest, at) = (after, at.after(part));
    }
}

/// Returns the first token of a text without leading whitespace, and its length in bytes.
fn first_token(text: &str) -> Option<(Token<'_>, usize)> {
    Some(match text.chars().next()? {
        '-' | '→' if let Some(arrow) = CALL_ARROWS.iter().find(|arrow| text.starts_with(**arrow)) => (Token::Call, arrow.len()),
        // Word processors turn straight quotes into curly quotes.
        '“' if let Some(quoted) = curly_quoted(&text['“'.len_utf8()..]) => (Token::Text(quoted), quoted.len() + "“”".len()),
        '(' => (Token::Open, 1),
        ')' => (Token::Close, 1),
        ',' => (Token::Comma, 1),
        '#' => (Token::Comment(text[1..].trim()), text.trim_end().len()),
        '"' => match text[1..].find('"') {
            Some(length) => (Token::Text(&text[1..=length]), length + 2),
            None => (Token::Unclosed(text[1..].trim_end()), text.trim_end().len()),
        },
        '~' if text.starts_with("~>") => (Token::Send, 2),
        _ => {
            let ends = |(at, letter): &(usize, char)| match letter {
                '"' | ',' | '(' | ')' | '→' => true,
                '-' | '~' => text[*at..].starts_with("-->") || text[at + 1..].starts_with('>'),
                _ => letter.is_whitespace(),
            };
            let length = text.char_indices().find(ends).map_or(text.len(), |(at, _)| at);
            (Token::Word(&text[..length]), length)
        }
    })
}

/// Returns the text before the closing `”`, unless another quote comes first.
fn curly_quoted(text: &str) -> Option<&str> {
    let end = text.find(['”', '“', '"'])?;
    text[end..].starts_with('”').then(|| &text[..end])
}
