//! Which of a file's titles is its design's: a declared one, else the heading, else the file's name.

pub use self::conventions::{Conventions, VAULT_SETTINGS};
pub use self::words::is_placeholder;
use self::words::{agree, in_file_name, is_identifier, printable, spell_out, without_kind, without_number};
use crate::{Facts, HeadingPlace, markup, names};

mod conventions;
mod words;

/// The start of the warning about a title that an earlier import shortened.
pub const CUT_TITLE: &str = "Its title was cut to";
/// The start of the warning about two titles that disagree.
pub const TWO_TITLES: &str = "It has two titles:";

const IN_FIELD: &str = "in a field";
const IN_HEADING: &str = "in the first heading";
const IN_NAME: &str = "in the file's name";

/// How a design is known apart from its title.
pub struct Label<'a> {
    pub path: &'a str,
    /// The name of its file or folder, without the extension.
    pub stem: &'a str,
    pub number: Option<i32>,
    /// Such as `KEP-38`.
    pub name: Option<&'a str>,
}

struct Candidate {
    title: String,
    /// Where it stands, as the warning says it.
    source: &'static str,
    /// Whether it was written as a title, and not as an identifier such as `one-ledger`.
    is_written: bool,
}

impl Candidate {
    fn written(title: &str, source: &'static str) -> Option<Self> {
        Some(Self { title: printable(title)?, source, is_written: true })
    }

    fn spelled_out(identifier: &str, source: &'static str) -> Option<Self> {
        Some(Self { title: printable(&spell_out(identifier))?, source, is_written: false })
    }

    /// A single word such as `etcd` keeps its spelling.
    fn declared(title: &str, source: &'static str) -> Option<Self> {
        if is_identifier(title) && title.contains(['-', '_']) {
            Self::spelled_out(title, source)
        } else {
            Some(Self { title: printable(title)?, source, is_written: !is_identifier(title) })
        }
    }
}

/// Returns a design's title, and a warning if another of its titles says something else.
pub fn choose(facts: &Facts, label: &Label<'_>, conventions: &Conventions<'_>) -> (String, Option<String>) {
    let is_in_vault = conventions.is_in_vault(label.path);
    let all = candidates(facts, label, conventions, is_in_vault);
    let [field, heading, feature, name] = all.each_ref().map(Option::as_ref);
    let HeadingPlace { is_first, is_only } = facts.heading_place;
    let is_written = |candidate: &&Candidate| candidate.is_written;
    // Obsidian shows a note's name above its text, so a heading there usually opens a section.
    let is_title = |heading: &&Candidate| is_first && (is_only || name.is_some_and(|name| agree(&name.title, &heading.title)));
    let heading = heading.filter(|heading| !is_in_vault || name.is_none() || is_title(heading));
    let top_heading = heading.filter(|_| is_first || is_only);
    let ranking = [
        name.filter(|name| is_in_vault && name.is_written),
        field.filter(is_written),
        feature.filter(|_| !is_first),
        top_heading,
        field,
        feature,
        name.filter(is_written),
        heading,
        name,
    ];
    let Some(chosen) = ranking.into_iter().flatten().next() else {
        return (printable(label.stem).unwrap_or_else(|| "Untitled".to_owned()), None);
    };
    // A file's name is often short or outdated, so it only casts doubt on a heading that may be a section's.
    let doubting_name = name.filter(|_| chosen.source == IN_HEADING && top_heading.is_none());
    let mut others = [field, feature, heading].into_iter().flatten().filter(is_written).chain(doubting_name);
    let warning = others
        .find(|other| !agree(&chosen.title, &other.title))
        .map(|other| format!("{TWO_TITLES} “{}” {}, and “{}” {}.", chosen.title, chosen.source, other.title, other.source));
    (chosen.title.clone(), warning)
}

/// Returns the titles in a field, the first heading, a feature's name and the file's name.
fn candidates(facts: &Facts, label: &Label<'_>, conventions: &Conventions<'_>, is_in_vault: bool) -> [Option<Candidate>; 4] {
    let [field, heading, feature] = facts.titles.each_ref().map(Option::as_deref);
    let without_label = |title: &str| {
        let title = conventions.lead.and_then(|lead| title.strip_prefix(lead)).unwrap_or(title);
        without_kind(without_number(title, label.number, label.name, conventions.has_bare_labels))
    };
    // A template asks for the name in brackets.
    let is_unfilled = |name: &str| (name.starts_with('(') && name.ends_with(')')) || markup::is_unset(name);
    let feature = feature
        .filter(|name| !is_unfilled(name))
        .and_then(|name| if is_identifier(name) { Candidate::spelled_out(name, IN_FIELD) } else { Candidate::written(name, IN_FIELD) });
    let name = match in_file_name(label.stem, label.number) {
        name if is_in_vault => Candidate::declared(name, IN_NAME),
        name if is_identifier(name) || (!name.contains(' ') && name.contains(['-', '_'])) => Candidate::spelled_out(name, IN_NAME),
        name => Candidate::written(name, IN_NAME),
    };
    [
        field.and_then(without_label).and_then(|title| Candidate::declared(&title, IN_FIELD)),
        heading.and_then(without_label).and_then(|title| Candidate::written(&title, IN_HEADING)),
        feature,
        name,
    ]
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
