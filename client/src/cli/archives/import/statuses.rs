//! The new designs by their status word, and the answers that say what a word means.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::io::BufRead;

use archive::{Action, ImportState, NO_STATUS, Row};
use serde_json::json;

use super::super::preview::state_name;
use crate::io::printable;
use crate::{Error, Result};

const STATES: &str = "A state is proposed, accepted, implemented, superseded, withdrawn, rejected or deferred.";

/// The state of every file with a status word.
#[derive(Clone, Debug)]
pub struct Answer {
    pub word: String,
    pub state: ImportState,
}

/// Reads such as `publish=accepted`.
pub fn parse(option: &str) -> std::result::Result<Answer, &'static str> {
    let (word, state) = option.rsplit_once('=').ok_or("Write a word and its state, such as publish=accepted.")?;
    Ok(Answer { word: word.trim().to_lowercase(), state: parse_state(state).ok_or(STATES)? })
}

fn parse_state(name: &str) -> Option<ImportState> {
    // The pages call a proposed design a draft.
    serde_json::from_value(json!(name.trim().to_lowercase().replace("draft", "proposed"))).ok()
}

impl Answer {
    /// The word may also be spelt as the file has it.
    pub fn is_for(&self, row: &Row) -> bool {
        row.status_word == self.word || row.status_word == self.word.replace(['-', '_'], " ")
    }
}

/// Gives each word's new files their state. A word that no file has is refused, because a misspelt one would leave a guess standing.
pub fn apply(rows: &mut [Row], answers: &[Answer]) -> Result<()> {
    for answer in answers {
        if answer.word != NO_STATUS && !rows.iter().any(|row| answer.is_for(row)) {
            let words: BTreeSet<&str> = rows.iter().filter(|row| row.number.is_some()).map(|row| row.status_word.as_str()).collect();
            let words = Vec::from_iter(words).join(", ");
            return Err(Error::usage(format!("No file has the status word “{}”. The words are: {words}.", answer.word)));
        }
        for row in rows.iter_mut().filter(|row| !matches!(row.action, Action::Same | Action::Change) && answer.is_for(row)) {
            (row.state, row.guess) = (answer.state, None);
        }
    }
    Ok(())
}

/// Asks once for each word whose state was guessed in all of its new designs, and gives the answer to those designs.
pub fn ask(rows: &mut [Row], input: impl BufRead) {
    let (mut lines, mut answers) = (input.lines().map_while(std::io::Result::ok), BTreeMap::new());
    for group in groups(rows).into_iter().filter(|group| group.iter().all(|row| row.guess.is_some())) {
        let Row { status_word, state, path, guess, .. } = group[0];
        let files = model::sentence::join_with_others(vec![path.clone()], group.len() - 1);
        eprintln!("{}", printable(&format!("{files}\n  {}", guess.as_deref().unwrap_or_default())));
        let which =
            if status_word == NO_STATUS { "without a status".into() } else { format!("with the status “{}”", printable(status_word)) };
        loop {
            eprint!("  {STATES}\n  Which state should files {which} get? [{}] ", state_name(*state));
            let Some(line) = lines.next().filter(|line| !line.trim().is_empty()) else { break };
            if let Some(state) = parse_state(&line) {
                answers.insert(status_word.clone(), state);
                break;
            }
        }
    }
    for row in rows.iter_mut().filter(|row| row.action == Action::Create) {
        if let Some(state) = answers.get(&row.status_word) {
            (row.state, row.guess) = (*state, None);
        }
    }
}

/// Says how to accept the new designs that have no status, unless somebody has chosen their state.
pub fn advice(rows: &[Row]) -> Option<&'static str> {
    let is_unanswered = |row: &Row| row.action == Action::Create && row.status_word == NO_STATUS && row.guess.is_some();
    let advice = "Files without a status are imported as proposed. If they were decided, run the import with --status none=accepted.";
    rows.iter().any(is_unanswered).then_some(advice)
}

/// Counts the new designs of each word, and the guesses among them.
pub fn table(rows: &[Row]) -> String {
    let groups = groups(rows);
    let Some(width) = groups.iter().map(|group| group[0].status_word.chars().count().max(11)).max() else { return String::new() };
    let mut out = format!("\n{:width$}  Files  State\n", "Status word");
    for group in &groups {
        let note = match group.iter().filter(|row| row.guess.is_some()).count() {
            0 => String::new(),
            all if all == group.len() => ", guessed".into(),
            some => format!(", {some} guessed"),
        };
        let _ = writeln!(out, "{:width$}  {:5}  {}{note}", group[0].status_word, group.len(), state_name(group[0].state));
    }
    if groups.iter().flatten().any(|row| row.guess.is_some()) {
        out.push_str("To change the state of all files with a status word, add --status WORD=STATE.\n");
    }
    out
}

/// Returns the largest group first. A file whose state was corrected is counted apart.
fn groups(rows: &[Row]) -> Vec<Vec<&Row>> {
    let mut by_word: BTreeMap<(&str, u8), Vec<&Row>> = BTreeMap::new();
    for row in rows.iter().filter(|row| row.action == Action::Create) {
        by_word.entry((&row.status_word, row.state as u8)).or_default().push(row);
    }
    let mut groups: Vec<Vec<&Row>> = by_word.into_values().collect();
    groups.sort_by_key(|group| Reverse(group.len()));
    groups
}

#[cfg(test)]
mod tests {
    use archive::ImportState::{Implemented, Proposed, Rejected};
    use archive::{Entry, Inventory};

    #[test]
    fn one_answer_maps_a_word_and_a_misspelt_one_is_asked_again() {
        let files = [("1.md", "State: publish"), ("2.md", "State: Publish"), ("3.md", "Text."), ("4.md", "State: rejected")];
        let entries = files.map(|(path, text)| Entry { path: path.into(), facts: Some(archive::describe(path, text)), ..Entry::default() });
        let mut rows = archive::plan(&entries, &Inventory { may_accept: true, ..Inventory::default() }).rows;
        super::ask(&mut rows, &b"y\nImplemented\r\n\ndeferred\n"[..]);
        let found: Vec<_> = rows.iter().map(|row| (row.state, row.guess.is_some())).collect();
        assert_eq!(found, [(Implemented, false), (Implemented, false), (Proposed, true), (Rejected, false)]);
    }
}
