//! The files that an export adds to the designs: their decisions and an index.

use std::fmt::Write as _;

use model::account::Person;
use model::decision::{Correction, OpenRisk, Retirement, Risk, Summary, Vote};
use model::file_path;
use model::origin::Origin;
use model::standing::Standing;
use time::OffsetDateTime;

use super::MARK;

/// What a decision's file says.
pub struct Record<'a> {
    pub number: i32,
    pub version: i32,
    pub title: &'a str,
    /// The path of the design's file.
    pub path: &'a str,
    pub standing: &'a Standing,
    pub summary: &'a str,
    /// Of `summary` and `current_summary`.
    pub corrections: &'a [Correction],
    /// What was said to hold after this amendment.
    pub current_summary: Option<&'a Summary>,
    pub authors: &'a [Person],
    pub votes: &'a [Vote],
    pub risks: &'a [Risk],
    pub open: &'a [OpenRisk],
    pub by: &'a Person,
    pub at: OffsetDateTime,
    pub content_hash: &'a str,
    pub pictures_hash: Option<&'a str>,
    pub imported: Option<&'a Origin>,
}

pub struct IndexLine {
    pub number: i32,
    pub title: String,
    pub path: String,
    pub standing: Standing,
}

pub fn decision_path(number: i32, version: i32) -> String {
    format!("quorum/D-{number}-v{version}.md")
}

pub fn decision(record: &Record<'_>) -> String {
    let Record {
        number, version, title, path, summary, authors, votes, risks, open, by, at, content_hash, pictures_hash, imported, ..
    } = record;
    let mut out = format!("{MARK}\n# Decision: {}\n\n", escape(title));
    let amended =
        (record.standing.version > *version).then(|| format!("Amended since. Version {} is the newest.", record.standing.version));
    if let Some(notice) = record.standing.notice_with_reason().or(amended) {
        let _ = write!(out, "> {}\n\n", escape(&notice));
    }
    if !summary.is_empty() {
        let _ = write!(out, "{}\n\n", escape(summary));
    }
    let _ = writeln!(out, "- Design: [D-{number}](../{}), version {version}", file_path::encode(path));
    let names = imported.map_or_else(|| authors.iter().map(Person::signature).collect(), |origin| origin.authors.clone());
    let facts = [
        ("Written by", names.join(", ")),
        (if imported.is_some() { "Imported without a review by" } else { "Merged by" }, by.signature()),
        ("Source", imported.map_or_default(Origin::place)),
        ("Date", imported.map_or_else(|| at.date().to_string(), |origin| origin.date.clone().unwrap_or_default())),
        ("Content hash (SHA-256)", (*content_hash).to_owned()),
        ("Pictures hash (SHA-256)", pictures_hash.unwrap_or_default().to_owned()),
    ];
    for (term, value) in facts.into_iter().filter(|(_, value)| !value.is_empty()) {
        let _ = writeln!(out, "- {term}: {}", escape(&value));
    }
    if let Some(current) = record.current_summary {
        let credit = escape(&format!("{} on {}. No approval covers these words.", current.credit(), current.at.date()));
        let _ = write!(out, "\n## What holds after this amendment\n\n{}\n\n{credit}\n", escape(&current.words));
    }
    out.push_str(if record.corrections.is_empty() { "" } else { "\n## Corrections\n\n" });
    for Correction { earlier, by, at, .. } in record.corrections {
        let _ = writeln!(out, "- {}", escape(&format!("Corrected by {} on {}. It read: {earlier}", by.signature(), at.date())));
    }
    out.push_str(if risks.is_empty() { "" } else { "\n## Risks\n\n" });
    for Risk { words, retired, .. } in *risks {
        let _ = writeln!(out, "- {}", escape(words));
        if let Some(Retirement { by, reason, at }) = retired {
            let _ = writeln!(out, "  - {}", escape(&format!("Retired by {} on {}. {reason}", by.name, at.date())));
        }
    }
    out.push_str(if votes.is_empty() { "" } else { "\n## Votes\n\n| Who | Vote | Counted | Reason |\n|---|---|---|---|\n" });
    for Vote { by, revision, verdict, summary, counted, .. } in *votes {
        let (verdict, counted, reason) =
            (verdict.past_tense(), if *counted { "Yes" } else { "No" }, escape(&render::strip_markup(summary)));
        let _ = writeln!(out, "| {} | {verdict} revision {revision} | {counted} | {reason} |", escape(&by.signature()));
    }
    out.push_str(if open.is_empty() { "" } else { "\n## Threads that were open\n\n" });
    for OpenRisk { quote, by, kind, .. } in *open {
        let passage = if quote.is_empty() { "the whole text".into() } else { format!("“{}”", escape(&render::strip_markup(quote))) };
        let _ = writeln!(out, "- {} ({}), on {passage}", escape(by), kind.as_str());
    }
    out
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
