//! Recognises the files that the team has already, so that a second run makes no duplicates.

use std::collections::{BTreeMap, HashMap, HashSet};

use model::file_path::name;

use super::Files;
use crate::export::default_path;
use crate::{Action, Facts, Inventory, Row, StoredDesign, hash, titles};

/// Turns the rows of known files into changes, or into nothing.
pub fn compare(rows: &mut [Row], facts: &[Facts], files: &Files<'_>, inventory: &Inventory) {
    let path_of = |design: &StoredDesign| {
        design.source.as_ref().map_or_else(|| default_path(design.number, &design.title), |source| source.path.clone())
    };
    let linked = inventory.designs.iter().filter(|design| design.source.is_some() || !design.ties.unlinked);
    let by_path: BTreeMap<String, &StoredDesign> = linked.map(|design| (path_of(design), design)).collect();
    let skipped: HashSet<&String> = inventory.skipped.iter().collect();
    let is_skipped = |path: &String| !skipped.is_empty() && !by_path.contains_key(path) && skipped.contains(&hash(path));
    let is_new = |(row, _): &(&Row, &Facts)| {
        row.action == Action::Create
            && !by_path.contains_key(&row.path)
            && !inventory.files.contains_key(&row.path)
            && !is_skipped(&row.path)
    };
    let lost = by_path.iter().map(|(path, design)| (path.as_str(), *design)).filter(|(path, _)| !files.all.contains_key(path));
    let moved = find_moves(&rows.iter().zip(facts).filter(is_new).collect::<Vec<_>>(), lost.collect());
    for (row, facts) in rows.iter_mut().zip(facts).filter(|(row, _)| row.action != Action::Skip) {
        if let Some(design) = by_path.get(&row.path).or_else(|| moved.get(&row.path)) {
            recognise(row, facts, design);
        } else if let Some(kept) = inventory.files.get(&row.path) {
            (row.action, row.number) = (if *kept == row.fingerprint { Action::Same } else { Action::Keep }, None);
            if row.why.is_empty() {
                row.why = "An earlier import kept it as a file.".into();
            }
        } else if is_skipped(&row.path) || row.parent.as_ref().is_some_and(is_skipped) {
            (row.action, row.can_create, row.why) = (Action::Skip, true, "It was left out before, or its design was deleted.".into());
        }
    }
}

/// Pairs new files with the designs whose file is not here: by their content, by the end of their path, or by their folder's move.
fn find_moves<'a>(new: &[(&Row, &Facts)], mut lost: BTreeMap<&'a str, &'a StoredDesign>) -> HashMap<String, &'a StoredDesign> {
    let mut by_key: HashMap<&str, Vec<&str>> = HashMap::new();
    for (path, design) in lost.clone() {
        let fingerprint = design.source.as_ref().and_then(|source| source.fingerprint.as_deref());
        let accepted = design.accepted.as_ref().map(|text| &*text.text_hash);
        for key in [fingerprint, accepted, design.ties.exchanged.as_deref(), Some(name(path))].into_iter().flatten() {
            by_key.entry(key).or_default().push(path);
        }
    }
    let (mut moved, mut folders) = (HashMap::new(), HashMap::new());
    for (row, facts) in new {
        let under = |key: &str| by_key.get(key).into_iter().flatten().copied();
        let is_tail = |long: &str, short: &str| long.strip_suffix(short).is_some_and(|start| start.ends_with('/'));
        let by_name = under(name(&row.path)).filter(|path| is_tail(path, &row.path) || is_tail(&row.path, path));
        if let Some((old, design)) =
            under(&row.fingerprint).chain(under(&facts.text_hash)).chain(by_name).find_map(|old| lost.remove_entry(old))
        {
            moved.insert(row.path.clone(), design);
            folders.extend(renamed_folder(&row.path, old));
        }
    }
    for (row, _) in new {
        let mut starts = [0].into_iter().chain(row.path.match_indices('/').map(|(slash, _)| slash + 1));
        if !moved.contains_key(&row.path) {
            let design = starts.find_map(|start| lost.remove(&*format!("{}{}", folders.get(&row.path[..start])?, &row.path[start..])));
            moved.extend(design.map(|design| (row.path.clone(), design)));
        }
    }
    moved
}

/// Returns the starts in which two paths with the same end differ.
fn renamed_folder<'a>(new: &'a str, old: &'a str) -> Option<(&'a str, &'a str)> {
    let shared = new.rsplit('/').zip(old.rsplit('/')).take_while(|(new, old)| new == old);
    let length = shared.map(|(part, _)| part.len() + 1).sum::<usize>().checked_sub(1)?;
    Some((&new[..new.len() - length], &old[..old.len() - length]))
}

fn recognise(row: &mut Row, facts: &Facts, design: &StoredDesign) {
    row.moved = design.source.as_ref().is_none_or(|source| source.path != row.path);
    row.action = if is_known(row, facts, design) { Action::Same } else { Action::Change };
    row.warnings.extend(titles::warn_if_cut(&design.title, &row.title));
    (row.number, row.title, row.parent) = (Some(design.number), design.title.clone(), None);
    row.why.clear();
    // There is no text that the file could have been changed from.
    if design.accepted.is_none()
        && design.ties.exchanged.is_none()
        && design.source.as_ref().is_none_or(|source| source.fingerprint.is_none())
    {
        (row.action, row.number, row.moved) = (Action::Skip, None, false);
        row.why = format!("It is a copy of D-{}, which is still a proposal in Quorum.", design.number);
    }
}

/// Returns whether the file is as it was last sent or pushed, or as the accepted text is exported.
fn is_known(row: &Row, facts: &Facts, design: &StoredDesign) -> bool {
    let is_accepted = design.accepted.as_ref().is_some_and(|accepted| accepted.is_file(&facts.text_hash, &row.pictures));
    let is_pushed = row.pictures.is_empty() && design.ties.exchanged.as_ref() == Some(&facts.text_hash);
    is_accepted || is_pushed || design.source.as_ref().is_some_and(|source| source.fingerprint.as_ref() == Some(&row.fingerprint))
}
