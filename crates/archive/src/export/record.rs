//! The files that an export adds to the designs: their decisions and an index.

use std::fmt::Write as _;

use api::designs::record::DecisionRecord;
use api::standing::wording::{self, Entry};
use model::account::Person;
use model::decision::Decision;
use model::file_path;
use model::origin::Origin;
use model::standing::Standing;

use super::MARK;

pub struct IndexLine {
    pub number: i32,
    pub title: String,
    pub path: String,
    pub standing: Standing,
}

pub fn decision_path(number: i32, version: i32) -> String {
    format!("quorum/D-{number}-v{version}.md")
}

/// Returns a decision's file. `path` is that of the design's file.
pub fn decision(decision: Decision, path: &str) -> String {
    let Decision { design_number: number, version, standing, .. } = &decision;
    let mut out = format!("{MARK}\n# Decision: {}\n\n", escape(&decision.title));
    let amended = (standing.version > *version).then(|| format!("Amended since. Version {} is the newest.", standing.version));
    if let Some(notice) = standing.notice_with_reason().or(amended) {
        let _ = write!(out, "> {}\n\n", escape(&notice));
    }
    let facts = format!("- Design: [D-{number}](../{}), version {version}\n{}", file_path::encode(path), facts(&decision));
    let record = DecisionRecord::from(decision);
    if let Some(summary) = wording::summary_of(&record) {
        let _ = write!(out, "{}\n\n", line(&summary));
    }
    out.push_str(&facts);
    for (heading, entries) in wording::sections(&record) {
        let _ = write!(out, "\n## {heading}\n\n");
        write_list(&mut out, &entries, "");
    }
    out
}

fn facts(Decision { authors, by, at, content_hash, pictures_hash, imported, .. }: &Decision) -> String {
    let imported = imported.as_ref();
    let names = imported.map_or_else(|| authors.iter().map(Person::signature).collect(), |origin| origin.authors.clone());
    let facts = [
        ("Written by", names.join(", ")),
        (if imported.is_some() { "Imported without a review by" } else { "Merged by" }, by.signature()),
        ("Source", imported.map_or_default(Origin::place)),
        ("Date", imported.map_or_else(|| at.date().to_string(), |origin| origin.date.clone().unwrap_or_default())),
        ("Content hash (SHA-256)", content_hash.clone()),
        ("Pictures hash (SHA-256)", pictures_hash.clone().unwrap_or_default()),
    ];
    let mut out = String::new();
    for (term, value) in facts.into_iter().filter(|(_, value)| !value.is_empty()) {
        let _ = writeln!(out, "- {term}: {}", escape(&value));
    }
    out
}

fn write_list(out: &mut String, entries: &[Entry], indent: &str) {
    for entry in entries {
        let _ = writeln!(out, "{indent}- {}", line(entry));
        write_list(out, &entry.more, &format!("{indent}  "));
    }
}

fn line(Entry { lead, words, .. }: &Entry) -> String {
    escape(&if words.trim().is_empty() { format!("{lead}.") } else { format!("{lead}: {words}") })
}

/// Returns the index, for a file whose links need `root` before them to start at the export's folder.
pub fn index(lines: &[IndexLine], root: &str) -> String {
    let mut out = format!("{MARK}\n# Designs\n\n| Number | Title | State | Decisions |\n|---|---|---|---|\n");
    for IndexLine { number, title, path, standing } in lines {
        let label = if standing.archived && standing.moved_to.is_none() { "Archived" } else { standing.stage().label() };
        let is_told = standing.moved_to.is_some() || standing.end.as_ref().is_some_and(|end| end.when.is_some() || end.successor.is_some());
        let state = standing.notice().filter(|_| is_told).map_or_else(|| label.to_owned(), |notice| escape(&notice));
        let decisions: Vec<String> =
            standing.versions.iter().map(|version| format!("[v{version}]({root}{})", decision_path(*number, *version))).collect();
        let _ =
            writeln!(out, "| D-{number} | [{}]({root}{}) | {state} | {} |", escape(title), file_path::encode(path), decisions.join(", "));
    }
    out
}

/// Keeps people's words from being read as Markdown, and on one line.
pub(super) fn escape(words: &str) -> String {
    let mut out = String::new();
    for (index, letter) in words.split_whitespace().collect::<Vec<_>>().join(" ").chars().enumerate() {
        if r"\`*_[]<>&|~$#".contains(letter) || (index == 0 && "-+=".contains(letter)) {
            out.push('\\');
        }
        out.push(letter);
    }
    out
}
