//! Decides what an import does with each file.

use std::collections::{BTreeMap, HashMap, HashSet};

use model::file_path::{self, FileKind};

use self::roles::Role;
pub use self::roles::is_template;
use crate::{Action, Entry, Facts, ImportState, Inventory, PictureFile, Plan, Row, decode, fingerprint, hash, names, status, titles};

mod known;
mod numbers;
mod roles;
mod successors;

/// An archive's files by path.
struct Files<'a> {
    all: BTreeMap<&'a str, &'a Entry>,
    /// The same in lower case, because a text from Windows or macOS may spell a name in another case.
    folded: HashMap<String, &'a Entry>,
}

impl<'a> Files<'a> {
    fn new(entries: &'a [Entry]) -> Self {
        let folded = entries.iter().map(|entry| (entry.path.to_lowercase(), entry)).collect();
        Self { all: entries.iter().map(|entry| (entry.path.as_str(), entry)).collect(), folded }
    }

    /// Finds the file at a relative address. One from the repository's root also works if only a folder of it is here.
    fn find(&self, from: &str, address: &str) -> Option<&'a Entry> {
        let at = |path: &str| self.all.get(path).or_else(|| self.folded.get(&path.to_lowercase())).copied();
        let path = decode::path(&file_path::join(from, address));
        let mut tails = path.match_indices('/').map(|(slash, _)| &path[slash + 1..]).filter(|_| address.starts_with('/'));
        at(&path).or_else(|| at(format!("{path}/README.md").trim_start_matches('/'))).or_else(|| tails.find_map(at))
    }

    /// Returns the entries in a folder and below it.
    fn below(&self, folder: &str) -> impl Iterator<Item = &'a Entry> {
        let start = format!("{folder}/");
        let after = self.all.range::<str, _>((std::ops::Bound::Included(start.as_str()), std::ops::Bound::Unbounded));
        after.map(|(_, entry)| *entry).take_while(move |entry| entry.path.starts_with(&start))
    }
}

/// Returns a row for each text, and for each file that cannot be read.
pub fn plan(entries: &[Entry], inventory: &Inventory) -> Plan {
    let files = Files::new(entries);
    let roles = roles::assign(&files);
    let lead = titles::common_lead(entries.iter().filter_map(|entry| entry.facts.as_ref()?.titles[1].as_deref()));
    let (mut rows, facts): (Vec<Row>, Vec<Facts>) =
        roles.into_iter().map(|(entry, role)| row(&files, entry, role, lead.as_deref())).unzip();
    known::compare(&mut rows, &facts, &files, inventory);
    successors::link(&mut rows, &facts, &files);
    numbers::assign(&mut rows, &inventory.taken);
    let hidden: HashSet<&String> = inventory.hidden.iter().collect();
    for row in &mut rows {
        restrict(row, inventory.may_accept, &hidden);
    }
    Plan { may_accept: inventory.may_accept, rows: successors::in_order(rows) }
}

/// Returns the files of a text's pictures, given a way to hash the file at a path.
pub fn find_pictures(path: &str, keys: &[String], mut hash_of: impl FnMut(&str) -> Option<String>) -> BTreeMap<String, PictureFile> {
    let local = keys.iter().filter(|key| !file_path::is_remote(key)).map(|key| (key, file_path::join(path, key)));
    let safe = local.filter(|(_, path)| file_path::is_safe(path) && FileKind::of(path) == FileKind::Picture);
    safe.filter_map(|(key, path)| Some((key.clone(), PictureFile { hash: hash_of(&path)?, path }))).collect()
}

