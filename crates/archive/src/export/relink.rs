//! Changes the addresses by which a text names its pictures.

use std::collections::{BTreeMap, HashMap};
use std::ops::Range;

use model::file_path;
use model::picture::PictureMap;
use pulldown_cmark::{Event, Options, Parser, Tag};

/// What an address stands between, in Markdown and in HTML.
const BRACKETS: [(&str, &[char]); 6] =
    [("<", &['>']), ("\"", &['"']), ("'", &['\'']), ("(", &[')', ' ', '\r', '\n']), ("=", &[' ', '>']), (":", &[' ', '\r', '\n'])];

/// The longest path, with every byte escaped.
const MAX_ADDRESS_BYTES: usize = 3_000;

/// Returns a path with a number before its extension.
pub fn numbered(path: &str, number: usize) -> String {
    let (stem, extension) =
        path.split_at(file_path::name(path).rfind('.').map_or(path.len(), |dot| path.len() - file_path::name(path).len() + dot));
    format!("{stem}-{number}{extension}")
}

/// Renames those of a text's pictures that differ from another one at the same path, such as `a.png` and `/a.png`.
pub fn separate_pictures(path: &str, text: &str, pictures: &PictureMap) -> (String, PictureMap) {
    let (mut urls, mut renamed, mut separate) = (HashMap::new(), HashMap::new(), PictureMap::new());
    for (key, picture) in pictures {
        let (mut name, mut number) = (key.clone(), 1);
        while !file_path::is_remote(key) && *urls.entry(file_path::join(path, &name)).or_insert(&picture.url) != &picture.url {
            number += 1;
            name = numbered(key, number);
            renamed.insert(key.as_str(), name.clone());
        }
        separate.insert(name, picture.clone());
    }
    (if renamed.is_empty() { text.to_owned() } else { relink(text, |key| renamed.get(key).cloned()) }, separate)
}

/// Replaces each address of a picture or a link for whose key `rename` has another. Code and words stay as they are.
pub fn relink(text: &str, rename: impl Fn(&str) -> Option<String>) -> String {
    let parser = Parser::new_ext(text, Options::ENABLE_TABLES | Options::ENABLE_FOOTNOTES);
    let mut spans: Vec<Range<usize>> = parser.reference_definitions().iter().map(|(_, definition)| definition.span.clone()).collect();
    spans.extend(parser.into_offset_iter().filter_map(|(event, span)| {
        matches!(event, Event::Start(Tag::Image { .. } | Tag::Link { .. } | Tag::HtmlBlock) | Event::InlineHtml(_)).then_some(span)
    }));
    let mut edits = BTreeMap::new();
    for address in spans.into_iter().flat_map(|span| possible_addresses(text, span)) {
        let written = &text[address.clone()];
        let key = file_path::picture_key(&unescape(written)).filter(|key| !file_path::is_remote(key));
        if let Some(name) = key.and_then(|key| rename(&key)) {
            let end = address.start + written.find(['?', '#']).unwrap_or(written.len());
            edits.entry(address.start).or_insert((end, file_path::encode(&name)));
        }
    }
    let (mut out, mut at) = (String::with_capacity(text.len()), 0);
    for (start, (end, address)) in edits {
        if at <= start {
            out.extend([&text[at..start], &address]);
            at = end;
        }
    }
    out + &text[at..]
}

/// The parser gives no range for an address, so these are all ranges that could be one. Parentheses may be a part of it.
fn possible_addresses(text: &str, span: Range<usize>) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    for (opening, closings) in BRACKETS {
        for (at, _) in text[span.clone()].match_indices(opening) {
            let start = span.end - text[span.start + at + 1..span.end].trim_start().len();
            let rest = &text[start..text.floor_char_boundary(span.end.min(start + MAX_ADDRESS_BYTES))];
            let ends = rest.match_indices(closings).map(|(end, _)| end).chain([rest.len()]);
            found.extend(ends.take(if opening == "(" { 3 } else { 1 }).map(|end| start..start + end));
        }
    }
    found
}

fn unescape(address: &str) -> String {
    let is_escape =
        |(at, letter): &(usize, char)| *letter == '\\' && address[at + 1..].starts_with(|next: char| next.is_ascii_punctuation());
    address.char_indices().filter(|letter| !is_escape(letter)).map(|(_, letter)| letter).collect::<String>().replace("&amp;", "&")
}
