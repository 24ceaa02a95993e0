//! What an import would do: as a table, and corrected by a file.

use std::collections::{BTreeMap, HashSet};
use std::fmt::Write;
use std::path::Path;

use archive::{Action, Author, CUT_TITLE, ImportState, Row, decode};
use serde::Deserialize;
use serde_json::json;

use crate::{Error, Result, io};

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Correction {
    pub action: Option<Action>,
    pub number: Option<i32>,
    pub title: Option<String>,
    pub state: Option<ImportState>,
    pub date: Option<String>,
    pub authors: Option<Vec<Author>>,
    /// The path of the design that supersedes it.
    pub successor: Option<String>,
    pub undo: bool,
}

impl Correction {
    /// Returns whether it asks anything of the design that a row has already.
    pub fn corrects(&self, row: &Row) -> bool {
        let has_facts =
            [&self.title, &self.date, &self.successor].iter().any(|fact| fact.is_some()) || self.state.is_some() || self.authors.is_some();
        has_facts || self.undo || self.action == Some(Action::Keep) || self.number.or(row.number) != row.number
    }
}

/// Applies a JSON file that gives, by a file's path, the fields to change. Returns those that are not for a new design.
pub fn correct(rows: &mut [Row], file: &Path) -> Result<BTreeMap<String, Correction>> {
    let text = decode::text(&io::read(file).map_err(|error| Error::reading(file, error))?).0;
    let corrections: BTreeMap<String, Correction> =
        serde_json::from_str(text.trim_start_matches('\u{feff}')).map_err(|error| Error::reading(file, error))?;
    let mut others = BTreeMap::new();
    for (path, mut correction) in corrections {
        correction.successor = correction.successor.as_deref().map(decode::path);
        if let Some(successor) = correction.successor.as_ref().filter(|successor| rows.iter().all(|row| row.path != **successor)) {
            return Err(Error::reading(file, format!("the archive has no Markdown file at {successor}")));
        }
        let row = rows.iter_mut().find(|row| row.path == decode::path(&path));
        let row = row.ok_or_else(|| Error::reading(file, format!("the archive has no Markdown file at {path}")))?;
        match row.action {
            Action::Create if correction.undo => correction.action = Some(Action::Skip),
            // An archived design takes no proposal.
            Action::Change if correction.undo => row.action = Action::Same,
            _ => {}
        }
        match (correction.action, row.action) {
            (Some(Action::Change | Action::Same), _) => return Err(Error::reading(file, "an action must be create, keep or skip")),
            (Some(action @ Action::Skip), _) | (Some(action), Action::Create | Action::Keep) => {
                (row.action, row.why) = (action, "Set in the corrections file.".into());
            }
            (Some(action), Action::Skip) if row.can_create => (row.action, row.why) = (action, "Set in the corrections file.".into()),
            _ => {}
        }
        if row.action == Action::Create {
            row.number = correction.number.or(row.number);
            row.title = correction.title.unwrap_or_else(|| row.title.clone());
            correction.state = correction.state.or(correction.successor.as_ref().map(|_| ImportState::Superseded));
            row.state = correction.state.unwrap_or(row.state);
            row.successor = correction.successor.or(row.successor.take());
            row.guess = row.guess.take().filter(|_| correction.state.is_none());
            row.warnings.retain(|warning| correction.date.is_none() || !warning.starts_with(archive::dates::DOUBT));
            row.date = correction.date.or(row.date.take());
            row.authors = correction.authors.unwrap_or_else(|| row.authors.clone());
        } else {
            row.warnings.retain(|warning| correction.title.is_none() || !warning.starts_with(CUT_TITLE));
            others.insert(row.path.clone(), correction);
        }
    }
    Ok(others)
}

pub fn table(rows: &[Row]) -> String {
    let mut shown: Vec<&Row> = rows.iter().filter(|row| row.action != Action::Same).collect();
    shown.sort_by_key(|row| (row.action as u8, row.number));
    let mut out = if shown.is_empty() { String::new() } else { format!("{:8}{:13}{:12}Title and file\n", "Number", "State", "Date") };
    for row in shown {
        let number = row.number.map_or_default(|number| format!("D-{number}"));
        let mut seen = HashSet::new();
        let authors: Vec<&str> = row.authors.iter().map(|author| author.name.as_str()).filter(|name| seen.insert(*name)).collect();
        let by = if authors.is_empty() { String::new() } else { format!(", by {}", authors.join(", ")) };
        let _ = match row.action {
            Action::Create => {
                let (state, date) = (state_name(row.state), row.date.as_deref().unwrap_or_default());
                let is_reworded = !row.status.is_empty() && !row.status.eq_ignore_ascii_case(&state);
                let status = if is_reworded { format!(", with the status “{}”", row.status) } else { String::new() };
                writeln!(out, "{number:<8}{state:<13}{date:<12}{}\n{:33}{}{by}{status}", row.title, "", row.path)
            }
            Action::Change => writeln!(out, "{number:<8}{:<25}{}\n{:33}{}", "changed: a proposal", row.title, "", row.path),
            Action::Keep => writeln!(out, "{:8}{:<25}{}. {}", "", "kept as a file", row.path, row.why),
            Action::Same | Action::Skip => writeln!(out, "{:8}{:<25}{}. {}", "", "left out", row.path, row.why),
        };
        let guess = row.guess.iter().filter(|_| row.action == Action::Create);
        for warning in guess.chain(&row.warnings).filter(|warning| row.action != Action::Skip && !warning.starts_with(CUT_TITLE)) {
            let _ = writeln!(out, "{:33}! {warning}", "");
        }
    }
    out
}

/// Lists the designs whose titles an earlier import shortened, also if their files are unchanged.
pub fn cut_titles(rows: &[Row]) -> String {
    let mut out = String::new();
    for row in rows {
        if let Some((number, warning)) = row.number.zip(row.warnings.iter().find(|warning| warning.starts_with(CUT_TITLE))) {
            let _ = writeln!(out, "D-{number:<6}{:<25}{}\n{:33}! {warning}", "title to correct", row.path, "");
        }
    }
    if !out.is_empty() {
        out.push_str("To correct a title, give it in --corrections FILE, or choose “Correct the import…” in the design's menu.\n");
    }
    out
}

pub fn state_name(state: ImportState) -> String {
    json!(state).as_str().unwrap_or_default().to_owned()
}

/// Counts the rows of each action.
pub fn summary(rows: &[Row]) -> String {
    let kinds = [
        (Action::Create, "New designs"),
        (Action::Change, "Changed"),
        (Action::Same, "Unchanged"),
        (Action::Keep, "Kept as files"),
        (Action::Skip, "Left out"),
    ];
    let counts = kinds.into_iter().map(|(action, words)| (words, rows.iter().filter(|row| row.action == action).count()));
    counts.filter(|(_, count)| *count > 0).map(|(words, count)| format!("{words}: {count}.")).collect::<Vec<_>>().join(" ")
}