/// Returns a file's row as if the team had no designs, and its facts together with its side file's.
fn row(files: &Files<'_>, entry: &Entry, role: Role<'_>, lead: Option<&str>) -> (Row, Facts) {
    let (path, mut facts) = (&entry.path, entry.facts.clone().unwrap_or_default());
    let (action, why, parent, stem) = match role {
        Role::Design { stem, side } => {
            facts = side.map_or(facts.clone(), |side| with_side_file(facts, side.clone()));
            (Action::Create, String::new(), None, stem)
        }
        Role::Other { why, parent } => (Action::Keep, why.into(), parent.map(str::to_owned), names::stem(file_path::name(path))),
        Role::Unusable(why) => (Action::Skip, why, None, file_path::name(path)),
    };
    let mut warnings = std::mem::take(&mut facts.warnings);
    let pictures = check_addresses(files, path, &facts, &mut warnings);
    let numbered = names::numbered(stem).filter(|numbered| numbered.number > 0);
    let number = numbered.as_ref().map(|numbered| numbered.number).or(facts.number);
    let stated = facts.status.as_deref().map(status::parse);
    if stated == Some(None) {
        warnings.push("Its status is not a known one, so it arrives as a proposal.".into());
    }
    let row = Row {
        path: path.clone(),
        action,
        why,
        number: number.filter(|_| action == Action::Create),
        name: numbered.and_then(|numbered| numbered.name).or(facts.name.clone().filter(|_| facts.number == number)),
        title: titles::choose(&facts.titles, stem, lead),
        state: stated.map_or(ImportState::Accepted, |state| state.unwrap_or(ImportState::Proposed)),
        status: facts.status.clone().unwrap_or_default(),
        date: facts.date.clone().or_else(|| Some(names::dated(stem)?.0)),
        authors: facts.authors.clone(),
        successor: None,
        parent,
        moved: false,
        fingerprint: fingerprint(&facts.text_hash, &pictures),
        pictures,
        warnings,
    };
    (row, facts)
}

/// What the side file says comes first. Its title comes before the heading, so that a placeholder gives way to that.
fn with_side_file(own: Facts, side: Facts) -> Facts {
    let ([title, ..], [own_title, heading, feature]) = (side.titles, own.titles);
    Facts {
        titles: [title.or(own_title), heading, feature],
        number: side.number.or(own.number),
        name: side.name.or(own.name),
        status: side.status.or(own.status),
        date: side.date.or(own.date),
        authors: if side.authors.is_empty() { own.authors } else { side.authors },
        successor: side.successor.or(own.successor),
        replaced: [side.replaced, own.replaced].concat(),
        ..own
    }
}

/// Returns the files of a text's pictures, and warns of the pictures and links that lead nowhere.
fn check_addresses(files: &Files<'_>, path: &str, facts: &Facts, warnings: &mut Vec<String>) -> BTreeMap<String, PictureFile> {
    let (remote, local): (Vec<&String>, Vec<&String>) = facts.pictures.iter().partition(|key| file_path::is_remote(key));
    let found = |key: &&String| {
        let entry = files.find(path, key)?;
        Some(((*key).clone(), PictureFile { path: entry.path.clone(), hash: entry.hash.clone()? }))
    };
    let pictures: BTreeMap<String, PictureFile> = local.iter().filter_map(found).collect();
    let is_there =
        |address: &String| pictures.contains_key(address) || files.find(path, address).is_some_and(|entry| entry.facts.is_some());
    // `[Ada](@ada)` and `[Ada](ada@example.org)` name people, and led nowhere before either.
    let broken = facts.links.iter().filter(|address| !address.contains('@') && !is_there(address));
    let missing = local.into_iter().filter(|key| !pictures.contains_key(*key));
    let lists = [
        ("Missing pictures", missing.collect()),
        ("Pictures on other hosts, shown as links", remote),
        ("Links to files that do not come along", broken.collect()),
    ];
    for (what, addresses) in lists.into_iter().filter(|(_, addresses): &(_, Vec<&String>)| !addresses.is_empty()) {
        let named: Vec<String> = addresses.iter().take(3).map(|address| (*address).clone()).collect();
        warnings.push(format!("{what}: {}.", model::sentence::join_with_others(named, addresses.len().saturating_sub(3))));
    }
    pictures
}

/// Takes out of a row what the caller may not do.
fn restrict(row: &mut Row, may_accept: bool, hidden: &HashSet<&String>) {
    let is_hidden = |path: &String| !hidden.is_empty() && hidden.contains(&hash(path));
    if is_hidden(&row.path) || row.parent.as_ref().is_some_and(is_hidden) {
        (row.action, row.number, row.why) = (Action::Skip, None, "It belongs to a design that you cannot read.".into());
    } else if !may_accept && row.action == Action::Keep {
        row.action = Action::Skip;
    } else if !may_accept {
        (row.state, row.successor) = (ImportState::Proposed, None);
    }
}
