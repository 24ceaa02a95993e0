//! A strict parser for the renderer's HTML, which fails the test on anything else.

use proptest::prelude::*;
use proptest::test_runner::TestCaseResult;

/// A tag or text.
#[derive(Debug)]
pub enum Piece {
    Open(String, Vec<(String, String)>),
    Close(String),
    Text(String),
}

/// Elements without an end tag.
pub const VOID: [&str; 4] = ["br", "hr", "img", "input"];

const ATTRIBUTES: [&str; 25] = [
    "data-change",
    "data-parts",
    "data-label",
    "data-picture",
    "aria-label",
    "checked",
    "class",
    "colspan",
    "data-b",
    "data-e",
    "data-s",
    "dir",
    "disabled",
    "href",
    "id",
    "open",
    "rel",
    "role",
    "rowspan",
    "scope",
    "start",
    "tabindex",
    "title",
    "type",
    "value",
];

const TAGS: [&str; 41] = [
    "caption",
    "dd",
    "dl",
    "dt",
    "small",
    "u",
    "a",
    "blockquote",
    "br",
    "code",
    "del",
    "details",
    "div",
    "em",
    "h1",
    "h2",
    "h3",
    "h4",
    "h5",
    "h6",
    "hr",
    "input",
    "ins",
    "kbd",
    "li",
    "mark",
    "ol",
    "p",
    "pre",
    "s",
    "span",
    "strong",
    "sub",
    "summary",
    "sup",
    "table",
    "tbody",
    "td",
    "th",
    "thead",
    "tr",
];

/// Splits well-formed HTML into tags and text.
pub fn pieces(html: &str) -> Vec<Piece> {
    let mut pieces = Vec::new();
    let mut rest = html;
    while !rest.is_empty() {
        let Some(inside) = rest.strip_prefix('<') else {
            let end = rest.find('<').unwrap_or(rest.len());
            pieces.push(Piece::Text(unescape(&rest[..end])));
            rest = &rest[end..];
            continue;
        };
        let (tag, after) = end_of_tag(inside);
        rest = after;
        pieces.push(match tag.strip_prefix('/') {
            Some(name) => Piece::Close(name.into()),
            None => open(tag),
        });
    }
    pieces
}

/// Returns a tag's content and the text after it. A `>` inside quotation marks does not end the tag.
fn end_of_tag(text: &str) -> (&str, &str) {
    let mut quoted = false;
    for (at, c) in text.char_indices() {
        match c {
            '"' => quoted = !quoted,
            '>' if !quoted => return (&text[..at], &text[at + 1..]),
            _ => {}
        }
    }
    panic!("a tag without an end: {text}");
}

fn open(tag: &str) -> Piece {
    let (name, mut rest) = tag.split_once(' ').unwrap_or((tag, ""));
    let mut attributes = Vec::new();
    while let Some((key, after)) = rest.split_once("=\"") {
        let (value, after) = after.split_once('"').expect("an attribute's end");
        attributes.push((key.trim().to_owned(), unescape(value)));
        rest = after.trim_start();
    }
    assert!(rest.is_empty(), "an attribute without a value: {tag}");
    Piece::Open(name.into(), attributes)
}

fn unescape(text: &str) -> String {
    text.replace("&lt;", "<").replace("&gt;", ">").replace("&quot;", "\"").replace("&nbsp;", "\u{a0}").replace("&amp;", "&")
}

/// Checks that the HTML has only allowed elements, attributes and link schemes.
pub fn check_safe(html: &str) -> TestCaseResult {
    for piece in pieces(html) {
        let Piece::Open(name, attributes) = piece else { continue };
        prop_assert!(TAGS.contains(&name.as_str()) || name == "ul", "<{}>", name);
        for (key, value) in attributes {
            prop_assert!(ATTRIBUTES.contains(&key.as_str()), "{}=…", key);
            if key == "href" {
                let bare: String = value.chars().filter(|c| !c.is_control() && !c.is_whitespace()).collect::<String>().to_lowercase();
                let scheme = bare.split(['/', '?', '#']).next().and_then(|head| head.split_once(':')).map(|(scheme, _)| scheme.to_owned());
                prop_assert!(scheme.is_none_or(|scheme| ["http", "https", "mailto"].contains(&scheme.as_str())), "{}", value);
            }
        }
    }
    Ok(())
}

