//! Fuzz check that any files give a plan that the server can carry out, whatever their order and line endings.

use std::collections::{BTreeMap, HashSet};

use archive::{Action, Entry, ImportState, Inventory, Row, dates, decode, describe, hash, link_files, plan};
use model::file_path::{self, FileKind};

/// The number of the one design that the team has.
const TAKEN: i32 = 2;

/// A zero byte ends each file, whose first line is its path.
///
/// # Panics
///
/// If an invariant is violated.
pub fn check(bytes: &[u8]) {
    let text = decode::text(bytes).0.replace('\r', "");
    let files = text.split('\0').filter_map(|file| file.split_once('\n'));
    let files: BTreeMap<String, &str> = files.map(|(path, text)| (decode::path(path), text)).collect();
    let entries: Vec<Entry> = files.iter().map(|(path, text)| entry(path, text)).collect();
    let rows = plan_rows(&entries, true);

    let (mut paths, mut numbers) = (HashSet::new(), HashSet::from([TAKEN]));
    for row in &rows {
        assert!(paths.insert(&row.path), "a file has one row: {row:?}");
        let pictures = row.pictures.values().map(|picture| &picture.path);
        assert!(pictures.chain(&row.parent).chain(&row.successor).all(|path| files.contains_key(path)), "a file is made up: {row:?}");
        assert_ne!(row.successor.as_ref(), Some(&row.path));
        assert!(row.action == Action::Skip || file_path::is_safe(&row.path), "{row:?}");
        if row.action == Action::Create {
            assert!(row.number.is_some_and(|number| number > 0 && numbers.insert(number)), "a design has a number of its own: {row:?}");
            assert!((1..=200).contains(&row.title.chars().count()) && !row.title.contains(char::is_control), "{row:?}");
            assert!(row.date.as_deref().is_none_or(|date| dates::first_day(date).is_some()), "{row:?}");
        } else {
            assert!(!row.why.is_empty(), "what is no design has a reason: {row:?}");
        }
    }
    for path in files.keys().filter(|path| FileKind::of(path) == FileKind::Markdown && file_path::name(path).contains('.')) {
        assert!(paths.contains(path), "{path} is dropped without a word");
    }
    for row in plan_rows(&entries, false) {
        assert!(row.action == Action::Skip || row.state == ImportState::Proposed, "only an admin imports a decision: {row:?}");
    }

    // Of two paths that differ only in case, an address may find either.
    if files.keys().map(|path| path.to_lowercase()).collect::<HashSet<_>>().len() == files.len() {
        let from_windows: Vec<Entry> = files.iter().rev().map(|(path, text)| entry(path, &text.replace('\n', "\r\n"))).collect();
        assert_eq!(format!("{:?}", plan_rows(&from_windows, true)), format!("{rows:?}"));
    }
}

fn entry(path: &str, text: &str) -> Entry {
    let is_text = matches!(FileKind::of(path), FileKind::Markdown | FileKind::Yaml);
    Entry { path: path.into(), facts: is_text.then(|| describe(path, text)), hash: (!is_text).then(|| hash(path)), problem: None }
}

fn plan_rows(entries: &[Entry], may_accept: bool) -> Vec<Row> {
    let inventory = Inventory { may_accept, taken: vec![TAKEN], ..Inventory::default() };
    let mut rows = plan(entries, &inventory).rows;
    link_files(&mut rows, entries, &inventory, Some("github.com/org/repo"));
    rows
}
