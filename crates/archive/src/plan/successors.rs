//! Which design supersedes which.

use std::collections::HashMap;

use model::file_path;
use model::references::name_key;

use super::Files;
use crate::{Action, Facts, ImportState, NO_STATUS, Row, names};

/// Sets the successor of each design that names one, or that is superseded and is named by one.
pub fn link(rows: &mut [Row], facts: &[Facts], files: &Files<'_>) {
    // Each design under its path, its name and its number.
    let mut designs: HashMap<String, usize> = HashMap::new();
    for (index, row) in rows.iter().enumerate().filter(|(_, row)| row.action == Action::Create || row.number.is_some()) {
        let keys = [Some(row.path.clone()), row.name.as_deref().and_then(name_key), row.number.map(|number| number.to_string())];
        for key in keys.into_iter().flatten() {
            designs.entry(key).or_insert(index);
        }
    }
    let find = |from: usize, words: &str| {
        let by_path = file_path::relative(words).and_then(|address| Some(files.find(&rows[from].path, &address)?.path.clone()));
        let numbered = names::numbered(words.trim_start_matches('#'));
        let by_name = numbered.into_iter().flat_map(|found| [found.name.as_deref().and_then(name_key), Some(found.number.to_string())]);
        std::iter::once(by_path).chain(by_name).find_map(|key| designs.get(&key?).copied()).filter(|found| *found != from)
    };
    let (mut pairs, mut doubts) = (Vec::new(), Vec::new());
    for (index, facts) in facts.iter().enumerate() {
        for old in facts.replaced.iter().filter_map(|words| find(index, words)) {
            if rows[old].state == ImportState::Superseded {
                pairs.push((old, index));
            } else if may_be_in_effect(&rows[index]) {
                doubts.push((old, rows[index].path.clone()));
            }
        }
        doubts.extend(facts.successor.clone().map(|words| (index, words)));
        pairs.extend(facts.successor.as_deref().and_then(|words| find(index, words)).map(|new| (index, new)));
    }
    for (old, new) in pairs {
        // A draft replaces nothing yet.
        let is_draft = rows[new].state == ImportState::Proposed && !may_be_in_effect(&rows[new]);
        if rows[old].state == ImportState::Superseded || (may_be_in_effect(&rows[old]) && !is_draft) {
            if rows[old].state != ImportState::Superseded {
                rows[old].status_word = "superseded".into();
                rows[old].guess = Some(format!("Guessed: it names {} as its successor.", rows[new].path));
            }
            (rows[old].state, rows[old].successor) = (ImportState::Superseded, Some(rows[new].path.clone()));
        }
    }
    for (old, new) in doubts {
        if may_be_in_effect(&rows[old]) {
            rows[old].guess.get_or_insert_with(|| format!("Guessed from its status, although “{new}” may have superseded it."));
        }
    }
}

/// A file without a status counts, because one answer can accept all such files, and must not leave a replaced design accepted.
fn may_be_in_effect(row: &Row) -> bool {
    matches!(row.state, ImportState::Accepted | ImportState::Implemented) || row.status_word == NO_STATUS
}

/// Keeps the rows in the order of their paths, except that a superseded design waits for its successor.
pub fn in_order(rows: Vec<Row>) -> Vec<Row> {
    let index: HashMap<String, usize> = rows.iter().enumerate().map(|(index, row)| (row.path.clone(), index)).collect();
    let (mut waiting, mut ordered): (Vec<Option<Row>>, Vec<Row>) = (rows.into_iter().map(Some).collect(), Vec::new());
    for first in 0..waiting.len() {
        let (start, mut next) = (ordered.len(), Some(first));
        // Taking each row once ends a circle.
        while let Some(row) = next.and_then(|next| waiting[next].take()) {
            next = row.successor.as_ref().and_then(|path| index.get(path).copied());
            ordered.push(row);
        }
        ordered[start..].reverse();
    }
    ordered
}
