//! Finds the files that texts link to, or show by their repository's web address. No fingerprint covers them.

use std::collections::{BTreeMap, HashMap, HashSet};

use model::file_path::{self, FileKind};

use super::{Files, list_addresses};
use crate::attachment::NOT_SENT;
use crate::web_file::WebFile;
use crate::{Action, Entry, Facts, Inventory, LinkedFile, PictureFile, Row, attachment};

/// Completes a plan's rows for an import. `project` is the checkout's remote, such as `github.com/org/repo`.
pub fn link_files(rows: &mut [Row], entries: &[Entry], inventory: &Inventory, project: Option<&str>) {
    let files = Files::new(entries);
    let root = find_root(rows, &files, project);
    // Nobody reviews an attachment, so only an admin brings one.
    let may_attach = inventory.may_accept;
    let stored: HashMap<_, _> =
        inventory.attachments.iter().map(|file| ((file.parent.clone(), file.address.clone()), &file.hash)).collect();
    for row in &mut *rows {
        let Some(facts) = facts_of(&files, row) else { continue };
        let find = |address: &str| {
            let entry = if file_path::is_remote(address) {
                at(&files, WebFile::parse(address)?.below(root.as_ref()?)?)?
            } else {
                files.find(&row.path, address)?
            };
            Some(PictureFile { path: entry.path.clone(), hash: entry.hash.clone()? })
        };
        for key in facts.pictures.iter().filter(|key| file_path::is_remote(key)) {
            row.pictures.extend(find(key).filter(|file| FileKind::of(&file.path) == FileKind::Picture).map(|file| (key.clone(), file)));
        }
        // A relative link to a picture that the text shows leads to that picture.
        for address in facts.linked.iter().filter(|key| may_attach && (file_path::is_remote(key) || !row.pictures.contains_key(*key))) {
            let Some(PictureFile { path, hash }) = find(address).filter(|file| attachment::is_safe(&file.path)) else { continue };
            let known: Option<&String> = stored.get(&(row.path.clone(), address.clone())).copied();
            // Replacing it would change what a design says without a review.
            let stays = row.number.is_some() && known.is_some_and(|known| *known != hash);
            if stays {
                row.warnings
                    .push(format!("{NOT_SENT} {path}. It has changed, and the design keeps the earlier one. Link to it by a new name."));
            }
            let is_stored = stays || known == Some(&hash);
            row.attachments.push(LinkedFile { address: address.clone(), path, hash, is_stored });
        }
        row.repository = root.as_ref().map(WebFile::start);
        warn(row, facts, &files);
    }
    withhold_attachments(rows, inventory, false);
}

/// Takes from the texts that the whole team can read each file that a restricted design shows or links to.
pub fn withhold_attachments(rows: &mut [Row], inventory: &Inventory, restricts_new: bool) {
    let arriving = rows.iter().filter(|row| restricts_new && row.action == Action::Create).map(|row| crate::hash(&row.path));
    let paths: HashSet<String> = inventory.restricted.iter().cloned().chain(arriving).collect();
    let is_restricted = |row: &Row| {
        row.parent.iter().chain([&row.path]).any(|path| paths.contains(&crate::hash(path)))
            || (row.moved && inventory.designs.iter().any(|design| design.restricted && Some(design.number) == row.number))
    };
    let mut secret: HashSet<String> = HashSet::new();
    for row in rows.iter().filter(|row| is_restricted(row)) {
        secret.extend(row.attachments.iter().map(|file| file.hash.clone()));
        secret.extend(row.pictures.values().map(|file| file.hash.clone()));
    }
    for row in rows.iter_mut().filter(|row| !is_restricted(row)) {
        for file in row.attachments.extract_if(.., |file| !file.is_stored && secret.contains(&file.hash)) {
            row.warnings.push(format!("{NOT_SENT} {}. A restricted design has this file.", file.path));
        }
    }
}

fn facts_of<'a>(files: &Files<'a>, row: &Row) -> Option<&'a Facts> {
    files.all.get(row.path.as_str())?.facts.as_ref()
}

fn at<'a>(files: &Files<'a>, path: &str) -> Option<&'a Entry> {
    files.find("", path)
}

/// Returns the archive's folder on the web, going by the texts' own links, because a zip has no remote and a fork has another.
fn find_root(rows: &[Row], files: &Files<'_>, project: Option<&str>) -> Option<WebFile> {
    let designs: HashSet<&str> =
        rows.iter().filter(|row| row.action == Action::Create || row.number.is_some()).map(|row| &*row.path).collect();
    let is_remote = |folder: &WebFile| folder.path.is_empty() && project.is_some_and(|own| own.eq_ignore_ascii_case(&folder.project));
    let addresses = rows.iter().filter_map(|row| facts_of(files, row)).flat_map(|facts| facts.linked.iter().chain(&facts.pictures));
    let mut found: BTreeMap<(String, String), (WebFile, HashSet<&str>)> = BTreeMap::new();
    for link in addresses.filter_map(|address| WebFile::parse(address)) {
        for folder in link.folders() {
            let Some(entry) = link.below(&folder).and_then(|path| at(files, path)) else { continue };
            // Every repository has a README or a licence.
            if is_remote(&folder) || designs.contains(&*entry.path) || entry.hash.is_some() {
                found.entry((folder.project.clone(), folder.path.clone())).or_insert((folder, HashSet::new())).1.insert(&entry.path);
            }
        }
    }
    // One file of the same name may be chance, as many archives start with the same first record.
    let likely = found.into_values().filter(|(folder, paths)| is_remote(folder) || paths.len() > 1);
    likely.max_by_key(|(folder, paths)| (is_remote(folder), paths.len())).map(|(folder, _)| folder)
}

fn warn(row: &mut Row, facts: &Facts, files: &Files<'_>) {
    let remote = facts.pictures.iter().filter(|key| file_path::is_remote(key) && !row.pictures.contains_key(*key));
    row.warnings.extend(list_addresses("Pictures on other hosts, shown as links", remote));
    let is_there = |address: &String| {
        row.pictures.contains_key(address)
            || row.attachments.iter().any(|file| file.address == *address)
            || files.find(&row.path, address).is_some_and(|entry| entry.facts.is_some())
    };
    // `[Ada](@ada)` and `[Ada](ada@example.org)` name people, and led nowhere before either.
    let broken = facts.links.iter().filter(|address| !address.contains('@') && !is_there(address));
    row.warnings.extend(list_addresses("Links to files that are not imported", broken));
}
