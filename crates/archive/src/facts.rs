//! What one file says about itself.

use std::collections::BTreeSet;

use model::file_path::{self, FileKind};
use model::source;
use pulldown_cmark::{Event, LinkType, Parser, Tag};

use crate::dialect::{self, Converted, Paths};
use crate::fields::Fields;
use crate::markup::{is_blank, is_unset, plain};
use crate::notices::SUPERSEDED_BY;
use crate::{Facts, authors, dates, export, hash, names, notices, status};

const DATES: [&str; 10] =
    ["date", "decision date", "decided", "creation date", "created", "start date", "date created", "created at", "last updated", "updated"];
const AUTHORS: [&str; 10] = [
    "authors",
    "author",
    "original authors",
    "original author",
    "written by",
    "created by",
    "owners",
    "owner",
    "deciders",
    "decision makers",
];
/// The fields in which a text may give its own name.
const NAMES: [&str; 7] = ["proposal", "id", "number", "name", "design", "rfc", "adr"];
/// More links are not checked, and a longer status is cut.
const MAX_LINKS: usize = 200;
const MAX_STATUS_CHARS: usize = 200;
/// One that disagrees is enough to make a state a guess.
const MAX_CLUES: usize = 8;
/// A text that only says where it moved to is no longer than this.
const MAX_POINTER_BYTES: usize = 400;

/// Like [`describe`], but with the archive's paths it converts another program's Markdown first.
pub fn describe_converted(path: &str, file: &str, paths: Option<&Paths>) -> Facts {
    let Some(Converted { text, warnings, .. }) = paths.and_then(|paths| dialect::convert(path, file, paths)) else {
        return describe(path, file);
    };
    let facts = describe(path, &text);
    Facts { warnings: [warnings, facts.warnings].concat(), converted: (text != file).then_some(text), ..facts }
}

/// Reads a Markdown file or a side file in YAML.
pub fn describe(path: &str, file: &str) -> Facts {
    let text = match source::parse(file.as_bytes()) {
        Ok(parsed) => parsed.text,
        Err(refusal) => return Facts { warnings: vec![refusal.to_string()], ..Facts::default() },
    };
    let text_hash = hash(export::as_stored(&text, |_| true));
    if FileKind::of(path) == FileKind::Yaml {
        return Facts { text_hash, ..from_fields(&Fields::of_yaml(&text)) };
    }
    // A revision has its design's title, status and successor, which must not be read as those of another file.
    if text.starts_with(export::MARK) {
        return Facts { text_hash, is_generated: true, ..Facts::default() };
    }
    let mut facts = from_fields(&Fields::of_markdown(&text));
    if text.len() <= MAX_POINTER_BYTES
        && facts.status.is_none()
        && let Some(words) = notices::pointer(&text)
    {
        (facts.status, facts.successor) = (Some(quote(words)), targets(words).into_iter().next());
    }
    // An export's note is newer than any status in the text.
    if let Some(status) = source::note::status(file) {
        (facts.status, facts.other_statuses) = (Some(quote(status)), Vec::new());
    }
    let has_pictures = text.contains("![") || text.contains("src");
    Facts {
        text_hash,
        pictures: if has_pictures { render::picture_keys(&text).into_iter().collect() } else { Vec::new() },
        links: links(&text)
            .filter_map(|address| file_path::relative(&address))
            .collect::<BTreeSet<_>>()
            .into_iter()
            .take(MAX_LINKS)
            .collect(),
        is_empty: is_empty(&text),
        linked: crate::attachment::linked_in(&text),
        warnings: source::encoding_warning(&text).into_iter().collect(),
        ..facts
    }
}

fn from_fields(fields: &Fields) -> Facts {
    let titles = [fields.get(&["title"]).map(plain), fields.heading.clone(), fields.get(&["feature name"]).map(plain)];
    let mut labels = titles[..2].iter().flatten().filter_map(|title| names::in_title(title));
    let in_title = labels.find_map(|(found, is_marked)| (is_marked && found.is_evident).then_some(found));
    let own_name =
        NAMES.iter().find_map(|key| names::in_title(&plain(fields.get(&[key])?)).filter(|(found, _)| found.rest.is_empty())?.0.name);
    let in_field =
        fields.number().map(|(series, number)| (number, (!series.is_empty()).then(|| format!("{}-{number}", series.to_uppercase()))));
    let (number, name) = in_field.or(in_title.map(|found| (found.number, found.name))).unzip();
    let date = DATES.iter().filter_map(|key| fields.get(&[key])).find(|words| dates::find(words).is_some());
    let in_titles = titles[..2].iter().flatten().filter_map(|title| notices::in_title(title));
    Facts {
        number: number.filter(|number| *number > 0),
        name: name.flatten().or(own_name),
        notices: in_titles.chain(fields.notices.iter().map(|(words, _)| quote(words))).take(MAX_CLUES).collect(),
        date: date.and_then(dates::find),
        possible_dates: date.map_or_default(dates::readings),
        authors: fields.get(&AUTHORS).map_or_default(authors::parse),
        titles,
        ..from_statuses(fields)
    }
}

