//! A design's title, from the first of its candidates that is one.

use std::collections::HashMap;

use model::references::name_key;
use render::is_slug;

use crate::status::{is_among, phrase};
use crate::{markup, names};

/// The start of the warning about a title that an earlier import shortened.
pub const CUT_TITLE: &str = "Its title was cut to";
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
const DASHES: [&str; 3] = [" - ", " – ", " — "];

/// Returns what many headings start with, such as a project's name before a dash.
pub fn common_lead<'a>(headings: impl Iterator<Item = &'a str>) -> Option<String> {
    let (mut counts, mut all) = (HashMap::new(), 0);
    for heading in headings {
        all += 1;
        if let Some(end) = DASHES.iter().filter_map(|dash| Some(heading.find(dash)? + dash.len())).min() {
            *counts.entry(&heading[..end]).or_insert(0) += 1;
        }
    }
    counts.into_iter().find(|(_, count)| *count >= 3 && count * 2 > all).map(|(lead, _)| lead.to_owned())
}

/// Takes a field's title, the first heading and a feature's name; the name of the file or folder without its extension; and the design's
/// number and name.
pub fn choose(
    [field, heading, feature]: &[Option<String>; 3],
    file: &str,
    number: Option<i32>,
    name: Option<&str>,
    lead: Option<&str>,
) -> String {
    let rest = names::split(file).filter(|found| found.number == 0 || Some(found.number) == number).map_or(file, |found| found.rest);
    let [field, heading] = [field, heading].map(|title| {
        let title = title.as_deref()?;
        clean(without_number(lead.and_then(|lead| title.strip_prefix(lead)).unwrap_or(title), number, name, rest))
    });
    let written = match field {
        Some(slug) if is_slug(&slug) => heading.or_else(|| if slug.contains(['-', '_']) { from_name(&slug) } else { Some(slug) }),
        field => field.or(heading),
    };
    let named = [feature.as_deref().filter(|name| !name.starts_with('(')), Some(names::dated(rest).map_or(rest, |(_, rest)| rest))];
    let mut candidates = written.into_iter().chain(named.into_iter().flatten().filter_map(from_name)).chain([file.to_owned()]);
    candidates.find_map(|title| printable(&title)).unwrap_or_else(|| "Untitled".to_owned())
}

/// Returns a title as it can be stored, or `None` if nothing of it is visible.
fn printable(title: &str) -> Option<String> {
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

/// Removes only the design's own name or number, which is 0 if it has none. `subject` is the file's name without its number.
fn without_number<'a>(title: &'a str, number: Option<i32>, name: Option<&str>, subject: &str) -> &'a str {
    let is_own = |(found, is_marked): &(names::Numbered<'_>, bool)| match found.name.as_deref() {
        _ if found.number != number.unwrap_or(0) => false,
        _ if *is_marked && found.is_evident => true,
        Some(written) => name_key(written) == name.and_then(name_key),
        // "3 Ways to pay" keeps its digit in `003-3-ways-to-pay`.
        None => number.is_some() && !subject.contains(&found.number.to_string()),
    };
    names::in_title(title).filter(is_own).map_or(title, |(found, _)| found.rest)
}

/// Only a person can tell whether such a number is the title's subject, or was copied from another file.
pub fn warn_of_other_number(title: &str, own: i32) -> Option<String> {
    let (found, _) = names::in_title(title).filter(|(found, is_marked)| *is_marked && found.is_evident && found.number != own)?;
    Some(format!("The heading has the number {}, but the file has {own}. The heading's number stays in the title.", found.number))
}

/// Returns a warning if a stored title lacks the digits or signs that its file's title starts with.
pub fn warn_if_cut(stored: &str, whole: &str) -> Option<String> {
    let lost = whole.strip_suffix(stored).filter(|lost| !lost.is_empty())?;
    let is_cut = lost.contains(|letter: char| letter.is_ascii_digit()) || !lost.contains(char::is_alphabetic);
    is_cut.then(|| format!("{CUT_TITLE} “{stored}”. The file says “{whole}”."))
}

/// Returns a title without its kind, or `None` if it is a section's heading or a template's.
fn clean(title: &str) -> Option<String> {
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

fn from_name(name: &str) -> Option<String> {
    let words = name.split(['-', '_', ' ']).filter(|word| !word.is_empty());
    let words: Vec<String> = words.map(|word| if ACRONYMS.contains(&word) { word.to_uppercase() } else { word.to_owned() }).collect();
    let title = words.join(" ");
    let mut letters = title.chars();
    Some(letters.next()?.to_uppercase().chain(letters).collect())
}
