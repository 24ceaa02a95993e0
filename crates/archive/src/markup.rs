//! The words of a value, without what only its writer's tools read.

/// The starts and ends of what is no part of the words: comments, footnote marks, anchors, and what is struck out.
const HIDDEN: [(&str, &str); 8] =
    [("<!--", "-->"), ("[^", "]"), ("<sup>[", "</sup>"), ("<a ", ">"), ("</a>", ""), ("~~", "~~"), ("<del>", "</del>"), ("<s>", "</s>")];
/// No title, name or status is longer.
const MAX_CHARS: usize = 2_000;

/// Returns a text with ordinary spaces for those that word processors write, and none at the ends of its lines.
pub fn with_plain_spaces(text: &str) -> String {
    let text = text.replace(['\u{a0}', '\u{202f}', '\u{2009}', '\u{3000}'], " ").replace("&nbsp;", " ");
    text.replace(['\u{200b}', '\u{feff}', '\u{ad}'], "").trim_start().lines().flat_map(|line| [line.trim_end(), "\n"]).collect()
}

/// Returns the words of a value without markup, on one line.
pub fn plain(value: &str) -> String {
    let value: String = value.chars().take(MAX_CHARS).collect();
    // Every second part is code.
    let parts = value.split('`').enumerate().map(|(index, part)| if index % 2 == 0 { visible(part) } else { part.to_owned() });
    // The letter keeps "1. Title" from being read as a list.
    let words = render::strip_markup(&format!("x {}", parts.collect::<Vec<_>>().join("`")));
    words.strip_prefix('x').unwrap_or(&words).split_whitespace().collect::<Vec<_>>().join(" ")
}

fn visible(markdown: &str) -> String {
    let mut text = markdown.to_owned();
    for (start, end) in HIDDEN {
        while let Some((before, (_, after))) = text.split_once(start).and_then(|(before, rest)| Some((before, rest.split_once(end)?))) {
            text = [before, after].concat();
        }
    }
    text
}

/// Returns whether a value says that there is none.
pub fn is_blank(value: &str) -> bool {
    let word: String = value.to_lowercase().chars().filter(|letter| letter.is_alphanumeric()).collect();
    matches!(word.as_str(), "" | "na" | "none" | "null" | "notapplicable")
}

/// Returns whether a value is blank, or is still as a template had it.
pub fn is_unset(value: &str) -> bool {
    is_blank(value)
        || value
            .to_lowercase()
            .split(|sign: char| !sign.is_alphabetic())
            .any(|word| matches!(word, "tbd" | "nnn" | "nnnn" | "xxx" | "xxxx"))
}

/// Returns a line without the marks of its quotes and its list.
pub fn without_marker(line: &str) -> &str {
    let line = line.trim_start_matches(['>', ' ']);
    line.strip_prefix(['-', '*', '+', '•']).filter(|rest| rest.starts_with([' ', '\t'])).unwrap_or(line).trim_start()
}
