//! Plans an import or a sync with each file's identity, so that neither makes a second design of a file.

use std::collections::{HashMap, HashSet};

use archive::{Action, Entry, Inventory, Row, StoredDesign};
use model::file_path::{self, FileKind};

use super::send::Sender;
use crate::Result;
use crate::cli::identity::link::doubt;
use crate::cli::identity::{Finder, Identity, Trail, names};

pub struct Recognised {
    pub rows: Vec<Row>,
    /// Why each file was left out that may belong to a design, by its path.
    pub doubts: HashMap<String, String>,
    /// The files that were not admitted, and would otherwise have become designs.
    pub strays: Vec<String>,
    /// Each earlier path of a design that is not here, with the path of its file now.
    pub moves: Vec<(String, String)>,
}

/// Also gives the inventory's designs the paths that they have here. `admits` tells whether a new file may be sent.
pub async fn plan(
    sender: &Sender<'_>,
    entries: &[Entry],
    trail: &Trail<'_>,
    inventory: &mut Inventory,
    admits: impl Fn(&str, &Inventory) -> bool,
) -> Result<Recognised> {
    let stored = own_paths(inventory);
    // An exported revision resembles its design's file, and must never be taken for it.
    let generated: HashSet<&String> =
        entries.iter().filter(|entry| entry.facts.as_ref().is_some_and(|facts| facts.is_generated)).map(|entry| &entry.path).collect();
    let is_free = |path: &&String| sender.source.has(path) && !stored.contains_key(*path) && !generated.contains(*path);
    let earlier =
        inventory.designs.iter().flat_map(|design| names(design, trail.repository).flatten().map(|path| (path.clone(), design.number)));
    let earlier: Vec<(String, i32)> = earlier.filter(|(path, _)| !sender.source.has(path)).collect();
    for source in inventory.designs.iter_mut().filter_map(|design| design.source.as_mut()).filter(|source| !sender.source.has(&source.path))
    {
        if let Some(new) = trail.moved_to(&source.path).filter(is_free) {
            source.path.clone_from(new);
        }
    }
    let (mut rows, before) = (archive::plan(entries, inventory).rows, (own_paths(inventory), inventory.skipped.len()));
    let candidates: Vec<&Row> = rows.iter().filter(|row| !generated.contains(&row.path)).collect();
    let doubts = identify(sender, &candidates, trail, inventory).await?;
    let owned = own_paths(inventory);
    let is_stray =
        |row: &&Row| matches!(row.action, Action::Create | Action::Keep) && !owned.contains_key(&row.path) && !admits(&row.path, inventory);
    let strays: Vec<&Row> = rows.iter().filter(is_stray).collect();
    inventory.skipped.extend(strays.iter().map(|row| &row.path).chain(doubts.keys()).map(archive::hash));
    let strays = strays.into_iter().filter(|row| row.action == Action::Create).map(|row| row.path.clone()).collect();
    if (owned, inventory.skipped.len()) != before {
        rows = archive::plan(entries, inventory).rows;
    }
    for row in &mut rows {
        row.moved |= matches!(row.action, Action::Same | Action::Change) && row.number.as_ref() != stored.get(&row.path);
        if let Some(why) = doubts.get(&row.path) {
            (row.action, row.moved, row.why) = (Action::Skip, false, why.clone());
        }
    }
    let known = rows.iter().filter(|row| matches!(row.action, Action::Same | Action::Change));
    let known: HashMap<i32, &String> = known.filter_map(|row| Some((row.number?, &row.path))).collect();
    let moves = earlier.into_iter().filter_map(|(old, number)| Some((old, (*known.get(&number)?).clone()))).collect();
    Ok(Recognised { rows, doubts, strays, moves })
}

fn own_paths(inventory: &Inventory) -> HashMap<String, i32> {
    inventory.designs.iter().filter_map(|design| Some((design.source.as_ref()?.path.clone(), design.number))).collect()
}

/// Looks for the design of each file that is at no design's path. Returns why some must be left out.
async fn identify(sender: &Sender<'_>, rows: &[&Row], trail: &Trail<'_>, inventory: &mut Inventory) -> Result<HashMap<String, String>> {
    let (files, owned, mut doubts) = (sender.source, own_paths(inventory), HashMap::new());
    let text = |path: &str| files.text(path).unwrap_or_default();
    let mut finder = Finder::new(sender.api, sender.team, inventory, trail, |path| files.has(path));
    let mut designs: HashMap<i32, &mut StoredDesign> = inventory.designs.iter_mut().map(|design| (design.number, design)).collect();
    // The plan's own guesses stand, unless the design has other names that may know better.
    let guessed = rows.iter().filter(|row| row.moved).filter_map(|row| row.number);
    let guessed: HashSet<i32> = guessed.filter(|number| designs.get(number).is_some_and(|design| design.ties.names.is_empty())).collect();
    for Row { path, title, number, moved, .. } in
        rows.iter().copied().filter(|row| FileKind::of(&row.path) == FileKind::Markdown && file_path::is_safe(&row.path))
    {
        // A token can give its design any path, which alone must not make a run read or write outside its folder.
        if let Some(owner) = owned.get(path).filter(|_| !trail.names(path).iter().any(|name| name.starts_with(&files.scope)))
            && !matches!(finder.find(path, title, &text(path)).await?, Identity::Design(found) if found.number == *owner)
        {
            doubts.insert(
                path.clone(),
                format!("It is outside {} and does not contain the text of D-{owner}, so it was left alone.", files.scope),
            );
        }
        if owned.contains_key(path)
            || inventory.files.contains_key(path)
            || (*moved && number.is_some_and(|number| guessed.contains(&number)))
        {
            continue;
        }
        match finder.find(path, title, &text(path)).await? {
            Identity::Design(found) if found.paths.len() > 1 => {
                doubts.insert(
                    path.clone(),
                    format!("It is one of several files of D-{}. Use push and pull to keep these files in sync.", found.number),
                );
            }
            Identity::Design(found) if !guessed.contains(&found.number) => {
                let Some(design) = designs.get_mut(&found.number) else { continue };
                let own = &mut design.source.get_or_insert_default().path;
                // Another file may have taken the path that the design's file has left.
                let has_left = !files.has(own)
                    || (trail.names(path).contains(own) && !matches!(finder.find(own, "", &text(own)).await?, Identity::Design(_)));
                if has_left {
                    own.clone_from(path);
                } else {
                    doubts.insert(path.clone(), format!("It is a copy of D-{}, whose file is {own}.", found.number));
                }
            }
            Identity::Doubtful(number) if !*moved && !guessed.contains(&number) => {
                doubts.insert(path.clone(), format!("It {}", doubt(path, number)));
            }
            Identity::Skipped => inventory.skipped.push(archive::hash(path)),
            _ => {}
        }
    }
    Ok(doubts)
}