/// Checks that text with an offset matches the source there, and that every range is valid.
pub fn check_offsets(source: &str, html: &str) -> TestCaseResult {
    check_both_offsets(source, source, html)
}

/// Checks the offsets of a comparison, where text in `<del>` refers to the old source.
pub fn check_both_offsets(old: &str, new: &str, html: &str) -> TestCaseResult {
    let (old, new) = (super::utf16(old), super::utf16(new));
    let mut open: Vec<Option<(usize, Option<usize>)>> = Vec::new();
    let (mut deleted, mut is_drawn) = (false, false);
    for piece in pieces(html) {
        match &piece {
            Piece::Open(name, _) if name == "del" => deleted = true,
            Piece::Close(name) if name == "del" => deleted = false,
            _ => {}
        }
        let units = if deleted { &old } else { &new };
        match piece {
            Piece::Open(name, attributes) => {
                let number =
                    |wanted: &str| attributes.iter().find(|(key, _)| key == wanted).map(|(_, value)| value.parse::<usize>().unwrap());
                if let Some((_, range)) = attributes.iter().find(|(key, _)| key == "data-b") {
                    let (start, end) = range.split_once('-').unwrap();
                    let (start, end) = (start.parse::<usize>().unwrap(), end.parse::<usize>().unwrap());
                    prop_assert!(start <= end && end <= units.len(), "{}", range);
                }
                // A drawn invisible character belongs to the run around it.
                is_drawn = attributes.iter().any(|(key, value)| key == "class" && value == "invisible");
                if !VOID.contains(&name.as_str()) {
                    open.push(number("data-s").map(|start| (start, number("data-e"))));
                }
            }
            Piece::Close(_) => {
                open.pop();
                is_drawn = false;
            }
            Piece::Text(text) => match open.iter_mut().rev().nth(usize::from(is_drawn)) {
                Some(Some((start, None))) => {
                    let text = super::utf16(&text);
                    prop_assert_eq!(units.get(*start..*start + text.len()), Some(text.as_slice()));
                    *start += text.len();
                }
                Some(Some((start, Some(end)))) => prop_assert!(*start < *end && *end <= units.len()),
                _ => {}
            },
        }
    }
    Ok(())
}

/// Checks that changes are numbered consecutively from 1.
pub fn check_change_ids(html: &str, places: u32) -> TestCaseResult {
    let ids: Vec<String> = pieces(html)
        .into_iter()
        .filter_map(|piece| match piece {
            Piece::Open(_, attributes) => {
                attributes.into_iter().find(|(key, value)| key == "id" && value.starts_with("change-")).map(|(_, id)| id)
            }
            _ => None,
        })
        .collect();
    prop_assert_eq!(ids, (1..=places).map(|place| format!("change-{place}")).collect::<Vec<_>>());
    Ok(())
}

/// Returns the visible words.
pub fn words(html: &str) -> Vec<String> {
    alphanumeric(pieces(html).into_iter().filter_map(|piece| if let Piece::Text(text) = piece { Some(text) } else { None }))
}

/// Returns the words of a comparison without those that are deleted or that the comparison adds itself.
pub fn words_without_deleted(html: &str) -> Vec<String> {
    let mut omitted = vec![false];
    let mut in_fold = false;
    alphanumeric(pieces(html).into_iter().filter_map(move |piece| {
        match piece {
            Piece::Open(name, _) if VOID.contains(&name.as_str()) => {}
            Piece::Open(name, attributes) => {
                let has = |class: &str| attributes.iter().any(|(key, value)| key == "class" && value.split(' ').any(|one| one == class));
                let is_fold_summary = std::mem::replace(&mut in_fold, has("same") || name == "details" && has("raw"));
                omitted.push(
                    omitted.last() == Some(&true)
                        || name == "del"
                        || has("diff-note")
                        || has("unseen")
                        || has("anchor-name")
                        || is_fold_summary,
                );
            }
            Piece::Close(_) => drop(omitted.pop()),
            Piece::Text(text) => return (omitted.last() == Some(&false)).then_some(text),
        }
        None
    }))
}

/// Keeps only letters and digits, because markup can appear between any two characters.
fn alphanumeric(texts: impl Iterator<Item = String>) -> Vec<String> {
    vec![texts.flat_map(|text| text.chars().filter(|c| c.is_alphanumeric()).collect::<Vec<_>>()).collect()]
}
