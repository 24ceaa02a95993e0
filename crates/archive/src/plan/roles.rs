//! Which files are designs, going by their names, places and heads.

use model::file_path::{self, FileKind, folder, name};

use super::Files;
use super::folders::{Folders, side_file};
use super::series::Series;
use crate::names::{dated, numbered, stem, without_page_id};
use crate::status::is_among;
use crate::{Entry, Facts, notices, titles};

const INDEXES: [&str; 6] = ["readme", "index", "_index", "summary", "toc", "_sidebar"];
const PROJECT_FILES: &str = "codeofconduct contributing contributors pullrequesttemplate issuetemplate";
/// In lower case, these could be a design's subject.
const PROJECT_FILES_IN_CAPITALS: &str =
    "changelog license licence copying notice security support governance conduct agents claude gemini maintainers owners authors";
/// The other words in the name of a template.
const KINDS: &str = "adr madr rfc rfd kep design doc proposal enhancement decision record template templates";

pub enum Role<'a> {
    /// With the name of the file or folder that has its number, and what its side file says.
    Design {
        stem: &'a str,
        side: Option<&'a Facts>,
    },
    /// With the path of the design that it belongs to.
    Other {
        why: &'static str,
        parent: Option<&'a str>,
    },
    Unusable(String),
}

/// Returns the role of each text, side file and unreadable file, in the order of their paths, and how the designs are numbered.
pub fn assign<'a>(files: &Files<'a>, taken: &[i32]) -> (Vec<(&'a Entry, Role<'a>)>, Series<'a>) {
    let folders = Folders::new(files);
    let mut roles: Vec<(&Entry, Role<'_>)> =
        files.all.values().filter_map(|entry| Some((*entry, role(files, entry, folders.owner(&entry.path))?))).collect();
    let designs = roles.iter().filter_map(|(entry, role)| match role {
        Role::Design { stem, .. } => Some((entry.path.as_str(), *stem, entry.facts.as_ref()?)),
        _ => None,
    });
    let series = Series::new(&designs.collect::<Vec<_>>(), taken);
    let is_marked = |(entry, role): &(&Entry, Role<'_>)| {
        let (Role::Design { stem, side }, Some(facts)) = (role, &entry.facts) else { return None };
        let is_marked =
            series.in_name(stem).is_some() || dated(stem).is_some() || side.is_some() || facts.number.is_some() || facts.status.is_some();
        // Such a text is a design, but no reason to doubt the others.
        let is_placed = notices::in_path(&entry.path, stem).is_some() || notices::in_name(stem).is_some();
        let is_likely = is_placed || !facts.notices.is_empty() || !facts.other_statuses.is_empty() || !facts.authors.is_empty();
        (is_marked || !is_likely).then_some(is_marked)
    };
    let marks: Vec<Option<bool>> = roles.iter().map(is_marked).collect();
    let count = |mark: bool| marks.iter().filter(|own| **own == Some(mark)).count();
    if count(true) > 2 * count(false) {
        for ((_, role), _) in roles.iter_mut().zip(&marks).filter(|(_, mark)| **mark == Some(false)) {
            *role = Role::Other { why: "Unlike the designs, it has neither a number nor a status.", parent: None };
        }
    }
    (roles, series)
}

fn role<'a>(files: &Files<'a>, entry: &'a Entry, owner: Option<&'a str>) -> Option<Role<'a>> {
    let (path, other) = (entry.path.as_str(), |why, parent| Some(Role::Other { why, parent }));
    if let Some(problem) = &entry.problem {
        return Some(Role::Unusable(problem.clone()));
    }
    let facts = entry.facts.as_ref()?;
    let (own, lower) = (stem(name(path)), stem(name(path)).to_lowercase());
    if FileKind::of(path) == FileKind::Yaml {
        let parent = owner.filter(|_| file_path::is_safe(path) && facts.status.is_some())?;
        return other("It holds the metadata of a design.", Some(parent));
    }
    if !name(path).contains('.') && numbered(own).is_none() {
        return None;
    }
    match owner {
        _ if facts.text_hash.is_empty() => Some(Role::Unusable(facts.warnings.concat())),
        _ if !file_path::is_safe(path) => Some(Role::Unusable("It is in a hidden folder, or its path is not allowed.".into())),
        _ if facts.is_generated => {
            Some(Role::Unusable("An export wrote it. It is an index, a decision, a discussion or a revision.".into()))
        }
        _ if is_template(path) => other("It is a template.", None),
        None if is_unfilled(own, facts) => other("It is a template: its title is a placeholder.", None),
        Some(owner) if owner == path => Some(Role::Design { stem: name(folder(path)), side: side_file(files, folder(path)) }),
        Some(owner) => other("It is an appendix.", Some(owner)),
        None if INDEXES.contains(&lower.as_str()) => other("It is an index.", None),
        None if is_project_file(own, facts) => other("It is about the repository.", None),
        None => Some(Role::Design { stem: without_page_id(own), side: None }),
    }
}

pub fn is_template(path: &str) -> bool {
    let is_one = |part: &str| {
        let lower = stem(part).to_lowercase();
        let words: Vec<&str> = lower.split(['-', '_', '.', ' ']).filter(|word| !word.is_empty()).collect();
        let is_kind = |word: &&str| is_among(word, KINDS);
        let is_unnumbered = numbered(stem(part)).is_some_and(|numbered| numbered.number == 0) || words.iter().all(is_kind);
        matches!(words.first(), Some(&("nnnn" | "xxxx" | "nnn" | "xxx"))) || (lower.contains("template") && is_unnumbered)
    };
    path.split('/').any(is_one)
}

/// A text with a number or a date in its name is a design whose author forgot the title.
pub fn is_unfilled(stem: &str, facts: &Facts) -> bool {
    let mut written = facts.titles[..2].iter().flatten().peekable();
    let has_number = numbered(stem).is_some_and(|found| found.number > 0) || dated(stem).is_some();
    (!has_number || stem.to_lowercase().contains("template"))
        && written.peek().is_some()
        && written.all(|title| titles::is_placeholder(title))
}

fn is_project_file(stem: &str, facts: &Facts) -> bool {
    // A translation has its language after a dot.
    let stem = stem.split('.').next().unwrap_or(stem);
    let word = stem.to_lowercase().replace(['-', '_', ' '], "");
    let is_conduct =
        numbered(stem).is_none() && facts.titles[1].as_ref().is_some_and(|title| title.to_lowercase().starts_with("contributor covenant"));
    let is_capitals = !stem.contains(char::is_lowercase);
    (is_among(&word, PROJECT_FILES) && (is_capitals || facts.status.is_none()))
        || (is_capitals && is_among(&word, PROJECT_FILES_IN_CAPITALS))
        || is_conduct
}