fn from_statuses(fields: &Fields) -> Facts {
    let mut statuses = fields.statuses().take(MAX_CLUES).map(chosen_lines);
    let lines = statuses.next().unwrap_or_default();
    let is_succession = |line: &&str| {
        let lower = line.to_lowercase();
        let before = SUPERSEDED_BY.iter().find_map(|phrase| lower.split_once(phrase)).filter(|(_, rest)| !is_unset(rest));
        before.is_some_and(|(before, _)| !before.contains("part")) && !lower.contains("in part") && !lower.contains("partial")
    };
    // "Accepted", and on a later line "Superseded by 12".
    let later = lines.iter().copied().find(is_succession);
    let mut elsewhere = fields.notices.iter().map(|(_, line)| line).chain(&fields.asides).map(String::as_str);
    let successor =
        fields.get(&["superseded by", "replaced by"]).or_else(|| after(later.or(elsewhere.find(is_succession))?, &SUPERSEDED_BY));
    let replaced = lines.iter().filter_map(|line| after(line, &["supersedes", "supercedes"]));
    // A sentence may name the state only after its first line.
    let is_prose = |words: &str| words.split(' ').count() > 6 && status::read(words).state.is_none();
    let status = later.or(lines.first().copied()).map(quote).map(|words| if is_prose(&words) { quote(&lines.join(" ")) } else { words });
    let is_link = |line: &str| after(line, &["supersedes", "supercedes"]).or(after(line, &SUPERSEDED_BY)).is_some();
    let below = lines.iter().skip(usize::from(later.is_none())).copied().filter(|line| !is_link(line));
    let others = below.chain(statuses.filter_map(|lines| lines.first().copied())).chain(fields.asides.iter().map(String::as_str));
    let names_state = |words: &String| matches!(status::read(words), read if read.is_plain || read.state.is_some_and(status::has_ended));
    Facts {
        status,
        other_statuses: others.map(quote).filter(names_state).take(MAX_CLUES).collect(),
        successor: successor.and_then(|words| targets(words).into_iter().next()),
        replaced: fields.get(&["supersedes", "replaces"]).into_iter().chain(replaced).flat_map(targets).collect(),
        ..Facts::default()
    }
}

/// Returns the lines of a status that are not struck out. Of a checklist, those are the last ticked one and what follows.
fn chosen_lines(status: &str) -> Vec<&str> {
    let start = status.to_ascii_lowercase().rfind("[x] ").map_or(0, |at| at + "[x] ".len());
    let lines = status[start..].lines().take(100).filter_map(|line| line.split("[ ]").next());
    let mut lines: Vec<&str> = lines.filter(|line| !is_blank(&plain(line))).collect();
    // A date or a table's head may come first.
    let is_lead = |line: &str| (line.starts_with('|') || status::phrase(line) == "date") && status::read(line).state.is_none();
    if lines.len() > 1 && is_lead(lines[0]) {
        lines.remove(0);
    }
    match lines[..] {
        [] if status.contains("[ ]") || status.contains("~~") => vec!["Nothing chosen"],
        [] => vec![status],
        _ => lines,
    }
}

fn quote(markdown: &str) -> String {
    plain(markdown).trim_matches(['*', '_', ' ']).chars().take(MAX_STATUS_CHARS).collect()
}

/// Returns whether a text has nothing but comments and signs.
fn is_empty(text: &str) -> bool {
    !text.split("-->").filter_map(|part| part.split("<!--").next()).any(|part| part.contains(char::is_alphanumeric))
}

/// Returns what follows the first of these phrases.
fn after<'a>(line: &'a str, phrases: &[&str]) -> Option<&'a str> {
    let lower = line.to_ascii_lowercase();
    phrases.iter().find_map(|phrase| Some(&line[lower.find(phrase)? + phrase.len()..]))
}

/// Returns the addresses of the links in a value, or else its items.
fn targets(value: &str) -> Vec<String> {
    let linked: Vec<String> = links(value).collect();
    let items =
        || value.split([',', '\n']).map(plain).filter(|item| !is_blank(item)).map(|item| item.trim_matches([':', '.', ' ']).to_owned());
    if linked.is_empty() { items().collect() } else { linked }
}

fn links(markdown: &str) -> impl Iterator<Item = String> {
    Parser::new(markdown).filter_map(|event| match event {
        Event::Start(Tag::Link { dest_url, link_type, .. }) if link_type != LinkType::Email => Some(dest_url.to_string()),
        _ => None,
    })
}
