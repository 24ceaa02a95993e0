//! What is kept of a title: all of it, apart from a label at its start. Only an identifier such as `one-ledger` is respelled.

use model::references::name_key;

use crate::status::{is_among, phrase};
use crate::{markup, names};

const MAX_CHARS: usize = 200;
/// Headings that every design has.
const SECTIONS: &str = "summary|abstract|overview|introduction|context|background|motivation|status|problem|problem statement|goals|purpose|\
                        proposal|decision|description|what|why|tl;dr|tldr|contents|table of contents|metadata|context and problem statement|\
                        title|untitled|executive summary|objective|authors|changelog|release signoff checklist";
/// What a template calls every design, with the longest first.
const KINDS: &str = "architecture decision record|request for comments|design document|design proposal|decision record|design doc|\
                     proposal|adr|rfc";
/// Words that a file's name has in lower case.
const ACRONYMS: [&str; 14] = ["adr", "ai", "api", "aws", "cli", "db", "dns", "http", "rfc", "sdk", "sql", "tls", "ui", "url"];

/// Returns a title as it can be stored, or `None` if nothing of it is visible.
pub fn printable(title: &str) -> Option<String> {
    let title = title.replace(char::is_control, " ");
    let start: String = title.trim_start().chars().take(MAX_CHARS).collect();
    (!start.is_empty()).then(|| start.trim_end().to_owned())
}

/// Returns whether a title only shows where one goes, as `RFD <Number> <Title>` does.
pub fn is_placeholder(title: &str) -> bool {
    let title = title.replace("{{", "{").replace("}}", "}");
    // Every second part is in brackets.
    let parts = || title.split(['<', '>', '{', '}', '[', ']']);
    let asks = parts().skip(1).step_by(2).any(|part| phrase(part).split(' ').any(|word| is_among(word, "title name")));
    let is_filler =
        |word: &str| word.bytes().all(|byte| byte.is_ascii_uppercase()) || is_among(&word.to_lowercase(), "proposal design decision doc");
    let mut outside = parts().step_by(2).flat_map(|part| part.split(|letter: char| !letter.is_alphabetic()));
    ((asks || title.ends_with("TITLE")) && outside.all(is_filler)) || (title.contains("NNN") && phrase(&title).contains("title"))
}

/// Removes the design's own name or number, which is 0 if it has none.
///
/// A bare number is part of the title, as in "3 ways to pay", unless `is_bare_label` says that the archive labels its headings so.
pub fn without_number<'a>(title: &'a str, number: Option<i32>, name: Option<&str>, is_bare_label: bool) -> &'a str {
    let is_own = |(found, is_marked): &(names::Numbered<'_>, bool)| match found.name.as_deref() {
        _ if found.number != number.unwrap_or(0) => false,
        _ if *is_marked && found.is_evident => true,
        Some(written) => name_key(written) == name.and_then(name_key),
        None => number.is_some() && is_bare_label,
    };
    names::in_title(title).filter(is_own).map_or(title, |(found, _)| found.rest)
}

/// Returns the name of a file or folder without the design's number, and without its date unless the name has spaces.
pub fn in_file_name(stem: &str, number: Option<i32>) -> &str {
    let has_spaces = stem.contains(' ');
    let is_label = |found: &names::Numbered<'_>| match found.number {
        0 => !has_spaces || names::numbered(stem).is_some(),
        own => number == Some(own) && (!has_spaces || found.is_evident),
    };
    let rest = names::split(stem).filter(is_label).map_or(stem, |found| found.rest);
    names::dated(rest).filter(|_| !has_spaces).map_or(rest, |(_, rest)| rest.trim_start_matches(['-', '_', '.']))
}

/// Returns a title without its kind, or `None` if it is a section's heading or a template's.
pub fn without_kind(title: &str) -> Option<String> {
    let mut title = title.trim();
    let is_kind = |kind: &&str| title.get(..kind.len()).is_some_and(|start| start.eq_ignore_ascii_case(kind));
    if let Some(rest) = KINDS.split('|').find(is_kind).map(|kind| &title[kind.len()..]) {
        let is_apart = rest.is_empty()
            || rest.trim_start().starts_with([':', '–', '—'])
            || rest.trim_start().starts_with("- ")
            || rest.eq_ignore_ascii_case(" template");
        title = if is_apart { names::without_separator(rest).unwrap_or(title) } else { title };
    }
    let lower = title.trim_end_matches(':').to_lowercase();
    // "KEP Template" is a template's, and "Mail template" is not.
    let is_template =
        lower == "template" || (lower.ends_with(" template") && !title[..title.len() - "template".len()].contains(char::is_lowercase));
    let is_unfilled = is_template || is_placeholder(title) || markup::is_blank(title) || title.contains("NNNN");
    // Word numbers its first section without a stop.
    let words = lower.strip_prefix("1 ").unwrap_or(&lower);
    (!is_unfilled && !SECTIONS.split('|').any(|section| section == words)).then(|| title.to_owned())
}

/// Returns whether a title is written for a program, as `one-ledger` and `Follower_reads` are.
pub fn is_identifier(title: &str) -> bool {
    render::is_slug(title) || (!title.contains(' ') && title.contains('_') && title.contains(char::is_lowercase))
}

/// Turns `ledger-api` into "Ledger API".
pub fn spell_out(identifier: &str) -> String {
    let spell = |(index, word): (usize, &str)| {
        if ACRONYMS.contains(&word) {
            word.to_uppercase()
        } else if index == 0 && !word.contains(char::is_uppercase) {
            word.chars().take(1).flat_map(char::to_uppercase).chain(word.chars().skip(1)).collect()
        } else {
            word.to_owned()
        }
    };
    identifier.split(['-', '_']).filter(|word| !word.is_empty()).enumerate().map(spell).collect::<Vec<String>>().join(" ")
}

/// Returns whether one title has all the words of the other, apart from case, punctuation and plurals.
pub fn agree(one: &str, other: &str) -> bool {
    let has_all = |long: &str, short: &str| {
        let letters: String = long.to_lowercase().chars().filter(|sign| sign.is_alphanumeric()).collect();
        short.to_lowercase().split(|sign: char| !sign.is_alphanumeric()).all(|word| letters.contains(word.trim_end_matches('s')))
    };
    has_all(one, other) || has_all(other, one)
}
