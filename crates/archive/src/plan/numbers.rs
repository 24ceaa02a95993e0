//! Gives each new design its old number where that is free, and otherwise the next.

use std::cmp::Reverse;
use std::collections::{HashMap, HashSet};

use crate::{Action, ImportState, Row};

pub fn assign(rows: &mut [Row], taken: &[i32]) {
    let series = |row: &Row| row.name.as_deref().unwrap_or_default().trim_end_matches(|letter: char| letter.is_ascii_digit()).to_owned();
    let mut new: Vec<&mut Row> = rows.iter_mut().filter(|row| row.action == Action::Create).collect();
    let mut sizes: HashMap<String, usize> = HashMap::new();
    for row in &new {
        *sizes.entry(series(row)).or_default() += 1;
    }
    // Of several with one number, the main series keeps it: the one in the top folder, with the shortest name, or with the most designs.
    new.sort_by_cached_key(|row| {
        let own = series(row);
        // A stub only points to the real file.
        let is_stub = matches!(&*row.status_word, "moved" | "renamed");
        (
            is_stub,
            row.path.matches('/').count(),
            own.matches('-').count(),
            Reverse(sizes[&own]),
            row.number,
            row.state == ImportState::Superseded,
        )
    });
    let mut used: HashSet<i32> = taken.iter().copied().collect();
    new.retain(|row| !row.number.is_some_and(|number| used.insert(number)));
    new.sort_by_cached_key(|row| (row.number.is_none(), row.date.clone().filter(|_| row.number.is_none()), row.path.clone()));
    for (row, next) in new.into_iter().zip(used.iter().max().map_or(1, |highest| highest.saturating_add(1))..i32::MAX) {
        if let Some(wanted) = row.number.replace(next) {
            row.warnings.push(format!("Its number {wanted} is taken, so it gets {next}."));
        }
    }
}
