//! Splits raw HTML into tags, comments and text, each with its place. HTML parsers give no offsets, which comments on a passage need.

use std::borrow::Cow;
use std::ops::Range;

use pulldown_cmark::{Event, Parser};

/// A tag with more is text, which keeps the search for tags linear.
const MAX_ATTRIBUTES: usize = 32;
/// The longest entity is `&CounterClockwiseContourIntegral;`.
const MAX_ENTITY_BYTES: usize = 33;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Piece<'a> {
    Tag(Tag<'a>),
    /// It reaches to the end if it is not closed.
    Comment,
    Text,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tag<'a> {
    /// In lower case.
    pub name: String,
    pub is_end: bool,
    /// Names in lower case, and values without entities.
    pub attributes: Vec<(String, Cow<'a, str>)>,
}

impl<'a> Tag<'a> {
    /// Removes an attribute if `read` can use its value, so that what is left is what has no effect.
    pub fn take<T>(&mut self, name: &str, read: impl FnOnce(&str) -> Option<T>) -> Option<T> {
        let at = self.attributes.iter().position(|(own, _)| own == name)?;
        let value = read(self.attributes[at].1.trim())?;
        self.attributes.remove(at);
        Some(value)
    }

    pub fn take_text(&mut self, name: &str) -> Option<String> {
        self.take(name, |value| Some(value.to_owned()))
    }

    pub fn get(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|(own, _)| own == name).map(|(_, value)| value.trim())
    }

    /// Returns the address of the picture that an `<img>` shows, or that a `<source>` has for the light or the dark theme.
    pub fn picture(&self) -> Option<&str> {
        match self.name.as_str() {
            "img" => self.get("src"),
            "source" if self.get("media")?.contains("prefers-color-scheme") => self.get("srcset")?.split([' ', ',']).next(),
            _ => None,
        }
    }

    /// Reads the tag at the start of `html`, and returns its length too.
    fn parse(html: &'a str) -> Option<(Self, usize)> {
        let (is_end, rest) = html.strip_prefix("</").map_or((false, &html[1..]), |rest| (true, rest));
        let (name, mut rest) = split_at(rest, |letter| !letter.is_ascii_alphanumeric() && letter != '-');
        let mut tag = Self { name: name.to_ascii_lowercase(), is_end, attributes: Vec::new() };
        while name.starts_with(|first: char| first.is_ascii_alphabetic()) && tag.attributes.len() <= MAX_ATTRIBUTES {
            let next = rest.trim_start();
            if let Some(after) = next.strip_prefix('>').or(next.strip_prefix("/>")) {
                return Some((tag, html.len() - after.len()));
            }
            let (key, after) = split_at(next, |letter| letter.is_whitespace() || "\"'<>/=".contains(letter));
            if key.is_empty() || next.len() == rest.len() {
                break;
            }
            let value;
            (value, rest) = after.trim_start().strip_prefix('=').map_or(Some(("", after)), |value| split_value(value.trim_start()))?;
            tag.attributes.push((key.to_ascii_lowercase(), without_entities(value)));
        }
        None
    }
}

/// Splits raw HTML into pieces with their byte ranges.
pub fn pieces(html: &str) -> Vec<(Range<usize>, Piece<'_>)> {
    let (mut pieces, mut text_start, mut at) = (Vec::new(), 0, 0);
    while let Some(start) = html[at..].find('<').map(|found| at + found) {
        let rest = &html[start..];
        let (piece, length) = match Tag::parse(rest) {
            Some((tag, length)) => (Piece::Tag(tag), length),
            // The dashes that open a comment can close it too, as in `<!-->`.
            None if rest.starts_with("<!--") => (Piece::Comment, rest.find("-->").map_or(rest.len(), |end| end + "-->".len())),
            None => {
                at = start + 1;
                continue;
            }
        };
        pieces.extend((text_start < start).then_some((text_start..start, Piece::Text)));
        (text_start, at) = (start + length, start + length);
        pieces.push((start..at, piece));
    }
    pieces.extend((text_start < html.len()).then_some((text_start..html.len(), Piece::Text)));
    pieces
}

/// Returns the range of the first entity in a text, and what it stands for.
pub fn find_entity(text: &str) -> Option<(Range<usize>, String)> {
    text.match_indices('&').find_map(|(start, _)| {
        let name = text[start + 1..].bytes().take(MAX_ENTITY_BYTES).take_while(|byte| byte.is_ascii_alphanumeric() || *byte == b'#');
        let range = start..start + name.count() + "&;".len();
        let entity = text.get(range.clone()).filter(|entity| entity.ends_with(';'))?;
        // Markdown has the same entities, so its parser's table serves.
        let letters = Parser::new(entity).find_map(|event| if let Event::Text(letters) = event { Some(letters) } else { None })?;
        (*letters != *entity).then(|| (range, letters.to_string()))
    })
}

fn without_entities(mut text: &str) -> Cow<'_, str> {
    let mut plain = String::new();
    while let Some((entity, letters)) = find_entity(text) {
        plain.extend([&text[..entity.start], &letters]);
        text = &text[entity.end..];
    }
    if plain.is_empty() { text.into() } else { (plain + text).into() }
}

fn split_at(text: &str, ends: impl Fn(char) -> bool) -> (&str, &str) {
    text.split_at(text.find(ends).unwrap_or(text.len()))
}

/// Returns an attribute's value and what follows it.
fn split_value(text: &str) -> Option<(&str, &str)> {
    match text.chars().next()? {
        quote @ ('"' | '\'') => text[1..].split_once(quote),
        _ => Some(split_at(text, |letter| letter.is_whitespace() || "<>".contains(letter))),
    }
}

#[cfg(test)]
mod tests {
    use super::{Piece, pieces};

    #[test]
    fn a_tag_has_its_attributes_however_they_are_quoted() {
        let [(_, Piece::Tag(tag))] = &pieces("<IMG\n SRC = 'a>b&amp;c' width=5 hidden alt=\"x\"/>")[..] else { panic!("one tag") };
        let values = ["src", "width", "hidden", "alt"].map(|name| tag.get(name));
        assert_eq!((tag.name.as_str(), values), ("img", [Some("a>b&c"), Some("5"), Some(""), Some("x")]));
    }

    #[test]
    fn what_is_no_tag_is_text() {
        for html in ["< kbd>", "<kbd", "1 <2> 3", "<a href=\"x>", "<a b=\"c\"d>"] {
            assert_eq!(pieces(html), [(0..html.len(), Piece::Text)]);
        }
    }
}
