//! Decides what an import does with each file.

use std::collections::{BTreeMap, HashMap, HashSet};

use model::file_path::{self, FileKind};

pub use self::linked::{link_files, withhold_attachments};
use self::roles::Role;
pub use self::roles::is_template;
use self::series::Series;
use crate::{Action, Entry, Facts, ImportState, Inventory, PictureFile, Plan, Row, dates, decode, fingerprint, hash, names, titles};

mod folders;
mod known;
mod linked;
mod numbers;
mod own_names;
mod roles;
mod series;
mod states;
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
    let (roles, series) = roles::assign(&files, &inventory.taken);
    let lead = titles::common_lead(entries.iter().filter_map(|entry| entry.facts.as_ref()?.titles[1].as_deref()));
    let (mut rows, facts): (Vec<Row>, Vec<Facts>) =
        roles.into_iter().map(|(entry, role)| row(&files, entry, role, &series, lead.as_deref())).unzip();
    dates::settle(&mut rows, |_| Vec::new());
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
fn row(files: &Files<'_>, entry: &Entry, role: Role<'_>, series: &Series<'_>, lead: Option<&str>) -> (Row, Facts) {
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
    let ((number, name), verdict) = (series.number(path, stem, &facts), states::decide(path, stem, &facts));
    if let Some(year) = series.in_name(stem).filter(|found| found.number > 0 && number.is_none() && action == Action::Create) {
        warnings.push(format!("{} in the file name was read as a year, not as the design's number.", year.number));
    }
    let title = titles::choose(&facts.titles, stem, number, name.as_deref(), lead);
    warnings.extend(number.and_then(|number| titles::warn_of_other_number(&title, number)));
    let row = Row {
        path: path.clone(),
        action,
        why,
        can_create: false,
        number: number.filter(|_| action == Action::Create),
        name,
        title,
        state: verdict.state,
        status: facts.status.clone().unwrap_or_default(),
        status_word: verdict.word,
        guess: verdict.guess,
        possible_dates: facts.possible_dates.clone(),
        date: facts.date.clone().or_else(|| Some(names::dated(stem)?.0)),
        authors: facts.authors.clone(),
        successor: None,
        parent,
        moved: false,
        attachments: Vec::new(),
        repository: None,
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
        other_statuses: own.status.iter().cloned().chain(own.other_statuses).collect(),
        status: side.status.or(own.status),
        possible_dates: if side.date.is_some() { side.possible_dates } else { own.possible_dates },
        date: side.date.or(own.date),
        authors: if side.authors.is_empty() { own.authors } else { side.authors },
        successor: side.successor.or(own.successor),
        replaced: [side.replaced, own.replaced].concat(),
        ..own
    }
}

/// Returns the files of a text's pictures, and warns of those that are missing.
fn check_addresses(files: &Files<'_>, path: &str, facts: &Facts, warnings: &mut Vec<String>) -> BTreeMap<String, PictureFile> {
    let local: Vec<&String> = facts.pictures.iter().filter(|key| !file_path::is_remote(key)).collect();
    let found = |key: &&String| {
        let entry = files.find(path, key).filter(|entry| FileKind::of(&entry.path) == FileKind::Picture)?;
        Some(((*key).clone(), PictureFile { path: entry.path.clone(), hash: entry.hash.clone()? }))
    };
    let pictures: BTreeMap<String, PictureFile> = local.iter().filter_map(found).collect();
    warnings.extend(list_addresses("Missing pictures", local.into_iter().filter(|key| !pictures.contains_key(*key))));
    pictures
}

/// Returns a warning that names the first few, if there are any.
fn list_addresses<'a>(what: &str, addresses: impl Iterator<Item = &'a String>) -> Option<String> {
    let mut addresses = addresses.fuse();
    let named: Vec<String> = addresses.by_ref().take(3).cloned().collect();
    (!named.is_empty()).then(|| format!("{what}: {}.", model::sentence::join_with_others(named, addresses.count())))
}

/// Takes out of a row what the caller may not do.
fn restrict(row: &mut Row, may_accept: bool, hidden: &HashSet<&String>) {
    let is_hidden = |path: &String| !hidden.is_empty() && hidden.contains(&hash(path));
    if is_hidden(&row.path) || row.parent.as_ref().is_some_and(is_hidden) {
        (row.action, row.number, row.why) = (Action::Skip, None, "It belongs to a design that you cannot read.".into());
    } else if !may_accept && row.action == Action::Keep {
        row.action = Action::Skip;
    } else if !may_accept {
        (row.state, row.successor, row.guess) = (ImportState::Proposed, None, None);
    }
}
