//! What a text or its place says of its state outside a field, such as a line `**DRAFT**` or a folder `rejected`.

use crate::ImportState::{Accepted, Implemented};
use crate::markup::{is_blank, is_unset, plain};
use crate::names;
use crate::status::{self, is_among, is_label, phrase};

pub const SUPERSEDED_BY: [&str; 4] = ["superseded by", "superceded by", "replaced by", "obsoleted by"];
/// What a design calls itself.
const KINDS: &str = "rfc rfd adr kep proposal design document doc decision record enhancement spec specification page";
const AUXILIARIES: &str = "is was has been now a an still only just early currently previously later since considered officially";

/// Returns the words in which a line of Markdown gives the state of its own text.
pub fn in_line(line: &str) -> Option<String> {
    let words = plain(line);
    // A wrapped sentence may go on with "rejected."
    let label = leading_label(&words).filter(|_| !line.starts_with(char::is_lowercase));
    label.or_else(|| sentence(&words)).map(str::to_owned).or_else(|| badge(line))
}

/// Returns whether a heading gives a state instead of a title.
pub fn is_heading(words: &str) -> bool {
    is_label(words) || sentence(words).is_some() || names_successor(words)
}

/// Finds the state in such as `[WIP] Ledger` and `Ledger (withdrawn)`.
pub fn in_title(title: &str) -> Option<String> {
    let mut parts = title.split(['[', ']', '(', ')', ':', '–', '—']).flat_map(|part| part.split(" - "));
    let shouted = || title.split(' ').find(|word| is_label(word) && !word.contains(char::is_lowercase));
    parts.find(|part| is_label(part) || names_successor(part)).or_else(shouted).map(|part| part.trim().to_owned())
}

/// Returns the innermost folder that is named after a state, and its words for that state. The design's own folder names its subject.
pub fn in_path<'a>(path: &'a str, stem: &str) -> Option<(&'a str, String)> {
    path.rsplit('/').skip(1).filter(|folder| *folder != stem).find_map(|folder| {
        let name = phrase(folder).replace("drafts", "draft");
        let words = name.split(' ').filter(|word| !is_among(word.trim_end_matches('s'), KINDS)).collect::<Vec<_>>().join(" ");
        is_label(&words).then_some((folder, words))
    })
}

/// Finds the state in a name such as `draft-ledger` or `ledger.rejected`.
pub fn in_name(stem: &str) -> Option<&str> {
    let first = stem.split(['-', '_', ' ']).next().filter(|word| is_among(&word.to_lowercase(), "draft wip"));
    first.or(stem.rsplit_once('.').map(|(_, last)| last).filter(|last| is_label(last)))
}

/// Returns the words, from the verb on, in which a stub such as "This file was renamed to …" says where its text went.
pub fn pointer(text: &str) -> Option<&str> {
    let lower = text.to_ascii_lowercase();
    let moves = ["moved", "renamed"].into_iter().flat_map(|verb| lower.match_indices(verb));
    let mut of_itself = moves.map(|(at, _)| at).filter(|at| {
        let (before, after) = (text[..*at].rsplit('\n').next().unwrap_or_default(), lower[*at..].trim_start_matches(char::is_alphabetic));
        let is_own_word = |word: &str| {
            [KINDS, AUXILIARIES, "this the it file note warning important caution attention update"].iter().any(|list| is_among(word, list))
        };
        let subject = names::in_title(before).map_or(before, |(found, _)| found.rest);
        // "Renamed fields break clients" is about something else.
        let next = after.trim_start_matches([' ', '\u{a0}']).split(|sign: char| !sign.is_alphabetic()).next().unwrap_or_default();
        phrase(subject).split_whitespace().all(is_own_word) && (next.is_empty() || is_among(next, "to and"))
    });
    names_successor(text).then_some(text).or_else(|| Some(&text[of_itself.next()?..]))
}

/// Finds such as "DRAFT, do not share" and "Note: superseded by 12".
fn leading_label(line: &str) -> Option<&str> {
    let note = line.split_once([':', ']']).filter(|(lead, _)| is_among(&phrase(lead), "note warning important caution update"));
    let line = note.map_or(line, |(_, rest)| rest.trim());
    let end = line.find([':', '.', ',', '!', '(', '/', '–', '—']).into_iter().chain(line.find(" - ")).min().unwrap_or(line.len());
    let (label, rest) = line.split_at(end);
    // "Implemented: in 2.0" may be a plan, and "Deprecated: no" says the opposite.
    let is_field = || {
        rest.starts_with(':')
            && (is_blank(rest) || is_among(&phrase(rest), "no false") || matches!(status::read(label).state, Some(Accepted | Implemented)))
    };
    if is_label(label) { (!is_field()).then_some(label.trim()) } else { names_successor(label).then_some(line) }
}

fn names_successor(words: &str) -> bool {
    let lower = words.trim_start_matches(|letter: char| !letter.is_alphabetic()).to_lowercase();
    let replaced = SUPERSEDED_BY.iter().find_map(|start| lower.strip_prefix(start));
    // "N/A" may have been cut at its slash.
    replaced.is_some_and(|rest| !is_unset(rest) && rest != " n") || lower.split_once(" in favo").is_some_and(|(label, _)| is_label(label))
}

/// Finds such as "This RFC was approved, but later withdrawn".
fn sentence(line: &str) -> Option<&str> {
    render::split_sentences(line).flat_map(|sentence| line[sentence].split(": ")).find(|sentence| {
        let phrase = phrase(sentence);
        let mut words = phrase.split(' ').skip_while(|word| is_among(word, "note that warning important caution"));
        let is_about_itself = words.next() == Some("this");
        let words: Vec<&str> = words.skip_while(|word| is_among(word, KINDS)).collect();
        let (verbs, rest) = words.split_at(words.iter().take_while(|word| is_among(word, AUXILIARIES)).count());
        let rest = &rest[rest.iter().take_while(|word| is_among(word, "not never yet been")).count()..];
        // "This is implemented by a queue" describes the design.
        let is_manner = rest.len() > 1 && is_among(rest[0], "implemented done completed proposed");
        is_about_itself && !verbs.is_empty() && !is_manner && (1..=rest.len().min(3)).any(|end| is_label(&rest[..end].join(" ")))
    })
}

/// Reads the address of a picture such as `https://img.shields.io/badge/status-draft-red`.
fn badge(line: &str) -> Option<String> {
    let lower = line.to_lowercase();
    let words = lower.split_once("/badge/status-").filter(|(before, _)| !before.contains("]: "))?.1.split('-').next()?;
    Some(phrase(words)).filter(|words| status::read(words).state.is_some())
}
